# A pod in which you restore a backup of backup.yaml. "Restore" in docs/containers.md has the steps.
#
# It changes nothing by itself. But it has the login of the database's owner, so delete it afterwards.
apiVersion: v1
kind: Pod
metadata:
  name: secret-broker-restore
  annotations:
    kubectl.kubernetes.io/default-container: postgres
spec:
  # As the first process of a container, sleep ignores SIGTERM.
  terminationGracePeriodSeconds: 1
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
      image: &image registry.example.org/secret-broker:0.11.0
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
      # As in backup.yaml.
      image: docker.io/library/postgres:17
      command: [sleep, 12h]
      env: &login
        - {name: DATABASE_URL_FILE, value: /etc/secret-broker/DATABASE_URL}
      securityContext: *restricted
      resources: *resources
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        - {name: backups, mountPath: /backups}
        - {name: secrets, mountPath: /etc/secret-broker, readOnly: true}
    - name: broker
      image: *image
      command: [sleep, 12h]
      env: *login
      securityContext: *restricted
      resources: *resources
      volumeMounts:
        - {name: secrets, mountPath: /etc/secret-broker, readOnly: true}
  volumes:
    - name: tmp
      emptyDir: {}
    - name: backups
      persistentVolumeClaim: {claimName: secret-broker-backups}
    - name: secrets
      secret:
        # migration.secretName and migration.secretKey of the chart. If the URL names another file, mount that too.
        secretName: broker-owner
        items: [{key: DATABASE_URL, path: DATABASE_URL}, {key: db-ca.crt, path: db-ca.crt}]
        # The pod also starts if the Secret has no db-ca.crt.
        optional: true
        defaultMode: 0440
