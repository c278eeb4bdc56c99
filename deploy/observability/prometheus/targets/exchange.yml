# The processes that `exchange run` starts on this machine. Add a target for each further copy (GATEWAYS=2: port 8001;
# LEDGERS=2: the second at 9062, and the gate, job decoin-gate, at 11082; job vault, at 9091; job backups, at 9071).
# Delete market-data with MARKET_DATA_FEED=none, and accounts with ACCOUNTS_STATUS=none.
- labels: {job: node}
  targets: ['127.0.0.1:9006', '127.0.0.1:9016', '127.0.0.1:9026']
- labels: {job: gateway}
  targets: ['127.0.0.1:8000']
- labels: {job: market-data}
  targets: ['127.0.0.1:9051']
- labels: {job: ledger}
  targets: ['127.0.0.1:9061']
- labels: {job: accounts}
  targets: ['127.0.0.1:9081']
- labels: {job: prometheus}
  targets: ['127.0.0.1:9090']
- labels: {job: alertmanager}
  targets: ['127.0.0.1:9093']
