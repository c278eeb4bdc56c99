- when: second_site_nodes | length > 0
  block:
    - name: Install HAProxy
      apt: {name: haproxy, install_recommends: false, cache_valid_time: 86400, lock_timeout: 300, policy_rc_d: 101}
      when: set_up_by_hand

    - name: Configure the second site's replication proxy
      template: {src: replication-proxy.cfg.j2, dest: /etc/haproxy/replication.cfg, mode: "644", validate: haproxy -c -q -f %s}

    - name: Install the proxy's service
      copy: {src: exchange-replication.service, dest: /etc/systemd/system/, mode: "644"}

    - name: Start the proxy, or restart it if it is outdated
      command: >-
        exchange-when-changed --restart exchange-replication /etc/haproxy/replication.cfg /etc/patroni/ca.pem
        /etc/systemd/system/exchange-replication.service -- systemctl daemon-reload
      register: started
      changed_when: started.stdout != ''

    - name: Look for replicas that bypass the proxy
      command: >-
        runuser -u postgres -- psql --no-psqlrc --no-align --tuples-only --command 'SELECT client_addr FROM pg_stat_replication'
      register: replicas
      changed_when: false

    - name: Warn of them
      debug:
        msg: "WARNING: a failover can strand the second site's replica. Use port 5441: see 'exchange manual second-site'"
      when: replicas.stdout_lines | select | difference(nodes) | length > 0

- name: Stop the replication proxy of a former second site
  shell:
    cmd: systemctl disable --now exchange-replication && rm /etc/haproxy/replication.cfg
    removes: /etc/haproxy/replication.cfg
  when: second_site_nodes | length == 0
