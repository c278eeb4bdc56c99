# Does not ask 'exchange backup-key', which the package lacks after a rollback.
- name: Require a confirmed copy of the backup key
  vars:
    key: "{{ secrets }}/backups/backup.key"
  assert:
    that:
      - (key ~ '.confirmed') is file
      - lookup('file', key ~ '.confirmed') == lookup('file', key) | trim | hash('sha256')
    fail_msg: >-
      No copy of the backup key is confirmed, so nothing was restarted. Copy {{ secrets }} offline, run
      '/usr/bin/exchange backup-key --backup-key-file {{ key }} --confirm COPY' with the copy of that file,
      and run provision again
    quiet: true
