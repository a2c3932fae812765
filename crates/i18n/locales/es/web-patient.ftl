web-patient-age = { $years ->
    [one] { $years } año
   *[other] { $years } años
}
web-patient-age-one = 1 año
web-patient-age-infant = menor de 1 año
web-patient-age-label = Edad
web-patient-reason-label = Motivo
web-patient-female = mujer
web-patient-male = hombre
web-patient-no-name = Paciente sin nombre registrado
web-patient-name-withheld = Nombre protegido
web-patient-delivery-pending = Aviso por enviar
web-patient-delivery-accepted = Aviso enviado
web-patient-delivery-delivered = Aviso entregado
web-patient-delivery-failed = Aviso no entregado
web-patient-delivery-no-contact = Sin teléfono ni correo para avisos
web-patient-delivery-called = Se le llamó
web-patient-representative = El paciente o su representante
web-patient-own-institution = Es la institución del paciente.
web-patient-wait-days = Días disponibles
web-patient-wait-days-hint = Si no marcas ninguno, ofrecemos cualquier día.
web-patient-wait-from = Desde las
web-patient-wait-until = Antes de las
web-patient-wait-any-hour = Sin límite
web-patient-wait-any-time = Cualquier día y hora
web-patient-wait-last-date = Último día de espera
web-patient-wait-change = Cambiar días y horas
web-patient-wait-reversed = «Antes de las» debe ser posterior a «Desde las». Corrige una de las dos horas.
web-patient-sex-invalid = El sexo no es una de las opciones. Elígelo de la lista o déjalo en blanco.
