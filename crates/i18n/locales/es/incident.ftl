incident-needs-reason = debe indicar por qué no se puede pedir el consentimiento, por ejemplo, peligro de muerte
incident-needs-bed = debe indicar una cama, sin posición, radio ni instituciones
incident-no-inpatients = es obligatorio porque los últimos reportes del hospital no tienen camas ocupadas; indica los pacientes por nivel de triage
incident-joined = se agregó a un incidente
incident-column-number = incidente
incident-column-title = descripción
incident-column-opened = apertura
incident-column-patients = pacientes
incident-column-pending = por llegar
incident-column-wristband = pulsera
incident-column-referral = referencia
incident-column-triage = triage
incident-column-need = cama
incident-column-minutes = minutos hasta la atención
incident-column-identified = identificado
incident-preview-only = Es una vista previa: no se ha reservado nada.
incident-still-searching = { $count ->
    [one] Se sigue buscando cama para { $count } paciente
   *[other] Se sigue buscando cama para { $count } pacientes
    }
incident-unplaced = { $count ->
    [one] { $count } paciente sin cama. Una vez agregado, se le sigue buscando.
   *[other] { $count } pacientes sin cama. Una vez agregados, se les sigue buscando.
    }
incident-uncounted = { $ward } no tiene reporte de camas. Agrega a sus pacientes a mano.
incident-opened-notice = Da seguimiento al incidente: cupo incident show { $id }
incident-stays-closed = Una evacuación cierra el edificio por 30 días, salvo que se reanude antes la recepción. No recibe pacientes y sus citas de ese periodo deben reprogramarse. Cancelar los traslados no lo reabre.
incident-help = Asigna hospital a muchos pacientes a la vez, o evacúa un hospital
incident-help-open = Abre un incidente con sus primeros pacientes
incident-help-evacuate = Suspende la recepción de un hospital y reubica a sus pacientes; por omisión, según sus conteos de camas
incident-help-add = Agrega pacientes a un incidente
incident-help-show = Muestra los pacientes de un incidente
incident-help-list = Lista los incidentes, del más reciente al más antiguo
incident-help-identify = Registra quién es un paciente
incident-help-cancel = Retira las referencias de los pacientes que no han salido
incident-help-number = El número del incidente
incident-help-count = El número de pacientes con este nivel de triage
incident-help-deceased = El número de fallecidos en el sitio; reciben pulsera, pero no cama
incident-help-dry-run = Muestra la distribución sin reservar nada
incident-title = Qué ocurrió (sin datos personales)
incident-site = Lugar: código postal, municipio o latitud,longitud
incident-reason = Por qué no se puede pedir el consentimiento
incident-need = Cama, si no es de urgencias (por ejemplo, UCI)
incident-adults = Adultos
incident-children = Menores de edad
incident-deceased = Fallecidos
incident-black = Negro
incident-pathway = Código de atención
incident-no-pathway = Ninguno
incident-decline-pathway = No activar ningún código
incident-pathway-suggested = El texto de la cama sugiere { $name }. Elige ese código o «No activar ningún código».
incident-help-age = Grupo de edad de estos pacientes; si se omite, reciben camas de adultos
incident-all = Incidentes
incident-none = No hay incidentes recientes.
incident-open = Abrir un incidente
incident-evacuate = Evacuar el hospital
incident-evacuation-of = Evacuación: { $name }
incident-from-counts = Deja vacías las cantidades para usar el último conteo de camas ocupadas de cada servicio.
incident-counted = { $count ->
    [one] { $ward }: { $count } paciente (conteo: { $time })
   *[other] { $ward }: { $count } pacientes (conteo: { $time })
    }
incident-add = Agregar pacientes
incident-added = Coloca las pulseras { $first } a { $last }.
incident-added-one = Coloca la pulsera { $first }.
incident-bad-count = Escribe cantidades enteras de pacientes que sumen de 1 a 999.
incident-preview = Ver la distribución
incident-assign = Agregar y asignar
incident-confirm-evacuation = Cerrar la recepción y evacuar
incident-progress = Por llegar: { $pending } de { $total }
incident-finished = Sin traslados pendientes
incident-call-hospital = No responde: llama
incident-unconfirmed = Sin «Enterado»
incident-active = Incidentes activos
incident-opened-ago = Abierto hace { $age }
incident-patient-count = { $count ->
    [one] { $count } paciente
   *[other] { $count } pacientes
    }
incident-red-count = { $count ->
    [one] { $count } rojo
   *[other] { $count } rojos
    }
incident-orange-count = { $count ->
    [one] { $count } naranja
   *[other] { $count } naranjas
    }
incident-yellow-count = { $count ->
    [one] { $count } amarillo
   *[other] { $count } amarillos
    }
incident-green-count = { $count ->
    [one] { $count } verde
   *[other] { $count } verdes
    }
incident-no-answer = Sin respuesta
incident-treated-within = Atención: máx. { $time }
incident-arrives-at = Llega: { $time }
incident-rows-shown = { $first } a { $last } de { $total }, los más graves primero
incident-previous-rows = Anteriores
incident-next-rows = Siguientes
incident-show-all = Ver todos
incident-no-match = No hay ninguna pulsera con ese número.
incident-send-here = Enviar aquí
incident-other-bed = Cama especial (ej. UCI)
incident-cancel-question = ¿Cancelar los traslados pendientes de «{ $title }»?
incident-cancel-effects = Quienes siguen en el sitio pierden su cama. Quienes ya salieron la conservan. Solo se puede deshacer pulsera por pulsera.
incident-partial = Solo ves a los pacientes enviados a tu hospital.
incident-patients = Pacientes
incident-by-wristband = Pacientes por pulsera
incident-hospitals = Hospitales
incident-hospital = Hospital
incident-triage = Triage
incident-total = Total
incident-on-site = En sitio
incident-in-transit = En traslado
incident-received = Recibidos
incident-ended = Cerrados
incident-no-bed = Aún sin cama
incident-wristband = Pulsera
incident-find = Buscar pulsera
incident-bad-wristband = escribe la pulsera completa, por ejemplo, 27-003
incident-no-such-wristband = la pulsera { $wristband } no está entre los pacientes que puedes ver; revisa el número
incident-help-wristband = La pulsera del paciente, por ejemplo, 27-003
incident-hospital-total = Pacientes para { $name } ({ $clues }): { $count }
incident-cancel = Cancelar traslados pendientes
incident-cancel-confirm = Sí, liberar las camas de quienes siguen en el sitio
incident-back = Volver al incidente
incident-minutes = Minutos para llegar
incident-depart = Registrar salida
incident-depart-several = Registrar varias salidas
incident-depart-where = ¿A qué hospital van?
incident-depart-who = ¿Quiénes salen?
incident-depart-checked = Salen los marcados
incident-depart-all = Salen todos ({ $count })
incident-depart-none-checked = Marca al menos una pulsera, o presiona «Salen todos».
incident-none-ready = No hay pacientes con cama listos para salir.
incident-departed = { $count ->
    [one] Se registró { $count } salida.
   *[other] Se registraron { $count } salidas.
    }
incident-not-departed = Falta registrar la salida de { $wristbands }: su traslado acaba de cambiar. Revisa el destino y avisa a la ambulancia.
incident-retriage = Cambiar el triage
incident-redirect = Cambiar de hospital
incident-close = Terminar este traslado
incident-identify = Identificar al paciente
incident-identify-hint = Coteja la CURP con un documento.
incident-identified = Paciente identificado
incident-identification-undone = identificación anulada
incident-wrong-identity = La CURP es de otra persona
incident-undo-identification = Anular la identificación
incident-undo-identification-effects = El paciente conserva su pulsera y su cama. Si una de las dos personas falleció, se anula la defunción de la otra.
incident-help-unidentify = Anula una identificación equivocada; el paciente conserva su cama
incident-column-warning = aviso
incident-changed-hospital = Cambió de destino
incident-repeated-referral = una referencia aparece dos veces
incident-already-left = { $count ->
    [one] { $count } paciente ya salió y conserva su cama. Para desviarlo, llama a quien coordina el incidente.
   *[other] { $count } pacientes ya salieron y conservan su cama. Para desviarlos, llama a quien coordina el incidente.
    }
incident-declined = { $count ->
    [one] Se le busca otra cama a { $count } paciente.
   *[other] Se les busca otra cama a { $count } pacientes.
    }
incident-help-decline = Devuelve las camas de los pacientes que un hospital no puede recibir
incident-help-decline-referrals = Los números de sus referencias, de la más urgente a la menos
incident-help-keep = A cuántos de ellos sí puede recibir
incident-help-no-suspend = No suspende sus servicios, así que la búsqueda puede volver a elegirlos
