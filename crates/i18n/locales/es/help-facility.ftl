### Help of `cupo facility`.

help-facility-clues-present = CLUES del establecimiento, actual o anterior
help-facility-secret-key = Llave secreta del establecimiento

help-facility-import = Importa el catálogo CLUES como se publica (xlsx o CSV)
help-facility-list = Lista los establecimientos
help-facility-get = Muestra un establecimiento y sus servicios
help-facility-watch = Muestra los cambios de su disponibilidad
help-facility-add = Agrega una sala con camas, o un servicio de consulta o de teleconsulta
help-facility-confirm = Confirma cuántas camas tiene un servicio
help-facility-confirm-beds = Cuántas camas
help-facility-merge = Une un registro duplicado con el que se conserva, que recibe sus claves
help-facility-merge-duplicate = CLUES del registro duplicado
help-facility-merge-into = CLUES del registro que se conserva
help-facility-close = Cierra un establecimiento o un servicio, si no tiene reservas
help-facility-reopen = Reabre un establecimiento o un servicio
help-facility-intake = Define a quién admite un servicio
help-facility-intake-sex = Solo personas de este sexo
help-facility-intake-reserved = Camas reservadas para derechohabientes de su institución
help-facility-intake-automatic = Acepta sin preguntar a quien cumple los criterios

help-facility-part-service = Solo este servicio, por su código
help-facility-new-service-service = Su clave: minúsculas, dígitos y guiones
help-facility-new-service-specialty = Especialidad, por nombre o número
help-facility-new-service-teleconsultation = Es a distancia: la agenda de un especialista, o una estación
help-facility-new-service-beds = Es una sala con este número de camas
help-facility-new-service-area = Área de la sala [si falta: general]
help-facility-new-service-age = Grupo de edad de la sala [si falta: todos]
help-facility-new-service-isolation = Sus camas tienen aislamiento
help-facility-new-service-ventilator = Sus camas tienen ventilador

help-facility-import-file = El catálogo, .xlsx o CSV; - para stdin
help-facility-import-dry-run = Revisa sin cambiar nada

help-facility-list-closed = Incluye los cerrados y los unidos a otro

help-facility-about = Los establecimientos
