### Errors, warnings and results of importing absences from a calendar.

icalendar-too-large = the calendar is larger than { $max } MiB; export only the coming months, or keep the absences in a calendar of their own
icalendar-compressed = the file is compressed; extract it and use the .ics file that it contains
icalendar-until-is-past = the last day to import, { $until }, has passed; choose today or a later day
icalendar-not-a-calendar = BEGIN:VCALENDAR is expected; export the calendar in the iCalendar format (.ics)
icalendar-bad-line = the line does not have the form NAME:value; export the calendar again
icalendar-not-closed = this BEGIN has no matching END, so the file is incomplete; export the calendar again
icalendar-too-deep = components are nested more than { $max } levels deep; export the calendar again
icalendar-repeated-property = the event has { $name } twice; keep only one
icalendar-cancellation-message = the file is a cancellation notice, not a calendar; export the whole calendar without the cancelled absence
icalendar-bad-time = { $name } has an invalid date; use a date from 1970 on, such as 20270105 or 20270105T090000
icalendar-bad-duration = the duration is invalid or negative; write it like PT1H30M or P2D
icalendar-ends-before-start = the event ends before it starts; correct its end
icalendar-unknown-zone = the time zone "{ $name }" is unknown; give the event a standard zone, such as Mexico City's
icalendar-bad-zone = the definition of the time zone "{ $name }" is invalid, too complex, or differs from another in the file; give its events a standard zone, such as Mexico City's
icalendar-not-events = { $name } is not supported; export the calendar's events instead of its availability
icalendar-unsupported = { $name } is not supported; split the series into separate events
icalendar-bad-rule = the recurrence rule has no valid { $part }; correct how the event repeats
icalendar-rule-too-frequent = the event repeats by the hour, minute or second, and the shortest interval is a day; make it one longer event
icalendar-endless-rule = the event repeats forever, and every series must end; give it an end date, or choose a last day to import
icalendar-rule-too-long = the recurrence rules cover more than { $max } days and repetitions; end this series sooner, or choose an earlier last day to import
icalendar-too-many-occurrences = with this event, the calendar has more than { $max } upcoming occurrences; end its series sooner, or choose an earlier last day to import
icalendar-too-many-absences = this event gives { $own } of the calendar's { $count } absences, and at most { $max } are allowed; choose an earlier last day to import, or change the shift for an absence that recurs every week

icalendar-skipped-free = the event is marked as free, so it closes no slots; if it is an absence, mark it as busy
icalendar-skipped-no-start = the event has no start, so it closes no slots
icalendar-skipped-no-length = the event has no duration, so it closes no slots
icalendar-skipped-deleted = the event moves an occurrence that was deleted from its series, so it closes no slots
icalendar-no-such-occurrence = { $name } differs from the time of that day's occurrence, which therefore still closes slots; if it should not, delete it again in the calendar
icalendar-zone-from-file = the time zone "{ $name }" is not a standard one, so it is read as the file defines it; check the hours
icalendar-zone-read-as = the time zone "{ $name }" is read as { $zone }
icalendar-no-absences = the calendar has no upcoming absences

icalendar-no-shift = is { $practitioner }, who has no shift in this service; check the staff number, or add it to their shifts
icalendar-nothing-to-undo = practitioner { $practitioner } has no import that can be undone; import the correct calendar instead
icalendar-schedule-full = would give the service { $count } imported absences, counting those kept for undoing, and at most { $max } are allowed; import a shorter period
icalendar-absence-is-imported = was imported from a calendar; remove it there and import the calendar again
icalendar-unchanged = The absences are already up to date. Nothing changed.
icalendar-preview-only = This is a preview. Nothing changed.
icalendar-more-slots = Only the first { $shown } of { $total } slots are listed.
