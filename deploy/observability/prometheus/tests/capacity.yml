# The alerts for limits and heaps.
rule_files: [../rules/recording.yml, ../rules/alerts.yml]
evaluation_interval: 1m

tests:
  - name: orders reach 80 % of their limit, and the window of deposit ids is full
    interval: 1m
    input_series:
      - {series: 'exchange_capacity_used{instance="a", resource="orders"}', values: '79 79 79 80 80 80'}
      - {series: 'exchange_capacity_limit{instance="a", resource="orders"}', values: '100+0x5'}
      - {series: 'exchange_capacity_used{instance="a", resource="deposit_ids"}', values: '100+0x5'}
      - {series: 'exchange_capacity_limit{instance="a", resource="deposit_ids"}', values: '100+0x5'}
    alert_rule_test:
      - {alertname: CapacityNearlyFull, eval_time: 2m, exp_alerts: []}
      - alertname: CapacityNearlyFull
        eval_time: 5m
        exp_alerts:
          - exp_labels: {resource: orders, severity: page}
            exp_annotations:
              summary: The exchange uses 80% of its limit of orders
              runbook: docs/operators/runbook.md#capacity

  - name: remembered requests reach 60 % of their limit
    interval: 1m
    input_series:
      - {series: 'exchange_capacity_used{instance="a", resource="requests"}', values: '59 59 59 60 60 60'}
      - {series: 'exchange_capacity_limit{instance="a", resource="requests"}', values: '100+0x5'}
    alert_rule_test:
      - {alertname: CapacityNearlyFull, eval_time: 2m, exp_alerts: []}
      - alertname: CapacityNearlyFull
        eval_time: 5m
        exp_alerts:
          - exp_labels: {resource: requests, severity: page}
            exp_annotations:
              summary: The exchange uses 60% of its limit of requests
              runbook: docs/operators/runbook.md#capacity

  - name: a gateway reaches 80 % of its sockets, subscriptions and buffers
    interval: 1m
    input_series:
      - {series: 'exchange_gateway_sockets{instance="a", kind="websocket"}', values: '79 79 79 80 80 80'}
      - {series: 'exchange_gateway_sockets_limit{instance="a", kind="websocket"}', values: '100+0x5'}
      - {series: 'exchange_gateway_subscriptions{instance="a"}', values: '79 79 79 80 80 80'}
      - {series: 'exchange_gateway_subscriptions_limit{instance="a"}', values: '100+0x5'}
      - {series: 'exchange_gateway_buffered_bytes{instance="a"}', values: '79 79 79 80 80 80'}
      - {series: 'exchange_gateway_buffer_limit_bytes{instance="a"}', values: '100+0x5'}
    alert_rule_test:
      - {alertname: ConnectionsNearlyFull, eval_time: 2m, exp_alerts: []}
      - alertname: ConnectionsNearlyFull
        eval_time: 5m
        exp_alerts:
          - exp_labels: {instance: a, kind: websocket, severity: ticket}
            exp_annotations:
              summary: Gateway a uses 80% of its limit for websocket
              runbook: docs/operators/runbook.md#capacity
          - exp_labels: {instance: a, kind: subscriptions, severity: ticket}
            exp_annotations:
              summary: Gateway a uses 80% of its limit for subscriptions
              runbook: docs/operators/runbook.md#capacity
          - exp_labels: {instance: a, kind: buffers, severity: ticket}
            exp_annotations:
              summary: Gateway a uses 80% of its limit for buffers
              runbook: docs/operators/runbook.md#capacity

  - name: the limits are raised beyond a heap
    interval: 1m
    input_series:
      - {series: 'exchange_heap_needed_bytes{job="node", instance="a"}', values: '1073741824+0x2 2147483648+0x2'}
      - {series: 'exchange_heap_max_bytes{job="node", instance="a"}', values: '1073741824+0x5'}
    alert_rule_test:
      - {alertname: HeapTooSmall, eval_time: 2m, exp_alerts: []}
      - alertname: HeapTooSmall
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: node, instance: a, severity: ticket}
            exp_annotations:
              summary: node a needs a heap of 2GiB
              runbook: docs/operators/runbook.md#capacity

  - name: a heap stays full
    interval: 1m
    input_series:
      - {series: 'exchange_heap_starved{job="node", instance="a"}', values: '0 0 1 1 1 1'}
    alert_rule_test:
      - {alertname: HeapStarved, eval_time: 2m, exp_alerts: []}
      - alertname: HeapStarved
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: node, instance: a, severity: page}
            exp_annotations:
              summary: node a is out of heap
              runbook: docs/operators/runbook.md#capacity
