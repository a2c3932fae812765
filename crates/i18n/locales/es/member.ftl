### Leadership transfers, draining and read replicas.
