# Expects the facts of postgres-survey.yml and second-site-survey.yml.
- name: Install PostgreSQL
  apt:
    name: [postgresql, python3-etcd, patroni, etcd-server, etcd-client, curl]
    install_recommends: false
    cache_valid_time: 86400
    lock_timeout: 300
    # None starts before it is configured.
    policy_rc_d: 101
  when: postgres.role != 'patroni'

- import_tasks: postgres-state.yml
  when: postgres.version == ''

# Patroni keeps including conf.d, and leaves pg_hba.conf alone.
- name: Configure PostgreSQL
  template:
    src: postgresql.conf.j2
    dest: "{{ postgres_configuration }}/conf.d/exchange.conf"
    mode: "644"
    validate: /usr/lib/postgresql/{{ postgres.version }}/bin/postgres -C port -D {{ postgres_configuration }} --config-file=%s

- name: Let the exchange's machines in
  blockinfile:
    path: "{{ postgres_configuration }}/pg_hba.conf"
    block: "{{ lookup('template', 'pg_hba.conf.j2') }}"
    # The first matching line counts, and an operator's may be broader.
    insertbefore: BOF

- import_tasks: pgbackrest-database.yml
  when: not set_up_by_hand

- include_tasks: patroni.yml
