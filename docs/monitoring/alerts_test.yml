rule_files:
  - alerts.yml
evaluation_interval: 1m
tests:
  - interval: 1m
    name: a server that does not respond, and one that does
    input_series:
      - series: 'up{job="secret-broker", instance="a"}'
        values: '1x4 0x10'
      - series: 'up{job="secret-broker", instance="b"}'
        values: '1x14'
    alert_rule_test:
      - eval_time: 4m
        alertname: SecretBrokerDown
        exp_alerts: []
      - eval_time: 8m
        alertname: SecretBrokerDown
        exp_alerts:
          - exp_labels: {severity: critical, job: secret-broker, instance: a}
            exp_annotations:
              summary: "a is not responding"
              description: "Users and agents cannot use this server. Check “systemctl status sb-server” and “journalctl --unit sb-server”, or “kubectl describe pods” on Kubernetes."

  - interval: 1m
    name: pods that were replaced, and then deleted
    input_series:
      - series: 'up{job="secret-broker", instance="a"}'
        values: '1x4 stale'
      - series: 'up{job="secret-broker", instance="b"}'
        values: '_x5 1x5 stale'
    alert_rule_test:
      - eval_time: 10m
        alertname: SecretBrokerDown
        exp_alerts: []
      - eval_time: 15m
        alertname: SecretBrokerDown
        exp_alerts:
          - exp_labels: {severity: critical, job: secret-broker}
            exp_annotations:
              summary: "Prometheus found no servers in the secret-broker job"
              description: "Users and agents cannot use this server. Check “systemctl status sb-server” and “journalctl --unit sb-server”, or “kubectl describe pods” on Kubernetes."

  - interval: 1m
    name: a key service that stays unavailable, and one that was unavailable for a moment
    input_series:
      - series: 'sb_ready{instance="a", check="kms"}'
        values: '1x4 0x60'
      - series: 'sb_ready{instance="b", check="kms"}'
        values: '1x4 0 1x60'
      - series: 'sb_ready{instance="a", check="postgres"}'
        values: '1x64'
    alert_rule_test:
      - eval_time: 60m
        alertname: SecretBrokerNotReady
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, check: kms}
            exp_annotations:
              summary: "a is not ready: kms"
              description: "Check /readyz for the cause and the log for details, then fix the failing system."

  - interval: 1m
    name: a full disk
    input_series:
      - series: 'sb_database_full_total{instance="a"}'
        values: '0x10 3x20'
    alert_rule_test:
      - eval_time: 9m
        alertname: SecretBrokerDatabaseFull
        exp_alerts: []
      - eval_time: 13m
        alertname: SecretBrokerDatabaseFull
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "PostgreSQL's disk is full"
              description: "Calls that write to the database will fail with 503 until you free up space. Existing data is safe. No restart is needed."

  - interval: 1m
    name: server errors
    input_series:
      - series: 'sb_http_requests_total{instance="a", route="/api/v1/requests", status="200"}'
        values: '0+900x20'
      - series: 'sb_http_requests_total{instance="a", route="/api/v1/requests", status="500"}'
        values: '0+100x20'
      - series: 'sb_http_requests_total{instance="b", route="/api/v1/requests", status="200"}'
        values: '0+900x20'
      - series: 'sb_http_requests_total{instance="b", route="/api/v1/requests", status="404"}'
        values: '0+900x20'
      - series: 'sb_http_requests_total{instance="b", route="/api/v1/requests", status="503"}'
        values: '0+1x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: SecretBrokerErrors
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "More than 2% of responses from a are server errors"
              description: "The log has one line per error, with the correlation ID that the caller received. The usual cause is the database or the key service."

  - interval: 1m
    name: slow responses, without calls that wait on purpose
    input_series:
      - series: 'sb_http_request_duration_seconds_bucket{instance="a", route="/api/v1/requests", le="1"}'
        values: '0+50x30'
      - series: 'sb_http_request_duration_seconds_bucket{instance="a", route="/api/v1/requests", le="5"}'
        values: '0+100x30'
      - series: 'sb_http_request_duration_seconds_bucket{instance="a", route="/api/v1/requests", le="+Inf"}'
        values: '0+100x30'
      - series: 'sb_http_request_duration_seconds_bucket{instance="b", route="/api/v1/agents/{id}/jobs/claim", le="1"}'
        values: '0+1x30'
      - series: 'sb_http_request_duration_seconds_bucket{instance="b", route="/api/v1/agents/{id}/jobs/claim", le="30"}'
        values: '0+100x30'
      - series: 'sb_http_request_duration_seconds_bucket{instance="b", route="/api/v1/agents/{id}/jobs/claim", le="+Inf"}'
        values: '0+100x30'
    alert_rule_test:
      - eval_time: 25m
        alertname: SecretBrokerSlow
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "1% of responses from a take longer than a second"
              description: "Find out whether the key service (sb_kms_call_duration_seconds), the queue (sb_http_queue_depth) or the database is slow. Adding a server only helps with the queue. Calls that wait by design are not counted."

  - interval: 1m
    name: full queues
    input_series:
      - series: 'sb_http_queue_depth{instance="a", lane="normal"}'
        values: '0x4 200x10'
      - series: 'sb_http_queue_depth{instance="a", lane="asking"}'
        values: '900x14'
      - series: 'sb_http_queue_depth{instance="a", lane="reserved"}'
        values: '100x14'
      - series: 'sb_http_queue_depth{instance="a", lane="password"}'
        values: '16x14'
    alert_rule_test:
      - eval_time: 8m
        alertname: SecretBrokerQueueFills
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, lane: normal}
            exp_annotations:
              summary: "Calls are waiting for a worker on a (normal)"
              description: "Calls fail with 503 after waiting 8 seconds, or immediately if 256 are already waiting (32 for password calls). Agents with running jobs are exempt. If the lane is identity_provider, the provider is slow. For other lanes, look for a lock in pg_stat_activity, or raise DATABASE_MAX_CONNS, which limits the workers."

  - interval: 1m
    name: jobs that no agent claims, reported by every server
    input_series:
      - series: 'sb_job_oldest_queued_age_seconds{instance="a", type="patch"}'
        values: '0+60x20'
      - series: 'sb_job_oldest_queued_age_seconds{instance="b", type="patch"}'
        values: '0+60x20'
      - series: 'sb_job_oldest_queued_age_seconds{instance="a", type="read"}'
        values: '0x20'
      - series: 'sb_job_oldest_queued_age_seconds{instance="a", type="discover"}'
        values: '7300x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SecretBrokerJobsWait
        exp_alerts: []
      - eval_time: 14m
        alertname: SecretBrokerJobsWait
        exp_alerts:
          - exp_labels: {severity: critical, type: patch}
            exp_annotations:
              summary: "An approved patch has been waiting for an agent for more than ten minutes"
              description: "No online agent serves its store, or all of them are busy. Check sbctl agent list and sbctl job list --status queued. “sbctl request show” reports any problem with the secret store."
      - eval_time: 14m
        alertname: SecretBrokerDiscoveryWaits
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "A discovery has been waiting for an agent for more than two hours"
              description: "That store’s list of secrets may be out of date. Check its agent: sbctl agent list."

  - interval: 1m
    name: a job that a lock refuses
    input_series:
      - series: 'sb_agent_lock_refusals_total{instance="agent-1"}'
        values: '0x4 1x10'
    alert_rule_test:
      - eval_time: 4m
        alertname: SecretBrokerLockRefused
        exp_alerts: []
      - eval_time: 6m
        alertname: SecretBrokerLockRefused
        exp_alerts:
          - exp_labels: {severity: critical, instance: agent-1}
            exp_annotations:
              summary: "The lock on the agent at agent-1 refused a job"
              description: "Check the agent's log for the reason. Unless a late order or an incorrect lock file explains it, the server may be compromised."

  - interval: 1m
    name: a store that stays unavailable, and one that fails for a moment
    input_series:
      - series: 'sb_agent_store_ready{instance="agent-1", store="vault"}'
        values: '1x4 0x10'
      - series: 'sb_agent_store_ready{instance="agent-1", store="file"}'
        values: '1x4 0 1x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: SecretBrokerStoreInTrouble
        exp_alerts: []
      - eval_time: 9m
        alertname: SecretBrokerStoreInTrouble
        exp_alerts:
          - exp_labels: {severity: critical, instance: agent-1, store: vault}
            exp_annotations:
              summary: "The agent at agent-1 cannot use its store vault"
              description: "Approved requests for this store are waiting. Check the agent's /readyz for the cause. Unseal Vault, replace the agent's token or free up space. No restart is needed."

  - interval: 1m
    name: lost leases
    input_series:
      - series: 'sb_job_leases_lost_total{instance="a", how="lapsed"}'
        values: '0x5 0+2x20'
      - series: 'sb_job_leases_lost_total{instance="b", how="refused"}'
        values: '0x25'
    alert_rule_test:
      - eval_time: 5m
        alertname: SecretBrokerLeasesLost
        exp_alerts: []
      - eval_time: 15m
        alertname: SecretBrokerLeasesLost
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Agents are losing job leases before finishing"
              description: "They are crashing, hanging or unable to reach the server for longer than SB_JOB_LEASE. The jobs will be picked up again. Check “journalctl --unit sb-agent” for restarts, and check whether the network drops long-running calls."

  - interval: 1m
    name: agents without a heartbeat
    input_series:
      - series: 'sb_agents{instance="a", status="stale"}'
        values: '0x5 2x20'
      - series: 'sb_agents{instance="a", status="active"}'
        values: '3x25'
    alert_rule_test:
      - eval_time: 10m
        alertname: SecretBrokerAgentsStale
        exp_alerts: []
      - eval_time: 20m
        alertname: SecretBrokerAgentsStale
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "2 agents are not sending heartbeats"
              description: "Run sbctl agent list to see them. Restart them, or revoke those that no longer exist."

  - interval: 1m
    name: a failing secret store
    input_series:
      - series: 'sb_stores{instance="a", health="failing"}'
        values: '0x5 2x25'
      - series: 'sb_stores{instance="a", health="working"}'
        values: '3x30'
    alert_rule_test:
      - eval_time: 15m
        alertname: SecretBrokerStoresFail
        exp_alerts: []
      - eval_time: 25m
        alertname: SecretBrokerStoresFail
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "2 secret stores are failing"
              description: "Their agents cannot use them, or their last discovery failed. Run sbctl store list to see why."

  - interval: 1m
    name: a failing key service
    input_series:
      - series: 'sb_kms_calls_total{instance="a", operation="decrypt", outcome="failure"}'
        values: '0+1x20'
      - series: 'sb_kms_calls_total{instance="a", operation="generate", outcome="success"}'
        values: '0+50x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SecretBrokerKmsFails
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, operation: decrypt}
            exp_annotations:
              summary: "The key service is rejecting calls from a or is not responding (decrypt)"
              description: "Values cannot be stored or revealed, but none have been lost. Check the key service, then the server's credentials for it."

  - interval: 1m
    name: failing background tasks
    input_series:
      - series: 'sb_sweeper_runs_total{instance="a", task="agents-stale", outcome="failure"}'
        values: '0+1x20'
      - series: 'sb_sweeper_runs_total{instance="a", task="housekeeping", outcome="skipped_lock"}'
        values: '0+1x20'
      # One an hour, of which each fails.
      - series: 'sb_sweeper_failing{instance="a", task="discover"}'
        values: '0x40 1x80'
      - series: 'sb_sweeper_failing{instance="a", task="housekeeping"}'
        values: '0x40 1x5 0x75'
    alert_rule_test:
      - eval_time: 100m
        alertname: SecretBrokerSweeperFails
        exp_alerts:
          - exp_labels: {severity: warning, task: discover}
            exp_annotations:
              summary: "The background task discover keeps failing"
              description: "Expired or overdue work is not being processed. Check the log for the cause. If database privileges are missing, run “sb-server migrate” again."
      - eval_time: 10m
        alertname: SecretBrokerSweeperFails
        exp_alerts:
          - exp_labels: {severity: warning, task: agents-stale}
            exp_annotations:
              summary: "The background task agents-stale keeps failing"
              description: "Expired or overdue work is not being processed. Check the log for the cause. If database privileges are missing, run “sb-server migrate” again."

  - interval: 1m
    name: a certificate that expires soon, one that is valid for longer, and one that was renewed
    input_series:
      - series: 'sb_tls_certificate_expiry_timestamp_seconds{instance="a"}'
        values: '1213200x100'
      - series: 'sb_tls_certificate_expiry_timestamp_seconds{instance="b"}'
        values: '5000000x100'
      - series: 'sb_tls_certificate_expiry_timestamp_seconds{instance="c"}'
        values: '1213200x65 5000000x35'
    alert_rule_test:
      - eval_time: 59m
        alertname: SecretBrokerCertificateEnds
        exp_alerts: []
      - eval_time: 80m
        alertname: SecretBrokerCertificateEnds
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The certificate for a expires in 13d 23h 40m 0s"
              description: "After that, users and agents will not be able to connect. Replace the file. No restart is needed. If it is normally replaced automatically, find out why that failed."

  - interval: 1m
    name: Vault tokens of a server and an agent that expire within a week, one that is valid for longer, and one that was replaced
    input_series:
      - series: 'sb_kms_token_expiry_timestamp_seconds{instance="a"}'
        values: '600000x100'
      - series: 'sb_agent_vault_token_expiry_timestamp_seconds{instance="b"}'
        values: '608400x100'
      - series: 'sb_kms_token_expiry_timestamp_seconds{instance="c"}'
        values: '9999999999x100'
      - series: 'sb_kms_token_expiry_timestamp_seconds{instance="d"}'
        values: '600000x5 5000000x95'
    alert_rule_test:
      - eval_time: 20m
        alertname: SecretBrokerVaultTokenEnds
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The Vault token for a expires in 6d 22h 20m 0s"
              description: "It can no longer be renewed. Create a new token with -period and write it to the token file, or switch to AppRole login. No restart is needed."
      - eval_time: 90m
        alertname: SecretBrokerVaultTokenEnds
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The Vault token for a expires in 6d 21h 10m 0s"
              description: "It can no longer be renewed. Create a new token with -period and write it to the token file, or switch to AppRole login. No restart is needed."
          - exp_labels: {severity: warning, instance: b}
            exp_annotations:
              summary: "The Vault token for b expires in 6d 23h 30m 0s"
              description: "It can no longer be renewed. Create a new token with -period and write it to the token file, or switch to AppRole login. No restart is needed."

  - interval: 1m
    name: a certificate that cannot be used, and one that was corrected
    input_series:
      - series: 'sb_tls_reload_failing{instance="a"}'
        values: '0x4 1x20'
      - series: 'sb_tls_reload_failing{instance="b"}'
        values: '0x4 1x3 0x17'
    alert_rule_test:
      - eval_time: 8m
        alertname: SecretBrokerCertificateRefused
        exp_alerts: []
      - eval_time: 15m
        alertname: SecretBrokerCertificateRefused
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a cannot use its new certificate or key"
              description: "It will keep using the old certificate until that expires or the server restarts. Check the log for the cause: the key belongs to another certificate, the certificate expired, or other users can read the key."

  - interval: 1m
    name: metrics that become outdated
    input_series:
      - series: 'sb_database_figures_age_seconds{instance="a"}'
        values: '0+60x20'
      - series: 'sb_database_figures_age_seconds{instance="b"}'
        values: '10x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SecretBrokerFiguresOld
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a cannot read its metrics from the database"
              description: "Request, job, agent and secret metrics are stale. Check the database."

  - interval: 1m
    name: new agents, also the first one since the start
    input_series:
      - series: 'sb_audit_events_total{instance="a", action="agent.mint", status="success"}'
        values: '1x20 2x20'
      - series: 'sb_audit_events_total{instance="b", action="agent.mint", status="success"}'
        values: '_x28 0 0 1x20'
      - series: 'sb_audit_events_total{instance="b", action="request.submit", status="success"}'
        values: '0+5x50'
    alert_rule_test:
      - eval_time: 18m
        alertname: SecretBrokerAgentCreated
        exp_alerts: []
      - eval_time: 25m
        alertname: SecretBrokerAgentCreated
        exp_alerts:
          - exp_labels: {severity: info, instance: a}
            exp_annotations: &created
              summary: "Someone created an agent or replaced an agent's secret"
              description: "An agent receives the values of approved requests for its stores. sbctl audit --action agent.mint and --action agent.rotate show who did it. If this was unexpected, revoke the agent: sbctl agent revoke."
      - eval_time: 35m
        alertname: SecretBrokerAgentCreated
        exp_alerts:
          - exp_labels: {severity: info, instance: b}
            exp_annotations: *created

  - interval: 1m
    name: changes of access by hand, but no renewal by an agent
    input_series:
      - series: 'sb_audit_events_total{instance="a", action="agent.rotate", status="success"}'
        values: '0+1x50'
      - series: 'sb_access_changes_total{instance="a", action="agent.rotate"}'
        values: '0x20 1x30'
      - series: 'sb_access_changes_total{instance="a", action="user.set_password"}'
        values: '0x35 1x15'
    alert_rule_test:
      - eval_time: 18m
        alertname: SecretBrokerAgentCreated
        exp_alerts: []
      - eval_time: 25m
        alertname: SecretBrokerAgentCreated
        exp_alerts:
          - exp_labels: {severity: info, instance: a}
            exp_annotations: *created
      - eval_time: 25m
        alertname: SecretBrokerAccessChanged
        exp_alerts: []
      - eval_time: 40m
        alertname: SecretBrokerAccessChanged
        exp_alerts:
          - exp_labels: {severity: info, action: user.set_password}
            exp_annotations:
              summary: "Someone changed another account or a role (user.set_password)"
              description: "Changes like this can give someone access to an account or make them an approver. sbctl audit --action user.set_password shows who changed what. Revert any unexpected changes."

  - interval: 1m
    name: weakened rules, also for the first time since the start
    input_series:
      - series: 'sb_audit_events_total{instance="a", action="protection.weaken", status="success"}'
        values: '1x20 2x20'
      - series: 'sb_audit_events_total{instance="b", action="protection.weaken", status="success"}'
        values: '_x28 0 0 1x20'
      - series: 'sb_audit_events_total{instance="b", action="policy.update", status="success"}'
        values: '0+5x50'
    alert_rule_test:
      - eval_time: 18m
        alertname: SecretBrokerRulesWeakened
        exp_alerts: []
      - eval_time: 25m
        alertname: SecretBrokerRulesWeakened
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: &weakened
              summary: "A change weakened the rules for some secrets"
              description: "Some secrets now have weaker requirements. sbctl audit --action protection.weaken shows who changed what, and in which folders. sbctl coverage shows the current rules. Revert any unexpected changes."
      - eval_time: 35m
        alertname: SecretBrokerRulesWeakened
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations: *weakened

  - interval: 1m
    name: a failed scrape is no new event
    input_series:
      - series: 'sb_audit_events_total{instance="a", action="protection.weaken", status="success"}'
        values: '1x30 stale 1x40'
      - series: 'sb_audit_events_total{instance="a", action="agent.mint", status="success"}'
        values: '1x30 stale 1x40'
    alert_rule_test:
      - eval_time: 41m
        alertname: SecretBrokerRulesWeakened
        exp_alerts: []
      - eval_time: 41m
        alertname: SecretBrokerAgentCreated
        exp_alerts: []

  - interval: 1m
    name: refused calls
    input_series:
      - series: 'sb_audit_events_total{instance="a", action="missing_permission", status="denied"}'
        values: '0+10x40'
      - series: 'sb_http_requests_total{instance="a", method="POST", route="/api/v1/auth/login", status="401"}'
        values: '0+30x40'
      - series: 'sb_audit_events_total{instance="a", action="request.submit", status="success"}'
        values: '0+400x40'
    alert_rule_test:
      - eval_time: 30m
        alertname: SecretBrokerDenials
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: &refused
              summary: "More than 30 calls per minute are being refused"
              description: "This indicates an attack or a misconfigured client. Run sbctl audit to see the callers."

  - interval: 1m
    name: only wrong logins
    input_series:
      - series: 'sb_http_requests_total{instance="a", method="POST", route="/api/v1/auth/login", status="401"}'
        values: '0+600x40'
    alert_rule_test:
      - eval_time: 30m
        alertname: SecretBrokerDenials
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: *refused

  - interval: 1m
    name: only missing permissions
    input_series:
      - series: 'sb_audit_events_total{instance="a", action="missing_permission", status="denied"}'
        values: '0+600x40'
    alert_rule_test:
      - eval_time: 30m
        alertname: SecretBrokerDenials
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: *refused

  - interval: 1m
    name: a possible rewind until a recovery, and later a certain one
    input_series:
      - series: 'sb_database_rewinds{instance="a", kind="possible"}'
        values: '1x10 0x15'
      - series: 'sb_database_rewinds{instance="a", kind="certain"}'
        values: '0x15 1x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: SecretBrokerDatabaseMayBeRewound
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "The database may have gone back to an earlier state"
              description: "It was recovered, promoted or copied while no server was running. After a power failure, nothing is needed. If data was lost, stop all servers, run “sb-server recover”, and follow “After a restore” in backup.md."
      - eval_time: 5m
        alertname: SecretBrokerDatabaseRewound
        exp_alerts: []
      - eval_time: 20m
        alertname: SecretBrokerDatabaseMayBeRewound
        exp_alerts: []
      - eval_time: 20m
        alertname: SecretBrokerDatabaseRewound
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "The database went back to an earlier state"
              description: "The server has closed all open requests and logins. Anything revoked in the lost period is active again. Follow “After a restore” in backup.md."

  - interval: 1m
    name: an emergency until its review is closed
    input_series:
      - series: 'sb_emergency_reviews_open{instance="a"}'
        values: '0x5 1x10 0x10'
      - series: 'sb_emergency_reviews_open{instance="b"}'
        values: '0x5 1x10 0x10'
    alert_rule_test:
      - eval_time: 10m
        alertname: SecretBrokerEmergencyToReview
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "An emergency approval is awaiting review"
              description: "Someone approved a request without votes. Run “sbctl request list --to-review” to see these requests. One of their approvers can clear this alert with “sbctl request review”."
      - eval_time: 20m
        alertname: SecretBrokerEmergencyToReview
        exp_alerts: []

  - interval: 1m
    name: database users until their removal is confirmed
    input_series:
      - series: 'sb_database_users_not_removed{instance="a"}'
        values: '0x5 2x10 0x10'
      - series: 'sb_database_users_not_removed{instance="b"}'
        values: '0x5 2x10 0x10'
    alert_rule_test:
      - eval_time: 10m
        alertname: SecretBrokerDatabaseUserNotRemoved
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Temporary database users that should be gone may still work: 2"
              description: "“sbctl doctor” names them, and their requests show why the removal is not confirmed. If a user is already gone, run “sbctl request confirm-removal”. See “When a user is not removed” in database-users.md."
      - eval_time: 20m
        alertname: SecretBrokerDatabaseUserNotRemoved
        exp_alerts: []

  - interval: 1m
    name: a notification that is not delivered, and one that is late
    input_series:
      - series: 'sb_notification_oldest_waiting_age_seconds{instance="a"}'
        values: '0+60x40'
      - series: 'sb_notification_oldest_waiting_age_seconds{instance="b"}'
        values: '0+60x40'
    alert_rule_test:
      - eval_time: 18m
        alertname: SecretBrokerNotificationsWait
        exp_alerts: []
      - eval_time: 25m
        alertname: SecretBrokerNotificationsWait
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "A notification has been undelivered for more than fifteen minutes"
              description: "The receiver is rejecting it or not responding, or no server is sending it. Check the log for the channel and the error. sb_sweeper_runs_total shows whether a server is trying."

  - interval: 1m
    name: overdue secrets until they are changed
    input_series:
      - series: 'sb_secrets_overdue{instance="a"}'
        values: '0x9 3x90 0x30'
      - series: 'sb_secrets_overdue{instance="b"}'
        values: '0x9 3x90 0x30'
    alert_rule_test:
      - eval_time: 30m
        alertname: SecretBrokerSecretsOverdue
        exp_alerts: []
      - eval_time: 90m
        alertname: SecretBrokerSecretsOverdue
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Overdue secrets: 3"
              description: "Run “sbctl secret list --due-within 30d” to see them. Request new values, or change a due date with “sbctl secret set-due”."
      - eval_time: 120m
        alertname: SecretBrokerSecretsOverdue
        exp_alerts: []
