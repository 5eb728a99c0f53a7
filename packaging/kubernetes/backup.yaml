# Nightly backups of the database, in the namespace of the chart's servers. "Backup and restore" in docs/containers.md has the steps.
#
# pg_dump refuses a database that is newer than itself. So the script comes from our image, but runs in PostgreSQL's.

# Deleting this claim deletes the backups.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: secret-broker-backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Gi}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: secret-broker-backup
spec:
  schedule: 0 3 * * *
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A Job that hangs would hold back all later ones.
      activeDeadlineSeconds: 21600
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            # OpenShift chooses the IDs itself. Remove runAsUser, runAsGroup and fsGroup there.
            runAsUser: 10001
            runAsGroup: 10001
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: {type: RuntimeDefault}
          initContainers:
            - name: scripts
              # The image of your servers. For a private registry, add imagePullSecrets to the pod.
              image: registry.example.org/secret-broker:0.11.0
              command: [cp, --recursive, /usr/lib/secret-broker/., /tmp]
              securityContext: &restricted
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              resources: &resources
                requests: {cpu: 100m, memory: 128Mi}
                limits: {memory: 512Mi}
              volumeMounts:
                - {name: tmp, mountPath: /tmp}
          containers:
            - name: postgres
              # The major version of your database. Not the variant for Alpine, because the scripts need GNU's tools.
              image: docker.io/library/postgres:17
              command:
                - bash
                - -c
                - |
                  DATABASE_URL=$(cat /etc/secret-broker/DATABASE_URL) /tmp/backup "/backups/$(date +%F_%H%M%S).dump" &&
                      find /backups -maxdepth 1 -name '*.dump*' -mtime +30 -delete
              securityContext: *restricted
              resources: *resources
              volumeMounts:
                - {name: tmp, mountPath: /tmp}
                - {name: backups, mountPath: /backups}
                - {name: secrets, mountPath: /etc/secret-broker, readOnly: true}
          volumes:
            - name: tmp
              emptyDir: {}
            - name: backups
              persistentVolumeClaim: {claimName: secret-broker-backups}
            - name: secrets
              secret:
                # server.secretName of the chart. If the URL names another file, mount that too.
                secretName: broker
                items: [{key: DATABASE_URL, path: DATABASE_URL}, {key: db-ca.crt, path: db-ca.crt}]
                # The pod also starts if the Secret has no db-ca.crt.
                optional: true
                defaultMode: 0440
