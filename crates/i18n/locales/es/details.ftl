### Datos de pacientes y resúmenes de casos.

details-disabled = la política no permite guardar datos de pacientes
details-disabled-hint = un operador puede definir details_days en la política
details-protected = puedes agregar los datos que le faltan a esta persona, pero no reemplazar, borrar ni verificar este
details-protected-hint = la persona puede cambiarlo con su cuenta o en una ventanilla de su institución
details-phone-changed = el teléfono de la persona cambió después de enviar el código
details-phone-changed-hint = envía otro código al teléfono actual
details-key-missing = los datos de la persona están cifrados con una llave de identidad que este nodo no tiene
details-key-missing-hint = un operador debe devolver esa llave al archivo de llaves; si se perdió, captura o borra cada dato de nuevo
details-bound-count = el número de personas con datos guardados
details-bound-days = la conservación de los datos de pacientes, de 730 días como máximo

details-unknown-field = solo admite estos campos: { $fields }
details-invalid-name = debe tener letras; escribe el nombre y los apellidos de la persona
details-invalid-birth-date = debe ser una fecha como 1985-03-27, que no sea futura ni de hace más de { $max } años
details-invalid-phone = debe tener diez dígitos, como 55 1234 5678, o empezar con + y la clave del país
details-invalid-email = debe ser una sola dirección de correo, como nombre@example.org
details-invalid-language = debe ser es o en
details-invalid-postcode = debe tener cinco dígitos, como 06700

details-event-changed = datos personales modificados
details-event-phone-verified = teléfono verificado
details-event-destroyed = datos personales eliminados
details-event-booking-summary = resumen de la reserva modificado
details-event-referral-summary = resumen de la referencia modificado
