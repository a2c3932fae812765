### What is wrong with a field of a request. Each follows the name of the field.

field-holds-looks-like-curp = appears to contain a CURP or an NSS, and this text is retained for years; rewrite it without personal identifiers

field-missing-give = is required
field-must-form = must have the form { $pattern }
field-characters-clues-11 = has { $bytes } characters, but a CLUES has 11; enter all of it
field-letter-z = a letter A-Z
field-digit = a digit
field-must-character-clues = must have { $kind } as character { $position } to be a valid CLUES
field-must-institution-three = must be a three-letter institution code, such as IMS
field-must-1-48-lower = must be 1 to 48 lower-case letters, digits and inner hyphens
field-must-uuidv7-text-form = must be a UUIDv7 in its 36-character text form
field-bytes-most-allowed = has { $bytes } bytes; at most { $bytes_max } are allowed
field-holds-control-character = contains a control character; remove it
field-given-give-min = is { $given }; it must be from { $min } to { $max }
field-items-give-most = has { $given } items; at most { $max } are allowed
field-none-published-numbers = is { $given }, which is not a defined value for this field
field-must-16-bytes-not = must be 16 bytes that are not all zero; it has { $bytes }
field-must-time-1970-9999 = must be a time from 1970 to 9999
field-must-length-time-0 = must be a duration from 0 s to 10,000 years
field-must-day-yyyy-mm = must be a date as YYYY-MM-DD, from 2000-01-01 to 2179-06-05
field-holds-biometric-data-serve = contains biometric data, which cupo does not use; omit it
field-holds-disclose-emergency = includes disclose, but an emergency only justifies care; remove it
field-must-degrees-globe = must be valid coordinates in degrees: latitude -90 to 90, longitude -180 to 180
field-must-iana-name-time = must be the IANA name of a time zone, such as America/Tijuana
field-belongs-another-facility = belongs to a facility other than the one this stream was opened for
field-given-beside = cannot be set together with { $other }; set only one of them
field-must-greater-item-before = must be greater than in the previous item, where it is { $before }

field-written-https-video = must have the form https://video.example/{ "{" }room{ "}" }; { "{" }room{ "}" } is replaced by each appointment's room
field-must-10-15-digits = must have 10 to 15 digits, like 951 555 0100
field-add-up-slots-shift = add up to { $sum } slots, but the shift has { $slots }; reserve fewer
field-give-later-day = is { $given }; it must be { $least } or later
