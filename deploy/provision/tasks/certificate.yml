- name: Copy the public certificate
  copy:
    content: "{{ lookup('file', secrets ~ '/tls.pem') }}\n{{ lookup('file', secrets ~ '/tls.key') }}\n"
    dest: /etc/haproxy/public.pem
    mode: "600"
    # Whether the key is the certificate's.
    validate: sh -c 'key=$(openssl pkey -in "$0" -pubout) && [ "$key" = "$(openssl x509 -in "$0" -noout -pubkey)" ]' %s
  diff: false

# Certbot may run these tasks alone, on hosts that an earlier version has provisioned, so they bring the helper along.
- name: Start the load balancer, or apply what has changed without ending a session
  shell:
    cmd: |
      set -e
      exchange-when-changed --reload haproxy /etc/haproxy/haproxy.cfg -- haproxy -c -q -f /etc/haproxy/haproxy.cfg </dev/null
      exchange-when-changed --run haproxy-certificate /etc/haproxy/public.pem \
          -- sh -c "$(cat)" load-certificate /run/haproxy-master.sock /etc/haproxy/public.pem
    stdin: "{{ lookup('file', deploy ~ '/balancer/load-certificate.sh') }}"
  throttle: 1
  register: reloaded
  changed_when: reloaded.stdout != ''
  # The master socket is briefly unavailable after a reload.
  until: reloaded.rc == 0
  retries: 3
  delay: 2
