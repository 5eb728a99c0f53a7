{{- if .Values.server.enabled }}
{{- $name := include "secret-broker.name" (list . "server") }}
{{- $scheme := empty .Values.server.tlsSecretName | ternary "http" "https" }}
{{- $service := .Values.service | default dict }}
{{- $isExposed := has $service.type (list "NodePort" "LoadBalancer") }}
{{- include "secret-broker.account" (list . "server") }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    {{- include "secret-broker.labels" (list . "server") | nindent 4 }}
  {{- with .Values.server.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  replicas: {{ .Values.server.replicas }}
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      {{- include "secret-broker.selector" (list . "server") | nindent 6 }}
  template:
    metadata:
      {{- include "secret-broker.podMetadata" (list . "server") | nindent 6 }}
    spec:
      {{- include "secret-broker.serverPod" . | nindent 6 }}
      # SB_DRAIN_DELAY, then API_SHUTDOWN_GRACE, and a reserve.
      terminationGracePeriodSeconds: {{ add .Values.server.drainSeconds 30 }}
      topologySpreadConstraints:
        {{- $overNodes := dict "maxSkew" 1 "topologyKey" "kubernetes.io/hostname" "whenUnsatisfiable" "ScheduleAnyway" }}
        {{- $servers := dict "matchLabels" (include "secret-broker.selector" (list . "server") | fromYaml) }}
        {{- range .Values.server.topologySpreadConstraints | default (list $overNodes) }}
        - {{ set (deepCopy .) "labelSelector" (.labelSelector | default $servers) | toJson }}
        {{- end }}
      containers:
        - name: server
          {{- include "secret-broker.container" (list . "server") | nindent 10 }}
          command: [sb-server, serve]
          env:
            {{- include "secret-broker.serverEnvironment" . | nindent 12 }}
          ports:
            - name: api
              containerPort: 8080
            - name: metrics
              containerPort: 9090
          startupProbe:
            httpGet:
              path: /healthz
              port: api
              scheme: {{ upper $scheme }}
            periodSeconds: 5
            timeoutSeconds: 5
            # A server may wait a minute for its key service.
            failureThreshold: 24
          livenessProbe:
            httpGet:
              path: /healthz
              port: api
              scheme: {{ upper $scheme }}
            periodSeconds: 15
            timeoutSeconds: 10
          readinessProbe:
            httpGet:
              path: {{ .Values.server.readinessPath | default "/routez" }}
              port: api
              scheme: {{ upper $scheme }}
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 2
        {{- with .Values.server.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- include "secret-broker.labels" (list . "server") | nindent 4 }}
  {{- with $service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- if $isExposed }}
  {{- merge (omit $service "annotations") (dict "externalTrafficPolicy" "Local") | toYaml | nindent 2 }}
  {{- end }}
  selector:
    {{- include "secret-broker.selector" (list . "server") | nindent 4 }}
  ports:
    - name: {{ $scheme }}
      appProtocol: {{ $scheme }}
      port: {{ eq $scheme "https" | ternary 443 80 }}
      targetPort: api
{{- if $isExposed }}
---
# The metrics need no login, so they stay inside the cluster.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "secret-broker.name" (list . "metrics") }}
  labels:
    {{- include "secret-broker.labels" (list . "server") | nindent 4 }}
spec:
  selector:
    {{- include "secret-broker.selector" (list . "server") | nindent 4 }}
  ports:
{{- end }}
    - name: metrics
      port: 9090
      targetPort: metrics
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels:
    {{- include "secret-broker.labels" (list . "server") | nindent 4 }}
spec:
  maxUnavailable: 1
  # Without it, servers without a database would block the maintenance of their node.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "secret-broker.selector" (list . "server") | nindent 6 }}
{{- if dig "enabled" true (.Values.networkPolicy | default dict) }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- include "secret-broker.labels" (list . "server") | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "secret-broker.selector" (list . "server") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: api
        - port: metrics
      {{- with .Values.server.allowFrom }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
{{- if .Values.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  labels:
    {{- include "secret-broker.labels" (list . "server" .Values.serviceMonitor.labels) | nindent 4 }}
spec:
  # The alerts expect the job "secret-broker".
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      {{- include "secret-broker.selector" (list . "server") | nindent 6 }}
  endpoints:
    - port: metrics
      scheme: {{ $scheme }}
      {{- with .Values.serviceMonitor.tlsConfig }}
      tlsConfig:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
{{- end }}
