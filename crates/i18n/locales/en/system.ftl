### Errors of the operating system.

system-not-found = No such file or directory
system-permission-denied = Permission denied
system-already-exists = File exists
system-is-a-directory = Is a directory
system-not-a-directory = Not a directory
system-invalid-filename = File name too long
system-storage-full = No space left on device
system-read-only-filesystem = Read-only file system
system-addr-in-use = Address already in use
system-addr-not-available = Cannot assign requested address
system-connection-refused = Connection refused
system-connection-reset = Connection reset by peer
system-broken-pipe = Broken pipe
system-network-unreachable = Network is unreachable
system-host-unreachable = No route to host
system-would-block = Resource temporarily unavailable
system-timed-out = Connection timed out
system-not-permitted = Operation not permitted
system-input-output = Input/output error
system-too-many-files = Too many open files
system-invalid-utf8 = stream did not contain valid UTF-8
system-error-code = { $description } (os error { $code })
