### Datos de pacientes y resúmenes de casos.

details-disabled = la política no permite guardar datos de pacientes
details-disabled-hint = un operador puede definir details_days en la política
details-protected = puedes agregar los datos que le faltan a esta persona, pero no reemplazar, borrar ni verificar un dato ya guardado
details-protected-hint = la persona puede cambiar ese dato con su cuenta o en una ventanilla de su institución
details-phone-changed = el teléfono de la persona cambió después de enviar el código
details-phone-changed-hint = envía otro código al teléfono actual
details-key-missing = los datos de la persona están cifrados con una llave de identidad que este nodo no tiene
details-key-missing-hint = un operador debe devolver esa llave al archivo de llaves; si se perdió, captura o borra cada dato de nuevo
details-bound-count = datos guardados de un número limitado de personas
details-bound-days = un plazo de conservación de los datos de pacientes de 730 días como máximo

details-unknown-field = solo admite estos campos: { $fields }
details-invalid-name = debe tener letras; escribe el nombre y los apellidos de la persona
details-name-is-address = no debe incluir direcciones de internet ni de correo; escribe solo el nombre y los apellidos de la persona
details-invalid-birth-date = debe ser una fecha como 1985-03-27, que no sea futura ni de hace más de { $max } años
details-invalid-phone = debe tener diez dígitos, como 55 1234 5678, o empezar con + y la clave del país
details-invalid-email = debe ser una sola dirección de correo, como nombre@example.org
details-invalid-language = debe ser es o en
details-invalid-postcode = debe tener cinco dígitos, como 06700
details-consent-needs-witness = debe ser en ventanilla, por teléfono o en papel
details-curp-other-birth-date = tiene otra fecha de nacimiento; revisa que sea la del paciente y no la de un familiar, o corrige la fecha
details-curp-other-sex = es de una persona de otro sexo; revisa que sea la del paciente y no la de un familiar, o corrige el sexo
details-invalid-nss = un NSS tiene once dígitos, y el último verifica a los demás; compáralo con el documento o déjalo vacío
details-invalid-chart-number = escribe hasta { $count } números de expediente, cada uno con algún dígito y hasta { $max } letras, dígitos, guiones o diagonales; una CURP va en su propio campo
details-only-in-registration = solo se guarda en el registro de una unidad; usa UpdatePatient
details-curp-other-name = corresponde a alguien registrado con otro nombre; revisa que sea la del paciente y no la de un familiar, o corrige primero ese nombre
details-curp-not-requested = no coincide con la de la solicitud; compárala con la identificación y, si la escribiste bien, descarta la solicitud
details-curp-needs-birth-date = ya tiene un registro, que podría ser de un familiar; pregunta al paciente su fecha de nacimiento y captúrala también
details-has-identifier = no se puede agregar, porque el paciente ya tiene otro identificador; si es una CURP equivocada, pide que se corrija

details-event-changed = datos personales modificados
details-event-phone-verified = teléfono verificado
details-event-destroyed = datos personales eliminados
details-event-booking-summary = resumen de la reserva modificado
details-event-referral-summary = resumen de la referencia modificado

details-feed-cell-ignored = { $column } no es válido y se omitió; la afiliación sí se envía
details-invalid-line = la línea { $line } debe tener la forma CAMPO = VALOR, donde sex es female o male y CAMPO es uno de estos: { $fields }
details-search-truncated = hay más pacientes que coinciden; escribe más letras del nombre
details-search-incomplete = el historial no está disponible, así que pueden faltar pacientes a quienes agendaste en otras unidades; inténtalo más tarde

details-help-about = Muestra y cambia nombres, datos de contacto y resúmenes de casos
details-help-show = Muestra los datos de una persona; ella podrá ver que los consultaste
details-help-set = Guarda o borra algunos datos de una persona
details-help-set-from = Archivo con líneas como phone = 55 1234 5678; - para stdin
details-help-set-clear = Campos por borrar, separados por comas
details-help-summary = Reemplaza la edad, el sexo, el motivo y el tipo de cita de un caso; borra los que omitas
details-help-summary-age = Edad en años cumplidos
details-help-summary-sex = Sexo del paciente
details-help-summary-reason = El motivo, de hasta 2,500 caracteres y sin nombres ni identificadores
details-help-summary-visit-type = Tipo de cita: primera vez, seguimiento o resultados
details-help-list = Lista los pacientes de varios casos, con los datos que tienes permiso de ver
details-help-case = Un caso, como referrals/7, holds/12 o bookings/12
details-help-search = Busca pacientes de tu unidad por nombre, fecha de nacimiento, celular, CURP o folio
details-help-search-file = Archivo con parte del nombre; - para stdin

details-column-name = nombre
details-column-birth-date = nacimiento
details-column-sex = sexo
details-column-phone = teléfono
details-column-phone-verified = teléfono verificado
details-column-email = correo
details-column-language = idioma
details-column-home-facility = clínica habitual
details-column-postcode = código postal
details-column-expire-time = se conservan hasta
details-column-case = caso
details-column-age = edad
details-column-reason = motivo
details-column-visit-type = Tipo de cita
details-column-stored = datos guardados
details-column-skipped = datos omitidos
