# Unlike patronictl, curl reports a failed restart in its exit status.
- name: Restart PostgreSQL if it is outdated on {{ server }}
  command: >-
    exchange-when-changed --run postgres-settings {{ postgres_configuration }}/conf.d --
    curl --silent --show-error --fail-with-body --max-time {{ patience_s }}
    --cacert /etc/patroni/ca.pem --cert /etc/patroni/member.pem
    --data '{"timeout": {{ patience_s }} }' https://{{ address }}:8008/restart
  when: address == server
  register: postgres_restart
  changed_when: postgres_restart.stdout != ''

- when: hostvars[server].postgres_restart is changed
  block:
    - name: Let the members report their new state
      wait_for: {timeout: "{{ 2 * patroni_cluster.loop_wait }}"}
      run_once: true
    - import_tasks: patroni-await.yml
