- name: Read exchange.yml
  hosts: localhost
  tasks:
    - import_tasks: tasks/unknown-keys.yml
    - name: Check it
      assert: {that: "item.holds", fail_msg: "{{ folder }}/exchange.yml: {{ item.rule }}", quiet: true}
      loop_control: {label: "{{ item.rule }}"}
      vars:
        ipv4: '^((25[0-5]|2[0-4]\d|1?\d?\d)\.){3}(25[0-5]|2[0-4]\d|1?\d?\d)$'
        machines: "{{ [nodes | default([]), operator | default('')] | flatten | map('string') }}"
      loop:
        - rule: nodes must list three IPv4 addresses, and operator be a fourth
          holds: "{{ machines | length == 4 and machines | unique | select('match', ipv4) | length == 4 }}"
        - rule: webhook_senders must list the IPv4 addresses of machines that do nothing else
          holds: "{{ webhook_senders | select('match', ipv4) | difference(machines + other_hosts + other_operators) | length
            == webhook_senders | length }}"
        - rule: public_name must be a host name
          holds: "{{ public_name | default('') | string is match('^[A-Za-z0-9][A-Za-z0-9.-]*$') }}"
        - rule: settings must be a mapping of names to values
          holds: "{{ settings is mapping }}"
        - rule: placement must list hosts of nodes for ledger, market-data and accounts
          holds: "{{ placement.keys() | sort == ['accounts', 'ledger', 'market-data'] and placement.ledger | length > 0
            and placement['market-data'] | length > 0
            and placement.values() | flatten | difference(nodes | default([])) == [] }}"
        - rule: networks must be a list, and have an entry if vault_host is set
          holds: "{{ networks | reject('mapping') | list == [] and (networks != [] or not vault_host) }}"
        - rule: vault_host must be the IPv4 address of a machine that does nothing else
          holds: "{{ not vault_host or vault_host | string is match(ipv4) and vault_host not in machines + webhook_senders }}"
        - rule: vault_standby_host needs vault_host, and must be the IPv4 address of a further machine that does nothing else
          holds: "{{ not vault_standby_host or vault_host != '' and vault_standby_host | string is match(ipv4)
            and vault_standby_host not in machines + webhook_senders + [vault_host] }}"
        - rule: decoin_gate_host must be the IPv4 address of the operator's machine or the DeCoin node's
          holds: "{{ decoin_gate_host | default('') | string is match(ipv4)
            and decoin_gate_host not in machines[:3] + vault_hosts + webhook_senders }}"
    - name: Check the lost hosts
      assert:
        that: lost_hosts | difference(remote_hosts) == [] and lost_hosts | intersect(nodes) | length < 2
        fail_msg: "{{ folder }}/exchange.yml: lost_hosts must list machines of this exchange, and at most one of nodes"
        quiet: true
    - name: Name the hosts
      add_host:
        name: "{{ item }}"
        groups: "{{ 'members' if item in nodes else 'vaults' if item in vault_hosts
          else 'senders' if item in webhook_senders else 'gates' }}"
        ansible_user: "{{ ssh_user }}"
        ansible_become: "{{ ssh_user != 'root' }}"
      loop: "{{ remote_hosts | reject('in', lost_hosts) }}"
      changed_when: false
