//! Why a request is refused whatever it asks for: its identity, its time, its form, and the state
//! of the node that was asked.

use super::{Code, Duration, Exit, Reason, Texts, first, rows};

rows! {
    0 UNSPECIFIED: Unknown, Other,
        "no se hizo, por una razón que este programa no conoce"
            | "it was not done, for a reason that this program does not know",
        "repite; si vuelve a pasar, avisa a quien opera el clúster"
            | "repeat; if it happens again, tell those who run the cluster";
    1 INTERNAL: Internal, Other,
        "falló una comprobación interna; nada cambió" | "an internal check failed; nothing changed",
        "avisa a quien opera el clúster, con la identidad de la solicitud"
            | "tell those who run the cluster, with the request's identity";

    10 REQUEST_TOO_OLD: FailedPrecondition, Conflict,
        "la solicitud, o su canal, es tan antigua que pudo haberse hecho ya"
            | "the request, or its stream, is so old that it may have been carried out before",
        "consulta el estado y, si hace falta, repite con un request_id nuevo, o en un canal con un \
         stream_id nuevo"
            | "look at the state and, if need be, repeat under a new request_id, or on a stream \
               under a new stream_id";
    11 REQUEST_FROM_FUTURE: InvalidArgument, Usage,
        "la hora del request_id está adelantada" | "the time in the request_id is ahead",
        "corrige el reloj que lo generó" | "correct the clock that made it";
    12 REQUEST_MALFORMED: InvalidArgument, Usage,
        "el request_id no es un UUIDv7" | "the request_id is not a UUIDv7",
        "genera uno" | "make one";
    13 REQUEST_REUSED: FailedPrecondition, Conflict,
        "ese request_id ya se usó para otra solicitud"
            | "that request_id was used for another request",
        "genera uno nuevo" | "make a new one";
    14 TOO_LATE: DeadlineExceeded, Conflict,
        "el plazo venció antes de poder hacerlo; no se hizo nada ni se hará"
            | "the deadline passed before it could be done; nothing was done and nothing will be",
        "repite con más plazo y un request_id nuevo" | "repeat with more time and a new request_id",
        "--timeout 30s";
    15 TOO_MANY_STREAMS: ResourceExhausted, RateLimited,
        "se usaron demasiados canales en los últimos minutos"
            | "too many streams were used in the last minutes",
        "espera cinco minutos o sigue en uno ya usado"
            | "wait five minutes, or go on with one in use";
    16 UPGRADE_UNFINISHED: FailedPrecondition, Conflict,
        "el clúster se está actualizando y todavía no lo admite: requiere el nivel {level}"
            | "the cluster is being upgraded and does not take this yet: it needs feature level \
               {level}",
        "actualiza todos los nodos y termina la actualización"
            | "upgrade every node, then finish the upgrade", "cupo cluster upgrade";

    200 INVALID_ARGUMENT: InvalidArgument, Usage,
        "el campo {field} {problem}" | "the field {field} {problem}",
        "corrígelo y repite" | "correct it and repeat";
    201 RATE_LIMITED: ResourceExhausted, RateLimited, again 1_000,
        "se rebasó el límite de solicitudes" | "too many requests were sent",
        "espera un momento y repite la misma" | "wait a moment and repeat the same one";
    202 OVERLOADED: Unavailable, RateLimited, again 100,
        "este nodo tiene demasiado trabajo; no se hizo nada"
            | "this node has too much to do; nothing was done",
        "espera un momento y repite la misma" | "wait a moment and repeat the same one";
    203 NO_QUORUM: Unavailable, NoQuorum, again 100,
        "no hay mayoría de nodos; no se hizo nada"
            | "there is no majority of nodes; nothing was done",
        "repite la misma solicitud; si el paciente no puede esperar, llama con la hoja de camas \
         impresa"
            | "repeat the same request; if the patient cannot wait, telephone with the printed \
               list \
               of beds", "cupo cluster status";
    204 NOT_READY: Unavailable, NoQuorum, again 100,
        "este nodo aún no forma parte de un clúster o no está al día"
            | "this node is in no cluster yet, or has not caught up",
        "usa otro nodo" | "use another node", "cupo cluster status";
    205 OUTCOME_UNKNOWN: Unavailable, Other, again 0,
        "el plazo venció sin conocerse el resultado"
            | "the deadline passed before the outcome was known",
        "repite la misma solicitud con el mismo request_id: no se hará dos veces"
            | "repeat the same request under the same request_id: it is not done twice";
    206 STOPPING: Unavailable, NoQuorum, again 100,
        "este nodo se está deteniendo" | "this node is stopping",
        "usa otro nodo" | "use another node", "cupo cluster status";
    207 DISK_FULL: Unavailable, Other, again 30_000,
        "el disco del clúster está lleno; no se hizo nada"
            | "the cluster's disk is full; nothing was done",
        "avisa a quien lo opera" | "tell its operators";
    208 DEADLINE_MISSING: InvalidArgument, Usage,
        "falta el plazo" | "the deadline is missing",
        "indícalo en grpc-timeout" | "give it in grpc-timeout", "--timeout 10s";
    209 DEADLINE_TOO_LONG: InvalidArgument, Usage,
        "el plazo es demasiado largo" | "the deadline is too far away",
        "pide {maxSeconds} s como máximo" | "ask for at most {maxSeconds} s", "--timeout 10s";
    210 REVISION_COMPACTED: OutOfRange, Usage,
        "los sucesos se conservan desde la revisión {minRevision}"
            | "events are kept from revision {minRevision} on",
        "lee el estado actual y reanuda desde ahí" | "read the current state and resume from there";
    211 REVISION_AHEAD: OutOfRange, Usage, again 100,
        "la revisión pedida no ha llegado a este nodo, que va en la {revision}"
            | "the revision asked for has not reached this node, which is at {revision}",
        "repite, o pide una revisión que ya haya ocurrido"
            | "repeat, or ask for a revision that has happened";
    212 SLOW_READER: Aborted, Other, again 0,
        "la lectura fue muy lenta y se cortó" | "the reader was too slow and was cut off",
        "reanuda después de la revisión {resumeRevision}"
            | "resume after revision {resumeRevision}", "--after-revision N";
    213 PAGE_TOKEN_EXPIRED: InvalidArgument, Usage,
        "la marca de página no es válida o ya no se conserva"
            | "the page token is wrong or no longer kept",
        "empieza desde la primera página" | "start again from the first page";
    214 MESSAGE_TOO_LARGE: ResourceExhausted, Usage,
        "el mensaje rebasa {maxBytes} bytes" | "the message is larger than {maxBytes} bytes",
        "divídelo" | "split it";
    215 TOO_MANY_OPEN_STREAMS: ResourceExhausted, RateLimited, again 100,
        "este nodo no acepta más canales abiertos" | "this node takes no more open streams",
        "usa otro nodo o cierra alguno" | "use another node, or close one";
    216 UNKNOWN_REQUEST: NotFound, NotFound,
        "nada se recuerda de esa solicitud: no se llevó a cabo, o fue hace más de un día"
            | "nothing is remembered of that request: it was not done, or more than a day ago",
        "consulta el estado y, si no se hizo, repite con un request_id nuevo"
            | "look at the state and, if it was not done, repeat under a new request_id";
    217 TOO_STALE: Unavailable, NoQuorum, again 100,
        "lo que sabe este nodo es menos reciente de lo que aceptas"
            | "what this node knows is older than you accept",
        "repite, usa otro nodo o acepta datos menos recientes"
            | "repeat, use another node, or accept older data";
    218 MEMBERSHIP_REFUSED: FailedPrecondition, Conflict,
        "los miembros del clúster no cambian: {problem}"
            | "the membership stays as it is: {problem}",
        "consulta quiénes son" | "look at who they are", "cupo cluster status";
    219 HISTORY_UNAVAILABLE: Unavailable, Other, again 100,
        "el historial no está disponible en este nodo ({problem}); repite o usa otro"
            | "the history is not available on this node ({problem}); repeat, or use another node",
        "espera un momento o usa otro nodo" | "wait a moment, or use another node";
    220 SNAPSHOT_FAILED: Internal, Other,
        "no se pudo escribir la instantánea ({problem}); repite"
            | "the snapshot could not be written ({problem}); repeat",
        "revisa el disco del servidor y repite" | "check the server's disk and repeat";
    221 DIVERGED: Unavailable, Other,
        "los nodos no concuerdan en sus datos o llaves de identidad, y no se conoce una mayoría"
            | "the nodes disagree on their data or identity keys, and no majority is known",
        "avisa a quien opera el clúster antes de seguir"
            | "tell those who run the cluster before going on";
    222 BATCH_TOO_LARGE: InvalidArgument, Usage,
        "la solicitud trae {given} elementos" | "the request has {given} items",
        "envía {max} como máximo por mensaje" | "send at most {max} per message";
    223 TOO_MANY_CONNECTIONS: Unavailable, RateLimited, again 100,
        "este nodo tiene abiertas tantas conexiones como acepta; no se hizo nada"
            | "this node has as many connections open as it takes; nothing was done",
        "usa otro nodo o cierra conexiones que no uses"
            | "use another node, or close connections that are not used";
    224 IDENTITY_KEYS_MISSING: FailedPrecondition, Conflict,
        "este nodo no tiene llaves para convertir identificadores (identity_keys en node.toml)"
            | "this node has no keys to turn identifiers into tokens (identity_keys in node.toml)",
        "nombra a la persona por su número o usa un nodo con llaves"
            | "name the person by number, or use a node that has keys", "--number N";
    225 BIOMETRIC_REFUSED: InvalidArgument, Denied,
        "el campo {field} contiene datos biométricos, que aquí no sirven para nada"
            | "the field {field} holds biometric data, which serve no purpose here",
        "omítelos" | "leave them out";
    226 VERIFYING: Unavailable, Other, again 0,
        "este nodo sigue leyendo todo lo que guarda"
            | "this node is still reading everything it holds",
        "repite: responde la misma lectura" | "repeat: the same reading answers";
    227 UPGRADE_REFUSED: FailedPrecondition, Conflict,
        "la actualización no puede terminar, porque no todos los nodos tienen el programa nuevo \
         ({problem})"
            | "the upgrade cannot be finished: {problem}",
        "consulta cuáles faltan" | "look which ones are missing",
        "cupo cluster upgrade --dry-run";
    230 JURISDICTION_REFUSED: FailedPrecondition, Denied,
        "la copia no puede salir a {jurisdiction}: los datos de este clúster solo pueden estar en \
         {allowed}"
            | "the export must not go to {jurisdiction}: this cluster's data may only be in \
               {allowed}",
        "elige una de esas jurisdicciones" | "choose one of these jurisdictions";
    240 UNKNOWN_PATH: NotFound, Usage,
        "nada se llama con {method} {path}" | "nothing is called by {method} {path}",
        "consulta las rutas en /openapi.json" | "look up the paths in /openapi.json";
    241 ORIGIN_REFUSED: PermissionDenied, Denied,
        "las páginas de {origin} no pueden llamar a este servidor"
            | "pages of {origin} may not call this server",
        "quien opera el servidor puede agregar ese sitio a origins en node.toml"
            | "those who run the server can add that site to origins in node.toml";
}
