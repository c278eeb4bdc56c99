- name: Write the settings and secrets that this machine's processes need
  shell:
    cmd: |
      set -e
      exchange-install-files
      {% if (secrets ~ '/gateway/api-master-old.secret') is not file %}
      rm --force --verbose /var/lib/exchange/secrets/api-master-old.secret
      {% endif %}
      {% for name in moved_secrets %}
      rm --force --verbose /var/lib/exchange/secrets/{{ secret_names[name] | default(name) | quote }}
      {% endfor %}
    stdin: "{{ lookup('template', 'files.j2') }}"
  vars:
    # Every file in a process's folder, including the secrets that an operator adds.
    pattern: '{{ secrets }}/\1/*'
    own_secrets: "{{ [secrets ~ '/ca.pem']
      + query('fileglob', *(processes | map('replace', 'decoin-gate', 'gate') | map('regex_replace', '^(.+)$', pattern))) }}"
    # A process that moves must not leave its secrets behind.
    moved_secrets: "{{ query('fileglob', *(placement | map('regex_replace', '^(.+)$', pattern))) | map('basename')
      | difference(own_secrets | map('basename')) if address in nodes else [] }}"
  no_log: true
  register: written
  changed_when: written.stdout != ''
  failed_when: false

# The task above hides its output together with its input.
- name: Report what has changed
  debug: {msg: "{{ written.stdout_lines | default([]) + written.stderr_lines | default([written.msg]) }}"}
  when: written is changed or written.rc | default(1) != 0
  failed_when: written.rc | default(1) != 0
