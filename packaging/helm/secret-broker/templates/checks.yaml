{{- /* Refuses values that would be unsafe or could not work. */}}
{{- $image := include "secret-broker.image" . }}
{{- with .Values }}
{{- $route := .httpRoute | default dict }}
{{- if not (or .server.enabled .agent.enabled) }}
{{- fail "Nothing to install. Set server.enabled or agent.enabled to true." }}
{{- end }}
{{- if or (not (regexMatch "(:[^/:@]+|@sha256:[0-9a-f]{64})$" $image)) (hasSuffix ":latest" $image) }}
{{- fail "image must point to the scripts/image build in your registry, pinned to a version or digest. Use a reference such as registry.example.org/secret-broker:0.11.0, or set repository and tag. Without a pinned image, the database and its servers may end up on different versions." }}
{{- end }}
{{- range $name, $part := dict "server" .server "agent" .agent }}
{{- if and $part.enabled (not (dig "serviceAccount" "create" true $part)) (not $part.serviceAccount.name) }}
{{- fail (printf "%s.serviceAccount.name must be an existing ServiceAccount, because the chart is not configured to create one." $name) }}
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
{{- fail "Remove SB_TLS_CERT_FILE and SB_TLS_KEY_FILE from server.settings. Set server.tlsSecretName to a Secret that contains both files." }}
{{- end }}
{{- if not .server.secretName }}
{{- fail "server.secretName must be an existing Secret that contains DATABASE_URL and SB_JWT_SECRET." }}
{{- end }}
{{- if not .migration.secretName }}
{{- fail "migration.secretName must be an existing Secret that contains the database owner's connection string." }}
{{- end }}
{{- if eq .migration.secretName .server.secretName }}
{{- fail "server.secretName and migration.secretName must be different. A server that owns the database could rewrite the audit trail." }}
{{- end }}
{{- if not (has $settings.SB_KMS_BACKEND (list "vault-transit" "aws-kms" "pkcs11" "local")) }}
{{- fail "server.settings.SB_KMS_BACKEND must specify a key service: vault-transit, aws-kms or pkcs11. To use a key file, set it to local." }}
{{- end }}
{{- if and (eq $settings.SB_KMS_BACKEND "local") (not $settings.SB_WRAP_MASTER_KEY_FILE) }}
{{- fail "server.settings.SB_WRAP_MASTER_KEY_FILE must point to the key file from server.secretName, such as /etc/secret-broker/master-key-1." }}
{{- end }}
{{- $isTerminated := eq (toString $settings.SB_TLS_TERMINATED) "true" }}
{{- if and (not .server.tlsSecretName) (not (and $isTerminated .server.allowFrom)) }}
{{- fail "The server would accept passwords over plain HTTP from every pod. Set server.tlsSecretName. If a proxy terminates TLS, set server.settings.SB_TLS_TERMINATED to true and use server.allowFrom to allow only that proxy." }}
{{- end }}
{{- if and (or .ingress.host $route.enabled $isTerminated) (not $settings.SB_TRUSTED_PROXIES) }}
{{- fail "server.settings.SB_TRUSTED_PROXIES must include the proxy's pod network. Otherwise, a few incorrect passwords will lock an account for everyone behind the proxy." }}
{{- end }}
{{- if and $route.enabled (not (and $route.parentRefs $route.hostnames)) }}
{{- fail "httpRoute requires parentRefs (a Gateway's HTTPS listener) and hostnames (the hostname that users will open)." }}
{{- end }}
{{- if and .serviceMonitor.enabled .server.tlsSecretName (not .serviceMonitor.tlsConfig.serverName) }}
{{- fail "serviceMonitor.tlsConfig.serverName must be a name in the certificate from server.tlsSecretName, because Prometheus scrapes pods by IP address." }}
{{- end }}
{{- end }}
{{- if .agent.enabled }}
{{- if not .agent.secretName }}
{{- fail "agent.secretName must be an existing Secret that contains identity.json from sbctl agent create NAME --store STORE. Set agent.settings.SB_CLUSTER_NAME to the same STORE." }}
{{- end }}
{{- $isLocked := (.agent.lock | default dict).configMapName }}
{{- $servesOwnNamespace := has $.Release.Namespace (.agent.kubernetes.namespaces | default list) }}
{{- if and $isLocked .server.enabled }}
{{- fail "An agent with agent.lock can't share a release with the server, because the server's operators could read its key and decrypt locked values. Install it as a separate release (server.enabled: false), in a namespace that they can't access. Keep its Secret and its journal when you move it." }}
{{- end }}
{{- if and $isLocked $servesOwnNamespace }}
{{- fail (printf "agent.kubernetes.namespaces includes %q, so a request could read the agent's key for locked secrets. Remove that namespace from the list, or install the agent in a namespace that it doesn't serve." $.Release.Namespace) }}
{{- end }}
{{- if and .server.enabled $servesOwnNamespace }}
{{- fail (printf "agent.kubernetes.namespaces includes %q, so a request could read the server's secrets and the database owner's login. Remove that namespace from the list, or install the release in a namespace that the agent doesn't serve." $.Release.Namespace) }}
{{- end }}
{{- if and .server.enabled (has .agent.secretName (list .server.secretName .migration.secretName)) }}
{{- fail "agent.secretName must differ from server.secretName and migration.secretName, or the agent could read the server's secrets. Give it a separate Secret." }}
{{- end }}
{{- if not (hasPrefix "https://" (toString .agent.settings.SB_CP_ENDPOINT)) }}
{{- fail "agent.settings.SB_CP_ENDPOINT must be the server's URL and start with https://, because the agent sends its secret there." }}
{{- end }}
{{- $agent := .agent.settings }}
{{- if and $agent.SB_AWS_PARAMS_REGION (or $agent.SB_AWS_REGION $agent.SB_VAULT_ADDR $agent.SB_AZURE_VAULT_URL $agent.SB_GCP_PROJECT $agent.SB_FILE_ROOT $agent.SB_KUBERNETES_CONFIG .agent.kubernetes.namespaces) }}
{{- fail "AWS Parameter Store needs its own store name, so agent.settings.SB_AWS_PARAMS_REGION can't be combined with another store. Put it in a stores file (SB_STORES_FILE), or install a second release." }}
{{- end }}
{{- if and .agent.settings.SB_GCP_PROJECT (not (or .agent.settings.SB_GCP_METADATA .agent.settings.GOOGLE_APPLICATION_CREDENTIALS)) }}
{{- fail "The agent has no Google credentials. On GKE, set agent.settings.SB_GCP_METADATA to true. Elsewhere, set GOOGLE_APPLICATION_CREDENTIALS to a file from agent.secretName." }}
{{- end }}
{{- end }}
{{- end }}
