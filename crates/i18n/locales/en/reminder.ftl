### Reminders for patients. They may appear on a lock screen: never name the service.

# In reminder-text-*, $how, $instead, $go, $first, $when, $call and $cost are the fragments at the end of this file.
reminder-text-reminder = Your appointment is on { $when }.{ $how } Missing it { $cost }. If you cannot { $go }, { $call }.
reminder-text-confirm = Your appointment is on { $when }.{ $how } Missing it { $cost }. To confirm or cancel, { $call }.
reminder-text-offer = A slot is available on { $when }.{ $how } Confirm it before { $until }, or { $call }.
reminder-text-booked = You have a new appointment on { $when }.{ $how } If you cannot { $go }, { $call }.
reminder-text-closed = Your appointment on { $when } has to be rescheduled. { $first }, { $call }.
reminder-text-moved-and-closed = Your appointment on { $was } was moved to { $when }, but has to be moved again. { $first }, { $call }.
reminder-text-stands = Your appointment on { $when } is going ahead as planned.{ $how } If you cannot { $go }, { $call }.
reminder-text-moved = Your appointment has changed: it is now on { $when }.{ $how }{ $instead } If you cannot { $go }, { $call }.
reminder-text-other-mode = The format of your appointment on { $when } has changed.{ $how } If you cannot { $go }, { $call }.
reminder-text-elsewhere = Your appointment is now at another facility, on { $when }.{ $how }{ $instead } { $first }, { $call }.
reminder-text-lapsed = The slot held for you on { $when } has been closed. To get another, { $call }.
reminder-text-offer-withdrawn = The slot held for you on { $when } is no longer available. If you have questions, { $call }.
reminder-text-gone = Your appointment on { $was } was moved. { $first }, { $call }.
reminder-text-cancelled = Your appointment on { $when } was cancelled. To get another, { $call }.
reminder-text-moved-and-cancelled = Your appointment on { $was }, which had been moved to { $when }, was cancelled. To get another, { $call }.
# This and the next four messages are $how: the format of the appointment.
reminder-person = { " " }It is in person.
reminder-instead = { " " }It is no longer on { $day } at { $time }.
reminder-video-call = { " " }It is a video call: do not go to the clinic.
reminder-video-call-own-clinic = { " " }It is a video call from your own clinic: go there.
reminder-telephone-call = { " " }It is a telephone call: do not go to the clinic.
reminder-in-person = { " " }It is in person, at the specialist's facility.
# $go in "If you cannot { $go }", when the patient must travel.
reminder-go = go
# $go in "If you cannot { $go }", for a consultation from home.
reminder-attend = attend
# $first in "{ $first }, call your clinic", when the patient must travel.
reminder-before-you-go = Before you go
# $first in "{ $first }, call your clinic", for a consultation from home.
reminder-before = Before then
# $when: $clocks names the time zone or is empty, and $number is the booking number.
reminder-day-time-clocks = { $day } at { $time }{ $clocks } (number { $number })
# $call, which ends a sentence such as "To confirm or cancel, { $call }."
reminder-call-telephone = call { $telephone }
# $call, which ends a sentence such as "To confirm or cancel, { $call }."
reminder-call-clinic = call your clinic
# $cost in "Missing it { $cost }.", where "it" is the appointment.
reminder-cost-of-missed-visit = costs the health service { $pesos } pesos
# $cost in "Missing it { $cost }.", where "it" is the appointment.
reminder-missed-visit-harms-others = leaves another patient without one
