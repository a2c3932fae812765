### Setting up a cluster.
