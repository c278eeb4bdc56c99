- name: Look for a time service
  shell: ls /usr/sbin/chronyd || ls /usr/sbin/ntpd || ls /lib/systemd/systemd-timesyncd
  register: time_service
  changed_when: false
  failed_when: false

- name: Install the servers
  apt:
    name: "{{ ['nftables', 'ssl-cert', 'haproxy', 'redis-sentinel'] + (['redis-server'] if address in redis_servers else [])
      + ['prometheus-node-exporter'] + (['chrony'] if time_service.rc != 0 else []) }}"
    install_recommends: false
    cache_valid_time: 86400
    lock_timeout: 300
    # None starts before it has its passwords.
    policy_rc_d: 101

- import_tasks: helpers.yml

- name: Mark the host as this exchange's, and give it its certificate
  copy:
    content: "{{ item.content }}\n"
    dest: "{{ item.dest }}"
    group: "{{ item.group | default('root') }}"
    mode: "{{ item.mode | default('644') }}"
  no_log: true
  loop:
    - {dest: /var/lib/exchange.id, content: "{{ lookup('file', secrets ~ '/exchange.id') }} {{ nodes | join(',') }}"}
    - {dest: /etc/ssl/certs/exchange-ca.pem, content: "{{ lookup('file', secrets ~ '/ca.pem') }}"}
    - dest: /etc/ssl/private/exchange.pem
      content: "{{ lookup('file', secrets ~ '/hosts/' ~ address ~ '.pem') }}"
      group: ssl-cert
      mode: "640"

- import_tasks: firewall.yml
- import_tasks: node-exporter.yml
