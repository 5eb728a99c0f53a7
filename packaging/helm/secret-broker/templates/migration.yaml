{{- if .Values.server.enabled }}
# Helm starts the new servers only after this Job has succeeded. In a release with downtime, calls fail from the migration until a new
# server is ready, and `helm rollback` does not undo that.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "secret-broker.name" (list . "migration") }}
  labels:
    {{- include "secret-broker.labels" (list . "migration") | nindent 4 }}
  annotations:
    {{- $hook := dict "helm.sh/hook" "pre-install,pre-upgrade" "helm.sh/hook-delete-policy" "before-hook-creation" }}
    {{- include "secret-broker.checkSettings" (list "migration.annotations" .Values.migration.annotations (keys $hook)) }}
    {{- merge $hook (.Values.migration.annotations | default dict) | toYaml | nindent 4 }}
spec:
  backoffLimit: 3
  # The log may name grants to check, so the Job stays for a week. `helm uninstall` removes no hook.
  ttlSecondsAfterFinished: 604800
  template:
    metadata:
      {{- include "secret-broker.podMetadata" (list . "migration") | nindent 6 }}
    spec:
      {{- include "secret-broker.pod" (list . "migration") | nindent 6 }}
      restartPolicy: Never
      {{- with dig "serviceAccount" "name" "" .Values.migration }}
      serviceAccountName: {{ . }}
      {{- end }}
      automountServiceAccountToken: {{ dig "serviceAccount" "automount" false .Values.migration }}
      containers:
        - name: migration
          {{- include "secret-broker.container" (list . "migration") | nindent 10 }}
          command: [sb-server, migrate, --app-role, {{ .Values.migration.appRole | quote }}]
          env:
            {{- $settings := dict "DATABASE_URL_FILE" (print "/etc/secret-broker/" .Values.migration.secretKey) }}
            {{- /* The Job checks the server's settings for typos, so that it doesn't migrate for servers that can't start. Images before 0.11.0
                   would also need the server's files. */}}
            {{- if not (include "secret-broker.image" . | regexMatch ":v?0\\.([0-9]|10)([-._@]|$)") }}
            {{- $own := list }}
            {{- range .Values.migration.extraEnv }}
            {{- $own = concat $own (list .name (print .name "_FILE")) }}
            {{- end }}
            {{- range $name, $value := .Values.server.settings }}
            {{- if and (regexMatch "^(?i:SB)|^(API|DATABASE)_" $name) (not (has $name $own)) }}
            {{- $settings = merge $settings (dict $name $value) }}
            {{- end }}
            {{- end }}
            {{- end }}
            {{- include "secret-broker.environment" (list . "migration" $settings) | trim | nindent 12 }}
      volumes:
        - name: secrets
          secret:
            secretName: {{ .Values.migration.secretName }}
            defaultMode: 0440
        {{- with .Values.migration.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
