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
        - rule: settings must have DECOIN_NODE_URL, the address of your DeCoin node or none
          holds: "{{ settings is mapping and 'DECOIN_NODE_URL' in settings }}"
        - rule: placement must list hosts of nodes for market-data and accounts, and one for ledger
          holds: "{{ placement.keys() | sort == ['accounts', 'ledger', 'market-data'] and placement.ledger | length == 1
            and placement['market-data'] | length > 0
            and placement.values() | flatten | difference(nodes | default([])) == [] }}"
    - name: Name the hosts
      add_host:
        name: "{{ item }}"
        groups: "{{ 'members' if item in nodes else 'senders' }}"
        ansible_user: "{{ ssh_user }}"
        ansible_become: "{{ ssh_user != 'root' }}"
      loop: "{{ nodes + webhook_senders }}"
      changed_when: false
