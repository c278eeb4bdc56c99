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
    relabel_configs:
      - {source_labels: [job], regex: certificate|patroni, action: drop}

  # These targets are TLS ports, which the blackbox exporter at their label "exporter" probes.
  - job_name: certificate
    scrape_interval: 1m
    metrics_path: /probe
    params: {module: [tls]}
    file_sd_configs:
      - files: [targets/exchange*.yml]
    relabel_configs:
      - {source_labels: [exporter], regex: .+, action: keep}
      - {source_labels: [__address__], target_label: __param_target}
      - {source_labels: [__address__], target_label: instance}
      - {source_labels: [exporter], target_label: __address__}

  # Patroni serves only HTTPS, with a certificate of its own authority. Like all other scrapes, this one sends no
  # credentials and does not authenticate its target.
  - job_name: https
    scheme: https
    tls_config: {insecure_skip_verify: true}
    file_sd_configs:
      - files: [targets/exchange*.yml]
    relabel_configs:
      - {source_labels: [job], regex: patroni, action: keep}
