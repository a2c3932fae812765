### Errors of the operating system.

system-not-found = no existe el archivo o el directorio
system-permission-denied = permiso denegado
system-already-exists = el archivo ya existe
system-is-a-directory = es un directorio
system-not-a-directory = una parte de la ruta no es un directorio
system-invalid-filename = el nombre del archivo es demasiado largo
system-storage-full = el disco está lleno
system-read-only-filesystem = el sistema de archivos es de solo lectura
system-addr-in-use = la dirección ya está en uso
system-addr-not-available = la dirección no es de esta máquina
system-connection-refused = conexión rechazada
system-connection-reset = el otro extremo cortó la conexión
system-broken-pipe = el otro extremo dejó de leer
system-network-unreachable = la red no está disponible
system-host-unreachable = no hay ruta hacia ese equipo
system-would-block = el recurso no está disponible por ahora
system-timed-out = se agotó el tiempo de espera de la conexión
system-not-permitted = operación no permitida
system-input-output = falló la lectura o la escritura
system-too-many-files = hay demasiados archivos abiertos
system-invalid-utf8 = el texto no está en UTF-8
system-error-code = { $description } (error { $code } del sistema)
