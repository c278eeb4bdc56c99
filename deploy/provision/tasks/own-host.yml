# Prepares a machine that runs only the vault or the gate.
- name: Update the package lists, and install the vault's firewall and exporter
  apt:
    name: "{{ ['nftables', 'prometheus-node-exporter'] if address in vault_hosts else [] }}"
    install_recommends: false
    cache_valid_time: 86400
    lock_timeout: 300
    # The exporter must not start before the firewall.
    policy_rc_d: 101

- import_tasks: helpers.yml
- import_tasks: package.yml

- name: Mark the host as this exchange's
  copy:
    content: "{{ lookup('file', secrets ~ '/exchange.id') }} {{ nodes | join(',') }}\n"
    dest: /var/lib/exchange.id
    mode: "644"

# The gate shares its machine with the DeCoin node, whose firewall is not ours to replace.
- when: address in vault_hosts
  block:
    - import_tasks: firewall.yml
    - import_tasks: node-exporter.yml

- import_tasks: vault-keys.yml
  when: address == vault_host

- import_tasks: vault-standby-seed.yml
  when: address == vault_standby_host
