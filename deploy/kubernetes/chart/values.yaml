# docs/operators/kubernetes.md explains the chart. Secrets are no values: 'install' makes them, and Helm never sees them.

# The exchange's image in your registry; the tag defaults to the chart's appVersion.
image: {repository: "", tag: ""}
imagePullSecrets: []
# The name by which customers reach the exchange.
publicName: ""
clusterDomain: cluster.local
# Of all volumes; "" is the cluster's default. The nodes' must honour fsync.
storageClass: ""

# Settings of docs/configuration.md, for all processes. Each process below takes 'settings' of its own, too. Those that
# are secret, such as MAIL_SERVER or BACKUP_REPOSITORY, go into the Secret RELEASE-PROCESS-env.
settings:
  # Your DeCoin node, or none.
  DECOIN_NODE_URL: ""
  JVM_PROFILE: server
  # With a larger heap, raise the process's memory below by as much: docs/operators/capacity.md.
  # GATEWAY_HEAP_MB: 2304
  FILE_SYNC_LEVEL: 1
  LOG_FORMAT: json
  # Publishes totals and addresses once a minute: docs/traders/proof-of-reserves.md.
  # PROOF_INTERVAL_S: 60

# Memory includes Aeron's shared memory. Each takes nodeSelector and tolerations. 'secrets' restarts a process when it
# changes: 'install' sets it to a checksum.
processes:
  node:
    storage: 100Gi
    # 'install' sets OnDelete, and restarts the nodes itself: after all others, the leader last.
    updateStrategy: RollingUpdate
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
  accounts:
    replicas: 1
    resources: {requests: {cpu: 250m, memory: 1Gi}, limits: {memory: 1Gi}}
  backups:
    replicas: 1
    storage: 500Gi
    resources: {requests: {cpu: 250m, memory: 2Gi}, limits: {memory: 2Gi}}
  # More than 0 switches webhooks on.
  webhooks:
    replicas: 0
    resources: {requests: {cpu: 100m, memory: 768Mi}, limits: {memory: 768Mi}}
  # For 'kubectl exec', and the set-up job.
  operator:
    replicas: 1
    resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 2Gi}}

balancer:
  image: haproxy:2.6-bookworm
  replicas: 2
  connectionsPerAddress: 1000
  # Of each replica. Keep it above the sum of the gateways' limits.
  maxConnections: 50000
  # A Secret of type kubernetes.io/tls. Either make it yourself, or name a ClusterIssuer of cert-manager.
  tlsSecret: exchange-public-tls
  clusterIssuer: ""
  # It must pass TCP on as it is, with the clients' addresses.
  service: {type: LoadBalancer, annotations: {}}
  resources: {requests: {cpu: 500m, memory: 512Mi}, limits: {memory: 3Gi}}

postgres:
  # A server of your own, and the Secret with its authority's ca.crt. Without one CloudNativePG runs three.
  host: ""
  caSecret: ""
  # No newer than the image's pg_dump.
  image: ghcr.io/cloudnative-pg/postgresql:15
  operatorNamespace: cnpg-system
  storage: 200Gi
  resources: {requests: {cpu: 2, memory: 4Gi}, limits: {memory: 4Gi}}

redis:
  image: redis:7.0-bookworm
  resources: {requests: {cpu: 100m, memory: 512Mi}, limits: {memory: 512Mi}}

monitoring:
  # The namespace of a Prometheus Operator's Prometheus, which then gets targets and alerts, with these labels.
  namespace: ""
  labels: {}
