### Problems in input files. Variables are filled from the details of the problem.

problem-findings-line = cannot parse line { $line }, { $text }: { $said }; cupo referral findings-sample prints an example
problem-findings-word = { $key } = { $given } is not an allowed value; cupo referral findings-sample lists them
problem-note-line = line { $line } is not valid TOML; cupo envelope note-sample prints an example note
problem-note-key = there is an unknown key; the template has { $known }
problem-note-text = { $key } must be a quoted string
problem-note-missing = { $key } is missing, and NOM-004-SSA3-2012 requires it; add it
problem-note-long = { $key } has { $characters } characters; at most { $most } are allowed
problem-note-unprintable = { $key } contains { $code }, which cannot be printed; rephrase it
problem-note-date = { $key } must be a date, like 2027-01-31
problem-note-time = { $key } must be a time from 00:00 to 23:59
problem-note-physician-licence = { $key } must contain only digits
problem-export-foreign = this is not a journal export that this version can read
problem-export-short = the file is truncated: it ends before the export does
problem-export-long = the file has data after the end of the export
problem-export-checksum = this block of the export was modified: its checksum does not match
problem-export-frame = the export contains an unexpected block
problem-export-text = a text field is malformed: { $said }
problem-export-gap = the batch does not follow the previous one: revisions are missing or overlap
problem-export-chain = the batch's content does not match its hash
problem-export-events = the events contradict their batch: { $said }
problem-export-signature = the signature does not match the signed data
problem-export-stranger = the export is signed by an untrusted key
problem-preferred-ward-needs-emergency = applies only to an emergency that needs a bed; set an emergency triage level, or omit the ward
problem-export-head = a signed head (the hash of the journal so far) does not match the preceding batches: the batches and their hashes were modified
problem-export-end = the end record does not match the preceding content
# Where in a journal export a problem was found; follows the problem.
problem-export-where = at byte { $offset }, from revision { $first }
problem-etag = must be the referral's etag, exactly as it was read
