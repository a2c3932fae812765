### Help of `cupo bench`.

help-bench-number-facilities = Número de unidades médicas
help-bench-address-listen = Dirección en la que escucha
help-bench-run-benchmarks = Mide el rendimiento
help-bench-main-benchmarks-summary = Ejecuta las pruebas principales y muestra un resumen comparativo
help-bench-booking-per-call-compared = Una reserva por llamada, comparada con un servidor de eco
help-bench-many-bookings-per-message = Muchas reservas por mensaje
help-bench-bed-reports = Reportes de camas
help-bench-search-per-call = Una búsqueda por llamada
help-bench-appointments-publishing = Citas: publicación de horarios, reprogramaciones y el pico de demanda de las 8:00
help-bench-how-many-days-ahead = Con cuántos días de anticipación se reserva
help-bench-bookings-per-second-ten = Reservas por segundo, con diez búsquedas cada una
help-bench-referral-per-call-until = Una referencia por llamada, hasta apartar y ofrecer una cama
help-bench-verification-per-call = Una verificación de derechos de una persona por llamada, comparada con un servidor de eco
help-bench-bookings-without-checking = Reservas con y sin revisar el fundamento legal
help-bench-bookings-without-encryption = Reservas con y sin cifrado y autenticación
help-bench-bookings-without-concurrent = Reservas con y sin guardado simultáneo de un padrón grande
help-bench-number-people = Número de personas
help-bench-time-killing-leader-next = Tiempo desde la caída del líder hasta la siguiente reserva
help-bench-echo-server = Servidor de eco: responde sin procesar nada
help-bench-duration-each-measurement = Duración de cada medición
help-bench-cancel-each-booking-later = Cancela cada reserva después, para mantener constante el número de reservas vigentes
help-bench-calls-flight = Llamadas simultáneas
help-bench-calls-per-second-whether = Envía este número de llamadas por segundo, sin esperar las respuestas
help-bench-number-streams = Número de flujos
help-bench-operations-per-message = Operaciones por mensaje
help-bench-messages-flight-per-stream = Mensajes enviados sin esperar respuesta, por flujo
help-bench-how-often-show-servers = Cada cuánto mostrar el uso de disco de los servidores
help-bench-number-times-kill-leader = Número de caídas del líder
help-bench-production = Reservas como en producción: con TLS, un token, una persona registrada y la política de consentimiento
help-bench-compare = Compara este programa con otro programa de cupo, por turnos alternados
help-bench-other-program = El otro programa de cupo, por ejemplo el de una versión anterior
help-bench-overload = Reservas de urgencia mientras el líder recibe más búsquedas de las que puede atender
help-bench-overload-factor = La carga, como múltiplo de lo que el líder puede atender

## The table of results.

bench-column-measurement = medición
bench-column-per-second = por segundo
bench-column-median = mediana (ms)
bench-column-p99 = p99 (ms)
bench-column-failed = fallidas
bench-column-details = detalles
bench-progress-starting = iniciando los servidores y cargando los datos de ejemplo
bench-progress-measuring = midiendo; último resultado: { $measurement }
