# Puts PostgreSQL under Patroni on hosts that were set up by hand. Their firewall, passwords and processes stay as they are.
- import_playbook: hosts.yml

- name: Set up Patroni and etcd
  hosts: members
  max_fail_percentage: 0
  vars:
    set_up_by_hand: true
  tasks:
    - name: Refuse hosts that lack their certificate, or that provision manages entirely
      shell: test -e /etc/ssl/private/exchange.pem && test ! -e /var/lib/exchange.id
      changed_when: false
    - import_tasks: tasks/postgres-survey.yml
    - name: Refuse to continue without a database or a host
      assert:
        that: postgres_roles | reject('eq', 'empty') | length > 0 and not degraded
        fail_msg: This needs all three hosts, and PostgreSQL as 'exchange manual three-hosts' sets it up
        quiet: true
    - import_tasks: tasks/second-site-survey.yml
    - import_tasks: tasks/helpers.yml
    - import_tasks: tasks/postgres.yml
