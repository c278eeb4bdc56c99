# An exchange without Redis, market data, log-ins or chains gets alerts only for the parts that it has.
rule_files: [../rules/recording.yml, ../rules/alerts.yml]
evaluation_interval: 1m

tests:
  - name: the service alone is quiet until its gateway fails
    interval: 1m
    input_series:
      - {series: 'up{job="node", instance="a"}', values: '1x40'}
      - {series: 'up{job="gateway", instance="b"}', values: '1x30 0x9'}
      - {series: 'up{job="ledger", instance="c"}', values: '1x40'}
      - {series: 'exchange_node_role{instance="a", state="LEADER"}', values: '1x40'}
      - {series: 'exchange_ledger_role{instance="c", state="ACTIVE"}', values: '1x40'}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 30m
        exp_samples: []
      - expr: count(ALERTS{alertname="GatewayDown", alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{}', value: 1}]

  - name: a publisher without Redis reports NaN
    interval: 1m
    input_series:
      - {series: 'exchange_market_data_redis_up{instance="a"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
    promql_expr_test:
      - expr: ALERTS{alertname="RedisDown"}
        eval_time: 10m
        exp_samples: []
