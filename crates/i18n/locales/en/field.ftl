### What is wrong with a field of a request. Each follows the name of the field.

field-appears-contain-curp-nss = appears to contain a CURP or an NSS, and this text is retained for years; rewrite it without personal identifiers

field-required = is required
field-must-form = must have the form { $pattern }
field-characters-but-clues-11 = has { $bytes } characters, but a CLUES has 11; enter all of it
field-letter-z = a letter A-Z
field-digit = a digit
field-must-character-valid-clues = must have { $kind } as character { $position } to be a valid CLUES
field-must-three-letter = must be a three-letter institution code, such as IMS
field-must-1-48-lower = must be 1 to 48 lower-case letters, digits and inner hyphens
field-must-uuidv7-36-character = must be a UUIDv7 in its 36-character text form
field-bytes-most-allowed = has { $bytes } bytes; at most { $bytes_max } are allowed
field-contains-control-character = contains a control character; remove it
field-given-must-min = is { $given }; it must be from { $min } to { $max }
field-items-most-allowed = has { $given } items; at most { $max } are allowed
field-not-defined-value-field = is { $given }, which is not a defined value for this field
field-must-16-bytes-not = must be 16 bytes that are not all zero; it has { $bytes }
field-must-time-1970-9999 = must be a time from 1970 to 9999
field-must-duration-0-10 = must be a duration from 0 s to 10,000 years
field-must-date-yyyy-mm = must be a date as YYYY-MM-DD, from 2000-01-01 to 2179-06-05
field-contains-biometric-data = contains biometric data, which cupo does not use; omit it
field-includes-disclose-but = includes disclose, but an emergency only justifies care; remove it
field-must-valid-coordinates = must be valid coordinates in degrees: latitude -90 to 90, longitude -180 to 180
field-must-iana-name-time = must be the IANA name of a time zone, such as America/Tijuana
field-belongs-facility-other = belongs to a facility other than the one this stream was opened for
field-cannot-set-together = cannot be set together with { $other }; set only one of them
field-must-greater-previous-item = must be greater than in the previous item, where it is { $before }

field-must-form-https-video = must have the form https://video.example/{ "{" }room{ "}" }; { "{" }room{ "}" } is replaced by each appointment's room
field-must-10-15-digits = must have 10 to 15 digits, like 951 555 0100
field-add-up-slots-but = add up to { $sum } slots, but the shift has { $slots }; reserve fewer
field-must-later = is { $given }; it must be { $least } or later
