presence-column-offline-since = Offline since
presence-column-penalty = Offline
presence-column-unreceived = Not received
presence-offline = offline: telephone first
presence-offline-since = Offline since { $time }: telephone first
presence-destination-offline = This facility has been offline since { $time }, and may not know of the patient.
presence-unreceived = The facility is not connected, and has not received this booking yet. If the patient is going soon, telephone it.
