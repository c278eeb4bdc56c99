# The operator's machine has no firewall of ours, so its exporter listens only on loopback.
- name: Export the machine's disk, memory and CPU usage
  shell:
    cmd: |
      set -e
      exchange-install-files
      exchange-when-changed --restart prometheus-node-exporter /etc/default/prometheus-node-exporter
    stdin: "root:root 644 :{{ exporter_defaults | b64encode }} /etc/default/prometheus-node-exporter"
  vars:
    # Debian's default leaves out /mnt and /media, where data disks are often mounted.
    exporter_defaults: >
      ARGS="--web.listen-address={{ '127.0.0.1' if inventory_hostname == 'localhost' else '' }}:9100
      --collector.disable-defaults --collector.filesystem --collector.diskstats --collector.meminfo --collector.cpu
      --collector.filesystem.mount-points-exclude=^/(proc|sys|run)($|/)"
  register: node_exporter
  changed_when: node_exporter.stdout != ''
