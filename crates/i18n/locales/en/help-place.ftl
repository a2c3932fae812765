### Help of `cupo place`.

help-place-about = Free places

help-place-find = Find places, ranked by travel time, wait and load
help-place-slots = Show the next days with room of a service, or the hours of one day
help-place-sheet = Write a printable list of free beds, for work without a network

help-place-find-days = The next N days with room of each service
help-place-find-same-day = This specialty too, on the same day and at the same place; up to three times
help-place-find-earlier-than = Only earlier than this appointment
help-place-find-within = Maximum distance in kilometres
help-place-find-ask-person = Include places that need the person's consent
help-place-find-known-at = Where the person is already known, by its CLUES
help-place-find-explain = Show how each cost was calculated
help-place-find-limit = How many at most

help-place-sheet-states = States, by their two letters
help-place-sheet-near = The nearest to this point first
help-place-sheet-to = HTML file; it is replaced as a whole
help-place-sheet-every = How often it is updated

help-place-suiting-weekday = Only these days of the week: thursday, or monday,tuesday
help-place-suiting-hours = Only at these hours there: 8:00-12:00, morning, afternoon or evening
help-place-slots-place = A place that place find showed, or facilities/CLUES/services/CODE
help-place-slots-day = The hours of this day [default: the next days with room]

help-place-taking-also = Another place taken together, all or none: options in order of preference, separated by commas; may be repeated, up to 8 places
help-place-taking-another = Beside the bed or visit that the person has already: both are wanted
help-place-hold-create-seconds = Seconds, 5 to 7200 [default: 300, or until the person's answer is due]
help-place-hold-create-ask-person = Hold the place while the person is asked for consent, if it is needed
help-place-fenced-hold = The hold's number
help-place-fenced-fencing = The fencing number that came with the hold
help-place-booking-places-places = Places in order of preference [default: the next, as in `booking stranded`]
help-place-booking-places-following = Shift the following visits of its series alike; uses the first place
