### Help of `cupo place`.

help-place-about = Lugares libres

help-place-find = Busca lugares, ordenados por tiempo de traslado, espera y ocupación
help-place-slots = Muestra los próximos días con lugares de un servicio, o las horas de un día
help-place-sheet = Escribe una lista para imprimir de camas libres, para trabajar sin red

help-place-find-days = Los próximos N días con lugares de cada servicio
help-place-find-same-day = También esta especialidad, el mismo día y en el mismo lugar; hasta tres veces
help-place-find-earlier-than = Solo antes que esta cita
help-place-find-within = Distancia máxima en kilómetros
help-place-find-ask-person = Incluye lugares que requieren el consentimiento de la persona
help-place-find-known-at = Dónde ya conocen a la persona, por su CLUES
help-place-find-explain = Muestra cómo se calculó cada costo
help-place-find-limit = Cuántos como máximo

help-place-sheet-states = Entidades, por sus dos letras
help-place-sheet-near = Primero lo más cercano a este punto
help-place-sheet-to = Archivo HTML; se reemplaza completo
help-place-sheet-every = Cada cuánto se actualiza

help-place-suiting-weekday = Solo estos días de la semana: jueves, o lunes,martes
help-place-suiting-hours = Solo a estas horas del establecimiento: 8:00-12:00, mañana, tarde o noche
help-place-slots-place = Un lugar que mostró place find, o facilities/CLUES/services/CÓDIGO
help-place-slots-day = Las horas de este día [si falta: los próximos días con lugares]

help-place-taking-also = Otro lugar que se toma junto, todos o ninguno: opciones en orden de preferencia, separadas por comas; se puede repetir, hasta 8 lugares
help-place-taking-another = Además de la cama o la cita que la persona ya tiene: se quieren las dos
help-place-hold-create-seconds = Segundos, de 5 a 7200 [si falta: 300, o hasta la respuesta de la persona]
help-place-hold-create-ask-person = Aparta el lugar mientras se pide el consentimiento, si hace falta
help-place-fenced-hold = Número del apartado
help-place-fenced-fencing = Número de resguardo que se dio con el apartado
help-place-booking-places-places = Lugares en orden de preferencia [si falta: el siguiente, como en `booking stranded`]
help-place-booking-places-following = Recorre igual las citas siguientes de su serie; usa el primer lugar
