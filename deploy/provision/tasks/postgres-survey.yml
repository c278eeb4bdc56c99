# Changes nothing, and refuses whatever would endanger the database.
- import_tasks: postgres-state.yml

- name: Check the roles of the PostgreSQL servers
  assert: {that: item.holds, fail_msg: "{{ item.problem }}", quiet: true}
  loop_control: {label: "{{ item.check }}"}
  when: address == groups.members[0]
  vars:
    all_present: "{{ groups.members | length == nodes | length }}"
  loop:
    - check: setting
      holds: "{{ postgres_failover in ['automatic', 'manual'] }}"
      problem: postgres_failover must be automatic or manual
    - check: mode
      holds: "{{ uses_patroni or 'patroni' not in postgres_roles }}"
      problem: Patroni already controls PostgreSQL. Remove postgres_failover from exchange.yml
    - check: one primary
      holds: "{{ postgres_roles | select('eq', 'primary') | length < 2 }}"
      problem: Both servers are primaries. On the one that was replaced, run 'exchange-postgres discard'
    - check: no other database
      holds: "{{ 'primary' not in postgres_roles or 'patroni' not in postgres_roles }}"
      problem: A host has a database that Patroni does not control. Move its data folder away, or use an empty host
    - check: a primary
      holds: "{{ 'standby' not in postgres_roles or 'primary' in postgres_roles or 'patroni' in postgres_roles }}"
      problem: PostgreSQL has no primary. If it is lost for good, run 'exchange-postgres promote' on the standby
    - check: all hosts
      holds: "{{ all_present or not uses_patroni or 'patroni' in postgres_roles }}"
      problem: Setting up Patroni needs all three hosts

- include_tasks: database-versions.yml
  when: uses_patroni

# Under Patroni, commits would wait until a whole copy had been made.
- name: Refuse to migrate without a synchronous standby; first run provision without postgres_failover
  command: >-
    runuser -u postgres -- psql --no-psqlrc --no-align --tuples-only
    --command "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'"
  when: uses_patroni and postgres.role == 'primary'
  register: synchronous
  changed_when: false
  failed_when: synchronous.stdout != '1'
