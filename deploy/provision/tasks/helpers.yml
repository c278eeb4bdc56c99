- name: Install the installer of files
  copy: {src: exchange-install-files, dest: /usr/local/sbin/, mode: "755"}

- name: Install the other helpers
  command:
    cmd: exchange-install-files
    stdin: |
      {% for name in ['exchange-when-changed', 'exchange-preflight'] %}
      root:root 755 :{{ lookup('file', name, rstrip=false) | b64encode }} /usr/local/sbin/{{ name }}
      {% endfor %}
  register: helpers
  changed_when: helpers.stdout != ''
