# The company of scripts/demo, for `sbctl apply`. Any approver decides on staging. Production needs a team lead and security.
# Both show three settings without an approval.
roles:
  - {name: team-leads, permissions: [secret.approve, secret.list]}
  - {name: security, permissions: [secret.approve, secret.list]}
  - {name: on-call}

grants:
  - {role: developer, users: [dora@example.org, emil@example.org]}
  - {role: team-leads, users: [ben@example.org, carla@example.org]}
  - {role: security, users: [samira@example.org, tomas@example.org]}
  - {role: on-call, users: [emil@example.org]}
  - {role: auditor, users: [grace@example.org]}

workflows:
  - name: production
    approver_role: team-leads
    further_groups: [{role: security}]
    emergency_role: on-call
    max_access_seconds: 8h
    plain_keys: [API_URL, LOG_LEVEL, TIMEOUT_MS]
    notification_channels: ["email:approvers", "email:requester"]
  - name: staging
    plain_keys: [API_URL, LOG_LEVEL, TIMEOUT_MS]

policies:
  - {name: production, workflow: production, priority: 200, selector: {environment_type: prod}}
  - {name: staging, workflow: staging, priority: 100, selector: {environment_type: staging}}

projects:
  - name: shop
    environments:
      - name: prod
        type: prod
        targets: [{provider_type: file, secret_ref_prefix: shop/prod/}]
        watch: {max_age_seconds: 90d, outside_changes: true}
      - name: staging
        type: staging
        targets: [{provider_type: file, secret_ref_prefix: shop/staging/}]
  - name: billing
    environments:
      - name: prod
        type: prod
        targets: [{provider_type: file, secret_ref_prefix: billing/prod/}]
        watch: {max_age_seconds: 90d, outside_changes: true}
      - name: staging
        type: staging
        targets: [{provider_type: file, secret_ref_prefix: billing/staging/}]
