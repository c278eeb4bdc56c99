# Patroni 3.0.2 reports a standby as running, and later versions as streaming.
- name: Wait for two synchronous standbys; if one is missing, see 'exchange manual postgres-failover'
  command: >-
    curl --silent --show-error --fail --max-time 5 --cacert /etc/patroni/ca.pem --write-out '\n'
    https://{{ address }}:8008/cluster https://{{ address }}:8008/config
  run_once: true
  register: patroni_status
  until: >-
    patroni_status.stdout_lines | select | length == 2
    and (patroni_status.stdout_lines[0] | from_json).members | selectattr('state', 'in', ['running', 'streaming'])
    | map(attribute='role') | sort == ['leader', 'sync_standby', 'sync_standby']
  retries: "{{ tries }}"
  delay: 3
  changed_when: false

- name: Refuse to interfere with maintenance
  assert:
    that: "'pause' not in patroni_status.stdout_lines[0] | from_json"
    fail_msg: Patroni is paused, and will not fail over. Run '{{ patronictl }} resume' first
    quiet: true
  run_once: true
