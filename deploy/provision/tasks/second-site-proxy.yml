- when: second_site_nodes | length > 0
  block:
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

- name: Stop the replication proxy of a former second site
  shell:
    cmd: systemctl disable --now exchange-replication && rm /etc/haproxy/replication.cfg
    removes: /etc/haproxy/replication.cfg
  when: second_site_nodes | length == 0
