# Values that switch every part of the chart on.
image: {repository: registry.example.com/exchange}
publicName: exchange.example.com
settings: {DECOIN_NODE_URL: "http://10.77.0.9:11080", MAX_ORDERS_PER_SECOND: 1000000}
processes:
  accounts: {settings: {SIGN_UP: false}}
  webhooks: {replicas: 1}
  vault: {replicas: 1}
  desk: {replicas: 1}
networks: first
peers:
  internal: [{podSelector: {matchLabels: {app: outside-vault}}}]
  custodian: [{podSelector: {matchLabels: {app: custodian}}}]
  backEnd: [{podSelector: {matchLabels: {app: back-end}}}]
  postgres: [{podSelector: {matchLabels: {app: reports}}}]
postgres: {backup: {bucket: backups, endpoint: s3.example.com}}
balancer: {clusterIssuer: letsencrypt}
monitoring: {namespace: monitoring}
