- name: Copy Prometheus' configuration and rules, and the receivers of alerts
  copy: {src: "{{ item.src }}", dest: "/etc/prometheus/{{ item.dest }}", group: prometheus, mode: "640", directory_mode: "755"}
  vars:
    from: "{{ deploy }}/observability"
    own: "{{ folder }}/alertmanager.yml"
  loop:
    - {src: "{{ from }}/prometheus/prometheus.yml", dest: prometheus.yml}
    - {src: "{{ from }}/prometheus/blackbox.yml", dest: blackbox.yml}
    - {src: "{{ from }}/prometheus/rules/", dest: rules/}
    - {src: "{{ from }}/prometheus/targets/alertmanager.yml", dest: targets/}
    - {src: "{{ own if own is file else from ~ '/alertmanager/alertmanager.yml' }}", dest: alertmanager.yml}
  loop_control: {label: "{{ item.dest }}"}
  diff: false

- name: Name the processes to watch
  template: {src: targets.yml.j2, dest: /etc/prometheus/targets/exchange.yml, mode: "644"}

- name: Keep the servers on this machine's loopback address
  lineinfile: {path: "/etc/default/{{ item.key }}", regexp: ^ARGS=, line: 'ARGS="{{ item.value }}"'}
  with_dict:
    prometheus: --web.listen-address=127.0.0.1:9090
    prometheus-alertmanager: --web.listen-address=127.0.0.1:9093 --cluster.listen-address=
    prometheus-blackbox-exporter: --web.listen-address=127.0.0.1:9115 --config.file=/etc/prometheus/blackbox.yml

- import_tasks: node-exporter.yml

- name: Put that into effect
  shell: |
    set -e
    cd /etc/prometheus
    exchange-when-changed --restart prometheus-blackbox-exporter /etc/default/prometheus-blackbox-exporter blackbox.yml
    exchange-when-changed --restart prometheus /etc/default/prometheus prometheus.yml rules -- promtool check config prometheus.yml
    exchange-when-changed --restart prometheus-alertmanager /etc/default/prometheus-alertmanager alertmanager.yml \
        -- amtool check-config alertmanager.yml
  register: monitoring
  changed_when: monitoring.stdout != ''
