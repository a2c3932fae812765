web-series-repeat = Repeat the visit
web-series-hint = For a monthly visit, repeat every 4 weeks. Visits on days that are not open yet are booked when they open.
web-series-needs-count = Enter the number of visits, or clear the fields that repeat it.
web-series-single-slot = Each visit of a series takes one slot. Choose the shortest length.
web-series-move-hint = Each shifts by the same days and hours as this one, from where it is now. You then see the result, and can undo it.
web-series-moved = The following visits are now: { $dates }.
web-series-cancelled = { $name }: the series is cancelled, from the visit of { $when } on.
web-series-pending = Booked when the day opens
web-series-pending-count =
    { $count ->
        [one] One more is booked when its day opens.
       *[other] { $count } more are booked when their days open.
    }
web-series-without-slot = Series: { $service }
web-series-cancel-pending = Cancel these pending visits
web-series-unbooked = Series visits without a slot
web-series-unbooked-count = Series visits without a slot: { $count }
web-series-unbooked-hint = They could not be booked when their days opened. Give the patient another time, and then remove the visit from this list.
web-series-remove = Remove from the list
web-series-all-booked = No series needs another time
web-series-unavailable = series visits without a slot
