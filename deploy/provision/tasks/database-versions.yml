# Changes nothing. A version that cannot work would otherwise show only after Patroni has taken over the database.
- name: Ask for the versions of PostgreSQL, Patroni and etcd
  shell: {cmd: "{{ lookup('file', 'database-versions') }}", executable: /bin/bash}
  register: database_versions
  changed_when: false

- name: Remember the versions
  set_fact:
    versions: "{{ database_versions.stdout | from_json | combine({'postgresql': postgres.version} if postgres.version else {}) }}"

- name: Refuse versions that are not supported
  assert:
    that: item.holds
    fail_msg: "{{ item.problem }}. See 'exchange manual postgres-failover#versions'"
    quiet: true
  loop_control: {label: "{{ item.check }}"}
  vars:
    series: '^\d+\.\d+'
    servers: "{{ groups.members | map('extract', hostvars, ['versions', 'postgresql']) | unique }}"
  loop:
    - check: Patroni
      holds: "{{ versions.patroni | regex_search(series) in patroni_versions | map('string') | list }}"
      problem: Patroni {{ versions.patroni or '(no package, or apt-get update failed)' }} is not supported, only {{ patroni_versions | join(' and ') }}
    - check: etcd
      holds: "{{ versions.etcd | regex_search(series) in etcd_versions | map('string') | list }}"
      problem: etcd {{ versions.etcd or '(no package, or apt-get update failed)' }} is not supported, only {{ etcd_versions | join(' and ') }}
    - check: PostgreSQL
      holds: "{{ servers | length == 1 }}"
      problem: The hosts have different versions of PostgreSQL ({{ servers | join(', ') }}), which cannot replicate
