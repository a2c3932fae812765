### Log levels and support bundles.

## Errors and notices.

debug-filter-invalid = no es un filtro de registro; escribe un nivel ({ $levels }) o MÓDULO=NIVEL, separados por comas, como warn,replica=debug
debug-duration-out-of-range = debe ser mayor que cero y de { $hours } horas como máximo; omítela para no poner límite
debug-unknown-node = no existe el nodo { $node }; los nodos son { $known }
debug-bundle-exists = { $file } ya existe; elige otro nombre con --to
debug-bundle-written = Se guardó { $file }. Nodos incluidos: { $included } de { $total }.

## Columns.

debug-column-filter = nivel
debug-column-configured = configurado
debug-column-revert-time = se restablece
debug-column-included = incluido

## Help.

debug-help-about = Cambia el nivel de registro y genera paquetes de diagnóstico
debug-help-log-level = Muestra o cambia el nivel de registro de los nodos en ejecución
debug-help-filter = El nuevo nivel, como debug o replica=debug; omítelo para ver el actual
debug-help-for = Vuelve al nivel configurado después de este tiempo; 24h como máximo
debug-help-reset = Vuelve ahora al nivel configurado
debug-help-node = Solo este nodo; se puede repetir. Si se omite, todos los nodos
debug-help-bundle = Reúne en un archivo zip el estado, la configuración y el registro reciente de cada nodo, sin datos personales ni secretos
debug-help-to = El archivo que se creará; si se omite, cupo-debug-FECHA.zip
