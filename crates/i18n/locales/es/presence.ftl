presence-column-offline-since = Sin conexión desde
presence-column-penalty = Sin conexión
presence-column-unreceived = Sin recibir
presence-offline = sin conexión: llama antes
presence-offline-since = Sin conexión desde { $time }: llama antes
presence-destination-offline = Esta unidad está sin conexión desde { $time } y quizá no sabe del paciente.
presence-unreceived = La unidad no está conectada y aún no recibe esta reserva. Si el paciente irá pronto, avísale a la unidad por teléfono.
