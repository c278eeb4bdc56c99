# From empty hosts to a running exchange, and from a running one to a changed one. What is down is set up at once; what
# serves customers is renewed one host at a time. Without max_fail_percentage, Ansible goes on after an unreachable host.
- import_playbook: hosts.yml

- name: Look at the hosts
  hosts: members:vaults:gates:senders
  max_fail_percentage: 0
  tasks:
    - import_tasks: tasks/survey.yml

- name: Make keys, passwords and certificates
  hosts: localhost
  tasks:
    - import_tasks: tasks/secrets.yml

- name: Prepare the machines of the vault and the gate
  hosts: vaults:gates
  max_fail_percentage: 0
  tasks:
    - import_tasks: tasks/own-host.yml

- name: Set up firewall, PostgreSQL and Redis, and start the nodes that are down
  hosts: members
  max_fail_percentage: 0
  tasks:
    - import_tasks: tasks/system.yml
    - import_tasks: tasks/postgres.yml
      when: not degraded
    - import_tasks: tasks/redis.yml
      when: not degraded
    - when: not serves
      block:
        - import_tasks: tasks/package.yml
        - import_tasks: tasks/settings.yml
        - import_tasks: tasks/node.yml

- name: Upgrade old data, set the exchange up, and give new keys their roles
  hosts: localhost
  tasks:
    - name: Tell the operator's command where the exchange is
      template: {src: hosts.env.j2, dest: "{{ folder }}/.hosts.env", mode: "600"}
      diff: false
    - import_tasks: tasks/upgrade.yml
    - name: Genesis and roles
      command: "{{ deploy }}/image/bin/give-roles {{ folder }}/exchange {{ secrets }}/operator"
      register: given
      changed_when: given.stdout != ''

- name: Start the vault
  hosts: vaults
  max_fail_percentage: 0
  tasks:
    - import_tasks: tasks/settings.yml
    - import_tasks: tasks/processes.yml

- name: Start the gate to the DeCoin node
  hosts: gates:localhost
  max_fail_percentage: 0
  tasks:
    - import_tasks: tasks/gate.yml
      when: address in gate_hosts

- name: Plan the renewal
  hosts: members
  max_fail_percentage: 0
  tasks:
    - name: Ask who leads
      uri: {url: "{{ node_health }}", status_code: [200, 503], use_proxy: false}
      register: standing
    # A gateway that an earlier run has broken comes first, so that no second one is restarted with a wrong setting.
    - name: Choose the order of renewal
      group_by:
        key: "{{ 'started' if not serves else 'ailing' if gateway.status != 200
          else 'leader' if standing.json.role | default('') == 'LEADER' else 'followers' }}"
      changed_when: false
    # An added adapter would migrate the tables while an adapter of the previous build is still writing to them.
    - when: serves and 'ledger' in processes
      block:
        - name: Ask whether a ledger adapter is running
          command: systemctl is-active exchange@ledger
          register: adapter
          changed_when: false
          failed_when: false
        - name: Renew running adapters before adding others
          group_by: {key: "{{ 'running_ledgers' if adapter.rc == 0 else 'added_ledgers' }}"}
          changed_when: false

- name: Renew the ledger adapters first, since new gateways need the tables that they migrate
  hosts: running_ledgers:added_ledgers
  serial: 1
  max_fail_percentage: 0
  tasks:
    - import_tasks: tasks/package.yml
    - import_tasks: tasks/settings.yml
    - import_tasks: tasks/processes.yml
      vars: {renewed: [ledger]}

- name: Start the other processes of hosts that were down
  hosts: started
  max_fail_percentage: 0
  tasks:
    - import_tasks: tasks/processes.yml

- name: Renew one host at a time, the leader last
  hosts: ailing:followers:leader
  serial: 1
  max_fail_percentage: 0
  tasks:
    - when: "'ledger' not in processes"
      block:
        - import_tasks: tasks/package.yml
        - import_tasks: tasks/settings.yml
    # Restarting one of two nodes would stop trading. The restart stays due until the third host is back.
    - when: not degraded
      block:
        - name: Wait until the other nodes can carry on alone
          uri: {url: "http://{{ item }}:{{ node_ports[nodes.index(item)] }}/health", use_proxy: false}
          loop: "{{ nodes | reject('eq', address) }}"
          register: other
          until: other.status == 200 and other.json.status == 'UP'
          retries: "{{ tries }}"
          delay: 3
        - import_tasks: tasks/node.yml
    - import_tasks: tasks/processes.yml

- name: Open the exchange to the world
  hosts: members
  max_fail_percentage: 0
  tasks:
    - import_tasks: tasks/balancer.yml

- name: Get the public certificate, and have it renewed
  hosts: localhost
  tasks:
    - import_tasks: tasks/acme.yml
      when: acme_email != ''

- name: Set up the senders of webhooks
  hosts: senders
  max_fail_percentage: 0
  tasks:
    - import_tasks: tasks/webhooks.yml

- name: Set up backups and monitoring
  hosts: localhost
  tasks:
    - import_tasks: tasks/pgbackrest-repository.yml
    - import_tasks: tasks/settings.yml
    - import_tasks: tasks/processes.yml
    - import_tasks: tasks/monitoring.yml
    - name: Wait until the exchange is healthy
      command: "{{ folder }}/exchange status"
      register: status
      vars:
        # With a lost host, each remaining process has been checked above.
        is_serving: "{{ 'all its processes are serving' in status.stdout or lost_hosts != [] and ' leader, ' in status.stdout }}"
        allowed_retries: "{{ tries | int // 3 }}"
        # Seven attempts take a minute. Ansible fails a task that is still waiting at its last attempt.
        has_waited: "{{ status.attempts >= 7 or status.attempts >= allowed_retries | int }}"
      # A problem that outlasts a minute needs the operator. For example, a new network has no reserve for fees.
      until: status.rc == 0 or is_serving and (lost_hosts != [] or has_waited)
      failed_when: status.rc != 0 and not is_serving
      retries: "{{ allowed_retries }}"
      delay: 9
      changed_when: false
    - import_tasks: tasks/unknown-keys.yml
    - name: Done
      debug:
        msg: |-
          {{ status.stdout }}

          Customers: https://{{ public_name }}
          Operators: {{ folder }}/exchange admin --help
          Keep a copy of {{ folder }} offline: it rebuilds this machine, and secrets/ledger/custody.seed is the exchange's DEC.
          {% if status.rc != 0 %}
          WARNING: the exchange is installed, but has the problems that are listed above.
          {% endif %}
          {% if not backup_settings.BACKUP_REPOSITORY | default('') %}
          WARNING: the only backups are on this machine. Set BACKUP_REPOSITORY: see 'exchange manual backup#the-off-site-copy'.
          {% endif %}
          {% if vault_host %}
          Also keep /var/lib/exchange/secrets/vault.seed of {{ vault_host }} offline: only the vaults have it.
          {% endif %}
          {% if lost_hosts %}
          WARNING: left out as lost: {{ lost_hosts | join(', ') }}.
          {% endif %}
          {% if degraded %}
          Changes to the nodes, PostgreSQL and Redis take effect once all three hosts are back.
          {% endif %}
