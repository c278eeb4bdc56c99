# A small exchange for 'test-cluster'. Older charts accept these values too.
publicName: exchange.test
settings:
  DECOIN_NODE_URL: none
  JVM_PROFILE: small
  # Some fifteen JVMs may share two cores.
  EXCHANGE_JAVA_OPTS: -XX:TieredStopAtLevel=1
  CLUSTER_HEARTBEAT_TIMEOUT_MS: 3000
  PROOF_INTERVAL_S: 10
processes:
  node: {storage: 4Gi, resources: {requests: {cpu: 200m, memory: 512Mi}}}
  gateway: {resources: {requests: {cpu: 100m, memory: 512Mi}}}
  market-data: {resources: &small {requests: {cpu: 30m, memory: 256Mi}}}
  ledger: {resources: *small}
  accounts: {resources: *small}
  backups: {storage: 4Gi, resources: *small}
  operator: {resources: *small}
balancer:
  maxConnections: 1000
  service: {type: ClusterIP}
  resources: *small
postgres:
  storage: 4Gi
  resources: {requests: {cpu: 50m, memory: 1Gi}}
  backup: {resources: {requests: {cpu: 30m, memory: 128Mi}}}
redis: {resources: *small}
