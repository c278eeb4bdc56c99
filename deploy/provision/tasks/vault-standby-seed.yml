# The standby needs the vault's seed. It passes through this machine's memory only, because modules are piped to the hosts.
- vars:
    seed: /var/lib/exchange/secrets/vault.seed
  block:
    - name: Look for the standby's seed
      stat: {path: "{{ seed }}", get_checksum: false}
      register: standby_seed

    - when: not standby_seed.stat.exists
      block:
        - name: Read the vault's seed
          slurp: {src: "{{ seed }}"}
          delegate_to: "{{ vault_host }}"
          register: vault_seed
          no_log: true

        - name: Give it to the standby
          shell:
            cmd: |
              set -e
              umask 077
              base64 --decode >{{ seed }}.new
              chown exchange:exchange {{ seed }}.new
              sync {{ seed }}.new
              mv {{ seed }}.new {{ seed }}
            stdin: "{{ vault_seed.content }}"
          no_log: true

- import_tasks: vault-keys.yml
