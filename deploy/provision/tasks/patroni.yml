# Three servers under Patroni. A new installation and hosts that were set up by hand take the same path: Patroni adopts one
# existing server, and the others follow it.

# The internal network's authority also certifies Redis and the second site, which must have no say in elections.
- name: Make the certificates of Patroni and etcd
  command: "{{ playbook_dir }}/files/make-certificates {{ secrets }}/patroni 'PostgreSQL elections' member {{ nodes | join(' ') }}"
  delegate_to: localhost
  run_once: true
  register: made
  changed_when: made.stdout != ''

- name: Prepare the host for Patroni and etcd
  shell: |
    set -e
    mkdir -p /etc/systemd/system/patroni.service.d /etc/systemd/system/etcd.service.d
    # Patroni reads the local timeline over a replication connection.
    cd {{ postgres_configuration }}
    grep -q '^patroni ' pg_ident.conf || echo 'patroni postgres standby' >>pg_ident.conf
    grep -q 'map=patroni' pg_hba.conf || sed -i '1i local replication standby peer map=patroni' pg_hba.conf
  when: postgres.role != 'patroni'

- name: Configure Patroni and etcd
  command:
    cmd: exchange-install-files
    stdin: |
      root:root 644 :{{ lookup('file', secrets ~ '/patroni/ca.pem', rstrip=false) | b64encode }} /etc/patroni/ca.pem
      postgres:etcd 440 :{{ lookup('file', certificate, rstrip=false) | b64encode }} /etc/patroni/member.pem
      root:root 644 :{{ lookup('template', 'patroni.yml.j2') | b64encode }} /etc/patroni/config.yml
      root:root 644 :{{ lookup('file', 'patroni.service.conf', rstrip=false) | b64encode }} {{ units }}/patroni.service.d/exchange.conf
      root:root 644 :{{ lookup('template', 'etcd.service.conf.j2') | b64encode }} {{ units }}/etcd.service.d/exchange.conf
  vars:
    certificate: "{{ secrets }}/patroni/hosts/{{ address }}.pem"
    units: /etc/systemd/system
  no_log: true
  register: configured
  changed_when: configured.stdout != ''

- import_tasks: etcd.yml

- name: Find the disks of PostgreSQL and etcd
  command: stat --dereference --format=%d {{ postgres.data | quote }} /var/lib/etcd/exchange
  register: database_disks
  changed_when: false
  failed_when: false

- name: Warn if a stall of PostgreSQL's disk would go unnoticed
  debug:
    msg: >-
      WARNING: etcd is on another file system than PostgreSQL, so a stall of PostgreSQL's causes no failover:
      see 'exchange manual postgres-failover#when-a-disk-is-sick'
  when: database_disks.stdout_lines | unique | length > 1

# Patroni drops the slot. Without it, the old standby keeps confirming commits until its own turn.
- name: Let the old standby follow without its replication slot
  command: >-
    runuser -u postgres -- psql --no-psqlrc --command 'ALTER SYSTEM RESET primary_slot_name' --command 'SELECT pg_reload_conf()'
  when: postgres.role == 'standby' and 'primary' in postgres_roles

- vars:
    is_origin: "{{ 'patroni' not in postgres_roles and address == postgres_origin }}"
  block:
    - import_tasks: patroni-start.yml
      when: postgres.role == 'patroni' or is_origin

    - name: Wait for a primary; if there is none, see 'journalctl -u patroni' and 'exchange manual postgres-failover#repairs'
      shell: |
        for host in {{ nodes | join(' ') }}; do
            if curl --silent --fail --max-time 3 --cacert /etc/patroni/ca.pem https://$host:8008/primary |
                grep -Eq '"role": "(master|primary)"'; then echo $host; fi
        done
      run_once: true
      register: elected
      until: elected.stdout_lines | length == 1
      retries: "{{ tries }}"
      delay: 3
      changed_when: false

    - name: Remember the primary
      set_fact:
        postgres_primary: "{{ elected.stdout }}"

    - import_tasks: postgres-roles.yml

    - import_tasks: patroni-start.yml
      when: postgres.role != 'patroni' and not is_origin

- import_tasks: patroni-await.yml

- name: Update the settings that Patroni keeps in etcd
  shell:
    cmd: |
      set -e
      {{ patronictl }} edit-config --force --quiet --replace -
      # Each member reads them in its next cycle, which must precede a restart.
      sleep {{ 2 * patroni_cluster.loop_wait }}
    stdin: "{{ patroni_cluster | to_json }}"
  run_once: true
  when: patroni_status.stdout_lines[1] | from_json != patroni_cluster

- name: Install the check for a full disk, and start it
  shell:
    cmd: |
      set -e
      exchange-install-files
      exchange-when-changed --restart exchange-postgres-space {{ program }} {{ unit }} -- systemctl daemon-reload
    stdin: |
      root:root 755 :{{ lookup('file', 'exchange-postgres-space', rstrip=false) | b64encode }} {{ program }}
      root:root 644 :{{ lookup('template', 'exchange-postgres-space.service.j2') | b64encode }} {{ unit }}
  vars:
    program: /usr/local/sbin/exchange-postgres-space
    unit: /etc/systemd/system/exchange-postgres-space.service
  register: space_check
  changed_when: space_check.stdout != ''

- name: Restart the servers whose settings have changed, the primary last
  include_tasks: patroni-restart.yml
  loop: "{{ nodes | reject('eq', postgres_primary) + [postgres_primary] }}"
  loop_control: {loop_var: server}

- import_tasks: second-site-proxy.yml
