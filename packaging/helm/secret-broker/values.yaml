# docs/containers.md shows how to prepare the Secrets and the database.

# Image from scripts/image in your registry. A single string also works: image: registry.example.org/secret-broker:0.11.0
image:
  repository: ""
  # Empty: the version of the chart.
  tag: ""
  # sha256:…
  digest: ""
  pullPolicy: ""
# Secrets with logins for the registry: [registry] or [{name: registry}].
imagePullSecrets: []
# Shared with other charts. imageRegistry is the registry of an image that names none. imagePullSecrets adds to the list above.
global: {}
# nodeSelector, tolerations, affinity and priorityClassName of all pods.
scheduling: {}
# Objects are called NAME-server, NAME-migration and NAME-agent. Empty: NAME is that of the release.
fullnameOverride: ""
# Labels of all objects and pods.
commonLabels: {}
# For all pods. Those of server, migration and agent come first.
podLabels: {}
podAnnotations: {}
# Of all pods, in addition to runAsNonRoot, the runtime's seccomp profile, and 10001 as runAsUser, runAsGroup and fsGroup.
# On OpenShift, set these three to "".
podSecurityContext: {}
# Of the chart's containers, in addition to a read-only file system, no capabilities and no escalation.
securityContext: {}

server:
  enabled: true
  replicas: 2
  # Secret whose keys become files in /etc/secret-broker. It needs DATABASE_URL and SB_JWT_SECRET.
  secretName: ""
  # Secret with the certificate of the server and its key: tls.crt and tls.key.
  tlsSecretName: ""
  # Settings from docs/configuration.md, without secrets. Name those by their file:
  # SB_KMS_VAULT_TOKEN_FILE: /etc/secret-broker/vault-token
  settings: {}
  # Time in which ingress controllers and load balancers stop sending calls to a pod that ends.
  drainSeconds: 10
  # Pods get calls while this path responds. /readyz fails with the key service, and /routez doesn't. Empty: /routez.
  readinessPath: ""
  # Who can connect to the server, as `from` in a NetworkPolicy. Include Prometheus. Empty: everybody.
  allowFrom: []
  serviceAccount:
    # false: `name` is an existing account.
    create: true
    name: ""
    # Gives the pod the account's token even if no setting needs it, such as for Vault's injector.
    automount: false
  # For logins at a cloud, such as eks.amazonaws.com/role-arn.
  serviceAccountAnnotations: {}
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 512Mi}
  # Of the Deployment.
  annotations: {}
  # Empty: spread over nodes where possible. A constraint without labelSelector selects the servers.
  topologySpreadConstraints: []
  # Additions to the pod, as Kubernetes writes them. Volumes can hold a CA, or the library of an HSM.
  # The chart's checks see only `settings`, so use extraEnv and envFrom for values from the pod's fields or other Secrets.
  extraEnv: []
  envFrom: []
  podLabels: {}
  podAnnotations: {}
  extraVolumes: []
  extraVolumeMounts: []
  initContainers: []
  extraContainers: []

service:
  # ClusterIP, NodePort or LoadBalancer. The last two expose only the API. They also take loadBalancerClass,
  # loadBalancerSourceRanges and externalTrafficPolicy, which is Local so that the server sees the client's address.
  type: ClusterIP
  annotations: {}

# The Job that updates the database before servers of a new version start.
migration:
  # Secret with the connection of the database's owner. Its keys become files like those of the server.
  secretName: ""
  # Key of that connection. CloudNativePG calls it uri.
  secretKey: DATABASE_URL
  # Database role of the server.
  appRole: sb_app
  # An existing account, because the Job runs before the chart creates one. Empty: the namespace's default.
  serviceAccount:
    name: ""
    automount: false
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 512Mi}
  # Of the Job.
  annotations: {}
  extraEnv: []
  envFrom: []
  # The Job must end. So a sidecar belongs into initContainers, with restartPolicy: Always.
  podLabels: {}
  podAnnotations: {}
  extraVolumes: []
  extraVolumeMounts: []
  initContainers: []

networkPolicy:
  # false: the chart creates no NetworkPolicy. The server then needs server.tlsSecretName.
  enabled: true

ingress:
  # Name under which users and agents reach the server. Empty: no Ingress.
  host: ""
  className: ""
  # The controller must allow bodies of 32 MiB and long responses, and use TLS to pods with server.tlsSecretName.
  # The chart sets the annotations of ingress-nginx for that.
  annotations: {}
  # Secret with the certificate for that name. Empty: the one of the ingress controller.
  tlsSecretName: ""

# For the Gateway API.
httpRoute:
  enabled: false
  # The HTTPS listener of a Gateway: [{name: public, namespace: gateways, sectionName: https}]
  parentRefs: []
  # The first name is the one in links.
  hostnames: []
  annotations: {}
  # How the Gateway checks the certificate of server.tlsSecretName, as `validation` in a BackendTLSPolicy
  # (Gateway API 1.4). Empty: it must have the first name, and an issuer that the Gateway's system trusts.
  backendTLS: {}

# For the Prometheus Operator.
serviceMonitor:
  enabled: false
  labels: {}
  # Prometheus calls pods by address, so it needs a name in their certificate: serverName.
  tlsConfig: {}

agent:
  enabled: false
  # Secret with identity.json from `sbctl agent create NAME --store STORE`. Its keys become files in /etc/secret-broker.
  secretName: ""
  # Settings from docs/configuration.md, without secrets. SB_CP_ENDPOINT is required. Set SB_CLUSTER_NAME to STORE.
  # Add the store's own settings, such as SB_VAULT_ADDR, or SB_AWS_PARAMS_REGION for AWS Parameter Store.
  settings: {}
  # Namespaces with Kubernetes Secrets that the agent serves, and its rights there. "create" is for
  # Secrets that do not exist yet. "list" is for discoveries, but can read every value.
  # If this release has the server or agent.lock, the list must not include the release's namespace.
  kubernetes:
    namespaces: []
    rights: [get, patch]
  # For locked secrets (docs/locked.md), set both: a ConfigMap with lock.yaml, and a PersistentVolumeClaim for the journal.
  # The Secret above then also needs agent.key, a file of 32 random bytes. Whoever can read that Secret can open locked values.
  # So such an agent needs a release and a namespace of its own.
  lock:
    configMapName: ""
    journalClaimName: ""
  # Time for running jobs to finish when the pod ends (SB_SHUTDOWN_GRACE).
  shutdownSeconds: 15
  # For the Prometheus Operator. It opens a port with the agent's metrics, without TLS.
  podMonitor:
    enabled: false
    labels: {}
    # Who can connect to that port, as `from` in a NetworkPolicy. Empty: everybody.
    allowFrom: []
  # The rest is as for the server.
  serviceAccount:
    create: true
    name: ""
    automount: false
  # Such as eks.amazonaws.com/role-arn, iam.gke.io/gcp-service-account or azure.workload.identity/client-id. With the
  # last one, an agent for Azure Key Vault gets the label azure.workload.identity/use.
  serviceAccountAnnotations: {}
  resources:
    requests: {cpu: 20m, memory: 64Mi}
    limits: {memory: 512Mi}
  annotations: {}
  extraEnv: []
  envFrom: []
  podLabels: {}
  podAnnotations: {}
  extraVolumes: []
  extraVolumeMounts: []
  initContainers: []
  extraContainers: []
