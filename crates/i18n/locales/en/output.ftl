### Phrases inside tables and error reports.

output-no-cluster-yet = there is no cluster yet; create it: cupo cluster init
# A node's problem in `cluster status`.
output-disk-nearly-full = disk nearly full
# A node's problem in `cluster status`.
output-clock-skew = clock skew
# A node's problem in `cluster status`.
output-state-diverged = state differs from another node's
output-no-quorum = no quorum
output-loading = loading a checkpoint: { $percent } %
# About a background task; inserted as $state in output-task-failures.
output-stalled = is stalled
# About a background task; inserted as $state in output-task-failures.
output-failed = failed
# About a background task; inserted as $state in output-task-failures.
output-failed-item = failed on { $item }
output-task-failures = task { $task } { $state } (failures: { $count })
# A node's problem in `cluster status`.
output-removed-cluster = was removed from the cluster: stop this node
# A node's problem in `cluster status`.
output-not-member = is not a member of the cluster; add it: cupo cluster join

# Under the heading "available with": a change that would give a search a result.
output-person-consent = the person's consent
# Under the heading "available with": a change that would give a search a result.
output-larger-radius = a larger radius
# Under the heading "available with": a change that would give a search a result.
output-later-date = a later date
# Under the heading "available with": a change that would give a search a result.
output-no-isolation = a bed without isolation
# Under the heading "available with": a change that would give a search a result.
output-neither-isolation-nor = a bed without isolation or ventilator
# Under the heading "available with": a change that would give a search a result.
output-no-ventilator = a bed without a ventilator

output-monday = Monday
output-tuesday = Tuesday
output-wednesday = Wednesday
output-thursday = Thursday
output-friday = Friday
output-saturday = Saturday
output-sunday = Sunday

# Inserted as $city in output-city-time.
output-mexico-city = Mexico City
# Names a time zone: "Tijuana time".
output-city-time = { $city } time

output-outpatient-visit = outpatient visit
output-teleconsultation = teleconsultation
output-bed = bed
# A bed that counts in the hospital's official inpatient capacity (cama censable).
output-census-bed = census bed
# The age group of a ward's beds.
output-adult = adult
# The age group of a ward's beds.
output-paediatric = paediatric
# A feature of a ward's beds.
output-isolation = isolation
# A feature of a ward's beds.
output-ventilator = ventilator

output-error = error
# Label in an error report, before the cause.
output-why = why
# Label in an error report, before the remedy.
output-what-to-do = what to do
# Label in an error report, before the machine-readable error code.
output-reason = reason
# Label in an error report, before the request ID.
output-request = request

output-yes = yes
output-no = no
