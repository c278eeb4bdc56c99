# docs/operators/kubernetes.md explains the chart. Secrets are no values: 'install' makes them, and Helm never sees them.

# The exchange's image in your registry; the tag defaults to the chart's appVersion.
image: {repository: "", tag: ""}
imagePullSecrets: []
# The name by which customers reach the exchange.
publicName: ""
clusterDomain: cluster.local
# Of all volumes; "" is the cluster's default. The nodes' must honour fsync.
storageClass: ""
# For test clusters only: lets all replicas share a machine.
oneMachine: false
# An admission policy that holds a rolling update while another pod of the same process is unavailable. It needs
# Kubernetes 1.30 and the right to create cluster-wide objects.
updateGuard: true
# Stops processes for a restore: files, nodes or settlement.
restoreStage: ""
# Not empty if the Secret RELEASE-networks has a networks.json. 'install' sets it to the file's checksum.
networks: ""

# Programs outside the release that may reach it, as lists of NetworkPolicy peers, such as
# [{ipBlock: {cidr: 10.77.0.4/32}}].
peers:
  # The whole internal network, as a vault on its own host needs. Such a peer can trade in a gateway's name.
  internal: []
  # Only the ledger adapters' port 9061.
  custodian: []
  backEnd: []
  # Only PostgreSQL's port 5432.
  postgres: []

# Settings of docs/configuration.md, for all processes. Each process below takes 'settings' of its own, too. Those that
# are secret, such as MAIL_SERVER or BACKUP_REPOSITORY, go into the Secret RELEASE-PROCESS-env.
settings:
  # Only if you use DeCoin: docs/operators/settlement.md.
  # DECOIN_NODE_URL: http://10.77.0.9:11080
  JVM_PROFILE: server
  # With a larger heap, raise the process's memory below by as much: docs/operators/capacity.md.
  # GATEWAY_HEAP_MB: 2304
  LOG_FORMAT: json
  # Publishes totals and addresses once a minute: docs/traders/proof-of-reserves.md.
  # PROOF_INTERVAL_S: 60

# Memory includes Aeron's shared memory. Each takes nodeSelector, tolerations and storageClass. 'secrets' restarts a
# process when it changes: 'install' sets it to a checksum.
processes:
  node:
    storage: 100Gi
    # The default is RollingUpdate with the update guard, and OnDelete without it. 'install' sets OnDelete, and restarts
    # the nodes itself: after all others, the leader last.
    # updateStrategy: RollingUpdate
    resources: {requests: {cpu: 4, memory: 10Gi}, limits: {memory: 10Gi}}
  gateway:
    replicas: 2
    resources: {requests: {cpu: 2, memory: 3Gi}, limits: {memory: 4Gi}}
  market-data:
    replicas: 2
    resources: {requests: {cpu: 500m, memory: 2Gi}, limits: {memory: 2Gi}}
  ledger:
    replicas: 2
    resources: {requests: {cpu: 500m, memory: 2Gi}, limits: {memory: 2Gi}}
  decoin-gate:
    storage: 1Gi
    resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 1Gi}}
  # 1 switches the vault on, which signs withdrawals of BTC, ETH and tokens, and the proof of reserves.
  vault:
    replicas: 0
    storage: 10Gi
    resources: {requests: {cpu: 250m, memory: 1Gi}, limits: {memory: 2Gi}}
  accounts:
    replicas: 2
    resources: {requests: {cpu: 250m, memory: 1Gi}, limits: {memory: 1Gi}}
  backups:
    replicas: 1
    storage: 500Gi
    # A rehearsal of a restore runs a node and PostgreSQL in this pod.
    resources: {requests: {cpu: 250m, memory: 2Gi}, limits: {memory: 10Gi}}
  # More than 0 switches webhooks on.
  webhooks:
    replicas: 0
    resources: {requests: {cpu: 100m, memory: 768Mi}, limits: {memory: 768Mi}}
  # 1 switches the operators' page on. Its volume has the operators and their audit log.
  desk:
    replicas: 0
    storage: 1Gi
    resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 2Gi}}
  # For 'kubectl exec', and the set-up job.
  operator:
    replicas: 2
    resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 2Gi}}

balancer:
  image: haproxy:3.2-trixie
  replicas: 2
  connectionsPerAddress: 1000
  # Of each replica. Keep it above the sum of the gateways' limits.
  maxConnections: 50000
  # A Secret of type kubernetes.io/tls. Either make it yourself, or name a ClusterIssuer of cert-manager.
  tlsSecret: exchange-public-tls
  clusterIssuer: ""
  # It must pass TCP on as it is, with the clients' addresses.
  service: {type: LoadBalancer, annotations: {}}
  resources: {requests: {cpu: 500m, memory: 512Mi}, limits: {memory: 5Gi}}

postgres:
  # A server of your own, and the Secret with its authority's ca.crt. Without one CloudNativePG runs three.
  # It must be PostgreSQL 15, because the exchange's image cannot dump a newer one.
  host: ""
  caSecret: ""
  # The same major version and Debian release as in the exchange's image, which dumps it and rehearses restores.
  image: ghcr.io/cloudnative-pg/postgresql:15-standard-bookworm
  operatorNamespace: cnpg-system
  storage: 200Gi
  resources: {requests: {cpu: 2, memory: 4Gi}, limits: {memory: 4Gi}}
  # Needs CloudNativePG 1.28. With an older one, 'install' switches it off and warns.
  failoverQuorum: true
  # Settings of PostgreSQL, such as shared_buffers (1GB) and max_slot_wal_keep_size (16GB).
  parameters: {}
  # With an S3 bucket, pgBackRest archives WAL and takes incremental backups. Without one, each backup has a full dump.
  backup:
    bucket: ""
    # HOST or HOST:PORT, reached by HTTPS.
    endpoint: ""
    region: us-east-1
    # Give each release its own.
    path: /exchange
    # host or path.
    uriStyle: host
    verifyTls: true
    # Cron expressions that begin with the second.
    schedules: {full: "0 0 2 1 * *", incr: "0 0 2 2-31 * *"}
    # Full backups to keep, each with its incremental backups and WAL. One more than BACKUP_KEEP_MONTHLY.
    keepFull: 13
    # WAL that may wait for an unreachable bucket. Beyond that it is dropped, so that the primary's disk does not fill.
    maxQueue: 16GiB
    resources: {requests: {cpu: 100m, memory: 512Mi}, limits: {memory: 2Gi}}
  # Creates PostgreSQL from the bucket instead of empty. The target is CloudNativePG's recoveryTarget; {} is the WAL's end.
  recovery: {enabled: false, target: {}}

redis:
  image: redis:7.2-bookworm
  resources: {requests: {cpu: 100m, memory: 512Mi}, limits: {memory: 512Mi}}

monitoring:
  # The namespace of a Prometheus Operator's Prometheus, which then gets targets and alerts, with these labels.
  namespace: ""
  labels: {}
  # Runs beside each load balancer, and watches its certificate.
  blackboxImage: prom/blackbox-exporter:v0.28.0
