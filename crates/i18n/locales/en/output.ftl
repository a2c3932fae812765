### Phrases inside tables and error reports.

output-no-cluster-yet = there is no cluster yet: cupo cluster init
output-disk-nearly-full = disk nearly full
output-clock-skew = clock skew
output-state-diverged = state has diverged
output-no-quorum = no quorum
output-stalled = is stalled
output-failed = failed
output-failed-item = failed on { $item }
output-task-failures = task { $task } { $state } (failures: { $count })
output-removed-cluster = was removed from the cluster: stop it
output-not-member = is not a member: cupo cluster join

output-person-consent = the person's consent
output-larger-radius = a larger radius
output-later-date = a later date
output-no-isolation = a bed without isolation
output-neither-isolation-nor = a bed without isolation or ventilator
output-no-ventilator = a bed without a ventilator

output-monday = Monday
output-tuesday = Tuesday
output-wednesday = Wednesday
output-thursday = Thursday
output-friday = Friday
output-saturday = Saturday
output-sunday = Sunday

output-mexico-city = Mexico City
output-city-time = { $city } time

output-outpatient-visit = outpatient visit
output-teleconsultation = teleconsultation
output-bed = bed
output-census-bed = census bed
output-adult = adult
output-paediatric = paediatric
output-isolation = isolation
output-ventilator = ventilator

output-error = error
output-why = why
output-what-to-do = what to do
output-reason = reason
output-request = request

output-yes = yes
output-no = no
