- vars:
    is_new: "{{ groups.members | map('extract', hostvars, ['postgres', 'has_etcd']) is not any }}"
    unit_settings: /etc/systemd/system/etcd.service.d
  environment:
    ETCDCTL_ENDPOINTS: "{{ nodes | reject('eq', address) | map('regex_replace', '^(.+)$', 'https://\\1:2379') | join(',') }}"
    ETCDCTL_CACERT: /etc/patroni/ca.pem
    ETCDCTL_CERT: /etc/patroni/member.pem
    ETCDCTL_KEY: /etc/patroni/member.pem
    PEER_URL: https://{{ address }}:2380
  block:
    # etcd reads its certificate for each connection, but its authority only when it starts.
    - name: Start etcd
      shell: |
        set -e
        exchange-when-changed --run database-units {{ unit_settings }} /etc/systemd/system/patroni.service.d \
            -- systemctl daemon-reload
        exchange-when-changed --run etcd-authority /etc/patroni/ca.pem -- systemctl try-restart etcd
        {% if is_new %}
        trap 'rm /run/etcd-bootstrap.env' EXIT
        echo ETCD_INITIAL_CLUSTER_STATE=new >/run/etcd-bootstrap.env
        exchange-when-changed --run etcd-settings {{ unit_settings }} -- true
        systemctl restart etcd
        {% elif postgres.has_etcd %}
        systemctl start --no-block etcd
        {% endif %}
        systemctl --quiet is-enabled etcd || systemctl enable etcd 2>&1
      register: started
      changed_when: started.stdout != ''

    - when: not is_new and not postgres.has_etcd
      block:
        # etcd refuses changes of membership until its members have been connected for five seconds.
        - name: Register a replaced host with etcd; if two were lost, see 'exchange manual postgres-failover'
          shell: {cmd: "{{ lookup('file', 'etcd-join') }}", executable: /bin/bash}
          register: registered
          until: registered.rc == 0
          retries: 5
          delay: 3

        - name: Start etcd on the replaced host
          shell: |
            set -e
            exchange-when-changed --run etcd-settings {{ unit_settings }} -- true
            systemctl restart etcd

    - name: Restart etcd if it is outdated, while the other members are healthy
      command: >-
        exchange-when-changed --run etcd-settings {{ unit_settings }} -- sh -c 'etcdctl endpoint health && systemctl restart etcd'
      throttle: 1
      register: restarted
      changed_when: restarted.stdout != ''

    - name: Wait until etcd is healthy; if not, 'journalctl -u etcd' says why
      command: etcdctl endpoint health --cluster
      run_once: true
      register: etcd_health
      until: etcd_health.rc == 0
      retries: "{{ tries | int // 3 }}"
      delay: 3
      changed_when: false
