apiVersion: v2
name: cupo
description: A replicated cluster that finds and books free places in public hospitals
type: application
version: 1.2.0
appVersion: "1.2.0"
# The first version in which a preStop hook can sleep without a program.
kubeVersion: ">=1.30.0-0"
