# What a production deployment does otherwise; used together with docker-compose.exchange.yml, by
# 'make -f Makefile.exchange prod'. docs/operators/containers.md says what to prepare.

x-production: &production
  JVM_PROFILE: ${JVM_PROFILE:-server}
  ENABLE_TEST_ACCOUNTS: "false"
  PROOF_INTERVAL_S: ${PROOF_INTERVAL_S:-0}
  DECOIN_DEVNET_URL: ""

x-node: &node
  environment:
    <<: *production
  deploy:
    resources:
      limits: {memory: "${NODE_MEMORY:-10g}"}

x-process: &process
  environment:
    <<: *production
  deploy:
    resources:
      limits: {memory: "${GATEWAY_MEMORY:-4g}"}

# The settings of docs/operators/database.md. Who connects and who changes tables is logged, as docs/operators/security.md wants it.
x-postgres: &postgres
  command:
    - postgres
    - -cshared_buffers=${POSTGRES_SHARED_BUFFERS:-1GB}
    - -cmax_wal_size=${POSTGRES_MAX_WAL_SIZE:-8GB}
    - -cmin_wal_size=2GB
    - -ccheckpoint_timeout=15min
    - -cwal_buffers=64MB
    - -cautovacuum_naptime=30s
    - -ceffective_io_concurrency=64
    - -cjit=off
    - -cmax_slot_wal_keep_size=${POSTGRES_MAX_SLOT_WAL:-16GB}
    - -cmax_locks_per_transaction=${POSTGRES_MAX_LOCKS:-1024}
    - -chot_standby_feedback=on
    - -cwal_sender_timeout=15s
    - -clog_connections=on
    - -clog_disconnections=on
    - -clog_statement=ddl
  deploy:
    resources:
      limits: {memory: "${POSTGRES_MEMORY:-4g}"}

services:
  # Makes nothing: 'make -f Makefile.exchange secrets' did, and its result is backed up.
  secrets:
    command: secrets /secrets --check
    environment: *production
  setup:
    environment: *production
  matching-engine: *node
  matching-engine-2: *node
  matching-engine-3: *node
  api-gateway: *process
  api-gateway-2: *process
  websocket-feed: *process
  accounts: &accounts
    environment:
      <<: *production
      SIGN_UP: ${SIGN_UP:-false}
      MAIL_SERVER: ${MAIL_SERVER:-}
      ADDRESS_WAIT_MINUTES: ${ADDRESS_WAIT_MINUTES:-1440}
    deploy:
      resources:
        limits: {memory: "${GATEWAY_MEMORY:-4g}"}
  accounts-2: *accounts
  desk: *process
  md-publisher: *process
  md-publisher-2: *process
  decoin-gate: *process
  decoin-ledger: *process
  decoin-ledger-2: *process
  vault: *process
  backups: *process
  rehearsal: *node
  operator:
    environment:
      DECOIN_DEVNET_URL: ""
  postgres: *postgres
  postgres-standby: *postgres
  load-balancer:
    entrypoint: [sh, /start.sh, /usr/local/etc/haproxy/haproxy.cfg, /tls/public.pem]
    environment:
      # HAProxy 2.8 and later would offer HTTP/2, under which a cancel can overtake its order.
      TLS: ssl crt /tls/public.pem alpn http/1.1
      BALANCER_MAX_CONNECTIONS: ${BALANCER_MAX_CONNECTIONS:-80000}
    deploy:
      resources:
        limits: {memory: "${BALANCER_MEMORY:-6g}"}
    volumes: ["${PUBLIC_TLS_FILE:-./deploy/public.pem}:/tls/public.pem:ro"]
  # PostgreSQL and Redis are for the inner network alone.
  host-ports:
    profiles: [development]
