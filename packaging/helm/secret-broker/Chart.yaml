apiVersion: v2
name: secret-broker
description: Controls who can change or read secrets in other systems, such as Vault
type: application
# Both are the version of the project. The build checks them.
version: 0.11.0
appVersion: 0.11.0
# For unhealthyPodEvictionPolicy of the PodDisruptionBudget.
kubeVersion: ">=1.27.0-0"
