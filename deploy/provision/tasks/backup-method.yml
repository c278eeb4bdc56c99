# A site that has never had a key makes dumps. With a key, the default method would restart its PostgreSQL unasked.
- name: Refuse to choose the method of an older site's backups
  vars:
    has_had_backup_key: "{{ (secrets ~ '/backups/backup.key') is file or (secrets ~ '/pgbackrest') is directory }}"
  assert:
    that: has_had_backup_key or backup_settings.BACKUP_POSTGRES | default('', true) != '' or (secrets ~ '/exchange.id') is not file
    fail_msg: >-
      The backups have no key, so nothing was restarted. Set BACKUP_POSTGRES to dump or pgbackrest in
      process_settings.backups, and run provision again: see 'exchange manual upgrade#backups-without-a-key'
    quiet: true
