# Prometheus for the exchange. Where its processes are stands in targets/, one file a deployment: see docs/operators/metrics.md.
global:
  # "no leader" is an alert after 5 s, so look as often as that.
  scrape_interval: 5s
  scrape_timeout: 4s
  evaluation_interval: 5s

rule_files:
  - rules/*.yml

alerting:
  alertmanagers:
    - file_sd_configs:
        - files: [targets/alertmanager*.yml]

scrape_configs:
  # The label "job" says what a process is. It comes from the targets' files; docs/operators/metrics.md lists them all.
  - job_name: exchange
    file_sd_configs:
      - files: [targets/exchange*.yml]
