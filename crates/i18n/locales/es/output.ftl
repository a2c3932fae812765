### Phrases inside tables and error reports.

output-no-cluster-yet = aún no hay clúster: cupo cluster init
output-disk-nearly-full = disco casi lleno
output-clock-wrong = reloj desajustado
output-state-differs = estado distinto al de otro nodo
output-no-majority = no hay quórum
output-stalled = está bloqueada
output-failed = falló
output-failed-item = falló en { $item }
output-task-failures = la tarea { $task } { $state } (fallas: { $count })
output-removed-cluster = fue retirado del clúster: detenlo
output-no-member = no es miembro: cupo cluster join

output-person-permission = consentimiento de la persona
output-more-distance = un radio mayor
output-more-time = una fecha posterior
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
output-detail-time = hora de { $city }

output-visit = consulta externa
output-teleconsultation = teleconsulta
output-bed = cama
output-censable = censable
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
