### What is wrong with a field of a request. Each follows the name of the field.

field-appears-contain-curp-nss = parece contener una CURP o un NSS, y este texto se conserva por años; escríbelo sin datos que identifiquen a una persona

field-required = es obligatorio
field-must-form = debe tener la forma { $pattern }
field-characters-but-clues-11 = tiene { $bytes } caracteres, y una CLUES tiene 11; captúrala completa
field-letter-z = una letra A-Z
field-digit = un dígito
field-must-character-valid-clues = debe tener { $kind } en la posición { $position } para ser una CLUES válida
field-must-three-letter = debe ser la clave de tres letras de una institución, como IMS
field-must-1-48-lower = debe tener de 1 a 48 letras minúsculas, dígitos y guiones intermedios
field-must-uuidv7-36-character = debe ser un UUIDv7 en su forma de texto de 36 caracteres
field-bytes-most-allowed = tiene { $bytes } bytes; se permiten { $bytes_max } como máximo
field-contains-control-character = contiene un carácter de control; quítalo
field-given-must-min = es { $given }; debe estar entre { $min } y { $max }
field-items-most-allowed = tiene { $given } elementos; se permiten { $max } como máximo
field-not-defined-value-field = es { $given }, que no es un valor definido para este campo
field-must-16-bytes-not = debe tener 16 bytes que no sean todos cero; tiene { $bytes }
field-must-time-1970-9999 = debe ser una fecha de 1970 a 9999
field-must-duration-0-10 = debe ser una duración de 0 s a 10,000 años
field-must-date-yyyy-mm = debe ser una fecha con formato AAAA-MM-DD, de 2000-01-01 a 2179-06-05
field-contains-biometric-data = contiene datos biométricos, que cupo no utiliza; omítelo
field-includes-disclose-but = incluye mostrar datos (disclose), pero una urgencia solo justifica la atención; quítalo
field-must-valid-coordinates = debe tener coordenadas válidas en grados: latitud de -90 a 90, longitud de -180 a 180
field-must-iana-name-time = debe ser el nombre IANA de una zona horaria, como America/Tijuana
field-belongs-facility-other = pertenece a una unidad médica distinta de aquella para la que se abrió este canal
field-cannot-set-together = no se puede indicar junto con { $other }; indica solo uno de los dos
field-must-greater-previous-item = debe ser mayor que el del elemento anterior, que es { $before }

field-must-form-https-video = debe tener la forma https://video.example/{ "{" }room{ "}" }; { "{" }room{ "}" } se sustituye por la sala de cada cita
field-must-10-15-digits = debe tener de 10 a 15 dígitos, como 951 555 0100
field-add-up-slots-but = suman { $sum } citas y el turno tiene { $slots }; reserva menos
field-must-later = es { $given }; indica { $least } o una fecha posterior
