web-messages-turn-on = Activar mensajes
web-messages-turn-off = Desactivar mensajes
web-messages-offer =
    { $count ->
        [one] Un paciente puede recibir un mensaje en vez de una llamada.
       *[other] { $count } pacientes pueden recibir un mensaje en vez de una llamada.
    }
