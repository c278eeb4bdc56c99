# The whole exchange in containers: a development deployment as it stands, a production one together with
# deploy/production.yml ('make -f Makefile.exchange prod'). docs/operators/containers.md explains both, .env.exchange.example has
# every variable. Works with 'docker compose' and with 'docker-compose' from 1.29 on.
#
# Each process has a fixed address in the inner network: Aeron resolves names when it connects, and the name of a
# container that is down is not known to anybody.

x-process: &process
  image: ${EXCHANGE_IMAGE:-exchange:latest}
  restart: unless-stopped
  # What a node needs to write a snapshot, hand over and close its archive; the others need less.
  stop_grace_period: 30s
  # Ends what health checks leave behind, which is not the process's own business.
  init: true
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: &logging
    driver: json-file
    options: {max-size: 20m, max-file: "3", tag: "{{.Name}}"}

# For containers that call servers outside the exchange, which may run on this machine.
x-this-machine: &this-machine ["host.docker.internal:host-gateway"]

x-image: &image
  context: .
  dockerfile: deploy/image/Dockerfile
  target: production

# What development needs beyond the exchange's own processes.
x-laboratory: &laboratory
  image: ${EXCHANGE_IMAGE:-exchange:latest}-laboratory
  build:
    <<: *image
    target: laboratory

# A name without a value is taken from .env.exchange or the environment, and left out where neither has it.
x-settings: &settings
  JVM_PROFILE: ${JVM_PROFILE:-small}
  EXCHANGE_JAVA_OPTS: ${EXCHANGE_JAVA_OPTS:-}
  OTHER_HEAP_MB:
  LOG_LEVEL:
  LOG_FORMAT:
  IDLE_STRATEGY:
  CLUSTER_HOSTS: ${INNER_NETWORK:-172.30.80}.10,${INNER_NETWORK:-172.30.80}.11,${INNER_NETWORK:-172.30.80}.12

x-stores: &stores
  POSTGRES_HOST: ${INNER_NETWORK:-172.30.80}.50,${INNER_NETWORK:-172.30.80}.51
  POSTGRES_DB: ${POSTGRES_DB:-exchange}
  POSTGRES_USER: ${POSTGRES_USER:-exchange}
  REDIS_SENTINELS: ${INNER_NETWORK:-172.30.80}.62:26379,${INNER_NETWORK:-172.30.80}.63:26379,${INNER_NETWORK:-172.30.80}.64:26379

x-decoin: &decoin
  DECOIN_NODE_URL:
  DECOIN_DEVNET_URL: http://${INNER_NETWORK:-172.30.80}.70:11080

x-traces: &traces
  TRACE_ENDPOINT:
  TRACE_ONE_IN:
  TRACE_MAX_PER_SECOND:

x-healthcheck: &healthcheck
  test: [CMD-SHELL, 'healthy "$$OWN_HOST" "$$HEALTH_PORT"']
  interval: 10s
  timeout: 10s
  retries: 6
  # A first start on a busy machine takes its time; whoever is healthy sooner is not waited for.
  start_period: 300s

x-node: &node
  <<: *process
  depends_on:
    secrets: {condition: service_completed_successfully}
  shm_size: ${NODE_SHM_SIZE:-1g}
  deploy: &node-deploy
    resources:
      limits: {cpus: "${NODE_CPUS:-2}", memory: "${NODE_MEMORY:-3g}"}
  healthcheck:
    <<: *healthcheck
    # A node that is replaying its log responds with 200 too, but the cluster cannot yet do without another one.
    test: [CMD-SHELL, 'healthy "$$OWN_HOST" "$$HEALTH_PORT" \"election\":false']

x-node-settings: &node-settings
  <<: *settings
  NODE_HEAP_MB:
  FILE_SYNC_LEVEL:
  CLUSTER_HEARTBEAT_TIMEOUT_MS:
  CLUSTER_HEARTBEAT_INTERVAL_MS:
  CLUSTER_ELECTION_TIMEOUT_MS:
  CLUSTER_ELECTION_STATUS_MS:
  CLUSTER_STARTUP_CANVASS_MS:
  CLUSTER_SESSION_TIMEOUT_MS:
  CLUSTER_HAND_OVER_MS:
  CLUSTER_PEER_WATCH:
  SNAPSHOT_INTERVAL_S:
  SNAPSHOT_LOG_MB:
  SNAPSHOT_JOURNAL_MB:
  SNAPSHOT_ON_STOP_S:
  NODE_DISK_LIMIT_MB:

x-gateway: &gateway
  <<: *process
  command: gateway
  depends_on:
    setup: {condition: service_completed_successfully}
    postgres: {condition: service_healthy}
    redis: {condition: service_healthy}
  shm_size: ${GATEWAY_SHM_SIZE:-512m}
  deploy:
    resources:
      limits: {cpus: "${GATEWAY_CPUS:-2}", memory: "${GATEWAY_MEMORY:-1536m}"}
  healthcheck: *healthcheck
  volumes: ["gateway-secrets:/data/secrets:ro"]

x-gateway-settings: &gateway-settings
  <<: [*settings, *stores, *traces]
  HEALTH_PORT: 8000
  # The load balancer does, in production.
  TLS_BY_PROXY: "true"
  BINARY_TLS_BY_PROXY: "true"
  FIX_TLS_BY_PROXY: "true"
  TRUSTED_PROXIES:
  ENABLE_TEST_ACCOUNTS: ${ENABLE_TEST_ACCOUNTS:-true}
  MARKET_DATA_FEED: ${INNER_NETWORK:-172.30.80}.30:9050,${INNER_NETWORK:-172.30.80}.32:9050
  MARKET_DATA_STATUS: ${INNER_NETWORK:-172.30.80}.30:9051,${INNER_NETWORK:-172.30.80}.32:9051
  LEDGER_STATUS: ${INNER_NETWORK:-172.30.80}.40:9061,${INNER_NETWORK:-172.30.80}.41:9061
  ACCOUNTS_STATUS: ${INNER_NETWORK:-172.30.80}.42:9081,${INNER_NETWORK:-172.30.80}.44:9081
  MAX_ORDERS_PER_SECOND:
  MAX_ORDERS_PER_SECOND_PER_ACCOUNT:
  CORS_ORIGINS:
  BRAND_NAME:
  BRAND_ACCENT_COLOUR:
  BRAND_UP_COLOUR:
  BRAND_DOWN_COLOUR:
  BRAND_LINKS:
  ORDER_TIMEOUT_MS:
  LEADER_PATIENCE_MS:
  DRAIN_MS:
  ORDER_BACKLOG:
  BINARY_MAX_MARKET_DATA_SESSIONS:
  BINARY_MAX_SESSIONS:
  BINARY_MAX_SESSIONS_PER_ACCOUNT:
  BINARY_WINDOW:
  BINARY_MAX_COMMANDS_PER_SECOND:
  FIX_MAX_SESSIONS:
  FIX_MAX_SESSIONS_PER_ACCOUNT:
  WS_MAX_CONNECTIONS:
  WS_MAX_CONNECTIONS_PER_ACCOUNT:
  WS_MAX_SUBSCRIPTIONS:
  REST_MAX_CONNECTIONS:
  ADDRESS_SHARE_PERCENT:
  CONNECTION_BUFFERS_MB:
  GATEWAY_HEAP_MB:

x-ledger: &ledger
  <<: *process
  command: ledger
  extra_hosts: *this-machine
  depends_on:
    setup: {condition: service_completed_successfully}
    postgres: {condition: service_healthy}
    # Stops before the standby, so that its last commits are replicated. It starts even if the standby is broken.
    postgres-standby: {condition: service_started}
  shm_size: ${ADAPTER_SHM_SIZE:-512m}
  deploy: &adapter-deploy
    resources:
      limits: {cpus: "${ADAPTER_CPUS:-2}", memory: "${ADAPTER_MEMORY:-1g}"}
  healthcheck: *healthcheck
  volumes: ["ledger-secrets:/data/secrets:ro"]

x-ledger-settings: &ledger-settings
  <<: [*settings, *stores, *decoin, *traces]
  HEALTH_PORT: 9061
  LEDGER_HEAP_MB:
  DECOIN_GATE_URL: http://${INNER_NETWORK:-172.30.80}.45:11081
  DECOIN_BLOCK_CAP:
  DECOIN_DEVELOPMENT_FUNDING:
  DEPOSIT_CONFIRMATIONS:
  WITHDRAWAL_CONFIRMATIONS:
  WITHDRAWAL_NETWORK_FEE:
  SWEEP_MINIMUM:
  CUSTODY_MODE:
  CUSTODY_WALLETS:
  CLEARING_WALLETS:
  SETTLEMENT_WINDOW_MS:
  RECONCILE_INTERVAL_S:
  PROOF_INTERVAL_S: ${PROOF_INTERVAL_S:-60}
  LEDGER_TAKEOVER_MS:
  HISTORY_ARCHIVE_AFTER_DAYS:
  CHECK_URL:
  VAULT_URL:
  VAULT_SECRET:

x-publisher: &publisher
  <<: *process
  command: market-data
  depends_on:
    setup: {condition: service_completed_successfully}
    redis: {condition: service_healthy}
  shm_size: ${ADAPTER_SHM_SIZE:-512m}
  deploy: *adapter-deploy
  healthcheck: *healthcheck
  volumes: ["market-data-secrets:/data/secrets:ro"]

x-publisher-settings: &publisher-settings
  <<: [*settings, *stores]
  HEALTH_PORT: 9051
  MARKET_DATA_HEAP_MB:
  MARKET_DATA_TAKEOVER_MS:

x-accounts: &accounts
  <<: *process
  command: accounts
  extra_hosts: *this-machine
  depends_on:
    setup: {condition: service_completed_successfully}
    postgres: {condition: service_healthy}
  shm_size: ${ADAPTER_SHM_SIZE:-512m}
  deploy: *adapter-deploy
  healthcheck: *healthcheck
  volumes: ["accounts-secrets:/data/secrets:ro"]

x-accounts-settings: &accounts-settings
  <<: [*settings, *stores]
  HEALTH_PORT: 9081
  SIGN_UP: ${SIGN_UP:-true}
  MAIL_SERVER: ${MAIL_SERVER:-show}
  MAIL_SENDER:
  BRAND_NAME:
  PUBLIC_URL: ${PUBLIC_URL:-http://localhost:8000}
  SESSION_HOURS:
  ADDRESS_WAIT_MINUTES: ${ADDRESS_WAIT_MINUTES:-1}
  CHECK_URL:

x-observability: &observability
  profiles: [observability]
  restart: unless-stopped
  init: true
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: *logging
  networks: [observability]
  deploy:
    resources:
      limits: {cpus: "1", memory: 1g}

x-observability-health: &observability-health
  interval: 30s
  timeout: 10s
  start_period: 60s

services:
  # Once before everything else: keys and passwords that are not there yet.
  secrets:
    <<: *process
    build: *image
    command: secrets /secrets
    restart: "no"
    deploy: *adapter-deploy
    network_mode: none
    environment:
      ENABLE_TEST_ACCOUNTS: ${ENABLE_TEST_ACCOUNTS:-true}
      POSTGRES_PASSWORD:
      REDIS_PASSWORD:
      API_MASTER_SECRET:
      DECOIN_GATE_SECRET:
      WEBHOOKS_GATEWAY_URL:
      WEBHOOKS_SECRET:
    volumes:
      - operator-secrets:/secrets/operator
      - gateway-secrets:/secrets/gateway
      - ledger-secrets:/secrets/ledger
      - gate-secrets:/secrets/gate
      - node-secrets:/secrets/node
      - market-data-secrets:/secrets/market-data
      - accounts-secrets:/secrets/accounts
      - backups-secrets:/secrets/backups
      - webhooks-secrets:/secrets/webhooks
      - postgres-secrets:/secrets/postgres
      - redis-secrets:/secrets/redis

  # The cluster: matching, accounts and order management, three times the same.
  matching-engine:
    <<: *node
    build: *image
    command: node
    # For deploy/exchange, which keeps files that were given to Compose by hand.
    labels: {exchange.own-files: "${OWN_COMPOSE_FILES:-}"}
    environment:
      <<: *node-settings
      CLUSTER_MEMBER_ID: 0
      HEALTH_PORT: 9006
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.10
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.10"}}
    volumes: ["node-0:/data", "node-secrets:/data/secrets:ro"]

  matching-engine-2:
    <<: *node
    command: node
    environment:
      <<: *node-settings
      CLUSTER_MEMBER_ID: 1
      HEALTH_PORT: 9016
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.11
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.11"}}
    volumes: ["node-1:/data", "node-secrets:/data/secrets:ro"]

  matching-engine-3:
    <<: *node
    command: node
    environment:
      <<: *node-settings
      CLUSTER_MEMBER_ID: 2
      HEALTH_PORT: 9026
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.12
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.12"}}
    volumes: ["node-2:/data", "node-secrets:/data/secrets:ro"]

  # Order management is part of the cluster; its log is here: every order, fill and cancel as a line of JSON.
  oms:
    <<: *process
    build: *image
    command: journal follow --status-port 9071
    depends_on:
      setup: {condition: service_completed_successfully}
    environment:
      <<: *settings
      HEALTH_PORT: 9071
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.31
    shm_size: ${ADAPTER_SHM_SIZE:-512m}
    deploy: *adapter-deploy
    healthcheck: *healthcheck
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.31"}}

  # Once the cluster has a leader: genesis, assets, instruments, roles and, for development, test accounts.
  setup:
    <<: *process
    entrypoint: [setup]
    restart: "no"
    deploy: *adapter-deploy
    depends_on:
      matching-engine: {condition: service_healthy}
      matching-engine-2: {condition: service_healthy}
      matching-engine-3: {condition: service_healthy}
    environment:
      <<: *settings
      CLUSTER_NAME:
      MAKER_RATE:
      TAKER_RATE:
      ENABLE_TEST_ACCOUNTS: ${ENABLE_TEST_ACCOUNTS:-true}
    networks: [inner]
    volumes: ["operator-secrets:/data/secrets:ro"]

  api-gateway:
    <<: *gateway
    build: *image
    environment:
      <<: *gateway-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.20
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.20"}}

  api-gateway-2:
    <<: *gateway
    environment:
      <<: *gateway-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.21
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.21"}}

  # A gateway for WebSocket clients alone. It takes a third of them.
  websocket-feed:
    <<: *gateway
    build: *image
    environment:
      <<: *gateway-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.22
      BINARY_PORT: 0
      FIX_PORT: 0
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.22"}}

  # Sign-up and log-in. Both instances serve requests.
  accounts:
    <<: *accounts
    build: *image
    environment:
      <<: *accounts-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.42
    networks:
      # To the mail server.
      public: {}
      inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.42"}

  accounts-2:
    <<: *accounts
    environment:
      <<: *accounts-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.44
    networks:
      public: {}
      inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.44"}

  # The operators' page, for this machine alone: 'make -f Makefile.exchange desk' starts it and prints a link.
  desk:
    <<: *process
    profiles: [desk]
    command: desk
    extra_hosts: *this-machine
    environment:
      <<: *gateway-settings
      HEALTH_PORT: ${DESK_PORT:-9091}
      DESK_PORT: ${DESK_PORT:-9091}
      DESK_HOST: 0.0.0.0
      # Its own one, which deploy/exchange makes: the operator's may be kept elsewhere.
      OPERATOR_KEY_FILE: DATA_DIR/secrets/desk.key
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.43
      GATEWAY_STATUS: ${INNER_NETWORK:-172.30.80}.20:8000,${INNER_NETWORK:-172.30.80}.21:8000,${INNER_NETWORK:-172.30.80}.22:8000
      DESK_TWO_PERSONS_ABOVE:
      PROMETHEUS_URL:
    shm_size: ${ADAPTER_SHM_SIZE:-512m}
    deploy: *adapter-deploy
    healthcheck: *healthcheck
    networks:
      # For its port.
      public: {}
      inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.43"}
    ports: ["127.0.0.1:${DESK_PORT:-9091}:${DESK_PORT:-9091}"]
    volumes: ["desk:/data/desk", "operator-secrets:/data/secrets:ro"]

  # The one way in: REST on 8000, the binary protocol on 8100 and FIX from 8200 on to the api-gateways, WebSocket on
  # 8765 to them and websocket-feed.
  load-balancer:
    image: ${HAPROXY_IMAGE:-haproxy:3.2-trixie}
    restart: unless-stopped
    init: true
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    logging: *logging
    depends_on:
      api-gateway: {condition: service_healthy}
      websocket-feed: {condition: service_healthy}
    entrypoint: [sh, /start.sh, /usr/local/etc/haproxy/haproxy.cfg]
    environment:
      INNER: ${INNER_NETWORK:-172.30.80}
      # Production puts its TLS options here. This one has no effect, but HAProxy warns about an empty value.
      TLS: nice 0
      CONNECTIONS_PER_ADDRESS: ${CONNECTIONS_PER_ADDRESS:-1000}
      BALANCER_MAX_CONNECTIONS: ${BALANCER_MAX_CONNECTIONS:-16000}
    deploy:
      resources:
        limits: {cpus: "1", memory: "${BALANCER_MEMORY:-1280m}"}
    healthcheck: &balancer-health
      test: [CMD, bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/8404; printf "GET / HTTP/1.0\r\n\r\n" >&3; grep -q " 200 " <&3']
      interval: 5s
      timeout: 5s
    networks:
      public: {}
      inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.80"}
    ports:
      - "${PUBLIC_HOST:-127.0.0.1}:${REST_PORT:-8000}:8000"
      - "${PUBLIC_HOST:-127.0.0.1}:${WS_PORT:-8765}:8765"
      - "${PUBLIC_HOST:-127.0.0.1}:${BINARY_PORT:-8100}:8100"
      - "${PUBLIC_HOST:-127.0.0.1}:${FIX_PORT:-8200}:8200"
      - "${PUBLIC_HOST:-127.0.0.1}:${FIX_MARKET_DATA_PORT:-8201}:8201"
      - "${PUBLIC_HOST:-127.0.0.1}:${FIX_DROP_COPY_PORT:-8202}:8202"
    volumes:
      - ./deploy/balancer/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
      - ./deploy/balancer/start.sh:/start.sh:ro
      - ./deploy/balancer/load-certificate.sh:/load-certificate.sh:ro

  # Both publishers feed the gateways, and one of them writes to Redis.
  md-publisher:
    <<: *publisher
    build: *image
    environment:
      <<: *publisher-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.30
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.30"}}

  md-publisher-2:
    <<: *publisher
    environment:
      <<: *publisher-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.32
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.32"}}

  # With DeCoin: both ledgers' posts to its node pass the gate, each once, and those of the active one alone.
  decoin-gate:
    <<: *process
    profiles: [decoin-gate]
    command: decoin-gate
    extra_hosts: *this-machine
    depends_on:
      secrets: {condition: service_completed_successfully}
    environment:
      <<: [*settings, *decoin]
      HEALTH_PORT: 11082
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.45
    deploy: *adapter-deploy
    healthcheck: *healthcheck
    networks:
      public: {}
      inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.45"}
    volumes: ["decoin-gate:/data", "gate-secrets:/data/secrets:ro"]

  # One is active, the other stands by. They too reach the public network, where the DeCoin node may be.
  decoin-ledger:
    <<: *ledger
    build: *image
    environment:
      <<: *ledger-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.40
    networks:
      public: {}
      inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.40"}

  decoin-ledger-2:
    <<: *ledger
    environment:
      <<: *ledger-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.41
    networks:
      public: {}
      inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.41"}

  # Where NETWORKS_FILE is set: signs the payments on its networks, and reaches nothing outside.
  vault:
    <<: *process
    profiles: [vault]
    command: vault
    depends_on:
      setup: {condition: service_completed_successfully}
    environment:
      <<: *settings
      HEALTH_PORT: 9091
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.46
      VAULT_SECRET:
      # Not among the secrets, which the container 'secrets' sees.
      VAULT_SEED_FILE: /data/vault.seed
    shm_size: ${ADAPTER_SHM_SIZE:-512m}
    deploy: *adapter-deploy
    healthcheck: *healthcheck
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.46"}}
    # The first has the seed and what was signed: no other container mounts it, and a restore leaves it as it is.
    volumes: ["vault:/data", "vault-secrets:/data/secrets:ro"]

  # Where WEBHOOKS_GATEWAY_URL is set. Customers choose where it sends, so it shares a network with no other container,
  # and gets its work at the exchange's public address.
  webhooks:
    <<: *process
    profiles: [webhooks]
    command: webhooks
    depends_on:
      load-balancer: {condition: service_healthy}
    environment:
      JVM_PROFILE: small
      LOG_LEVEL:
      LOG_FORMAT:
      HEALTH_PORT: 9111
      OTHER_HEAP_MB:
      OWN_HOST: 127.0.0.1
      WEBHOOKS_GATEWAY_URL:
      WEBHOOKS_CONCURRENCY:
      WEBHOOKS_DENIED_NETWORKS:
      WEBHOOKS_ALLOW_LOCALHOST:
    deploy: *adapter-deploy
    healthcheck: *healthcheck
    networks: [webhooks]
    volumes: ["webhooks-secrets:/data/secrets:ro"]

  # Where BACKUP_FOLDER is set: backs PostgreSQL and the cluster up into that folder of this machine, on a schedule.
  backups:
    <<: *process
    profiles: [backups]
    command: backups
    extra_hosts: *this-machine
    depends_on:
      setup: {condition: service_completed_successfully}
      postgres: {condition: service_healthy}
    environment:
      <<: [*settings, *stores]
      HEALTH_PORT: 9071
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.47
      # Only production asks for a copy of the key.
      ENABLE_TEST_ACCOUNTS: ${ENABLE_TEST_ACCOUNTS:-true}
      BACKUP_FOLDER: /backups
      BACKUP_POSTGRES:
      BACKUP_INTERVAL_S:
      BACKUP_BASE_INTERVAL_S:
      BACKUP_WAL_TIMEOUT_S:
      BACKUP_KEEP:
      BACKUP_KEEP_DAILY:
      BACKUP_KEEP_MONTHLY:
      BACKUP_MIN_FREE_PERCENT:
      BACKUP_MAX_MB:
      BACKUP_REPOSITORY:
      AWS_ACCESS_KEY_ID: ${AWS_ACCESS_KEY_ID:-}
      AWS_SECRET_ACCESS_KEY: ${AWS_SECRET_ACCESS_KEY:-}
    shm_size: ${ADAPTER_SHM_SIZE:-512m}
    deploy: *adapter-deploy
    healthcheck: *healthcheck
    networks:
      # To the repository.
      public: {}
      inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.47"}
    volumes: ["${BACKUP_FOLDER:-/backups}:/backups", "backups-secrets:/data/secrets:ro"]

  # With deploy/pgbackrest.yml: receives PostgreSQL's WAL, and stores it encrypted in BACKUP_FOLDER.
  backup-repository:
    <<: *process
    profiles: [pgbackrest]
    entrypoint: [pgbackrest, server]
    command: [--config=/data/secrets/pgbackrest/repository/pgbackrest.conf]
    deploy: *adapter-deploy
    healthcheck:
      <<: *healthcheck
      test: [CMD, pgbackrest, server-ping, "${INNER_NETWORK:-172.30.80}.48"]
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.48"}}
    volumes: ["${BACKUP_FOLDER:-/backups}:/backups", "backups-secrets:/data/secrets:ro"]

  # On demand: 'exchange restore' with the backups' key and the nodes' volumes.
  restore:
    <<: *process
    profiles: [operator]
    restart: "no"
    entrypoint: [start, restore]
    environment: &restore-settings
      <<: [*settings, *stores]
      BACKUP_FOLDER: /backups
      NODE_HEAP_MB:
    shm_size: ${NODE_SHM_SIZE:-1g}
    deploy: *node-deploy
    networks: [inner]
    volumes:
      - ${BACKUP_FOLDER:-/backups}:/backups
      - backups-secrets:/data/secrets:ro
      - scratch:/scratch
      - node-0:/nodes/0
      - node-1:/nodes/1
      - node-2:/nodes/2

  # On demand: restores the latest backup into a temporary volume and reconciles it. It has no network.
  rehearsal:
    <<: *process
    profiles: [operator]
    restart: "no"
    command: restore latest --rehearse /scratch/rehearsal
    environment:
      <<: *restore-settings
      OWN_HOST: 127.0.0.1
    shm_size: ${NODE_SHM_SIZE:-1g}
    deploy: *node-deploy
    network_mode: none
    volumes: ["${BACKUP_FOLDER:-/backups}:/backups", "backups-secrets:/data/secrets:ro", /scratch]

  postgres: &postgres
    image: ${POSTGRES_IMAGE:-postgres:15-bookworm}
    user: postgres
    restart: unless-stopped
    stop_grace_period: 60s
    init: true
    read_only: true
    tmpfs: [/tmp, /run/postgresql]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    logging: *logging
    depends_on:
      secrets: {condition: service_completed_successfully}
    entrypoint: [bash, /scripts/primary.sh]
    command: &postgres-command
      - postgres
      - -cshared_buffers=${POSTGRES_SHARED_BUFFERS:-128MB}
      - -cmax_wal_size=${POSTGRES_MAX_WAL_SIZE:-1GB}
      - -cmax_slot_wal_keep_size=${POSTGRES_MAX_SLOT_WAL:-4GB}
      - -cmax_locks_per_transaction=${POSTGRES_MAX_LOCKS:-1024}
      - -chot_standby_feedback=on
      # The connection to a hung standby can hold up checkpoints and shutdown.
      - -cwal_sender_timeout=15s
    environment: &postgres-settings
      POSTGRES_DB: ${POSTGRES_DB:-exchange}
      POSTGRES_USER: ${POSTGRES_USER:-exchange}
      POSTGRES_PASSWORD_FILE: /secrets/postgres.password
      POSTGRES_INITDB_ARGS: --data-checksums
      PGDATA: ${POSTGRES_DATA:-/var/lib/postgresql/data}
      PRIMARY: ${INNER_NETWORK:-172.30.80}.50
      # A new volume takes the mode of its mount point, and the server's user can write to this one in any image.
      STANDBY_STATE_FILE: /var/tmp/standby-state
    shm_size: ${POSTGRES_SHM_SIZE:-256m}
    deploy:
      resources:
        limits: {cpus: "${POSTGRES_CPUS:-2}", memory: "${POSTGRES_MEMORY:-1g}"}
    healthcheck: &postgres-health
      # By the network: while the entrypoint prepares a new database, the server listens on its socket only.
      test: [CMD-SHELL, 'pg_isready --quiet --host=127.0.0.1 --username="$$POSTGRES_USER" --dbname="$$POSTGRES_DB"']
      interval: 10s
      timeout: 10s
      retries: 6
      start_period: 300s
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.50"}}
    volumes:
      - postgres:${POSTGRES_DATA:-/var/lib/postgresql/data}
      - postgres-secrets:/secrets:ro
      - postgres-state:/var/tmp
      - ./deploy/postgres:/scripts:ro
      - ./deploy/postgres/replication.sh:/docker-entrypoint-initdb.d/replication.sh:ro

  # Commits wait for it as long as it responds: see docs/operators/containers.md#when-postgresql-fails.
  postgres-standby:
    <<: *postgres
    depends_on:
      postgres: {condition: service_healthy}
    entrypoint: [bash, /scripts/standby.sh]
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.51"}}
    volumes:
      - postgres-standby:${POSTGRES_DATA:-/var/lib/postgresql/data}
      - postgres-secrets:/secrets:ro
      - ./deploy/postgres:/scripts:ro

  redis: &redis
    image: ${REDIS_IMAGE:-redis:7.2-bookworm}
    user: redis
    restart: unless-stopped
    init: true
    read_only: true
    # Nothing is kept; the image would make a volume for it.
    tmpfs: [/tmp, /data]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    logging: *logging
    depends_on:
      secrets: {condition: service_completed_successfully}
    entrypoint: [sh, /server.sh]
    environment: &redis-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.60
      PRIMARY: ${INNER_NETWORK:-172.30.80}.60
      SENTINELS: ${INNER_NETWORK:-172.30.80}.62 ${INNER_NETWORK:-172.30.80}.63 ${INNER_NETWORK:-172.30.80}.64
      REDIS_MAXMEMORY: ${REDIS_MAXMEMORY:-256mb}
    deploy:
      resources:
        limits: {cpus: "1", memory: "${REDIS_MEMORY:-512m}"}
    healthcheck: &redis-health
      test: [CMD-SHELL, 'REDISCLI_AUTH=$$(cat /secrets/redis.password) redis-cli -p "$${PORT:-6379}" ping | grep -q PONG']
      interval: 10s
      timeout: 10s
      retries: 6
      start_period: 300s
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.60"}}
    volumes: ["redis-secrets:/secrets:ro", "./deploy/redis/server.sh:/server.sh:ro"]

  redis-replica:
    <<: *redis
    environment:
      <<: *redis-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.61
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.61"}}

  redis-sentinel: &sentinel
    <<: *redis
    depends_on:
      redis: {condition: service_healthy}
    tmpfs: [/tmp]
    entrypoint: [sh, /sentinel.sh]
    environment: &sentinel-settings
      <<: *redis-settings
      PORT: 26379
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.62
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.62"}}
    volumes: ["sentinel-0:/data", "redis-secrets:/secrets:ro", "./deploy/redis/sentinel.sh:/sentinel.sh:ro"]

  redis-sentinel-2:
    <<: *sentinel
    environment:
      <<: *sentinel-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.63
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.63"}}
    volumes: ["sentinel-1:/data", "redis-secrets:/secrets:ro", "./deploy/redis/sentinel.sh:/sentinel.sh:ro"]

  redis-sentinel-3:
    <<: *sentinel
    environment:
      <<: *sentinel-settings
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.64
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.64"}}
    volumes: ["sentinel-2:/data", "redis-secrets:/secrets:ro", "./deploy/redis/sentinel.sh:/sentinel.sh:ro"]

  # Development: PostgreSQL, Redis and the DeCoin node on their usual ports of this machine.
  host-ports:
    image: ${HAPROXY_IMAGE:-haproxy:3.2-trixie}
    restart: unless-stopped
    init: true
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    logging: *logging
    deploy:
      resources:
        limits: {cpus: "1", memory: 256m}
    environment:
      INNER: ${INNER_NETWORK:-172.30.80}
    healthcheck: *balancer-health
    networks: [public, inner]
    ports:
      - "127.0.0.1:${POSTGRES_PORT:-5432}:5432"
      - "127.0.0.1:${REDIS_PORT:-6379}:6379"
      - "127.0.0.1:${DECOIN_DEVNET_PORT:-11080}:11080"
    volumes: ["./deploy/balancer/host-ports.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]

  # Development, when DECOIN_NODE_URL is not set: 'make -f Makefile.exchange up' starts it then.
  decoin-node:
    <<: [*laboratory, *process]
    profiles: [decoin-node]
    command: decoin-devnet
    environment:
      JVM_PROFILE: small
      HEALTH_PORT: 11080
      OWN_HOST: ${INNER_NETWORK:-172.30.80}.70
      DECOIN_DEVNET_DIR: /data/chain
      DECOIN_DEVNET_RAISED_STAKE: "true"
      DECOIN_BLOCK_MS:
      DECOIN_DEVNET_RATE:
      DECOIN_DEVNET_ANSWER_MS:
    deploy: *adapter-deploy
    healthcheck: *healthcheck
    networks: {inner: {ipv4_address: "${INNER_NETWORK:-172.30.80}.70"}}
    volumes: ["decoin-node:/data"]

  # An operator's command, on demand: deploy/exchange operator admin show members
  operator: &operator
    <<: *process
    profiles: [operator]
    restart: "no"
    shm_size: ${ADAPTER_SHM_SIZE:-512m}
    deploy: *adapter-deploy
    environment:
      <<: [*gateway-settings, *decoin]
      GATEWAY_STATUS: ${INNER_NETWORK:-172.30.80}.20:8000,${INNER_NETWORK:-172.30.80}.21:8000,${INNER_NETWORK:-172.30.80}.22:8000
      # For 'status'. deploy/exchange sets those whose containers belong to the exchange.
      VAULT_URL:
      DECOIN_GATE_URL:
      BACKUP_STATUS:
    extra_hosts: *this-machine
    # The public one leads to a DeCoin node elsewhere.
    networks: [public, inner]
    volumes: ["operator-secrets:/data/secrets:ro"]

  # Likewise for the laboratory's commands, such as the demonstration.
  laboratory:
    <<: [*laboratory, *operator]

  # --profile observability: metrics, alarms, a dashboard and traces, on ports of this machine.
  prometheus:
    <<: *observability
    image: prom/prometheus:v3.13.2
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus, --storage.tsdb.retention.time=15d]
    depends_on: [node-exporter, blackbox-exporter]
    networks: [observability, inner]
    ports: ["127.0.0.1:9090:9090"]
    healthcheck:
      <<: *observability-health
      test: [CMD, wget, --quiet, --output-document=/dev/null, "http://127.0.0.1:9090/-/healthy"]
    volumes:
      - prometheus:/prometheus
      - ./deploy/observability/prometheus:/etc/prometheus:ro
      - ./deploy/observability/containers:/etc/prometheus/targets:ro

  # Reports the free space on PostgreSQL's volumes, whose files its user cannot read. Nodes and backups report their own.
  node-exporter:
    <<: *observability
    image: prom/node-exporter:v1.12.1
    command:
      - --collector.disable-defaults
      - --collector.filesystem
      - --collector.filesystem.mount-points-exclude=^/(dev|proc|sys|etc|usr|sbin|tmp)?($$|/)
    healthcheck:
      <<: *observability-health
      test: [CMD, wget, --quiet, --output-document=/dev/null, "http://127.0.0.1:9100/"]
    volumes: ["postgres:/volumes/postgres:ro", "postgres-standby:/volumes/postgres-standby:ro"]

  # Reports when the certificate that the load balancer serves expires.
  blackbox-exporter:
    <<: *observability
    image: prom/blackbox-exporter:v0.28.0
    command: [--config.file=/etc/blackbox.yml]
    networks: [observability, inner]
    healthcheck:
      <<: *observability-health
      test: [CMD, wget, --quiet, --output-document=/dev/null, "http://127.0.0.1:9115/-/healthy"]
    volumes: ["./deploy/observability/prometheus/blackbox.yml:/etc/blackbox.yml:ro"]

  alertmanager:
    <<: *observability
    image: prom/alertmanager:v0.34.0
    command: [--config.file=/etc/alertmanager/alertmanager.yml, --storage.path=/alertmanager, "--cluster.listen-address="]
    ports: ["127.0.0.1:9093:9093"]
    healthcheck:
      <<: *observability-health
      test: [CMD, wget, --quiet, --output-document=/dev/null, "http://127.0.0.1:9093/-/healthy"]
    volumes:
      - alertmanager:/alertmanager
      - ${ALERTMANAGER_FOLDER:-./deploy/observability/alertmanager}:/etc/alertmanager:ro

  grafana:
    <<: *observability
    image: grafana/grafana:12.4.9
    environment:
      PROMETHEUS_URL: http://prometheus:9090
      # Whoever reaches the port may look; nobody can log in, so there is no password to change.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      # Looking includes queries of one's own, which are not kept.
      GF_USERS_VIEWERS_CAN_EDIT: "true"
      # It would download plugins at each start, and the dashboards need none.
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
    ports: ["127.0.0.1:3000:3000"]
    healthcheck:
      <<: *observability-health
      test: [CMD, wget, --quiet, --output-document=/dev/null, "http://127.0.0.1:3000/api/health"]
    volumes:
      - grafana:/var/lib/grafana
      - ./deploy/observability/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./deploy/observability/grafana/dashboards:/var/lib/grafana/dashboards:ro

  # All containers' logs, searched in Grafana: LOG_FORMAT=json has the request id as a field of its own.
  logs:
    <<: *observability
    image: grafana/loki:3.7.6
    command: [-config.file=/etc/loki/loki.yaml]
    healthcheck:
      <<: *observability-health
      # Its image has no other program.
      test: [CMD, /usr/bin/loki, -health, "-health.url=http://127.0.0.1:3100/ready"]
    volumes: ["logs:/loki", "./deploy/observability/logs/loki.yaml:/etc/loki/loki.yaml:ro"]

  log-collector:
    <<: *observability
    image: grafana/alloy:v1.18.1
    # Docker's log files are root's.
    user: root
    command: [run, --storage.path=/tmp/alloy, --disable-reporting, /etc/alloy/config.alloy]
    healthcheck:
      <<: *observability-health
      # Its image has no program that speaks HTTP.
      test: [CMD, bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/12345; printf "GET /-/ready HTTP/1.0\r\n\r\n" >&3; grep -q " 200 " <&3']
    volumes:
      - /var/lib/docker/containers:/var/lib/docker/containers:ro
      - ./deploy/observability/logs/config.alloy:/etc/alloy/config.alloy:ro

  # Traces, if TRACE_ENDPOINT=http://traces:4318/v1/traces is set; kept in memory.
  traces:
    <<: *observability
    image: jaegertracing/jaeger:2.20.0
    networks: [observability, inner]
    ports: ["127.0.0.1:16686:16686"]
    healthcheck:
      <<: *observability-health
      test: [CMD, wget, --quiet, --output-document=/dev/null, "http://127.0.0.1:13133/status"]

networks:
  public: {}
  observability: {}
  webhooks: {}
  # Nothing leaves it, and nobody enters it from outside.
  inner:
    internal: true
    ipam:
      config:
        - subnet: ${INNER_NETWORK:-172.30.80}.0/24
          # Containers without an address of their own get one of these.
          ip_range: ${INNER_NETWORK:-172.30.80}.128/25

volumes:
  node-0: {}
  node-1: {}
  node-2: {}
  postgres: {}
  postgres-standby: {}
  postgres-state: {}
  scratch: {}
  sentinel-0: {}
  sentinel-1: {}
  sentinel-2: {}
  decoin-gate: {}
  decoin-node: {}
  vault: {}
  desk: {}
  prometheus: {}
  alertmanager: {}
  grafana: {}
  logs: {}
  operator-secrets: {}
  gateway-secrets: {}
  ledger-secrets: {}
  gate-secrets: {}
  vault-secrets: {}
  node-secrets: {}
  market-data-secrets: {}
  accounts-secrets: {}
  backups-secrets: {}
  webhooks-secrets: {}
  postgres-secrets: {}
  redis-secrets: {}
