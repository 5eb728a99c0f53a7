{{- if .Values.server.enabled }}
# Helm starts the new servers only after this Job has succeeded. In a release with a pause, calls fail from the migration until a new
# server is ready, and `helm rollback` does not undo that.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "secret-broker.name" (list . "migration") }}
  labels:
    {{- include "secret-broker.labels" (list . "migration") | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    # The Job stays until the next upgrade, because its log may name grants to check.
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  backoffLimit: 3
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
            - name: DATABASE_URL_FILE
              value: /etc/secret-broker/{{ .Values.migration.secretKey }}
      volumes:
        - name: secrets
          secret:
            secretName: {{ .Values.migration.secretName }}
            defaultMode: 0440
        {{- with .Values.migration.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
