# Where the exchange's alerts go. As it stands they are shown by Alertmanager itself and sent to nobody: give the
# receivers an address. Secrets belong into files (smtp_auth_password_file, api_url_file), not into here.
route:
  receiver: tickets
  group_by: [exchange, alertname]
  group_wait: 10s
  group_interval: 5m
  repeat_interval: 12h
  routes:
    - matchers: [alertname="Watchdog"]
      receiver: watchdog
      group_wait: 0s
      group_interval: 1m
      repeat_interval: 1m
    - matchers: [severity="page"]
      receiver: pages
      group_wait: 0s
      repeat_interval: 1h

inhibit_rules:
  # Without a leader, or with order entry suspended, gateways refuse orders: one alert says why.
  - source_matchers: [alertname=~"NoLeader|OrderEntrySuspended"]
    target_matchers: [alertname=~"OrdersRefused|ServerErrors|BalancerWithoutGateway"]
    equal: [exchange]
  # Settlement and books wait for PostgreSQL.
  - source_matchers: [alertname="PostgresDown"]
    target_matchers: [alertname=~"LedgerBehind|NoActiveLedger|ReconciliationUnfinished|ReconciliationOld|ProofTooOld"]
    equal: [exchange]

receivers:
  - name: pages
    # webhook_configs: [{url: 'https://pager.example.com/exchange'}]
  - name: tickets
    # email_configs: [{to: operators@example.com, from: exchange@example.com, smarthost: 'mail.example.com:587'}]
  - name: watchdog
    # webhook_configs: [{url: 'https://heartbeats.example.com/exchange', send_resolved: false}]
