# An exchange on three hosts. Run 'provision' again after each change; docs/operators/provision.md has the other keys.

# Addresses in the internal network: the hosts, which must keep this order, and this machine.
nodes: [10.77.0.1, 10.77.0.2, 10.77.0.3]
operator: 10.77.0.20

# The name by which customers reach all three hosts.
public_name: exchange.example.com
# With an address here, you accept Let's Encrypt's terms, and it issues and renews the name's certificate.
#acme_email: operators@example.com

# Bitcoin and EVM chains, as in docs/operators/networks.md. The vault's machine supplies their keys.
#vault_host: 10.77.0.4
#vault_standby_host: 10.77.0.5
#networks:
#  - {name: ethereum, chain_id: 1, nodes: ["http://10.77.0.12:8545"], assets: [{asset: ETH, asset_id: 4, minimum: "0.001"}]}

# Settings of docs/configuration.md, for all processes.
settings:
  # Before you add this to an existing exchange, read "Migrating a file" there.
  SETTINGS_SYNTAX: compose
  # Only if you use DeCoin.
  #DECOIN_NODE_URL: http://10.77.0.9:11080
  MAX_ORDERS_PER_SECOND_PER_ACCOUNT: 500
  #JVM_PROFILE: small

# Settings for one process, which other hosts do not get.
#process_settings:
#  accounts: {SIGN_UP: true, MAIL_SERVER: "smtp://USER:PASSWORD@HOST:587", MAIL_SENDER: exchange@example.com}
#  backups: {BACKUP_REPOSITORY: "s3:https://HOST/BUCKET", AWS_ACCESS_KEY_ID: ID, AWS_SECRET_ACCESS_KEY: SECRET}
