### Continuous backups, point-in-time restores and drills.
