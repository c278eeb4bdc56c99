- name: Write the settings and secrets that this machine's processes need
  shell:
    cmd: |
      set -e
      exchange-install-files
      {% if (secrets ~ '/gateway/api-master-old.secret') is not file %}
      rm --force --verbose /var/lib/exchange/secrets/api-master-old.secret
      {% endif %}
      {% if address in nodes and processes | intersect(['ledger', 'accounts']) == [] %}
      rm --force --verbose /var/lib/exchange/secrets/postgres.password
      {% endif %}
    stdin: "{{ lookup('template', 'files.j2') }}"
  no_log: true
  register: written
  changed_when: written.stdout != ''
  failed_when: false

# The task above hides its output together with its input.
- name: Report what has changed
  debug: {msg: "{{ written.stdout_lines | default([]) + written.stderr_lines | default([written.msg]) }}"}
  when: written is changed or written.rc | default(1) != 0
  failed_when: written.rc | default(1) != 0
