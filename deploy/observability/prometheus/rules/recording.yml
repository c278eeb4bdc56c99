# What the dashboard and the alerts ask for again and again, worked out once. Names: level:metric:operation.
groups:
  - name: exchange-recording
    rules:
      # All nodes count the same orders, so the greatest rate is the exchange's, whichever node has just been restarted.
      - record: exchange:orders:rate1m
        expr: max by (exchange) (rate(exchange_node_orders_total[1m]))
      - record: exchange:trades:rate1m
        expr: max by (exchange) (rate(exchange_node_trades_total[1m]))
      - record: exchange:rejects:rate1m
        labels: {interface: rest}
        expr: sum by (exchange, code) (rate(exchange_gateway_rejects_total[1m]))
      - record: exchange:rejects:rate1m
        labels: {interface: binary}
        expr: sum by (exchange, code) (rate(exchange_gateway_binary_rejects_total[1m]))
      - record: exchange:errors:ratio_rate5m
        expr: >-
          sum by (exchange) (rate(exchange_gateway_requests_total{status=~"5.."}[5m]))
          / sum by (exchange) (rate(exchange_gateway_requests_total[5m]))
      # Requests that change something: order entry. What is read has other times.
      - record: exchange:order_entry_seconds:p50
        expr: histogram_quantile(0.5, sum by (exchange, le) (rate(exchange_gateway_request_seconds_bucket{method=~"POST|PUT|DELETE"}[1m])))
      - record: exchange:order_entry_seconds:p99
        expr: histogram_quantile(0.99, sum by (exchange, le) (rate(exchange_gateway_request_seconds_bucket{method=~"POST|PUT|DELETE"}[1m])))
      - record: exchange:order_entry_seconds:p999
        expr: histogram_quantile(0.999, sum by (exchange, le) (rate(exchange_gateway_request_seconds_bucket{method=~"POST|PUT|DELETE"}[1m])))
      # Events that a consumer of the journal lacks: the newest one of any node less its own.
      - record: exchange:journal_lag_events
        labels: {consumer: postgres}
        expr: clamp_min(max by (exchange) (exchange_node_sequence) - max by (exchange) (exchange_ledger_sequence), 0)
      - record: exchange:journal_lag_events
        labels: {consumer: market-data}
        expr: clamp_min(max by (exchange) (exchange_node_sequence) - min by (exchange) (exchange_market_data_sequence), 0)
      - record: exchange:journal_lag_events
        labels: {consumer: gateway}
        expr: clamp_min(max by (exchange) (exchange_node_sequence) - min by (exchange) (exchange_gateway_sequence), 0)
      # File systems, from the node exporter. The Helm chart records its volumes under the same names.
      - record: exchange:volume_free_bytes
        expr: node_filesystem_avail_bytes{job="host", fstype!~"ramfs|squashfs|iso9660|erofs"}
      - record: exchange:volume_size_bytes
        expr: node_filesystem_size_bytes{job="host"}
