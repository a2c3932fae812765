### Problems in input files. Variables are filled from the details of the problem.

problem-findings-line = line { $line } is not understood, { $text }: { $said }; cupo referral findings-sample prints one
problem-findings-word = { $key } = { $given } is none of its words; cupo referral findings-sample lists them
problem-note-line = line { $line } is no TOML; cupo envelope note-sample prints a note
problem-note-key = a key is none of the form; it has { $known }
problem-note-text = { $key } must be a text in quotes
problem-note-missing = { $key } is missing, and NOM-004-SSA3-2012 asks for it; give it
problem-note-long = { $key } has { $characters } characters; at most { $most }
problem-note-unprintable = { $key } holds { $code }, which cannot be printed; write it in other words
problem-note-date = { $key } must be a day, like 2027-01-31
problem-note-time = { $key } must be a time from 00:00 to 23:59
problem-note-physician-licence = { $key } must be digits alone
problem-export-foreign = this is no export of a journal that this version reads
problem-export-short = the file ends before the export does
problem-export-long = the file goes on behind the export's end
problem-export-checksum = bytes of this frame were changed: its checksum is another
problem-export-frame = a frame does not belong here
problem-export-text = a text is not of its form: { $said }
problem-export-gap = the batch does not follow the one before: a gap or an overlap of revisions
problem-export-chain = the batch's content is not what its hash says
problem-export-events = the events contradict their batch: { $said }
problem-export-signature = the signature does not fit what is signed
problem-export-stranger = signed by a key that is not among those trusted
problem-export-head = a signed head says something else than the batches before it: they were changed together with their hashes
problem-export-end = the end says something else than what comes before it
problem-export-where = at byte { $offset }, from revision { $first }
