# Changes nothing, and refuses whatever would endanger the database.
- import_tasks: postgres-state.yml

- name: Check the roles of the PostgreSQL servers
  assert: {that: item.holds, fail_msg: "{{ item.problem }}", quiet: true}
  loop_control: {label: "{{ item.check }}"}
  when: address == groups.members[0]
  vars:
    all_present: "{{ groups.members | length == nodes | length }}"
  loop:
    - check: Patroni
      holds: "{{ set_up_by_hand or postgres_roles | difference(['patroni', 'empty']) == [] }}"
      problem: >-
        A host has a PostgreSQL that Patroni does not control, so nothing was changed. If it is this exchange's, migrate it
        with version 0.6.0: see 'exchange manual postgres-failover#two-servers'. Otherwise move its data folder away
    - check: one primary
      holds: "{{ postgres_roles | select('eq', 'primary') | length < 2 }}"
      problem: Both servers are primaries. Make the one that was replaced a standby again
    - check: no other database
      holds: "{{ 'primary' not in postgres_roles or 'patroni' not in postgres_roles }}"
      problem: A host has a database that Patroni does not control. Move its data folder away, or use an empty host
    - check: a primary
      holds: "{{ 'standby' not in postgres_roles or 'primary' in postgres_roles or 'patroni' in postgres_roles }}"
      problem: PostgreSQL has no primary. If it is lost for good, promote the standby
    - check: all hosts
      holds: "{{ all_present or 'patroni' in postgres_roles }}"
      problem: Setting up Patroni needs all three hosts

- import_tasks: database-versions.yml

# Under Patroni, commits would wait until a whole copy had been made.
- name: Refuse to migrate without a synchronous standby
  command: >-
    runuser -u postgres -- psql --no-psqlrc --no-align --tuples-only
    --command "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'"
  when: postgres.role == 'primary'
  register: synchronous
  changed_when: false
  failed_when: synchronous.stdout != '1'
