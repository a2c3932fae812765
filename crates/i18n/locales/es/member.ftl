### Leadership transfers, draining and read replicas.

member-help-add-replica = Agrega una réplica de lectura: un nodo que atiende consultas y reenvía los cambios, pero no vota
member-help-promote = Convierte una réplica de lectura en votante
member-help-drain = Drena un nodo: pasa su liderazgo y sus clientes a otros nodos, para poder detenerlo
member-help-confirm-time = Confirma que los relojes están bien tras un paro largo o un salto de hora
member-help-confirm-time-now = La hora de tu reloj, como 2027-03-01T09:30:00-06:00. Vencen todos los plazos cumplidos a esa hora
member-column-cluster-time = hora del clúster
member-help-undrain = Vuelve a poner en servicio un nodo drenado
member-help-transfer-leader = Pasa el liderazgo a otro nodo
member-help-next-leader = ID del próximo líder; si se omite, un votante sano que esté al día

member-column-state = estado
member-column-site = sitio
member-state-active = activo
member-state-drained = drenado
member-state-joining = incorporándose
member-state-read-replica = réplica de lectura

member-notice-leader = el nodo { $leader } es el líder
member-notice-drained = el nodo { $node } queda drenado, aunque se reinicie; para volver a ponerlo en servicio: cupo cluster undrain --node { $node }
member-notice-drained-still-leads = el nodo { $node } quedó drenado, pero sigue siendo el líder porque ningún otro puede serlo; revisa cupo cluster status antes de detenerlo

member-quorum-at-risk = se perdería el quórum: habría { $left } de { $voters } votantes disponibles, y el mínimo es { $needed } (caídos, muy atrasados o drenados: { $nodes }); primero inicia un nodo, vuelve a ponerlo en servicio o agrega un votante
member-not-voter = el nodo { $id } no vota, así que no puede ser líder; primero conviértelo en votante
member-already-voter = el nodo { $id } es votante; una réplica de lectura debe ser un nodo nuevo, con un ID que no se haya usado
member-drained-cannot-lead = el nodo { $id } está drenado; primero vuelve a ponerlo en servicio
member-unfit-to-lead = el nodo { $id } no puede ser líder: está caído o muy atrasado, tiene el disco casi lleno o su reloj está desajustado
member-no-successor = ningún otro nodo puede ser líder: hace falta un votante sano que no esté drenado
