### Help of `cupo schedule`.

help-schedule-about = The hours of a service with appointments

help-schedule-close = Close the slots that a day has now; except enters a closure in the hours
help-schedule-close-preview = Change nothing: only show who is booked there
help-schedule-open = Open a day or some hours again that were closed
help-schedule-hours-day = The day (YYYY-MM-DD)
help-schedule-hours-from = Slots that begin from this hour on [default: the whole day]
help-schedule-hours-to = Slots that begin before this hour [default: until midnight]

help-schedule-calendar-holidays = Show an institution's own days of rest, or replace them
help-schedule-holidays-institution = The institution
help-schedule-holidays-file = A table with one day a row: date, name, source; - is stdin
help-schedule-holidays-clear = Erase all of the institution's own holidays
help-schedule-calendar-recompute = Compute slots again after a change of zone or holidays, and show who must be told
help-schedule-recompute-service = The service's code [default: all that have hours]
help-schedule-recompute-all = At all facilities

help-schedule-standing-publish = Publish the hours of a service, or those of a table; replaces the former ones
help-schedule-standing-show = Show the hours of a facility
help-schedule-show-exceptions = Show closures, extra sessions and holidays
help-schedule-show-no-shows = Show no-shows, and the overbooking that they allow
help-schedule-standing-except = Enter a closure or an extra session, even months ahead
help-schedule-services-service = The service's code [default: all that have hours]
help-schedule-care-preview = Change nothing: only show what would happen
help-schedule-care-strand = Agree that appointments lose their hour; they remain to be moved
help-schedule-publish-file = A table with one shift a row: service, days, from, to, minutes; - is stdin
help-schedule-publish-days = The days: mon-fri, or tue,thu
help-schedule-publish-from = When the first slot begins
help-schedule-publish-to = When the shift ends; may be on the next day
help-schedule-publish-minutes = Minutes of a slot
help-schedule-publish-buffer = Minutes between two slots
help-schedule-publish-capacity = People in a slot [default: 1]
help-schedule-publish-every-weeks = One week in N, from --first-date
help-schedule-publish-month-weeks = Only the first, third, last… of those days in a month
help-schedule-publish-first-date = The first day [default: today]
help-schedule-publish-last-date = The last day [default: no end]
help-schedule-publish-on-holidays = On official holidays too
help-schedule-publish-practitioner = The staff number of who holds it
help-schedule-publish-horizon-days = Days ahead that can be booked [default: as before, or 90]
help-schedule-publish-release = When one more day opens [default: as before, or 7:00]
help-schedule-publish-overbooking = The most overbooking for no-shows, 0 to 20 [default: as before, or 0]
help-schedule-publish-video-link = The link of teleconsultations, with { "{" }room{ "}" } for the room; empty removes it
help-schedule-publish-telephone = The number of teleconsultations; empty removes it
help-schedule-except-day = The day, or the first one
help-schedule-except-last-date = The last day, where there are several
help-schedule-except-from = From this hour on [default: 0:00]
help-schedule-except-to = Until this hour [default: 24:00]
help-schedule-except-minutes = An extra session with slots of N minutes [default: a closure]
help-schedule-except-capacity = People in a slot [default: 1]
help-schedule-except-practitioner = The staff number of who is absent, or holds the extra session
help-schedule-except-remove = Remove the exception of these days and hours

help-schedule-quotas-walk-in = Slots of the shift for walk-in tickets, given out when the counter opens
help-schedule-quotas-desk = Slots of the shift for staff and referrals
help-schedule-quotas-app = Slots of the shift for those who book for themselves
help-schedule-quotas-first-visit = Slots of the shift for first visits
help-schedule-quotas-follow-up = Slots of the shift for follow-up visits
