# Alert rules for Prometheus. Load them with `rule_files`. The scrape job must be called
# secret-broker, as in README.md. alerts_test.yml tests when each alert fires (`promtool test rules`).
groups:
  - name: secret-broker
    rules:
      - alert: SecretBrokerDown
        # Deleted pods leave no target that could be down.
        expr: up{job="secret-broker"} == 0 or absent(up{job="secret-broker"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.instance }}{{ . }} does not respond{{ else }}Prometheus finds no server in the job secret-broker{{ end }}"
          description: "Users and agents cannot use this server. “systemctl status sb-server” and “journalctl --unit sb-server” show why, or “kubectl describe pods” in Kubernetes."

      - alert: SecretBrokerNotReady
        expr: min by (instance, check) (sb_ready) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is not ready: {{ $labels.check }}"
          description: "/readyz shows the cause, and the log has the details. Repair that system."

      - alert: SecretBrokerDatabaseFull
        expr: sum(increase(sb_database_full_total[5m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "PostgreSQL's disk is full"
          description: "Calls that write to the database fail with 503 until there is space. Existing data is safe. Make room. No restart is needed."

      - alert: SecretBrokerErrors
        expr: sum by (instance) (rate(sb_http_requests_total{status=~"5.."}[5m])) / sum by (instance) (rate(sb_http_requests_total[5m])) > 0.02
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "More than 2 % of the responses of {{ $labels.instance }} are server errors"
          description: "The log has one line per error, with the correlation ID that the caller received. The usual cause is the database or the key service."

      - alert: SecretBrokerSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(sb_http_request_duration_seconds_bucket{route!~".*(claim|events|login|password).*"}[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "1 % of the responses of {{ $labels.instance }} take longer than a second"
          description: "Find out whether the key service (sb_kms_call_duration_seconds), the queue (sb_http_queue_depth) or the database is slow. A second server helps only against the queue. Calls that wait on purpose are not counted."

      - alert: SecretBrokerQueueFills
        expr: max by (instance, lane) (sb_http_queue_depth{lane!~"asking|password"}) > 128 or max by (instance, lane) (sb_http_queue_depth{lane="password"}) > 16
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Calls wait for a worker at {{ $labels.instance }} ({{ $labels.lane }})"
          description: "A call that waits for 8 seconds fails with 503. So do new calls while 256 wait (32 with passwords). Agents with running jobs are exempt. Look for a lock in pg_stat_activity. Otherwise raise DATABASE_MAX_CONNS, which limits the workers."

      - alert: SecretBrokerJobsWait
        expr: max by (type) (sb_job_oldest_queued_age_seconds{type=~"patch|read"}) > 600
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "An approved {{ $labels.type }} has waited for an agent for more than ten minutes"
          description: "No live agent serves its store, or all of them are busy: sbctl agent list, sbctl job list --status queued. “sbctl request show” names a problem with the secret store."

      - alert: SecretBrokerStoreInTrouble
        expr: min by (instance, store) (sb_agent_store_ready) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The agent at {{ $labels.instance }} cannot use its store {{ $labels.store }}"
          description: "Approved requests for this store wait. /readyz of the agent shows the cause. Unseal Vault, replace the agent's token or make room. No restart is needed."

      - alert: SecretBrokerLockRefused
        expr: sum by (instance) (increase(sb_agent_lock_refusals_total[15m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "The lock of the agent at {{ $labels.instance }} has refused a job"
          description: "The log of the agent has the reason. If no late order or wrong lock file explains it, somebody may control the server."

      - alert: SecretBrokerDiscoveryWaits
        expr: max(sb_job_oldest_queued_age_seconds{type="discover"}) > 7200
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A discovery has waited for an agent for more than two hours"
          description: "The list of that store’s secrets becomes outdated. Look for its agent: sbctl agent list."

      - alert: SecretBrokerLeasesLost
        expr: sum(increase(sb_job_leases_lost_total[15m])) > 5
        labels:
          severity: warning
        annotations:
          summary: "Agents lose their jobs before they finish them"
          description: "They crash, hang, or cannot reach the server for longer than SB_JOB_LEASE. Other claims repeat the jobs. Look for restarts in “journalctl --unit sb-agent”, and for a network that cuts long calls."

      - alert: SecretBrokerAgentsStale
        expr: max(sb_agents{status="stale"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} agents send no heartbeat"
          description: "sbctl agent list shows them. Restart them, or revoke those that no longer exist."

      - alert: SecretBrokerStoresFail
        expr: max(sb_stores{health="failing"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} secret stores do not work"
          description: "Their agents cannot use them, or their last discovery has failed. sbctl store list shows the cause."

      - alert: SecretBrokerKmsFails
        expr: sum by (instance, operation) (rate(sb_kms_calls_total{outcome="failure"}[5m])) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The key service rejects calls of {{ $labels.instance }} or does not respond ({{ $labels.operation }})"
          description: "Values can be neither stored nor revealed, but none is lost. Check the key service, then the server's credentials for it."

      - alert: SecretBrokerVaultTokenEnds
        expr: min by (instance) (sb_kms_token_expiry_timestamp_seconds or sb_agent_vault_token_expiry_timestamp_seconds) - time() < 7 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The Vault token of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "It cannot be renewed further. Write a new token, created with -period, into its file, or let the program log in by AppRole. No restart is needed."

      - alert: SecretBrokerSweeperFails
        # The first part covers tasks that run every few seconds, the second those that run less often.
        expr: sum by (task) (increase(sb_sweeper_runs_total{outcome="failure"}[15m])) > 3 or max by (task) (min_over_time(sb_sweeper_failing[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "The background task {{ $labels.task }} fails repeatedly"
          description: "Expired or overdue work is not handled. The log has the cause. If it is the database's rights, run “sb-server migrate” again."

      - alert: SecretBrokerEmergencyToReview
        expr: max(sb_emergency_reviews_open) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "An approval in an emergency waits for its review"
          description: "Somebody has approved a request without votes. “sbctl request list --to-review” lists these requests. One of their approvers ends this alert with “sbctl request review”."

      - alert: SecretBrokerSecretsOverdue
        expr: max(sb_secrets_overdue) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "Secrets are overdue: {{ $value }}"
          description: "“sbctl secret list --due-within 30d” lists them. Request new values, or move a date with “sbctl secret set-due”."

      - alert: SecretBrokerNotificationsWait
        expr: max(sb_notification_oldest_waiting_age_seconds) > 900
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A notification has not been delivered for more than fifteen minutes"
          description: "Its receiver rejects it or does not respond, or no server delivers. The log has the channel and the error. sb_sweeper_runs_total shows whether a server tries."

      - alert: SecretBrokerCertificateEnds
        expr: min by (instance) (sb_tls_certificate_expiry_timestamp_seconds) - time() < 14 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "After that, users and agents cannot connect. Replace the file. No restart is needed. If it is replaced automatically, find out why that failed."

      - alert: SecretBrokerCertificateRefused
        expr: max by (instance) (sb_tls_reload_failing) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot use its new certificate or key"
          description: "It uses the old certificate until that expires or the server restarts. The log has the cause: the key belongs to another certificate, the certificate expired, or other users can read the key."

      - alert: SecretBrokerFiguresOld
        expr: max by (instance) (sb_database_figures_age_seconds) > 120
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot read its metrics from the database"
          description: "The metrics of requests, jobs, agents and secrets show old values. Check the database."

      - alert: SecretBrokerAgentCreated
        expr: |
          (sum by (instance) (increase(sb_audit_events_total{action="agent.mint", status="success"}[10m])) > 0)
          or (sum by (instance) (increase(sb_access_changes_total{action="agent.rotate"}[10m])) > 0)
        labels:
          severity: info
        annotations:
          summary: "Somebody has created an agent, or replaced the secret of one"
          description: "An agent gets the values of approved requests for its stores. sbctl audit --action agent.mint and --action agent.rotate show who did it. If nobody expected that, revoke the agent: sbctl agent revoke."

      - alert: SecretBrokerAccessChanged
        expr: sum by (action) (increase(sb_access_changes_total{action!="agent.rotate"}[10m])) > 0
        labels:
          severity: info
        annotations:
          summary: "Somebody has changed another account or a role ({{ $labels.action }})"
          description: "Such a change can lead into an account, or make somebody an approver. sbctl audit --action {{ $labels.action }} shows who changed what. Take back a change that nobody expected."

      - alert: SecretBrokerRulesWeakened
        expr: sum by (instance) (increase(sb_audit_events_total{action="protection.weaken", status="success"}[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "A change has weakened the rules of secrets"
          description: "Secrets need less than before. sbctl audit --action protection.weaken shows who changed what, and the folders. sbctl coverage shows today's rules. Take back a change that nobody expected."

      - alert: SecretBrokerDenials
        # The audit trail has at most one row per minute for a client that guesses secrets, but each guess
        # gets a 401. Each series exists only after its first event.
        expr: ((sum(rate(sb_audit_events_total{status="denied"}[10m])) or vector(0)) + (sum(rate(sb_http_requests_total{status="401"}[10m])) or vector(0))) * 60 > 30
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "More than thirty refused calls per minute"
          description: "The cause is an attack or a misconfigured client. sbctl audit shows the callers."
