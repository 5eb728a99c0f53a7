{{/* Templates share their names with those of a chart that includes this one, so they begin with "secret-broker.".

`helm upgrade --reuse-values` takes the defaults of the installed chart. So values that 0.3.0 lacks may be missing altogether.

Most templates take a list with the context and a part: server, migration or agent. */}}

{{- define "secret-broker.name" -}}
{{ (index . 0).Values.fullnameOverride | default (index . 0).Release.Name }}-{{ index . 1 }}
{{- end }}

{{- define "secret-broker.selector" -}}
app.kubernetes.io/name: secret-broker
app.kubernetes.io/instance: {{ (index . 0).Release.Name | quote }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end }}

{{/* Labels of an object. The list may have more labels as its third member. Flux adds a "+" to versions, which no label may have. */}}
{{- define "secret-broker.labels" -}}
{{- $root := index . 0 }}
{{- $chart := printf "%s-%s" $root.Chart.Name $root.Chart.Version | replace "+" "_" | trunc 63 | trimAll "-_." }}
{{- $own := dict "app.kubernetes.io/version" $root.Chart.AppVersion "app.kubernetes.io/managed-by" $root.Release.Service "helm.sh/chart" $chart }}
{{- merge (include "secret-broker.selector" . | fromYaml) $own (slice . 2 | first | default dict) ($root.Values.commonLabels | default dict) | toYaml }}
{{- end }}

{{/* As for Docker, the first part of a name is a registry if it has a dot or a port, or is localhost. */}}
{{- define "secret-broker.image" -}}
{{- $image := .Values.image }}
{{- $name := ternary $image "" (kindIs "string" $image) }}
{{- if and (kindIs "map" $image) $image.repository }}
{{- $name = printf "%s:%s%s" $image.repository ($image.tag | default .Chart.AppVersion) (empty $image.digest | ternary "" (print "@" $image.digest)) }}
{{- end }}
{{- $registry := (.Values.global | default dict).imageRegistry }}
{{- if and $name $registry (not (regexMatch "^([^/]*[.:][^/]*|localhost)/" $name)) }}
{{- trimSuffix "/" $registry }}/
{{- end }}
{{- $name }}
{{- end }}

{{- define "secret-broker.accountName" -}}
{{ (index (index . 0).Values (index . 1)).serviceAccount | default dict | dig "name" "" | default (include "secret-broker.name" .) }}
{{- end }}

{{- define "secret-broker.account" -}}
{{- $part := index (index . 0).Values (index . 1) }}
{{- if dig "serviceAccount" "create" true $part }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "secret-broker.accountName" . }}
  labels:
    {{- include "secret-broker.labels" . | nindent 4 }}
  {{- with $part.serviceAccountAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- end }}
{{- end }}

{{/* The list may have more labels as its third member. Those in values come first. */}}
{{- define "secret-broker.podMetadata" -}}
{{- $values := (index . 0).Values }}
{{- $part := index $values (index . 1) -}}
labels:
  {{- $more := merge dict ($part.podLabels | default dict) ($values.podLabels | default dict) ($values.commonLabels | default dict) (slice . 2 | first | default dict) }}
  {{- merge (include "secret-broker.selector" . | fromYaml) $more | toYaml | nindent 2 }}
{{- with merge dict ($part.podAnnotations | default dict) ($values.podAnnotations | default dict) }}
annotations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* What all pods have. The programs reject secret files that every user can read. With fsGroup and defaultMode 0440, only
they can. Without enableServiceLinks, a Service called "sb" would look like settings. */}}
{{- define "secret-broker.pod" -}}
{{- $values := (index . 0).Values }}
{{- /* The IDs are not in values.yaml, because `--reuse-values` would not find them there. */}}
{{- $security := dict "runAsNonRoot" true "runAsUser" 10001 "runAsGroup" 10001 "fsGroup" 10001 "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- /* Helm 4 ignores null in the values.yaml of a chart that includes this one, so "" removes an ID, too. */}}
{{- range $name, $value := $values.podSecurityContext }}
{{- if or (kindIs "invalid" $value) (eq (toString $value) "") }}
{{- $_ := unset $security $name }}
{{- else }}
{{- $_ := set $security $name $value }}
{{- end }}
{{- end -}}
enableServiceLinks: false
securityContext:
  {{- toYaml $security | nindent 2 }}
{{- with concat ($values.imagePullSecrets | default list) (($values.global | default dict).imagePullSecrets | default list) | uniq }}
imagePullSecrets:
  {{- range . }}
  - name: {{ if kindIs "string" . }}{{ quote . }}{{ else }}{{ quote .name }}{{ end }}
  {{- end }}
{{- end }}
{{- with $values.scheduling }}
{{ toYaml . }}
{{- end }}
{{- with (index $values (index . 1)).initContainers }}
initContainers:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "secret-broker.container" -}}
{{- $values := (index . 0).Values }}
{{- $part := index $values (index . 1) -}}
image: {{ include "secret-broker.image" (index . 0) }}
{{- if and (kindIs "map" $values.image) $values.image.pullPolicy }}
imagePullPolicy: {{ $values.image.pullPolicy }}
{{- end }}
securityContext:
  {{- $strict := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) }}
  {{- mergeOverwrite $strict ($values.securityContext | default dict) | toYaml | nindent 2 }}
{{- with $part.envFrom }}
envFrom:
  {{- toYaml . | nindent 2 }}
{{- end }}
resources:
  {{- $part.resources | default dict | toYaml | nindent 2 }}
volumeMounts:
  - name: secrets
    mountPath: /etc/secret-broker
    readOnly: true
  {{- with $part.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* Environment variables from a dictionary, which is the third member of the list, and then from the part's extraEnv.
Helm reads numbers as floating point, which would print 1000000 as 1e+06. */}}
{{- define "secret-broker.environment" -}}
{{- $part := index . 1 }}
{{- $settings := index . 2 }}
{{- range $name, $value := $settings }}
- name: {{ $name }}
  value: {{ kindIs "float64" $value | ternary (int64 $value) $value | toString | quote }}
{{- end }}
{{- range (index (index . 0).Values $part).extraEnv }}
{{- if or (hasKey $settings .name) (hasKey $settings (print .name "_FILE")) }}
{{- fail (printf "%s.extraEnv contains %s, which is already set by the chart or the settings. Remove it." $part .name) }}
{{- end }}
{{- if hasKey . "value" }}
{{- include "secret-broker.checkSettings" (list (print $part ".extraEnv") (dict .name .value) list) }}
{{- end }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{/* Refuses settings that do not belong into values. Takes the path of the settings, the settings, and the names that the chart sets. */}}
{{- define "secret-broker.checkSettings" -}}
{{- $secrets := list "DATABASE_URL" "SB_JWT_SECRET" "SB_JWT_SECRET_PREVIOUS" "SB_OIDC_CLIENT_SECRET" "SB_WRAP_MASTER_KEY"
    "SB_WRAP_MASTER_KEY_PREVIOUS" "SB_KMS_VAULT_TOKEN" "SB_KMS_VAULT_APPROLE_ROLE_ID" "SB_KMS_VAULT_APPROLE_SECRET_ID" "SB_KMS_PKCS11_PIN"
    "SB_WEBHOOK_SECRET" "SB_WEBHOOK_SECRET_PREVIOUS" "SB_SMTP_PASSWORD" "SB_BOOTSTRAP_ADMIN_PASSWORD" "SB_DEV_SEED_PASSWORD"
    "SB_ENROLLMENT_TOKEN" "SB_AGENT_SECRET" "SB_AGENT_PRIVATE_KEY" "SB_VAULT_TOKEN" "SB_VAULT_APPROLE_ROLE_ID"
    "SB_VAULT_APPROLE_SECRET_ID" "AWS_SECRET_ACCESS_KEY" "AWS_SESSION_TOKEN" "AWS_CONTAINER_AUTHORIZATION_TOKEN"
    "SB_AZURE_CLIENT_SECRET" "AZURE_CLIENT_SECRET" "IDENTITY_HEADER" }}
{{- $path := index . 0 }}
{{- $own := index . 2 }}
{{- range $name, $value := index . 1 }}
{{- /* The address of a proxy is secret only with a login. */}}
{{- if or (has $name $secrets) (and (eq $name "SB_OUTBOUND_PROXY") (contains "@" (toString $value))) }}
{{- fail (printf "%s.%s is a secret. Put it in the existing Secret %s.secretName and reference its file in the settings." $path $name (splitList "." $path | first)) }}
{{- end }}
{{- if has $name $own }}
{{- fail (printf "%s.%s is set by the chart. Remove it." $path $name) }}
{{- end }}
{{- end }}
{{- end }}
