//! The ledger's bounds in words, with their numbers, by the names that metadata give them.

use super::words::words;

words! {
    "bound" "referralTimes":
        "plazos de referencia que no bajen de rojo a azul, respuestas de 5 s a 2 h, de 1 a 8 \
         invitaciones, lo demás de 1 minuto a 90 días, y 64 instituciones en orden como máximo"
        | "times of referrals that do not shrink from red to blue, answers of 5 s to 2 h, 1 to 8 \
           invitations, the rest of 1 minute to 90 days, and at most 64 institutions in order";
    "bound" "need":
        "una posición de partida y, para una cita, un plazo que no termine antes de empezar"
        | "a position to start from and, for a slot, a window that does not end before it begins";
    "bound" "referrals":
        "8 referencias abiertas por persona como máximo, salvo en una urgencia; cierra una"
        | "at most 8 open referrals per person, but in an emergency; close one";
    "bound" "decision":
        "8 candidatos y 32 motivos en orden como máximo"
        | "at most 8 candidates and 32 reasons in order";
    "bound" "invitations":
        "tantas invitaciones a la vez como permite la política, 8 como máximo"
        | "as many invitations at once as the policy allows, at most 8";
    "bound" "institutions":
        "256 instituciones como máximo"
        | "at most 256 institutions";
    "bound" "facilities":
        "131,072 establecimientos como máximo"
        | "at most 131,072 facilities";
    "bound" "services":
        "256 servicios por establecimiento como máximo"
        | "at most 256 services per facility";
    "bound" "aliases":
        "16 claves adicionales como máximo"
        | "at most 16 further codes per facility";
    "bound" "position":
        "una posición en el globo (latitud -90 a 90, longitud -180 a 180)"
        | "a position on the globe (latitude -90 to 90, longitude -180 to 180)";
    "bound" "municipality":
        "una clave de municipio de 1001 a 32999"
        | "a municipality's code of 1001 to 32999";
    "bound" "beds":
        "de 1 a 10,000 camas por servicio; si no queda ninguna, cierra el servicio"
        | "1 to 10,000 beds per service; where none is left, close the service";
    "bound" "sequence":
        "un número de reporte (sequence) de 4,611,686,018,427,387,903 como máximo; el siguiente \
         al último basta"
        | "a report's number (sequence) of at most 4,611,686,018,427,387,903; the one after the \
           last will do";
    "bound" "exceptions":
        "256 excepciones como máximo, ninguna mayor que el último número contado"
        | "at most 256 exceptions, none above the last number accounted for";
    "bound" "bedTotals":
        "la misma suma de camas por estado físico y por uso"
        | "the same total of beds by physical state and by use";
    "bound" "available":
        "no más lugares disponibles que camas libres o que camas abiertas"
        | "no more places available than beds free, nor than beds open";
    "bound" "slots":
        "de 1 a 4,096 citas por agenda"
        | "1 to 4,096 slots per agenda";
    "bound" "slotLength":
        "una cita de al menos 1 s y no más larga que su paso"
        | "a slot of at least 1 s and at most its step";
    "bound" "rowLength":
        "filas que no se encimen: row_seconds de al menos columns × step_seconds"
        | "rows that do not overlap: row_seconds of at least columns × step_seconds";
    "bound" "agendaTime":
        "una agenda que termine en el futuro, a dos años como máximo"
        | "an agenda that ends in the future, at most two years ahead";
    "bound" "slotCapacity":
        "de 1 a 200 personas por cita"
        | "1 to 200 people per slot";
    "bound" "agendas":
        "1,024 agendas por servicio como máximo"
        | "at most 1,024 agendas per service";
    "bound" "legs":
        "de 1 a 8 lugares juntos"
        | "1 to 8 places together";
    "bound" "candidates":
        "de 1 a 64 opciones por lugar"
        | "1 to 64 candidates per place";
    "bound" "holdSeconds":
        "un apartado de 5 s a 7,200 s, con sus prórrogas"
        | "a hold of 5 s to 7,200 s, extensions included";
    "bound" "arrivalSeconds":
        "una llegada de ahora en adelante, en 604,800 s como máximo"
        | "an arrival from now on, in at most 604,800 s";
    "bound" "wardCommitments":
        "20,000 compromisos vivos por servicio como máximo"
        | "at most 20,000 live commitments per service";
    "bound" "people":
        "200 millones de personas como máximo"
        | "at most 200 million people";
    "bound" "affiliations":
        "16 afiliaciones por persona como máximo"
        | "at most 16 affiliations per person";
    "bound" "links":
        "32 identificadores por persona como máximo"
        | "at most 32 identifiers per person";
    "bound" "representatives":
        "4 representantes por persona y 16 personas por representante como máximo"
        | "at most 4 representatives for a person, and 16 people for a representative";
    "bound" "representationDays":
        "una representación que termine después de hoy y dure 18 años como máximo"
        | "a representation that ends after today, and lasts 18 years at most";
    "bound" "merges":
        "32 fusiones por persona como máximo"
        | "at most 32 merges per person";
    "bound" "feedLines":
        "de 1 a 256 líneas por parte"
        | "1 to 256 lines per part";
    "bound" "days":
        "un primer día que no sea posterior al último"
        | "a first day that is not after the last";
    "bound" "consents":
        "64 consentimientos por persona como máximo"
        | "at most 64 consents per person";
    "bound" "purposes":
        "al menos una finalidad de las publicadas"
        | "at least one of the published purposes";
    "bound" "scopeInstitutions":
        "32 instituciones como máximo"
        | "at most 32 institutions";
    "bound" "scopeTime":
        "un fin posterior al comienzo, al presente y, en una respuesta, al momento que la \
         solicitud indica"
        | "an end after the beginning, after now and, in an answer, after the moment that the \
           request names";
    "bound" "orders":
        "16 órdenes vigentes y 256 en total por persona, y un millón entre todas"
        | "at most 16 orders in force and 256 in all per person, and a million altogether";
    "bound" "consentRequests":
        "8 solicitudes por persona y un millón en total"
        | "at most 8 requests per person, and a million in all";
    "bound" "perBasis":
        "256 compromisos por permiso como máximo"
        | "at most 256 commitments per permission";
    "bound" "policies":
        "65,536 versiones como máximo"
        | "at most 65,536 versions";
    "bound" "rules":
        "64 reglas como máximo, cada una con acto, finalidad y vigencia"
        | "at most 64 rules, each with a deed, a purpose and an end after its beginning";
    "bound" "cohorts":
        "128 cohortes como máximo, con años en orden"
        | "at most 128 cohorts, with years in order";
    "bound" "policySeconds":
        "plazos de 60 s a 7,776,000 s (90 días)"
        | "times of 60 s to 7,776,000 s (90 days)";
    "bound" "credentialDays":
        "una vigencia de 1 a 65,535 días"
        | "a validity of 1 to 65,535 days";
    "bound" "generations":
        "65,535 credenciales por persona como máximo"
        | "at most 65,535 credentials per person";
    "bound" "envelopes":
        "262,144 sobres y 1 GiB en total"
        | "at most 262,144 envelopes and 1 GiB in all";
    "bound" "weights":
        "factores de 1000 a 10000 milésimas, velocidades crecientes de 1 a 200 km/h, estados en \
         orden y pesos de un día como máximo"
        | "factors of 1000 to 10000 thousandths, rising speeds of 1 to 200 km/h, states in order, \
           and weights of at most a day";
    "bound" "loginsEnded":
        "1,048,576 personas al día que terminan sus sesiones como máximo; repítelo en una hora"
        | "at most 1,048,576 people a day who end their logins; repeat it in an hour";
    "bound" "journalDays":
        "la bitácora se guarda 1,827 días (5 años) o más, o 0 para siempre"
        | "the journal is kept for 1,827 days (5 years) or more, or 0 for ever";
    "bound" "schedule":
        "64 turnos, 256 excepciones y 65,536 citas abiertas por servicio como máximo"
        | "at most 64 shifts, 256 exceptions and 65,536 open slots per service";
    "bound" "waiters":
        "1,000 personas en la lista de espera de un servicio como máximo"
        | "at most 1,000 people on the waiting list of a service";
    "bound" "waitingTime":
        "un periodo que empiece en menos de un año y termine después, en más de 2 horas"
        | "a period that begins within a year, and ends after that, more than 2 hours ahead";
    "bound" "visits":
        "de 1 a 64 citas por serie"
        | "1 to 64 visits in a series";
}
