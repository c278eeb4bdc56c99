# The seed is created on the vault's host, and only a standby gets a copy. This machine keeps the public keys, so that a
# replacement host cannot silently begin with other wallets.
- vars:
    known: "{{ lookup('file', secrets ~ '/vault.public') if (secrets ~ '/vault.public') is file else '' }}"
    seed: /var/lib/exchange/secrets/vault.seed
  block:
    - name: Read the vault's public keys, and create the seed of a new vault
      shell: |
        set -e
        cd /var/lib/exchange
        {% if known %}
        [ -e {{ seed }} ] || exit 0
        {% endif %}
        runuser -u exchange -- env EXCHANGE_ENV_FILE=/dev/null DATA_DIR=/var/lib/exchange exchange vault --public-keys
      register: vault_keys
      changed_when: false

    - name: Refuse a vault with a missing or different seed
      assert:
        that: known | regex_findall('xpub\w+') is subset(vault_keys.stdout | regex_findall('xpub\w+'))
        fail_msg: >-
          {{ address }} does not have the seed of this exchange's wallets. Restore it from your offline copy as
          {{ seed }}, with owner exchange and mode 600
        quiet: true

    - name: Keep the public keys
      copy: {content: "{{ vault_keys.stdout }}\n", dest: "{{ secrets }}/vault.public", mode: "600"}
      delegate_to: localhost
      when: known == ''
