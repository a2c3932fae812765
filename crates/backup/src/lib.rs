//! Continuous backups: encrypted snapshots, log and journal in a folder or an S3 bucket.
