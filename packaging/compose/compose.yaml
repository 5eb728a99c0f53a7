# Secret Broker with PostgreSQL, OpenBao and an agent, to try it on one machine (docs/containers.md). Not for production: the master
# key is in a volume beside the data, and OpenBao forgets its secrets when it stops.
name: secret-broker

x-broker: &broker
  image: ${SB_IMAGE:?must be set to the image built by scripts/image}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # The first start creates keys and the password here, so that no installation shares them with another one.
  volumes: ["trial:/trial"]
  tmpfs: /tmp

services:
  postgres:
    image: docker.io/library/postgres:17
    # Only these containers can connect.
    environment: {POSTGRES_USER: sb_owner, POSTGRES_DB: secret_broker, POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["database:/var/lib/postgresql/data"]
    healthcheck:
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, sb_owner, --dbname, secret_broker]
      interval: 2s
      retries: 60

  openbao:
    image: docker.io/openbao/openbao:2
    command: [server, -dev, -dev-root-token-id=trial, "-dev-listen-address=0.0.0.0:8200"]

  keys:
    <<: *broker
    user: root
    cap_add: [CHOWN]
    command:
      - bash
      - -euc
      - |
        cd /trial
        [ -O . ] || exit 0
        rm -f -- *
        umask 077
        for name in jwt master-key password; do head -c 32 /dev/urandom | base64 >"$$name"; done
        chown 10001 -- *
        chown 10001 .

  server:
    <<: *broker
    depends_on:
      keys: {condition: service_completed_successfully}
      postgres: {condition: service_healthy}
    ports: ["127.0.0.1:8080:8080"]
    environment:
      SB_ENV: dev
      DATABASE_URL: postgresql://sb_owner@postgres/secret_broker?sslmode=disable
      SB_JWT_SECRET_FILE: /trial/jwt
      SB_WRAP_MASTER_KEY_FILE: /trial/master-key
      SB_PUBLIC_URL: http://127.0.0.1:8080
    healthcheck:
      test: [CMD, sbctl, doctor]
      interval: 2s
      retries: 60

  # Creates the administrator, an approver with the same password, and the agent.
  people:
    <<: *broker
    depends_on:
      server: {condition: service_healthy}
    # sbctl sends passwords over plain HTTP only within one machine.
    network_mode: service:server
    environment:
      XDG_RUNTIME_DIR: /tmp
      DATABASE_URL: postgresql://sb_owner@postgres/secret_broker?sslmode=disable
    command:
      - bash
      - -euc
      - |
        [ ! -e /trial/identity.json ] || exit 0
        sb-server user add --email ada@example.org --name Ada --role admin --password-stdin </trial/password
        sb-server user add --email ben@example.org --name Ben --role approver --password-stdin </trial/password
        sbctl login ada@example.org --password-stdin </trial/password
        sbctl agent create trial --provider vault --store trial --identity-file /trial/identity.json

  agent:
    <<: *broker
    depends_on:
      people: {condition: service_completed_successfully}
    command: [sb-agent]
    environment:
      SB_CP_ENDPOINT: http://server:8080
      SB_INSECURE_TRANSPORT: "true"
      SB_IDENTITY_FILE: /trial/identity.json
      SB_CLUSTER_NAME: trial
      SB_VAULT_ADDR: http://openbao:8200
      SB_VAULT_TOKEN: trial
      SB_VAULT_KV_MOUNT: secret

volumes:
  database:
  trial:
