### Problems in input files. Variables are filled from the details of the problem.

problem-findings-line = la línea { $line } no se entiende: «{ $text }»; cupo referral findings-sample muestra cómo
problem-findings-word = { $key } no puede ser «{ $given }»; cupo referral findings-sample muestra las palabras que hay
problem-note-line = la línea { $line } no es TOML; cupo envelope note-sample muestra una nota
problem-note-key = una clave no es de la plantilla, que tiene { $known }
problem-note-text = { $key } debe ser un texto entre comillas
problem-note-missing = falta { $key }, que pide la NOM-004-SSA3-2012; indícalo
problem-note-long = { $key } tiene { $characters } caracteres; caben { $most }
problem-note-unprintable = { $key } contiene { $code }, que no se puede imprimir; escríbelo con otras palabras
problem-note-date = { $key } debe ser un día, como 2027-01-31
problem-note-time = { $key } debe ser una hora de 00:00 a 23:59
problem-note-physician-licence = { $key } lleva solo dígitos
problem-export-foreign = no es una exportación de bitácora que esta versión lea
problem-export-short = el archivo termina antes que la exportación
problem-export-long = el archivo sigue después del fin de la exportación
problem-export-checksum = se cambiaron bytes de este tramo: su suma es otra
problem-export-frame = hay un tramo que no corresponde aquí
problem-export-text = un texto no tiene la forma que le toca
problem-export-gap = el lote no sigue al anterior: faltan revisiones o se repiten
problem-export-chain = el contenido del lote no es el que dice su huella
problem-export-events = los hechos contradicen a su lote
problem-export-signature = la firma no corresponde a lo firmado
problem-export-stranger = lo firma una llave que no está entre las aceptadas
problem-export-head = un resumen firmado no coincide con los lotes anteriores: se cambiaron junto con sus huellas
problem-export-end = el final no coincide con lo anterior
problem-export-where = en el byte { $offset }, desde la revisión { $first }
