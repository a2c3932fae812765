### Leadership transfers, draining and read replicas.

member-help-add-replica = Add a read replica: a node that serves reads and forwards changes, but does not vote
member-help-promote = Make a read replica a voter
member-help-drain = Move the leadership and the clients off a node, so that it can be stopped
member-help-confirm-time = Confirm that the clocks are right after a long shutdown or a jump
member-help-confirm-time-now = The time on your watch, such as 2027-03-01T09:30:00-06:00. Everything due by then expires
member-column-cluster-time = cluster time
member-help-undrain = Return a drained node to service
member-help-transfer-leader = Make another node the leader
member-help-next-leader = ID of the next leader; by default, a healthy voter that is up to date

member-column-state = state
member-column-site = site
member-state-active = active
member-state-drained = drained
member-state-joining = joining
member-state-read-replica = read replica

member-notice-leader = node { $leader } is the leader
member-notice-drained = node { $node } is drained, even if it restarts; to return it to service: cupo cluster undrain --node { $node }
member-notice-drained-still-leads = node { $node } is drained, but still leads because no other node can; see cupo cluster status before you stop it

member-quorum-at-risk = the cluster would lose its quorum: { $left } of { $voters } voters would be available, and the minimum is { $needed } (down, far behind or drained: { $nodes }); start or undrain a node, or add a voter first
member-not-voter = node { $id } does not vote, so it cannot lead; promote it first
member-already-voter = node { $id } is a voter; a read replica must be a new node with an unused ID
member-drained-cannot-lead = node { $id } is drained; undrain it first
member-unfit-to-lead = node { $id } cannot lead: it is down or far behind, its disk is nearly full, or its clock is skewed
member-no-successor = no other node can lead: the next leader must be a healthy voter that is not drained
