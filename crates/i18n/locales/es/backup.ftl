### Continuous backups, point-in-time restores and drills.

backup-setting-to = una carpeta, o s3://BUCKET/PREFIJO con letras, dígitos y - _ .
backup-setting-key = un archivo con 64 dígitos hexadecimales; créelo con: (umask 077; openssl rand -hex 32 > backup.key)
backup-setting-jurisdiction = { $allowed }; guarde los respaldos en un país que jurisdictions permita
backup-setting-endpoint = la URL del almacén, como https://s3.example.mx
backup-setting-region = la región del almacén, como mx-central-1
backup-setting-credentials = un archivo que contenga ACCESS_KEY_ID:SECRET_ACCESS_KEY
