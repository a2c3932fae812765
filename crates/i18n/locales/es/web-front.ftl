### Web UI: the first page, the map and the nearest emergency rooms.

web-front-slogan = Hay cupo.
web-front-demo-phone = Abrir el teléfono de la demostración
web-front-emergency = Urgencias cerca de mí
web-front-book = Agendar una cita
web-front-no-sign-in = Busca urgencias sin iniciar sesión. Si una vida peligra, llama al
web-front-now = Ahora en el país
web-front-free-beds = camas libres
web-front-free-intensive = libres en cuidados intensivos
web-front-clinics = unidades con agenda abierta
web-front-intensive-at = Ocupación de cuidados intensivos: { $percent }
web-front-map = Ocupación por estado
web-front-no-data = Sin datos

web-front-what = ¿Qué necesitas hacer?
web-front-citizen = Agenda, cambia o cancela las citas de tu familia.
web-front-desk = Encuentra la cama adecuada más cercana y resérvala.
web-front-ward = Acepta traslados, reporta tus camas y atiende las citas del día.
web-front-nurse = Recibe pacientes y reporta las camas libres.
web-front-ward-doctor = Lee cada caso y acepta los traslados.
web-front-clinic-doctor = Atiende las citas de hoy y pide estudios.
web-front-receptionist = Registra quién llegó y agenda citas.
web-front-pharmacist = Aparta y entrega medicamentos.
web-front-laboratory = Atiende los estudios y envía los resultados.
web-front-administrator = Organiza los servicios y sus horarios.
web-front-director = Mira cuánto se espera, semana a semana.
web-front-operator = Mira en qué estados faltan camas.
web-front-auditor = Revisa quién consultó cada dato y por qué.

web-front-life-at-risk = Si una vida peligra, no esperes.
web-front-call = Llamar al { $number }
web-front-go-nearest = En una urgencia grave ve al hospital abierto más cercano, aunque esté lleno o no sea de tu institución.
web-front-closed = Fuera de servicio: { $closed }. El hospital abierto más cercano es { $open }.
web-front-all-closed = Fuera de servicio: { $closed }. Llama al 911 para saber adónde ir.
web-front-no-rooms = Aún no hay salas de urgencias registradas.
web-front-distance = A { $distance } en línea recta
web-front-free = { $free ->
    [one] { $free } cama libre
   *[other] { $free } camas libres
    }
web-front-full = Sin camas libres
web-front-out-of-service = Fuera de servicio: ve a otro hospital
web-front-unreported = Sin reporte reciente
web-front-see-map = Ver en el mapa
web-front-elsewhere = Buscar en otro lugar
web-front-search = Buscar urgencias
