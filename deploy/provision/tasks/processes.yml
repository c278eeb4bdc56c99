- name: Stop the processes that have moved, start the others, and restart those that are outdated
  shell: |
    set -e
    {% for process in (placement | list + ['decoin-gate'] * gate_hosts | length) | reject('in', processes) %}
    if systemctl --quiet is-enabled exchange@{{ process }}; then systemctl disable --now exchange@{{ process }} 2>&1; fi
    {% endfor %}
    {% for process in renewed | default(processes) | reject('eq', 'node') %}
    exchange-when-changed --restart exchange@{{ process }} {{ inputs }} /etc/exchange/{{ process }}.env \
        {{ '/etc/exchange/networks.json' if reads_networks and process in ['ledger', 'vault'] else '' }}
    {% endfor %}
  register: restarted
  changed_when: restarted.stdout != ''

- name: Wait until they are healthy; if not, 'journalctl -u exchange@PROCESS' there says why
  uri: {url: "http://{{ address }}:{{ status_ports[item] }}/health", use_proxy: false}
  loop: "{{ renewed | default(processes) | reject('eq', 'node') }}"
  register: health
  # A ledger answers while it migrates.
  until: health.status == 200 and (item != 'ledger' or health.json.postgres == 'UP')
  retries: "{{ tries }}"
  delay: 3
