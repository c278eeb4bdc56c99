# Makes PostgreSQL archive its WAL on the operator's machine, and lets that machine take base backups.
- when: uses_pgbackrest
  block:
    - name: Install pgBackRest
      apt: {name: pgbackrest, install_recommends: false, cache_valid_time: 86400, lock_timeout: 300, policy_rc_d: 101}

    - name: Make pgBackRest's configuration and certificates
      command:
        argv: "{{ [deploy ~ '/pgbackrest/configure', secrets ~ '/pgbackrest', secrets ~ '/backups/backup.key',
          backup_folder, postgres.data, operator] + nodes }}"
      environment: {WAL_QUEUE_MAX: "{{ wal_queue_max }}"}
      delegate_to: localhost
      become: false
      when: address == nodes[0]
      register: configured
      changed_when: configured.stdout != ''

    - name: Configure and start pgBackRest; if that fails, 'journalctl -u pgbackrest' there says why
      shell:
        cmd: |
          set -e
          install --directory --mode=755 /etc/pgbackrest
          exchange-install-files
          exchange-when-changed --restart pgbackrest /etc/pgbackrest /usr/bin/pgbackrest
        stdin: |
          {% set source = secrets ~ '/pgbackrest/database/' %}
          {% for name in ['pgbackrest.conf', 'tls.pem', 'peer.pem'] %}
          postgres:postgres 600 :{{ lookup('file', source ~ name, rstrip=false) | b64encode }} /etc/pgbackrest/{{ name }}
          {% endfor %}
          root:root 644 :{{ lookup('file', source ~ 'postgresql.conf', rstrip=false) | b64encode }} {{ archive_settings }}
      no_log: true
      register: archiving
      changed_when: archiving.stdout != ''

- name: Stop archiving WAL, which nothing would expire
  file: {path: "{{ archive_settings }}", state: absent}
  when: not uses_pgbackrest
