### What is wrong with a field of a request. Each follows the name of the field.

field-holds-looks-like-curp = contiene lo que parece una CURP o un NSS, y queda escrito por años; escríbalo sin identificar a nadie

field-missing-give = falta; indícalo
field-must-form = debe tener la forma { $pattern }
field-characters-clues-11 = tiene { $bytes } caracteres, y una CLUES tiene 11; cópiala completa
field-letter-z = una letra A-Z
field-digit = un dígito
field-must-character-clues = debe llevar { $kind } en el carácter { $position }, como toda CLUES
field-must-institution-three = debe llevar las tres letras de una institución, como IMS
field-must-1-48-lower = debe llevar de 1 a 48 letras minúsculas, dígitos y guiones interiores
field-must-uuidv7-text-form = debe ser un UUIDv7 en su forma de texto de 36 caracteres
field-bytes-most-allowed = tiene { $bytes } bytes; se permiten { $bytes_max } como máximo
field-holds-control-character = contiene un carácter de control; quítalo
field-given-give-min = es { $given }; indica de { $min } a { $max }
field-items-give-most = tiene { $given } elementos; indica { $max } como máximo
field-none-published-numbers = es { $given }, que no es ninguno de los números publicados de este campo
field-must-16-bytes-not = debe llevar 16 bytes que no sean todos cero; tiene { $bytes }
field-must-time-1970-9999 = debe ser una fecha de 1970 a 9999
field-must-length-time-0 = debe ser un lapso de 0 s a 10,000 años
field-must-day-yyyy-mm = debe ser un día como AAAA-MM-DD, de 2000-01-01 a 2179-06-05
field-holds-biometric-data-serve = contiene datos biométricos, que aquí no sirven para nada; omítelo
field-holds-disclose-emergency = incluye mostrar datos (disclose), y una urgencia solo justifica atender; quítalo
field-must-degrees-globe = debe llevar grados del globo: latitud -90 a 90, longitud -180 a 180
field-must-iana-name-time = debe ser el nombre IANA de una zona horaria, como America/Tijuana
field-belongs-another-facility = es de otro establecimiento que aquel para el que se abrió este canal
field-given-beside = se dio junto con { $other }; indica uno de los dos
field-must-greater-item-before = debe ser mayor que el del elemento anterior, que es { $before }

field-written-https-video = se escribe https://video.example/{ "{" }room{ "}" }; { "{" }room{ "}" } será la sala de cada cita
field-must-10-15-digits = debe tener de 10 a 15 dígitos, como 951 555 0100
field-add-up-slots-shift = suman { $sum } citas y el turno tiene { $slots }; guarda menos
field-give-later-day = es { $given }; indica { $least } o un día posterior
