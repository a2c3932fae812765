### What is wrong with a field of a request. Each follows the name of the field.

field-holds-looks-like-curp = parece contener una CURP o un NSS, y este texto se conserva por años; escríbelo sin datos que identifiquen a una persona

field-missing-give = es obligatorio
field-must-form = debe tener la forma { $pattern }
field-characters-clues-11 = tiene { $bytes } caracteres, y una CLUES tiene 11; captúrala completa
field-letter-z = una letra A-Z
field-digit = un dígito
field-must-character-clues = debe tener { $kind } en la posición { $position } para ser una CLUES válida
field-must-institution-three = debe ser la clave de tres letras de una institución, como IMS
field-must-1-48-lower = debe tener de 1 a 48 letras minúsculas, dígitos y guiones intermedios
field-must-uuidv7-text-form = debe ser un UUIDv7 en su forma de texto de 36 caracteres
field-bytes-most-allowed = tiene { $bytes } bytes; se permiten { $bytes_max } como máximo
field-holds-control-character = contiene un carácter de control; quítalo
field-given-give-min = es { $given }; debe estar entre { $min } y { $max }
field-items-give-most = tiene { $given } elementos; se permiten { $max } como máximo
field-none-published-numbers = es { $given }, que no es un valor definido para este campo
field-must-16-bytes-not = debe tener 16 bytes que no sean todos cero; tiene { $bytes }
field-must-time-1970-9999 = debe ser una fecha de 1970 a 9999
field-must-length-time-0 = debe ser una duración de 0 s a 10,000 años
field-must-day-yyyy-mm = debe ser una fecha con formato AAAA-MM-DD, de 2000-01-01 a 2179-06-05
field-holds-biometric-data-serve = contiene datos biométricos, que cupo no utiliza; omítelo
field-holds-disclose-emergency = incluye mostrar datos (disclose), pero una urgencia solo justifica la atención; quítalo
field-must-degrees-globe = debe tener coordenadas válidas en grados: latitud de -90 a 90, longitud de -180 a 180
field-must-iana-name-time = debe ser el nombre IANA de una zona horaria, como America/Tijuana
field-belongs-another-facility = pertenece a una unidad médica distinta de aquella para la que se abrió este canal
field-given-beside = no se puede indicar junto con { $other }; indica solo uno de los dos
field-must-greater-item-before = debe ser mayor que el del elemento anterior, que es { $before }

field-written-https-video = debe tener la forma https://video.example/{ "{" }room{ "}" }; { "{" }room{ "}" } se sustituye por la sala de cada cita
field-must-10-15-digits = debe tener de 10 a 15 dígitos, como 951 555 0100
field-add-up-slots-shift = suman { $sum } citas y el turno tiene { $slots }; reserva menos
field-give-later-day = es { $given }; indica { $least } o una fecha posterior
