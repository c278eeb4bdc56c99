# The processes of docker-compose.exchange.yml, by the names of their services. deploy/exchange lists the gate, the
# vault and the backups in a file beside this one, if they run.
- labels: {job: node}
  targets: ["matching-engine:9006", "matching-engine-2:9016", "matching-engine-3:9026"]
- labels: {job: gateway}
  targets: ["api-gateway:8000", "api-gateway-2:8000", "websocket-feed:8000"]
- labels: {job: market-data}
  targets: ["md-publisher:9051", "md-publisher-2:9051"]
- labels: {job: ledger}
  targets: ["decoin-ledger:9061", "decoin-ledger-2:9061"]
- labels: {job: accounts}
  targets: ["accounts:9081", "accounts-2:9081"]
- labels: {job: balancer}
  targets: ["load-balancer:8405"]
- labels: {job: host}
  targets: ["node-exporter:9100"]
- labels: {job: prometheus}
  targets: ["127.0.0.1:9090"]
- labels: {job: alertmanager}
  targets: ["alertmanager:9093"]
