### Setting up a cluster.

setup-help = Genera la configuración, los certificados y las llaves de un clúster seguro, o los actualiza
setup-help-name = Nombre del clúster
setup-help-machine = Máquina de un nodo, por nombre de host o dirección IP; repítela por cada nodo. El puerto predeterminado es 7401
setup-help-to = Carpeta que se genera; si se omite, NAME en el directorio actual
setup-help-remove = Quita este nodo de cluster.toml y revoca su certificado
setup-help-renew = Renueva los certificados de los nodos y del operador
setup-help-template = Genera una hoja de cálculo para capturar hospitales, salas y servicios
setup-help-template-file = Archivo nuevo, .xlsx o .csv; - para CSV en stdout

setup-column-node = nodo
setup-column-address = dirección
setup-column-folder = carpeta
setup-column-certificate = vence el certificado
setup-next-steps = A continuación, ejecuta:
setup-keep-a-copy = Guarda una copia cifrada de { $folder } en otro lugar: sin sus llaves no se puede restaurar ningún respaldo.
setup-no-fault-tolerance = Advertencia: con menos de { $least } nodos, el clúster se detiene si falla uno.

setup-machine-invalid = escribe un nombre de host o una dirección IP, con un puerto opcional de { $least } a { $most }: 10.0.0.1, nodo1.example.mx:7401
setup-address-invalid = escribe un nombre de host o una dirección IP, y un puerto: nodo1.example.mx:7401, 10.0.0.1:7401
setup-machine-repeated = --machine { $address } aparece dos veces; asigna a cada nodo su propia máquina o su propio puerto
setup-no-machine = un clúster necesita máquinas: indica --machine HOST por cada nodo, normalmente tres
setup-too-many-machines = un clúster tiene como máximo { $most } nodos; indica menos máquinas o quita un nodo con --remove
setup-no-node = --remove { $node }: el clúster no tiene ese nodo; ejecuta el comando sin opciones para ver los nodos
setup-other-cluster = { $folder } pertenece al clúster { $name }; usa ese nombre o elige otra carpeta con --to
setup-original-missing = falta { $file }, y uno nuevo no serviría para el clúster existente; recupéralo de tu copia o de la carpeta de un nodo
setup-cluster-file-malformed = escribe cada miembro en su propia tabla [[members]], con node y address
setup-not-toml = la línea { $line } no es TOML válido
setup-cannot-edit = no se puede cambiar { $key }; revisa que el archivo sea TOML válido y escribe ese ajuste en una sola línea, bajo el encabezado de su tabla

setup-help-site = Un sitio y sus máquinas; repítelo por cada sitio. En un clúster nuevo, el líder queda en el primero
setup-help-leader-site = Sitio cuyos nodos asumen el liderazgo siempre que estén en buen estado
setup-site-invalid = escribe el nombre del sitio y sus máquinas: cdmx=10.0.0.1,10.0.0.2
setup-site-missing = { $address } no tiene sitio, pero otros nodos sí; agrega --site NOMBRE={ $address }
setup-leader-site-unknown = el sitio del líder, { $site }, no tendría ningún nodo; elige uno que sí tenga con --leader-site
setup-site-holds-quorum = Advertencia: perder el sitio { $site } detendría el clúster. Usa tres sitios, por ejemplo con dos, dos y un votante.
setup-site-timeouts = Los tiempos de espera predeterminados son para un solo centro de datos. Para sitios distantes, agrega esto a cluster.toml y ejecuta cupo settings apply antes de desplegarlo:{ $settings }

setup-help-public-certificate = Instala en todos los nodos esta cadena de certificados para navegadores, o la renueva
setup-help-public-key = Llave privada de ese certificado
setup-help-road-times = Instala en todos los nodos esta tabla de tiempos por carretera
setup-files-restart = Un nodo en ejecución carga los tiempos por carretera, o su primer certificado público, después de reiniciarlo. Reinicia los nodos de uno en uno.
setup-settings-copied = El nodo { $node } tiene la configuración y los archivos del nodo { $peer }.
setup-settings-need-files = Antes de desplegar el nodo { $node }, su máquina necesita: { $paths }. Un archivo en la carpeta del operador se instalaría automáticamente.
setup-settings-own-signing-key = No se copió signing_key. El nodo { $node } genera su propia llave, a menos que le asignes una.

setup-help-backup-to = Respalda de forma continua en una carpeta montada en todas las máquinas o en un almacén compatible con S3
setup-help-backup-endpoint = URL del almacén compatible con S3
setup-help-backup-region = Región del almacén compatible con S3
setup-backup-destination = escribe s3://BUCKET/PREFIJO o la ruta absoluta de una carpeta, sin comillas, diagonales invertidas ni %
setup-backup-already-set = --backup-to: el clúster ya tiene otro destino; modifica [backup] en { $file }
setup-backup-store-options = un destino s3:// necesita --backup-endpoint y --backup-region; una carpeta no lleva ninguno
setup-backup-off = Advertencia: los respaldos están desactivados. Para activarlos, repite este comando con --backup-to.
setup-backup-mount = Monta { $folder } en todas las máquinas. Cuando el despliegue haya creado el usuario cupo, permite que escriba en ella.
setup-backup-credentials = Antes de desplegar, escribe el ACCESS_KEY_ID:SECRET_ACCESS_KEY del almacén en { $file }.
setup-backup-restart = Un nodo en ejecución empieza a respaldar después de reiniciarlo. Reinicia los nodos de uno en uno.

setup-script-deploy-usage = Uso: deploy [--no-start] [N...], donde N es el número de una carpeta node-N
setup-script-deploy-failed = Corrige los errores anteriores y vuelve a ejecutarlo. Nodos sin instalar:
setup-script-on-usage = Uso: on N COMANDO..., donde N es el número de una carpeta node-N
setup-script-install-usage = uso: sudo ./install [--no-start]
setup-script-no-binary = esta máquina no tiene un /usr/bin/cupo que funcione; instala el paquete o el binario para su sistema
setup-script-other-cluster = esta máquina ya tiene un nodo con este número, de otro clúster; usa otra máquina
setup-script-not-a-file = solo se instalan archivos; mueve el contenido de esta carpeta junto a node.toml:
setup-script-conflict = no se instaló nada, porque estos archivos también cambiaron en esta máquina; pasa esos cambios a tus originales o borra la versión de la máquina:
setup-script-key-missing = no se instaló nada, porque a tu identity.toml le falta una llave que este nodo tiene; despliega desde la carpeta más reciente del clúster o termina cupo keys retire. Las llaves del nodo están en
setup-script-preserved = advertencia: este archivo se modificó en esta máquina y se deja como está:
setup-script-unwritable = advertencia: el usuario cupo no puede escribir en una carpeta compartida; móntala, detén el nodo, revisa que ningún otro usuario de esta máquina tenga el ID de su dueño y vuelve a desplegar:
setup-script-started = instalado e iniciado
setup-script-reloaded = instalado y recargado
setup-script-stopped = instalado, pero detenido; inícialo con
setup-script-not-started = el nodo no inició; su registro aparece arriba

setup-template-extension = el nombre de la plantilla debe terminar en .xlsx o .csv
setup-template-exists = { $file } ya existe; elige otro nombre
setup-template-written = Captura una fila por cada sala o servicio y después ejecuta: cupo facility import { $file }
setup-template-sheet = Hospitales
setup-template-choices = Opciones
setup-template-clues = CLUES
setup-template-name = Nombre de la unidad
setup-template-level = Nivel de atención
setup-template-municipality = Clave del municipio
setup-template-latitude = Latitud
setup-template-longitude = Longitud
setup-template-telephone = Teléfono
setup-template-address = Domicilio
setup-template-service = Servicio
setup-template-bed-area = Tipo de cama
setup-template-beds = Camas
setup-template-age-group = Grupo de edad
setup-template-isolation = Aislamiento
setup-template-ventilator = Ventilador
setup-template-specialty = Especialidad
setup-template-teleconsultation = Teleconsulta
setup-template-yes = sí
setup-template-no = no
setup-template-sample-name = Hospital de Ejemplo
setup-template-sample-address = Calle de Ejemplo 1, Centro
setup-template-sample-ward = Medicina interna

setup-sheet-contents = unidades: { $facilities }; salas: { $wards }; camas: { $beds }; servicios con citas: { $clinics }
setup-sheet-imported = Hoja importada ({ $contents }). Unidades nuevas o modificadas: { $imported }; sin cambios: { $unchanged }
setup-sheet-dry-run = La hoja es válida ({ $contents }). Unidades que se agregarían o modificarían: { $imported }; sin cambios: { $unchanged }
setup-sheet-rejected = No se importó nada. Corrige las filas rechazadas y vuelve a importar la hoja
setup-sheet-empty = la hoja no tiene ninguna unidad que importar; sustituye las filas de ejemplo por tus hospitales
setup-sheet-not-compared = advertencia: el archivo no se comparó con el clúster: { $cause }
setup-sheet-sample = fila de ejemplo de la plantilla
setup-sheet-beds-changed = el número confirmado de camas cambia de { $from } a { $to }
setup-sheet-renamed = la unidad cambia de nombre; se llamaba { $from }
setup-sheet-service-omitted = el servicio { $code } no está en la hoja y sigue abierto; si ya no existe, ejecuta cupo facility close
setup-sheet-service-similar = «{ $code }» se agregaría además de «{ $existing }», que es del mismo tipo. Si son el mismo servicio, escribe «{ $existing }» en esa fila para no ofrecer sus lugares dos veces.
setup-sheet-details-differ = la línea { $line } describe esta unidad de otra forma; captura ahí sus datos y deja esta celda vacía
setup-sheet-service-repeated = la línea { $line } ya tiene el servicio { $code }; pon a cada servicio un nombre distinto
setup-sheet-too-many-services = una unidad tiene como máximo { $most } servicios, incluidos los cerrados; agrupa algunos
setup-sheet-kind-fixed = el servicio { $code } ya existe con otro tipo, que no se puede cambiar; ponle otro nombre a este y cierra el anterior
setup-sheet-kind-both = una fila lleva tipo de cama o especialidad, no ambos; usa una fila para la sala y otra para las citas
setup-sheet-kind-missing = indica el tipo de cama si es una sala, o la especialidad si es un servicio con citas
setup-sheet-name = el nombre de un servicio debe tener de 1 a { $most } letras, dígitos y espacios
setup-sheet-beds = escribe las camas de la sala como un número entero de 1 a { $most }
setup-sheet-beds-merged = la celda está combinada con otra fila; escribe el número de camas de cada sala
setup-sheet-flag = escribe sí o no, o deja la celda vacía
setup-sheet-only-for-wards = esto solo aplica a una sala; déjalo vacío en una fila con especialidad
setup-sheet-only-for-clinics = esto solo aplica a una especialidad; déjalo vacío en una fila con tipo de cama
