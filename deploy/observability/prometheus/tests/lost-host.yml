# A lost host sends one page, whatever ran on it. The instances are named as in each kind of deployment.
rule_files: [../rules/recording.yml, ../rules/alerts.yml]
evaluation_interval: 5s

tests:
  - name: one of three hosts is lost for three minutes, and its processes are scraped at different times
    interval: 5s
    input_series:
      - {series: 'up{job="node", instance="10.77.0.1:9006"}', values: '1x2 0x36 1x20'}
      - {series: 'up{job="gateway", instance="10.77.0.1:9041"}', values: '1 0x36 1x22'}
      - {series: 'up{job="market-data", instance="10.77.0.1:9051"}', values: '1x1 0x36 1x21'}
      - {series: 'up{job="accounts", instance="10.77.0.1:9081"}', values: '1x2 0x36 1x20'}
      - {series: 'up{job="balancer", instance="10.77.0.1:8405"}', values: '1 0x36 1x22'}
      - {series: 'up{job="host", instance="10.77.0.1:9100"}', values: '1 0x36 1x22'}
      - {series: 'up{job="patroni", instance="10.77.0.1:8008"}', values: '1 0x36 1x22'}
      - {series: 'up{job="node", instance="10.77.0.2:9016"}', values: '1x60'}
      - {series: 'up{job="gateway", instance="10.77.0.2:9041"}', values: '1x60'}
      - {series: 'up{job="accounts", instance="10.77.0.2:9081"}', values: '1x60'}
      - {series: 'up{job="balancer", instance="10.77.0.2:8405"}', values: '1x60'}
      - {series: 'up{job="market-data", instance="10.77.0.3:9051"}', values: '1x60'}
      - {series: 'exchange_node_role{state="LEADER", instance="10.77.0.2:9016"}', values: '1x60'}
      - {series: 'exchange_ledger_role{state="ACTIVE", instance="10.77.0.2:9061"}', values: '1x60'}
    promql_expr_test:
      # Every page that has fired at any time.
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing", severity="page"}[5m]))
        eval_time: 5m
        exp_samples: [{labels: '{alertname="ProcessesDown"}', value: 1}]
    alert_rule_test:
      - {alertname: ProcessesDown, eval_time: 30s, exp_alerts: []}
      - alertname: ProcessesDown
        eval_time: 45s
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: 'Processes of the exchange are down, or a whole host'
              runbook: docs/operators/runbook.md#lost-processes
      - {alertname: ProcessesDown, eval_time: 4m, exp_alerts: []}

  - name: a Kubernetes worker is lost with the only accounts pod, beside another release
    interval: 5s
    input_series:
      - {series: 'up{exchange="a/exchange", job="node", instance="exchange-node-1:9016"}', values: '0x30'}
      - {series: 'up{exchange="a/exchange", job="gateway", instance="exchange-gateway-0:9041"}', values: '0x30'}
      - {series: 'up{exchange="a/exchange", job="gateway", instance="exchange-gateway-1:9041"}', values: '1x30'}
      - {series: 'up{exchange="a/exchange", job="accounts", instance="exchange-accounts-0:9081"}', values: '0x30'}
      - {series: 'up{exchange="a/exchange", job="ledger", instance="exchange-ledger-1:9061"}', values: '0x30'}
      - {series: 'exchange_node_role{exchange="a/exchange", state="LEADER"}', values: '1x30'}
      - {series: 'exchange_ledger_role{exchange="a/exchange", state="ACTIVE"}', values: '1x30'}
      - {series: 'up{exchange="b/exchange", job="gateway", instance="exchange-gateway-0:9041"}', values: '1x30'}
    promql_expr_test:
      - expr: count by (exchange, alertname) (ALERTS{alertstate="firing", severity="page"})
        eval_time: 2m
        exp_samples: [{labels: '{exchange="a/exchange", alertname="ProcessesDown"}', value: 1}]

  - name: each kind of process pages when it fails alone, also if it still responds
    interval: 5s
    input_series:
      - {series: 'exchange_node_up{exchange="1", job="node", instance="matching-engine:9006"}', values: '0x30'}
      - {series: 'up{exchange="2", job="gateway", instance="api-gateway:8000"}', values: '0x30'}
      - {series: 'exchange_market_data_journal_up{exchange="3", instance="md-publisher:9051"}', values: '0x30'}
      - {series: 'up{exchange="4", job="accounts", instance="accounts:9081"}', values: '0x30'}
      - {series: 'up{exchange="5", job="balancer", instance="load-balancer:8405"}', values: '0x30'}
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing", alertname="ProcessesDown"})
        eval_time: 2m
        exp_samples: [{labels: '{}', value: 5}]

  - name: the loss of the last instance pages again
    interval: 5s
    input_series:
      - {series: 'up{exchange="production", job="accounts", instance="a"}', values: '0x40'}
      - {series: 'up{exchange="production", job="accounts", instance="b"}', values: '1x23 0x16'}
      - {series: 'up{exchange="staging", job="accounts", instance="c"}', values: '1x40'}
    alert_rule_test:
      - {alertname: AllInstancesDown, eval_time: 145s, exp_alerts: []}
      - alertname: AllInstancesDown
        eval_time: 150s
        exp_alerts:
          - exp_labels: {exchange: production, job: accounts, severity: page}
            exp_annotations:
              summary: 'No instance of accounts responds'
              runbook: docs/operators/runbook.md#lost-processes
