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
          summary: "{{ with $labels.instance }}{{ . }} is not responding{{ else }}Prometheus found no servers in the secret-broker job{{ end }}"
          description: "Users and agents cannot use this server. Check “systemctl status sb-server” and “journalctl --unit sb-server”, or “kubectl describe pods” on Kubernetes."

      - alert: SecretBrokerNotReady
        expr: min by (instance, check) (sb_ready) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is not ready: {{ $labels.check }}"
          description: "Check /readyz for the cause and the log for details, then fix the failing system."

      - alert: SecretBrokerDatabaseFull
        expr: sum(increase(sb_database_full_total[5m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "PostgreSQL's disk is full"
          description: "Calls that write to the database will fail with 503 until you free up space. Existing data is safe. No restart is needed."

      - alert: SecretBrokerDatabaseRewound
        expr: max(sb_database_rewinds{kind="certain"}) > 0
        labels:
          severity: critical
        annotations:
          summary: "The database went back to an earlier state"
          description: "The server has closed all open requests and logins. Anything revoked in the lost period is active again. Follow “After a restore” in backup.md."

      - alert: SecretBrokerDatabaseMayBeRewound
        expr: max(sb_database_rewinds{kind="possible"}) > 0
        labels:
          severity: warning
        annotations:
          summary: "The database may have gone back to an earlier state"
          description: "It was recovered, promoted or copied while no server was running. After a power failure, nothing is needed. If data was lost, stop all servers, run “sb-server recover”, and follow “After a restore” in backup.md."

      - alert: SecretBrokerErrors
        expr: sum by (instance) (rate(sb_http_requests_total{status=~"5.."}[5m])) / sum by (instance) (rate(sb_http_requests_total[5m])) > 0.02
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "More than 2% of responses from {{ $labels.instance }} are server errors"
          description: "The log has one line per error, with the correlation ID that the caller received. The usual cause is the database or the key service."

      - alert: SecretBrokerSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(sb_http_request_duration_seconds_bucket{route!~".*(claim|events|login|password).*"}[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "1% of responses from {{ $labels.instance }} take longer than a second"
          description: "Find out whether the key service (sb_kms_call_duration_seconds), the queue (sb_http_queue_depth) or the database is slow. Adding a server only helps with the queue. Calls that wait by design are not counted."

      - alert: SecretBrokerQueueFills
        expr: max by (instance, lane) (sb_http_queue_depth{lane!~"asking|password"}) > 128 or max by (instance, lane) (sb_http_queue_depth{lane="password"}) > 16
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Calls are waiting for a worker on {{ $labels.instance }} ({{ $labels.lane }})"
          description: "Calls fail with 503 after waiting 8 seconds, or immediately if 256 are already waiting (32 for password calls). Agents with running jobs are exempt. If the lane is identity_provider, the provider is slow. For other lanes, look for a lock in pg_stat_activity, or raise DATABASE_MAX_CONNS, which limits the workers."

      - alert: SecretBrokerJobsWait
        expr: max by (type) (sb_job_oldest_queued_age_seconds{type=~"patch|read"}) > 600
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "An approved {{ $labels.type }} has been waiting for an agent for more than ten minutes"
          description: "No online agent serves its store, or all of them are busy. Check sbctl agent list and sbctl job list --status queued. “sbctl request show” reports any problem with the secret store."

      - alert: SecretBrokerStoreInTrouble
        expr: min by (instance, store) (sb_agent_store_ready) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The agent at {{ $labels.instance }} cannot use its store {{ $labels.store }}"
          description: "Approved requests for this store are waiting. Check the agent's /readyz for the cause. Unseal Vault, replace the agent's token or free up space. No restart is needed."

      - alert: SecretBrokerLockRefused
        expr: sum by (instance) (increase(sb_agent_lock_refusals_total[15m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "The lock on the agent at {{ $labels.instance }} refused a job"
          description: "Check the agent's log for the reason. Unless a late order or an incorrect lock file explains it, the server may be compromised."

      - alert: SecretBrokerDiscoveryWaits
        expr: max(sb_job_oldest_queued_age_seconds{type="discover"}) > 7200
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A discovery has been waiting for an agent for more than two hours"
          description: "That store’s list of secrets may be out of date. Check its agent: sbctl agent list."

      - alert: SecretBrokerLeasesLost
        expr: sum(increase(sb_job_leases_lost_total[15m])) > 5
        labels:
          severity: warning
        annotations:
          summary: "Agents are losing job leases before finishing"
          description: "They are crashing, hanging or unable to reach the server for longer than SB_JOB_LEASE. The jobs will be picked up again. Check “journalctl --unit sb-agent” for restarts, and check whether the network drops long-running calls."

      - alert: SecretBrokerAgentsStale
        expr: max(sb_agents{status="stale"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} agents are not sending heartbeats"
          description: "Run sbctl agent list to see them. Restart them, or revoke those that no longer exist."

      - alert: SecretBrokerStoresFail
        expr: max(sb_stores{health="failing"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} secret stores are failing"
          description: "Their agents cannot use them, or their last discovery failed. Run sbctl store list to see why."

      - alert: SecretBrokerKmsFails
        expr: sum by (instance, operation) (rate(sb_kms_calls_total{outcome="failure"}[5m])) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The key service is rejecting calls from {{ $labels.instance }} or is not responding ({{ $labels.operation }})"
          description: "Values cannot be stored or revealed, but none have been lost. Check the key service, then the server's credentials for it."

      - alert: SecretBrokerVaultTokenEnds
        expr: min by (instance) (sb_kms_token_expiry_timestamp_seconds or sb_agent_vault_token_expiry_timestamp_seconds) - time() < 7 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The Vault token for {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "It can no longer be renewed. Create a new token with -period and write it to the token file, or switch to AppRole login. No restart is needed."

      - alert: SecretBrokerSweeperFails
        # The first part covers tasks that run every few seconds, the second those that run less often.
        expr: sum by (task) (increase(sb_sweeper_runs_total{outcome="failure"}[15m])) > 3 or max by (task) (min_over_time(sb_sweeper_failing[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "The background task {{ $labels.task }} keeps failing"
          description: "Expired or overdue work is not being processed. Check the log for the cause. If database privileges are missing, run “sb-server migrate” again."

      - alert: SecretBrokerEmergencyToReview
        expr: max(sb_emergency_reviews_open) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "An emergency approval is awaiting review"
          description: "Someone approved a request without votes. Run “sbctl request list --to-review” to see these requests. One of their approvers can clear this alert with “sbctl request review”."

      - alert: SecretBrokerDatabaseUserNotRemoved
        expr: max(sb_database_users_not_removed) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Temporary database users that should be gone may still work: {{ $value }}"
          description: "“sbctl doctor” names them, and their requests show why the removal is not confirmed. If a user is already gone, run “sbctl request confirm-removal”. See “When a user is not removed” in database-users.md."

      - alert: SecretBrokerSecretsOverdue
        expr: max(sb_secrets_overdue) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "Overdue secrets: {{ $value }}"
          description: "Run “sbctl secret list --due-within 30d” to see them. Request new values, or change a due date with “sbctl secret set-due”."

      - alert: SecretBrokerNotificationsWait
        expr: max(sb_notification_oldest_waiting_age_seconds) > 900
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A notification has been undelivered for more than fifteen minutes"
          description: "The receiver is rejecting it or not responding, or no server is sending it. Check the log for the channel and the error. sb_sweeper_runs_total shows whether a server is trying."

      - alert: SecretBrokerCertificateEnds
        expr: min by (instance) (sb_tls_certificate_expiry_timestamp_seconds) - time() < 14 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The certificate for {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "After that, users and agents will not be able to connect. Replace the file. No restart is needed. If it is normally replaced automatically, find out why that failed."

      - alert: SecretBrokerCertificateRefused
        expr: max by (instance) (sb_tls_reload_failing) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot use its new certificate or key"
          description: "It will keep using the old certificate until that expires or the server restarts. Check the log for the cause: the key belongs to another certificate, the certificate expired, or other users can read the key."

      - alert: SecretBrokerFiguresOld
        expr: max by (instance) (sb_database_figures_age_seconds) > 120
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot read its metrics from the database"
          description: "Request, job, agent and secret metrics are stale. Check the database."

      - alert: SecretBrokerAgentCreated
        expr: |
          (sum by (instance) (increase(sb_audit_events_total{action="agent.mint", status="success"}[10m])) > 0)
          or (sum by (instance) (increase(sb_access_changes_total{action="agent.rotate"}[10m])) > 0)
        labels:
          severity: info
        annotations:
          summary: "Someone created an agent or replaced an agent's secret"
          description: "An agent receives the values of approved requests for its stores. sbctl audit --action agent.mint and --action agent.rotate show who did it. If this was unexpected, revoke the agent: sbctl agent revoke."

      - alert: SecretBrokerAccessChanged
        expr: sum by (action) (increase(sb_access_changes_total{action!="agent.rotate"}[10m])) > 0
        labels:
          severity: info
        annotations:
          summary: "Someone changed another account or a role ({{ $labels.action }})"
          description: "Changes like this can give someone access to an account or make them an approver. sbctl audit --action {{ $labels.action }} shows who changed what. Revert any unexpected changes."

      - alert: SecretBrokerRulesWeakened
        expr: sum by (instance) (increase(sb_audit_events_total{action="protection.weaken", status="success"}[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "A change weakened the rules for some secrets"
          description: "Some secrets now have weaker requirements. sbctl audit --action protection.weaken shows who changed what, and in which folders. sbctl coverage shows the current rules. Revert any unexpected changes."

      - alert: SecretBrokerDenials
        # The audit trail has at most one row per minute for a client that guesses secrets, but each guess
        # gets a 401. Each series exists only after its first event.
        expr: ((sum(rate(sb_audit_events_total{status="denied"}[10m])) or vector(0)) + (sum(rate(sb_http_requests_total{status="401"}[10m])) or vector(0))) * 60 > 30
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "More than 30 calls per minute are being refused"
          description: "This indicates an attack or a misconfigured client. Run sbctl audit to see the callers."
