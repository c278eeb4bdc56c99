# The operator's machine receives PostgreSQL's WAL. A restore also needs the server's programs, but no running server.
- name: Keep PostgreSQL's package from creating a database here
  shell:
    cmd: |
      mkdir -p /etc/postgresql-common/createcluster.d
      echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.d/exchange.conf
    creates: /etc/postgresql-common/createcluster.d/exchange.conf

- name: Install pgBackRest and PostgreSQL's programs
  apt: {name: [pgbackrest, postgresql], install_recommends: false, cache_valid_time: 86400, lock_timeout: 300, policy_rc_d: 101}

- name: Configure and start pgBackRest's repository; if that fails, 'journalctl -u exchange-pgbackrest' says why
  vars:
    unit: /etc/systemd/system/exchange-pgbackrest.service
    drop_ins: /etc/systemd/system/exchange@backups.service.d
    unit_text: "{{ lookup('file', deploy ~ '/pgbackrest/exchange-pgbackrest.service', rstrip=false)
      | replace('/var/lib/exchange/backups', backup_folder) }}"
    drop_in_text: "[Service]\nReadWritePaths={{ backup_folder }}\n"
  shell:
    cmd: |
      set -e
      install --directory --mode=755 /etc/pgbackrest {{ drop_ins }}
      [ -d {{ backup_folder | quote }} ] || install --directory --owner=exchange --group=exchange --mode=700 {{ backup_folder | quote }}
      runuser -u exchange -- mkdir -p {{ backup_folder | quote }}/postgres
      exchange-install-files
      exchange-when-changed --restart exchange-pgbackrest /etc/pgbackrest /usr/bin/pgbackrest {{ unit }} -- systemctl daemon-reload
    stdin: |
      {% for name in ['pgbackrest.conf', 'tls.pem', 'peer.pem'] %}
      exchange:exchange 600 :{{ lookup('file', secrets ~ '/pgbackrest/repository/' ~ name, rstrip=false) | b64encode }} /etc/pgbackrest/{{ name }}
      {% endfor %}
      root:root 644 :{{ unit_text | b64encode }} {{ unit }}
      root:root 644 :{{ drop_in_text | b64encode }} {{ drop_ins }}/folder.conf
  when: has_pgbackrest
  no_log: true
  register: repository
  changed_when: repository.stdout != ''
