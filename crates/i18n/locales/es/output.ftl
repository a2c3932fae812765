### Phrases inside tables and error reports.

output-no-cluster-yet = aún no hay clúster; créalo: cupo cluster init
output-disk-nearly-full = disco casi lleno
output-clock-skew = reloj desajustado
output-state-diverged = estado distinto al de otro nodo
output-no-quorum = no hay quórum
output-loading = cargando un punto de control: { $percent } %
output-stalled = está bloqueada
output-failed = falló
output-failed-item = falló en { $item }
output-task-failures = la tarea { $task } { $state } (fallas: { $count })
output-removed-cluster = fue retirado del clúster: detén este nodo
output-not-member = no es miembro del clúster; agrégalo: cupo cluster join

output-person-consent = consentimiento de la persona
output-larger-radius = un radio mayor
output-later-date = una fecha posterior
output-no-isolation = cama sin aislamiento
output-neither-isolation-nor = cama sin aislamiento ni ventilador
output-no-ventilator = cama sin ventilador

output-monday = lunes
output-tuesday = martes
output-wednesday = miércoles
output-thursday = jueves
output-friday = viernes
output-saturday = sábado
output-sunday = domingo

output-mexico-city = la Ciudad de México
output-city-time = hora de { $city }

output-outpatient-visit = consulta externa
output-teleconsultation = teleconsulta
output-bed = cama
output-census-bed = censable
output-adult = adultos
output-paediatric = pediátricos
output-isolation = aislamiento
output-ventilator = ventilador

output-error = error
output-why = por qué
output-what-to-do = qué hacer
output-reason = razón
output-request = solicitud

output-yes = sí
output-no = no
