//! What `--help` says of `cupo bench`.

terminal::catalogue! {
    /// A text of that help.
    Help {
        Facilities: "Cuántos establecimientos" | "How many facilities";
        Listen: "Dónde escuchar" | "Where to listen";
        About: "Mide qué tan rápido es" | "Measure how fast it is";
        All: "Todas las siguientes, con sus proporciones" | "All of the following, with ratios";
        Unary: "Una reserva por llamada, comparada con un servidor que solo responde"
            | "One booking per call, compared with a server that only answers";
        Bulk: "Muchas reservas por mensaje" | "Many bookings per message";
        Reports: "Reportes de camas" | "Reports of beds";
        Search: "Una búsqueda por llamada" | "One search per call";
        Appointments: "Citas: publicar horarios, cambiarlas, y la demanda de las 8:00"
            | "Appointments: publishing hours, moves, and the rush at 8:00";
        Days: "Con cuántos días de anticipación se reserva" | "How many days ahead slots are open";
        Rush: "Reservas por segundo, con diez búsquedas cada una"
            | "Bookings a second, with ten searches each";
        Refer: "Una referencia por llamada, hasta que se le ofrece una cama apartada"
            | "One referral per call, until a bed is held and offered";
        Verify: "Una verificación por llamada, comparada con un servidor que solo responde"
            | "One verification per call, compared with a server that only answers";
        Permission: "Reservas con y sin revisar el fundamento legal"
            | "Bookings with and without checking the legal basis";
        Login: "Reservas sin cifrado ni sesión, y con ellos"
            | "Bookings without encryption and logins, and with them";
        Checkpoint: "Reservas mientras se guarda un padrón grande, y sin guardarlo"
            | "Bookings while a large register is saved, and while none is";
        People: "Cuántas personas" | "How many people";
        Failover: "Tiempo desde la caída del líder hasta la siguiente reserva"
            | "Time from the leader's death to the next booking";
        EchoServer: "Un servidor que solo contesta" | "A server that only answers";
        For: "Cuánto dura cada medición" | "How long each measurement takes";
        Steady: "Cancela cada reserva después, para que su número sea constante"
            | "Cancel each booking later, so that their number stays the same";
        InFlight: "Llamadas a la vez" | "Calls in flight";
        Rate: "Llamadas por segundo, lleguen o no las respuestas"
            | "Calls per second, whether or not answers arrive";
        Streams: "Cuántos flujos" | "How many streams";
        PerMessage: "Operaciones por mensaje" | "Operations per message";
        Ahead: "Mensajes enviados sin esperar respuesta, por flujo"
            | "Messages sent ahead of the answers, per stream";
        DiskEvery: "Cada cuánto mostrar el espacio en disco de los servidores"
            | "How often to show the servers' disk space";
        Kills: "Cuántas caídas" | "How many deaths";
    }
}
