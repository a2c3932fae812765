### Web UI: auditor pages.

web-auditor-search-journal = Buscar en la bitácora
web-auditor-person-booking-facility = Persona, reserva, unidad médica o personal
web-auditor-curp-credential-booking = Una CURP o credencial, un folio, una CLUES o una cuenta del personal, como «Mesa de referencia 17». Tu búsqueda queda registrada.
web-auditor-search = Buscar
web-auditor-not-booking-clues-staff = No es un folio, una CLUES ni un integrante del personal. Tampoco identifica a una persona: { $problem }
web-auditor-privacy-link-not-identify = Por privacidad, el enlace no identifica a la persona. Búscala de nuevo.
web-auditor-emergencies-awaiting = Urgencias sin justificar
web-auditor-disputed-consents = Consentimientos no reconocidos
web-auditor-consent-recorded = Consentimiento { $id }. Registró:
web-auditor-witness = testigo { $witness }
web-auditor-countersigned = Refrendó:
web-auditor-mark-reviewed = Marcar como revisado
web-auditor-withdrawn-consents = Consentimientos revocados
web-auditor-person-mark = Por privacidad, la bitácora no muestra su nombre. Su identificador termina en { $mark }.
web-auditor-person-title = Historial de una persona
web-auditor-booking-id = Folio { $id }
web-auditor-newest-first = Lo más reciente primero
web-auditor-no-results = No se encontraron resultados.
web-auditor-until-mexico-city-time = Hasta (hora de la Ciudad de México)
web-auditor-see-older-events = Ver anteriores
web-auditor-see-more = Ver más
web-auditor-when = Cuándo
web-auditor-who = Quién
web-auditor-what = Qué
web-auditor-legal-basis = Fundamento
web-auditor-proof = Prueba
web-auditor-see-person = Ver a la persona
web-auditor-tab-summary = Resumen
web-auditor-tab-accesses = Accesos
web-auditor-tab-disputes = Consentimientos
web-auditor-tab-emergencies = Urgencias
web-auditor-tab-findings = Inusuales
web-auditor-filters = Filtros
web-auditor-summary = Quién vio qué
web-auditor-accesses = Accesos a datos personales
web-auditor-only-accesses = Filtrar y exportar los accesos a datos personales
web-auditor-whole-summary = Ver el resumen completo
web-auditor-period = Del { $first } al { $last }
web-auditor-first-day = Primer día
web-auditor-last-day = Último día
web-auditor-role = Rol
web-auditor-facility = Unidad médica
web-auditor-facility-clues = Unidad (CLUES)
web-auditor-kind = Tipo de acceso
web-auditor-login = Cuenta (función y número)
web-auditor-login-invalid = Escribe la cuenta con su función y su número, como «Mesa de referencia 17».
web-auditor-any = Todos
web-auditor-apply = Filtrar
web-auditor-today = Hoy
web-auditor-last-days = Últimos { $days } días
web-auditor-clear = Quitar filtros
web-auditor-total-viewers = Personal que accedió a datos
web-auditor-people = Personas
web-auditor-reads = Consultas
web-auditor-rejected = Rechazos
web-auditor-last-access = Último acceso
web-auditor-most-people-first = Personal, por número de personas cuyos datos consultó
web-auditor-first-rows = Se muestran los primeros { $count }. Acota el filtro para ver los demás.
web-auditor-export = Descargar CSV
web-auditor-export-logged = La descarga queda registrada.
web-auditor-export-limit = El archivo incluye hasta los { $count } accesos más recientes; su nombre indica si está incompleto. La descarga queda registrada.
web-auditor-file-incomplete = -incompleto
web-auditor-findings = Accesos inusuales
web-auditor-nothing-open = No hay nada por revisar en este periodo.
web-auditor-open = Por revisar
web-auditor-reviewed = Revisados
web-auditor-see-accesses = Ver estos accesos
web-auditor-grew = Hubo más actividad después de la revisión
web-auditor-note = Conclusión (sin datos de pacientes)
web-auditor-reopen-note = Motivo para reabrir (opcional)
web-auditor-reopen = Reabrir
web-auditor-reviewed-by = Revisó
web-auditor-reopened-by = Reabrió
web-auditor-done-reviewed = Revisión guardada. Tú y tus colegas pueden reabrirla en Revisados.
web-auditor-done-reopened = El hallazgo vuelve a estar por revisar.
web-auditor-found-many-people = { $count ->
    [one] Consultó los datos de { $count } persona; la mediana de los demás con su rol fue { $median }.
   *[other] Consultó los datos de { $count } personas; la mediana de los demás con su rol fue { $median }.
}
web-auditor-found-no-peers = { $count ->
    [one] Consultó los datos de { $count } persona; nadie más con su rol consultó datos.
   *[other] Consultó los datos de { $count } personas; nadie más con su rol consultó datos.
}
web-auditor-found-rejections = { $count ->
    [one] Se le rechazó { $count } solicitud por falta de fundamento.
   *[other] Se le rechazaron { $count } solicitudes por falta de fundamento.
}
web-auditor-found-emergencies = { $count ->
    [one] Reservó por urgencia para { $count } persona en otra institución.
   *[other] Reservó por urgencia para { $count } personas en otra institución.
}
web-auditor-found-statements = { $count ->
    [one] Registró el consentimiento de { $count } persona sin más evidencia que su propia declaración.
   *[other] Registró el consentimiento de { $count } personas sin más evidencia que su propia declaración.
}
web-auditor-found-night = { $count ->
    [one] Consultó los datos de { $count } persona de madrugada.
   *[other] Consultó los datos de { $count } personas de madrugada.
}
web-auditor-found-threshold = { $fact } El umbral es { $threshold }.
web-auditor-rules = Qué se señala
web-auditor-rules-hint = Cada regla se aplica por cuenta y por día. Un hallazgo requiere revisión, pero no demuestra un uso indebido.
web-auditor-rule-many-people = { $count ->
    [one] Consultó los datos de al menos { $count } persona, y { $factor } veces la mediana de los demás con su rol. Al personal de una unidad no se le cuentan sus propios pacientes.
   *[other] Consultó los datos de al menos { $count } personas, y { $factor } veces la mediana de los demás con su rol. Al personal de una unidad no se le cuentan sus propios pacientes.
}
web-auditor-rule-rejections = { $count ->
    [one] Al menos { $count } solicitud sin fundamento.
   *[other] Al menos { $count } solicitudes sin fundamento.
}
web-auditor-rule-people = { $count ->
    [one] Se señala cuando involucra al menos a { $count } persona.
   *[other] Se señala cuando involucra al menos a { $count } personas.
}
web-auditor-rule-night = { $count ->
    [one] Consultó los datos de al menos { $count } persona entre las 0:00 y las { $hour }:00, salvo en unidades con camas.
   *[other] Consultó los datos de al menos { $count } personas entre las 0:00 y las { $hour }:00, salvo en unidades con camas.
}
