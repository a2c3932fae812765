web-series-repeat = Repetir la cita
web-series-hint = Para una cita al mes, repite cada 4 semanas. Las citas de días que aún no abren se agendan cuando abran.
web-series-needs-count = Escribe el número de citas, o borra los campos que la repiten.
web-series-single-slot = Cada cita de una serie ocupa un solo horario. Elige la duración más corta.
web-series-move-hint = Cada una se recorre los mismos días y horas que esta, desde donde está ahora. Después verás cómo quedaron y podrás deshacerlo.
web-series-moved = Las siguientes quedaron así: { $dates }.
web-series-cancelled = { $name }: se canceló la serie, desde la cita del { $when }.
web-series-pending = Se agenda al abrirse el día
web-series-pending-count =
    { $count ->
        [one] Otra se agenda al abrirse su día.
       *[other] Otras { $count } se agendan al abrirse sus días.
    }
web-series-without-slot = Serie: { $service }
web-series-cancel-pending = Cancelar estas citas pendientes
web-series-unbooked = Citas de series sin lugar
web-series-unbooked-count = Citas de series sin lugar: { $count }
web-series-unbooked-hint = No se pudieron agendar al abrirse sus días. Da otra hora al paciente y luego quita la cita de esta lista.
web-series-remove = Quitar de la lista
web-series-all-booked = Ninguna serie necesita otra hora
web-series-unavailable = las citas de series sin lugar
