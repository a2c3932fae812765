### Bed occupancy: the service and `cupo occupancy`.

occupancy-region-unknown = give a state's two letters (OC), facilities/CLUES, or nothing for the whole country

occupancy-help-about = Show bed occupancy and its history
occupancy-help-show = Show the current occupancy of the states, or of one state's hospitals
occupancy-help-history = Show the daily occupancy of the last eight weeks
occupancy-help-by = Show the total, or one row for each institution or area
occupancy-help-near = Show the hospitals nearest to LAT,LON, even if they are full
occupancy-help-recent = Show the last 24 hours, every 15 minutes
occupancy-help-hospital = Only this hospital
occupancy-help-area = The beds' area [default: intensive]
occupancy-help-all-areas = Add up all areas

occupancy-column-region = Code
occupancy-column-name = Name
occupancy-column-area = Area
occupancy-column-percent = Occupancy %
occupancy-column-free = Free
occupancy-column-reporting = Beds
occupancy-column-stale = Unreported
occupancy-column-late = Late wards
occupancy-column-overcommitted = Overcommitted
occupancy-column-low = In 3 days, from %
occupancy-column-high = To %
occupancy-column-near = Near %
occupancy-column-reached = Reached %
occupancy-column-distance = Distance
occupancy-column-time = Time
