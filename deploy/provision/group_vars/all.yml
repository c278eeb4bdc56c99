# What exchange.yml may set, with the defaults.
ssh_user: root
settings: {}
process_settings: {}
# Each host has a node, a gateway and a load balancer; the other processes run here, twice each.
placement:
  ledger: ["{{ nodes[1] }}", "{{ nodes[2] }}"]
  accounts: ["{{ nodes[0] }}", "{{ nodes[1] }}"]
  market-data: ["{{ nodes[0] }}", "{{ nodes[2] }}"]
# Machines that are out of reach. A run leaves them out instead of stopping.
lost_hosts: []
# The ledger adapters send DEC through a single gate. On the DeCoin node's machine it adds no point of failure.
decoin_gate_host: "{{ operator }}"
# Bitcoin and EVM chains, as in NETWORKS_FILE, and a separate machine for the vault, which supplies their keys.
networks: []
vault_host: ""
# A further machine, to which 'exchange promote-vault' moves the withdrawals if the vault's is lost.
vault_standby_host: ""
# More addresses for the firewall: of machines that may use SSH and administer, and of others such as a second site.
other_operators: []
other_hosts: []
# Machines of their own that send webhooks. With one, gateways offer them; with two, either may be lost.
webhook_senders: []
postgres_settings: {}
# Overrides of templates/patroni-cluster.yml.j2.
patroni_settings: {}
# The releases that a run accepts: those of Debian 12 and 13. etcd 3.6 lacks the API that Patroni uses here.
patroni_versions: ["3.0", "4.0"]
etcd_versions: ["3.4", "3.5"]
# How much WAL may wait on the primary while the operator's machine is away.
wal_queue_max: 16GiB
connections_per_address: 1000
balancer_max_connections: 80000
acme_email: ""
acme_server: https://acme-v02.api.letsencrypt.org/directory
# Checks of 'exchange preflight' that may fail, by the name before their colon.
preflight_accepts: []
# How long to wait for a process to become healthy.
patience_s: 300
package: "{{ (query('fileglob', folder ~ '/exchange_*_all.deb')
  or query('fileglob', deploy ~ '/packages/target/exchange_*_all.deb')) | join(' ') }}"

# What follows from these.
deploy: "{{ playbook_dir | dirname }}"
secrets: "{{ folder }}/secrets"
tries: "{{ patience_s | int // 3 }}"
redis_servers: "{{ nodes[:2] }}"
vault_hosts: "{{ [vault_host, vault_standby_host] | select | list }}"
# Empty without DeCoin, or if the operator runs a gate separately.
gate_hosts: "{{ [] if settings.DECOIN_NODE_URL | default('none', true) | lower == 'none'
  or 'DECOIN_GATE_URL' in settings | combine(process_settings.ledger | default({})) else [decoin_gate_host] }}"
remote_hosts: "{{ nodes + vault_hosts + gate_hosts | reject('eq', operator) | list + webhook_senders }}"
degraded: "{{ nodes | intersect(lost_hosts) != [] }}"
address: "{{ operator if inventory_hostname == 'localhost' else inventory_hostname }}"
hosts_by_process: "{{ {'node': nodes} | combine(placement,
  {'gateway': nodes, 'vault': vault_hosts, 'decoin-gate': gate_hosts, 'backups': [operator]}) }}"
processes: "{{ hosts_by_process | dict2items | selectattr('value', 'contains', address) | map(attribute='key') | list }}"
# The file may contain the passwords of blockchain nodes.
reads_networks: "{{ networks != [] and address in placement.ledger + vault_hosts + [operator] }}"
status_ports:
  {gateway: 9041, market-data: 9051, ledger: 9061, backups: 9071, accounts: 9081, vault: 9091, webhooks: 9111, decoin-gate: 11082}
node_ports: [9006, 9016, 9026]
node_health: "http://{{ address }}:{{ node_ports[nodes.index(address)] }}/health"
# The load balancers have the public ports; gateways listen on these instead.
gateway_ports: {"8000": 9041, "8765": 9042, "8100": 9043, "8200": 9044, "8201": 9045, "8202": 9046}
acme_port: 8402
self_signed: "{{ lookup('pipe', 'openssl x509 -noout -subject_hash -issuer_hash -in ' ~ secrets ~ '/tls.pem') | split | unique | length == 1 }}"

# PostgreSQL, from the facts of tasks/postgres-survey.yml.
postgres_roles: "{{ groups.members | map('extract', hostvars, ['postgres', 'role']) }}"
set_up_by_hand: false
# The server whose data the others copy, as long as Patroni does not decide that.
postgres_origin: "{{ groups.members[postgres_roles.index('primary')] if 'primary' in postgres_roles else nodes[0] }}"
postgres_configuration: /etc/postgresql/{{ postgres.version }}/main
postgres_wal_keep_size: "{{ postgres_settings.wal_keep_size | default('16GB') }}"
# A standby stops replaying at a higher value than its own. A second site's replica is set up by hand, so with one the
# value stays until postgres_settings changes it. It never falls by itself either.
postgres_current_locks: "{{ groups.members | map('extract', hostvars, ['postgres', 'max_locks']) | max }}"
postgres_max_locks: "{{ postgres_settings.max_locks_per_transaction | default(postgres_current_locks
  if second_site_nodes and postgres_current_locks | int > 0 else [postgres_current_locks | int, 1024] | max) }}"
patroni_cluster: "{{ lookup('template', 'patroni-cluster.yml.j2') | from_yaml | combine(patroni_settings, recursive=true) }}"
patronictl: patronictl -c /etc/patroni/config.yml

# The second site, from settings and the facts of tasks/second-site-survey.yml.
second_site_entries: "{{ (groups.members + groups.vaults | default([])) | map('extract', hostvars, 'second_site_found')
  | flatten | unique }}"
second_site_settings: "{{ second_site_entries | items2dict }}"
second_site_file: "{{ folder }}/second-site-firewall.yml"
second_site_saved: "{{ (lookup('file', second_site_file) | from_yaml or {}) if second_site_file is file else {} }}"
endpoint_host: '([\w.-]+):\d+'
second_site_nodes: "{{ (second_site_settings | combine(settings)).STANDBYS | default('', true) | regex_findall(endpoint_host) }}"
second_site_hosts: "{{ (second_site_settings | combine(settings) | dict2items
  | selectattr('key', 'in', ['WITNESS', 'STANDBYS', 'VAULT_STANDBY']) | map(attribute='value') | select | join(',')
  | regex_findall(endpoint_host) + second_site_saved.hosts | default([])) | unique | sort }}"
second_site_operators: "{{ second_site_saved.operators | default([]) }}"
# Only vault.env lists the standby at this site, because later runs take VAULT_STANDBY in hosts.env for the second site's.
vault_standbys: "{{ [vault_standby_host ~ ':' ~ status_ports.vault,
  (second_site_settings | combine(settings)).VAULT_STANDBY | default('')] | select | join(',') }}"

# Backups. pgBackRest is configured by the first run that reaches all of PostgreSQL's hosts.
backup_settings: "{{ settings | combine(process_settings.backups | default({})) }}"
backup_folder: "{{ ['/var/lib/exchange', backup_settings.BACKUP_FOLDER | default('backups') | replace('DATA_DIR/', '')] | path_join }}"
uses_pgbackrest: "{{ backup_settings.BACKUP_POSTGRES | default('pgbackrest') == 'pgbackrest' }}"
has_pgbackrest: "{{ uses_pgbackrest and (secrets ~ '/pgbackrest') is directory }}"
archive_settings: "{{ postgres_configuration }}/conf.d/pgbackrest.conf"

# Keys of exchange.yml that nothing reads, which are probably misspelt.
key_pattern: '(?m)^([\w-]+) *:'
known_keys: "{{ lookup('file', playbook_dir ~ '/group_vars/all.yml') | regex_findall(key_pattern)
  + ['nodes', 'operator', 'public_name'] }}"
unknown_keys: "{{ lookup('file', folder ~ '/exchange.yml') | regex_findall(key_pattern)
  | reject('in', known_keys) | reject('match', 'ansible_') | list
  + process_settings | reject('in', status_ports) | reject('eq', 'node') | map('regex_replace', '^', 'process_settings.') | list }}"

# The roles and files have the names that the manual gives them on hosts.
secret_names: {postgres-owner.password: postgres.password, postgres-gateway.password: gateway.password}
# A process is restarted when one of these has changed, or its own settings.
inputs: >-
  /var/cache/exchange.deb /var/cache/exchange-runtime /etc/exchange/hosts.env /etc/exchange/own.env
  /var/lib/exchange/secrets
