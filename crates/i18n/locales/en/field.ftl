### What is wrong with a field of a request. Each follows the name of the field.

field-holds-looks-like-curp = holds what looks like a CURP or an NSS, and is kept for years; write it without identifying anybody

field-missing-give = is missing; give it
field-must-form = must have the form { $pattern }
field-characters-clues-11 = has { $bytes } characters, and a CLUES has 11; copy it whole
field-letter-z = a letter A-Z
field-digit = a digit
field-must-character-clues = must have { $kind } as character { $position }, as a CLUES has
field-must-institution-three = must be an institution's three letters, such as IMS
field-must-1-48-lower = must be 1 to 48 lower-case letters, digits and inner hyphens
field-must-uuidv7-text-form = must be a UUIDv7 in its text form of 36 characters
field-bytes-most-allowed = has { $bytes } bytes; at most { $bytes_max } are allowed
field-holds-control-character = holds a control character; remove it
field-given-give-min = is { $given }; give { $min } to { $max }
field-items-give-most = has { $given } items; give at most { $max }
field-none-published-numbers = is { $given }, which is none of the published numbers of this field
field-must-16-bytes-not = must be 16 bytes that are not all zero; it has { $bytes }
field-must-time-1970-9999 = must be a time from 1970 to 9999
field-must-length-time-0 = must be a length of time from 0 s to 10,000 years
field-must-day-yyyy-mm = must be a day as YYYY-MM-DD, from 2000-01-01 to 2179-06-05
field-holds-biometric-data-serve = holds biometric data, which serve no purpose here; leave it out
field-holds-disclose-emergency = holds disclose, and an emergency is a reason for care alone; leave it out
field-must-degrees-globe = must be degrees on the globe: latitude -90 to 90, longitude -180 to 180
field-must-iana-name-time = must be the IANA name of a time zone, such as America/Tijuana
field-belongs-another-facility = belongs to another facility than the one this stream was opened for
field-given-beside = is given beside { $other }; give one of the two
field-must-greater-item-before = must be greater than the item's before it, which is { $before }

field-written-https-video = is written https://video.example/{ "{" }room{ "}" }; { "{" }room{ "}" } becomes each appointment's room
field-must-10-15-digits = must have 10 to 15 digits, like 951 555 0100
field-add-up-slots-shift = add up to { $sum } slots and the shift has { $slots }; keep fewer
field-give-later-day = is { $given }; give { $least } or a later day
