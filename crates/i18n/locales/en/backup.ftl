### Continuous backups, point-in-time restores and drills.

backup-setting-to = a folder, or s3://BUCKET/PREFIX with letters, digits and - _ .
backup-setting-key = a file of 64 hexadecimal digits; create it with: (umask 077; openssl rand -hex 32 > backup.key)
backup-setting-jurisdiction = { $allowed }; store the backups in a country that jurisdictions allows
backup-setting-endpoint = the store's URL, such as https://s3.example.mx
backup-setting-region = the store's region, such as mx-central-1
backup-setting-credentials = a file that contains ACCESS_KEY_ID:SECRET_ACCESS_KEY
