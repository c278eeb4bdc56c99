# A dead Prometheus or Alertmanager cannot report itself. This alert always fires, so that a service elsewhere can raise
# the alarm when its notifications stop.
groups:
  - name: watchdog
    rules:
      - alert: Watchdog
        expr: vector(1)
        labels: {severity: none}
        annotations:
          summary: Prometheus and Alertmanager are working
          runbook: docs/operators/metrics.md#watching-prometheus
