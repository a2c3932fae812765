### Phrases inside tables and error reports.

output-no-cluster-yet = there is no cluster yet: cupo cluster init
output-disk-nearly-full = disk nearly full
output-clock-wrong = clock skew
output-state-differs = state has diverged
output-no-majority = no quorum
output-stalled = is stalled
output-failed = failed
output-failed-item = failed on { $item }
output-task-failures = task { $task } { $state } (failures: { $count })
output-removed-cluster = was removed from the cluster: stop it
output-no-member = is not a member: cupo cluster join

output-person-permission = the person's consent
output-more-distance = a larger radius
output-more-time = a later date
output-no-isolation = no isolation
output-neither-isolation-nor = neither isolation nor ventilator
output-no-ventilator = no ventilator

output-monday = Monday
output-tuesday = Tuesday
output-wednesday = Wednesday
output-thursday = Thursday
output-friday = Friday
output-saturday = Saturday
output-sunday = Sunday

output-mexico-city = Mexico City
output-detail-time = { $city } time

output-visit = outpatient visit
output-teleconsultation = teleconsultation
output-bed = bed
output-censable = census bed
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
