- name: Hand PostgreSQL over to Patroni
  shell: |
    set -e
    data={{ postgres.data | quote }}
    bin=/usr/lib/postgresql/{{ postgres.version }}/bin
    {% if postgres.role == 'primary' %}
    # This shortens the shutdown, during which nobody can commit.
    runuser -u postgres -- psql --no-psqlrc --command CHECKPOINT
    # After the shutdown checkpoint, do not wait for an archiver or a replica that is stuck. Both catch up later.
    if ! runuser -u postgres -- $bin/pg_ctl stop --pgdata="$data" --mode=fast --timeout=5 &&
        LC_ALL=C $bin/pg_controldata "$data" | grep -q 'state: *shut down$'; then
        runuser -u postgres -- $bin/pg_ctl stop --pgdata="$data" --mode=immediate || true
    fi
    {% endif %}
    systemctl disable --now postgresql@{{ postgres.version }}-main
    {% if postgres.role == 'empty' and not is_origin %}
    [ ! -e "$data" ] || mv "$data" "$data.before-$(date +%Y%m%d-%H%M%S)"
    install --directory --owner=postgres --group=postgres --mode=700 "$data"
    {% else %}
    # It would override the synchronous standbys that Patroni chooses.
    sed -i '/^synchronous_standby_names/d' "$data/postgresql.auto.conf"
    {% endif %}
    {% if postgres.role == 'empty' and is_origin %}
    # Debian creates its server without checksums, so a backup could not detect damaged pages. The standbys inherit them.
    if LC_ALL=C $bin/pg_controldata "$data" | grep -q 'checksum version: *0$'; then
        runuser -u postgres -- $bin/pg_checksums --enable --pgdata="$data"
    fi
    {% endif %}
    # The server is about to start with these settings, so it needs no further restart.
    exchange-when-changed --run postgres-settings {{ postgres_configuration }}/conf.d -- true
    echo 'disabled # Patroni starts this server.' >{{ postgres_configuration }}/start.conf
    systemctl daemon-reload
  when: postgres.role != 'patroni'

- name: Start Patroni, or have it read what has changed
  command: >-
    exchange-when-changed --reload patroni /etc/patroni {{ postgres_configuration }}/pg_hba.conf
    /etc/ssl/private/exchange.pem /etc/ssl/certs/exchange-ca.pem
  register: started
  changed_when: started.stdout != ''

# Patroni overlooks a new certificate in a reload that also brings new settings.
- name: Reload Patroni until it presents its current certificate
  shell: |
    presented=$(timeout 5 openssl s_client -connect {{ address }}:8008 </dev/null | openssl x509) || exit 1
    [ "$presented" != "$(openssl x509 -in /etc/patroni/member.pem)" ] || exit 0
    systemctl reload patroni
    exit 1
  when: postgres.role == 'patroni'
  register: presented
  until: presented.rc == 0
  retries: "{{ tries }}"
  delay: 3
  changed_when: presented.attempts | default(1) > 1
