# Two servers with manual failover, for installations that have not migrated to Patroni.
- name: Install the command for manual failover
  copy: {src: exchange-postgres, dest: /usr/local/sbin/, mode: "755"}

- name: Remember the primary
  set_fact:
    postgres_primary: "{{ postgres_origin }}"

- name: Start PostgreSQL, or have it read what has changed
  shell: |
    set -e
    exchange-when-changed --restart postgresql@{{ postgres.version }}-main {{ postgres_configuration }}/conf.d
    exchange-when-changed --reload postgresql@{{ postgres.version }}-main {{ postgres_configuration }}/pg_hba.conf \
        /etc/ssl/private/exchange.pem /etc/ssl/certs/exchange-ca.pem
  throttle: 1
  register: started
  changed_when: started.stdout != ''

- import_tasks: postgres-roles.yml

- name: Copy the primary to a new standby
  command: exchange-postgres follow {{ postgres_primary }}
  when: address != postgres_primary and postgres.role == 'empty'

- name: Make commits wait for the standby
  command: exchange-postgres await-standby {{ patience_s }}
  when: address == postgres_primary
  register: awaited
  changed_when: awaited.stdout != ''

- name: Recommend automatic failover
  debug:
    msg: "WARNING: PostgreSQL does not fail over by itself. To migrate, see 'exchange manual postgres-failover'"
  when: address == postgres_primary
