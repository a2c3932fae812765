### Help of `cupo facility`.

help-facility-any-clues = CLUES de la unidad médica, actual o anterior
help-facility-secret-key = Llave secreta de la unidad médica

help-facility-import = Importa una hoja de hospitales y sus servicios, o el catálogo CLUES como se publica
help-facility-list = Lista las unidades médicas
help-facility-get = Muestra una unidad médica y sus servicios
help-facility-watch = Muestra los cambios de disponibilidad de una unidad médica
help-facility-add = Agrega una sala con camas, o un servicio de consulta o de teleconsulta
help-facility-confirm = Confirma cuántas camas tiene un servicio
help-facility-confirm-beds = Número de camas
help-facility-merge = Fusiona un registro duplicado con el que se conserva, que recibe sus claves
help-facility-merge-duplicate = CLUES del registro duplicado
help-facility-merge-into = CLUES del registro que se conserva
help-facility-close = Cierra una unidad médica o un servicio, si no tiene reservas ni pacientes en espera
help-facility-reopen = Reabre una unidad médica o un servicio
help-facility-intake = Define los criterios de admisión de un servicio
help-facility-intake-sex = Solo pacientes de este sexo
help-facility-intake-reserved = Número de camas reservadas para derechohabientes de la institución de la unidad
help-facility-intake-automatic = Acepta automáticamente a los pacientes que cumplen los criterios
help-facility-intake-order-optional = Deja de exigir una orden médica
help-facility-intake-order-required = Exige una orden médica: solo el personal agenda las citas
help-facility-queue = Muestra la fila de urgencias de un hospital o fija cuántas atiende por hora
help-facility-queue-per-hour = Número de urgencias que el hospital puede empezar a atender por hora, de 1 a 255
help-facility-queue-default-rate = Borra la cifra del hospital y usa la de la política

help-facility-part-service = Solo este servicio, por su clave
help-facility-new-service-service = Clave del servicio nuevo: minúsculas, dígitos y guiones
help-facility-new-service-specialty = Especialidad, por nombre o número
help-facility-new-service-teleconsultation = Crea un servicio de teleconsulta: la agenda de un especialista o una estación desde la que se conectan los pacientes
help-facility-new-service-beds = Crea una sala con este número de camas
help-facility-new-service-area = Área de la sala [predeterminado: general]
help-facility-new-service-age = Grupo de edad de la sala [predeterminado: todos]
help-facility-new-service-isolation = Las camas de la sala son de aislamiento
help-facility-new-service-ventilator = Las camas de la sala tienen ventilador

help-facility-import-file = La hoja o el catálogo, .xlsx o CSV; - para stdin
help-facility-import-states = Importa solo estas entidades, por nombre, clave del INEGI o las dos primeras letras de la CLUES
help-facility-import-dry-run = Valida el archivo sin cambiar nada

help-facility-list-closed = Incluye las unidades cerradas y las fusionadas

help-facility-about = Unidades médicas
help-facility-edit = Cambia el teléfono, el domicilio o las capacidades. Las importaciones respetan el cambio
help-facility-edit-telephone = Teléfono de 10 dígitos; vacío para quitarlo
help-facility-edit-address = Domicilio; vacío para quitarlo
help-facility-edit-capabilities = Todas las capacidades, como "tomografía; diálisis (lun-vie 8:00-20:00)"
help-facility-edit-follow-catalogue = Permite que las importaciones sustituyan lo que se editó antes
help-facility-resize = Cambia el número de camas de una sala. Un aumento grande espera la confirmación de un operador
help-facility-regulate = Designa a una unidad como centro regulador (CRUM) de su estado
help-facility-regulate-end = Retira la designación, suelta sus casos y borra sus notas de turno
