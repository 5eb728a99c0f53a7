{{- /* Refuses values that would be unsafe or could not work. */}}
{{- $image := include "secret-broker.image" . }}
{{- with .Values }}
{{- $route := .httpRoute | default dict }}
{{- if not (or .server.enabled .agent.enabled) }}
{{- fail "Nothing to install. Set server.enabled or agent.enabled to true." }}
{{- end }}
{{- if or (not (regexMatch "(:[^/:@]+|@sha256:[0-9a-f]{64})$" $image)) (hasSuffix ":latest" $image) }}
{{- fail "image must name the image of scripts/image in your registry with its version or digest, such as registry.example.org/secret-broker:0.9.0, or have the parts repository and tag. Otherwise, the database and its servers may get different versions." }}
{{- end }}
{{- range $name, $part := dict "server" .server "agent" .agent }}
{{- if and $part.enabled (not (dig "serviceAccount" "create" true $part)) (not $part.serviceAccount.name) }}
{{- fail (printf "%s.serviceAccount.name must name an existing ServiceAccount, because the chart creates none." $name) }}
{{- end }}
{{- end }}
{{- if not (dig "enabled" true (.networkPolicy | default dict)) }}
{{- if or (and .server.enabled .server.allowFrom) (and .agent.enabled (.agent.podMonitor | default dict).allowFrom) }}
{{- fail "Only the chart's NetworkPolicy enforces allowFrom. Remove server.allowFrom and agent.podMonitor.allowFrom, or set networkPolicy.enabled to true." }}
{{- end }}
{{- end }}
{{- if .server.enabled }}
{{- $settings := .server.settings }}
{{- if or (hasKey $settings "SB_TLS_CERT_FILE") (hasKey $settings "SB_TLS_KEY_FILE") }}
{{- fail "Remove SB_TLS_CERT_FILE and SB_TLS_KEY_FILE from server.settings. Name a Secret with both files in server.tlsSecretName." }}
{{- end }}
{{- if not .server.secretName }}
{{- fail "server.secretName must name an existing Secret with DATABASE_URL and SB_JWT_SECRET." }}
{{- end }}
{{- if not .migration.secretName }}
{{- fail "migration.secretName must name an existing Secret with the connection of the database's owner." }}
{{- end }}
{{- if eq .migration.secretName .server.secretName }}
{{- fail "server.secretName and migration.secretName must differ. A server that is the database's owner could rewrite the audit trail." }}
{{- end }}
{{- if not (has $settings.SB_KMS_BACKEND (list "vault-transit" "aws-kms" "pkcs11" "local")) }}
{{- fail "server.settings.SB_KMS_BACKEND must name a key service: vault-transit, aws-kms or pkcs11. For a key file, set it to local." }}
{{- end }}
{{- if and (eq $settings.SB_KMS_BACKEND "local") (not $settings.SB_WRAP_MASTER_KEY_FILE) }}
{{- fail "server.settings.SB_WRAP_MASTER_KEY_FILE must name the key's file from server.secretName, such as /etc/secret-broker/master-key-1." }}
{{- end }}
{{- if and .agent.enabled (or (eq $settings.SB_KMS_BACKEND "local") $settings.SB_WRAP_MASTER_KEY_PREVIOUS_FILE) }}
{{- if or (eq .agent.secretName .server.secretName) (has $.Release.Namespace (.agent.kubernetes.namespaces | default list)) }}
{{- fail "The agent could read the server's key file. Give it a Secret of its own, and keep the server's namespace out of agent.kubernetes.namespaces." }}
{{- end }}
{{- end }}
{{- $isTerminated := eq (toString $settings.SB_TLS_TERMINATED) "true" }}
{{- if and (not .server.tlsSecretName) (not (and $isTerminated .server.allowFrom)) }}
{{- fail "The server would accept passwords over plain HTTP from every pod. Set server.tlsSecretName. If a proxy terminates TLS, set server.settings.SB_TLS_TERMINATED to true and let only that proxy in with server.allowFrom." }}
{{- end }}
{{- if and (or .ingress.host $route.enabled $isTerminated) (not $settings.SB_TRUSTED_PROXIES) }}
{{- fail "server.settings.SB_TRUSTED_PROXIES must have the network of the proxy's pods. Otherwise, a few wrong passwords lock an account for everybody behind the proxy." }}
{{- end }}
{{- if and $route.enabled (not (and $route.parentRefs $route.hostnames)) }}
{{- fail "httpRoute needs parentRefs with the HTTPS listener of a Gateway, and hostnames with the name that people open." }}
{{- end }}
{{- if and .serviceMonitor.enabled .server.tlsSecretName (not .serviceMonitor.tlsConfig.serverName) }}
{{- fail "serviceMonitor.tlsConfig.serverName must be a name in the certificate of server.tlsSecretName, because Prometheus calls pods by their address." }}
{{- end }}
{{- end }}
{{- if .agent.enabled }}
{{- if not .agent.secretName }}
{{- fail "agent.secretName must name an existing Secret with identity.json from sbctl agent create NAME --store STORE. Set agent.settings.SB_CLUSTER_NAME to the same STORE." }}
{{- end }}
{{- if not (hasPrefix "https://" (toString .agent.settings.SB_CP_ENDPOINT)) }}
{{- fail "agent.settings.SB_CP_ENDPOINT must be the server's address and begin with https://, because the agent sends its secret there." }}
{{- end }}
{{- $agent := .agent.settings }}
{{- if and $agent.SB_AWS_PARAMS_REGION (or $agent.SB_AWS_REGION $agent.SB_VAULT_ADDR $agent.SB_AZURE_VAULT_URL $agent.SB_GCP_PROJECT $agent.SB_FILE_ROOT $agent.SB_KUBERNETES_CONFIG .agent.kubernetes.namespaces) }}
{{- fail "AWS Parameter Store needs its own store name, so agent.settings.SB_AWS_PARAMS_REGION can't be combined with another store. Put it in a stores file (SB_STORES_FILE), or install a second release." }}
{{- end }}
{{- if and .agent.settings.SB_GCP_PROJECT (not (or .agent.settings.SB_GCP_METADATA .agent.settings.GOOGLE_APPLICATION_CREDENTIALS)) }}
{{- fail "The agent has no login for Google. On GKE, set agent.settings.SB_GCP_METADATA to true. Elsewhere, name a file of agent.secretName in GOOGLE_APPLICATION_CREDENTIALS." }}
{{- end }}
{{- end }}
{{- end }}
