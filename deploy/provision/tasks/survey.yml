# Changes nothing: whatever would do harm is refused here.
- name: Ask what is there
  shell: |
    cat /var/lib/exchange.id 2>/dev/null || { [ ! -e /var/lib/exchange/secrets/node.key ] || echo by hand; }
  register: owner
  changed_when: false

- name: Ask where SSH comes from
  shell: echo "${SSH_CLIENT%% *}"
  vars: {ansible_become: false}
  register: ssh
  changed_when: false

- name: Refuse hosts of another exchange, and a firewall that would lock this machine out
  assert: {that: item.holds, fail_msg: "{{ item.problem }}", quiet: true}
  loop_control: {label: "{{ item.check }}"}
  vars:
    id: "{{ lookup('file', secrets ~ '/exchange.id') if (secrets ~ '/exchange.id') is file else '' }}"
    client: "{{ ssh.stdout }}"
  loop:
    - check: exchange
      holds: "{{ owner.stdout in ['', id ~ ' ' ~ nodes | join(',')] }}"
      problem: >-
        {{ address }} has an exchange that was set up by hand, with other nodes, or from another folder than
        {{ folder }}. Its secrets would be overwritten: bring that folder back, or use empty hosts
    - check: firewall
      holds: "{{ client in [operator] + other_operators }}"
      problem: >-
        SSH reaches {{ address }} from {{ client }}, which the firewall would lock out: add that address to
        other_operators

# Before 0.7.0, a ledger adapter without the setting used a DeCoin node at 127.0.0.1.
- name: Refuse to take DeCoin from an exchange that uses it
  when: not (settings | combine(process_settings.ledger | default({}))).DECOIN_NODE_URL | default('', true)
  block:
    - name: Ask for the ledger adapter's DeCoin node
      shell: |
        systemctl --quiet is-enabled exchange@ledger 2>/dev/null || exit 0
        if dpkg --compare-versions "$(dpkg-query --show --showformat='${Version}' exchange)" lt 0.7.0; then echo http; fi
        grep --no-filename --no-messages ^DECOIN_NODE_URL= /etc/exchange/hosts.env /etc/exchange/ledger.env || true
      register: decoin_node
      changed_when: false

    - name: Require the setting
      assert:
        that: "'http' not in (decoin_node.stdout_lines or ['']) | last"
        fail_msg: >-
          The ledger adapter on {{ address }} uses DeCoin, but DECOIN_NODE_URL is not set, so nothing was changed.
          Set it under settings in {{ folder }}/exchange.yml to the address of your DeCoin node, or to none
        quiet: true

- import_tasks: degraded.yml
  when: degraded and address in nodes

- name: Ask whether the node serves
  uri: {url: "{{ node_health }}", use_proxy: false}
  when: address in nodes and owner.stdout != ''
  register: node
  # An election is no reason to take a node for down.
  until: node.status == 200
  retries: 5
  delay: 3
  failed_when: false

# A build is recognised by the newest encoding version that it knows, which is 13 for 0.6.0. Silence proves nothing.
- name: Refuse a rolling upgrade from a build that is too old
  assert:
    that: node.json.knownEncodingVersion >= 13
    fail_msg: >-
      The node on {{ address }} is too old to run beside this build, so nothing was changed.
      A rolling upgrade starts from 0.6.0. Stop every process of the exchange before you upgrade, or upgrade to
      0.6.0 first: see 'exchange manual upgrade#older-builds'
    quiet: true
  when: node.json.knownEncodingVersion is defined

- name: Refuse a rolling upgrade below encoding version 13
  vars:
    # A node that is replaying its log reports a lower one.
    version_in_use: "{{ ([0] + groups.members | map('extract', hostvars, 'node') | selectattr('json.encodingVersion', 'defined')
      | map(attribute='json.encodingVersion') | select | list) | max }}"
  assert:
    that: version_in_use | int >= 13
    fail_msg: >-
      A rolling upgrade needs encoding version 13, but the exchange is at {{ version_in_use }}, so nothing was changed.
      Stop every process of the exchange before you upgrade, or first run 'admin encoding-version 13' with the old build:
      see 'exchange manual upgrade#older-builds'
    quiet: true
  when: node.json.knownEncodingVersion | default(14) < 14

- name: Ask whether the gateway serves
  uri: {url: "http://{{ address }}:{{ status_ports.gateway }}/health", use_proxy: false}
  when: address in nodes and owner.stdout != ''
  register: gateway
  failed_when: false

- name: Remember it
  set_fact:
    serves: "{{ node.status | default(0) == 200 }}"

- import_tasks: postgres-survey.yml
  when: address in nodes

- import_tasks: second-site-survey.yml
  when: address in nodes + vault_hosts
