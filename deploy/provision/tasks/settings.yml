- name: Write the settings
  template:
    src: "{{ item if item in ['hosts', 'own'] else 'process' }}.env.j2"
    dest: /etc/exchange/{{ item }}.env
    group: exchange
    mode: "640"
  loop: "{{ ['hosts', 'own'] + processes }}"
  diff: false

# Whatever lies in a process's folder, so also the secrets that an operator adds.
- name: Copy the secrets that this host's processes need
  copy:
    src: "{{ item.value }}"
    dest: /var/lib/exchange/secrets/{{ secret_names[item.key] | default(item.key) }}
    owner: exchange
    group: exchange
    mode: "600"
  vars:
    files: "{{ [secrets ~ '/ca.pem'] + query('fileglob', *(processes | map('regex_replace', '^(.*)$', secrets ~ '/\\1/*'))) }}"
  loop: "{{ dict(files | map('basename') | zip(files)) | dict2items }}"
  loop_control: {label: "{{ item.key }}"}
  diff: false

- name: Remove an old master secret that has served its time
  file: {path: /var/lib/exchange/secrets/api-master-old.secret, state: absent}
  when: (secrets ~ '/gateway/api-master-old.secret') is not file

# An older package, to which a host may be rolled back, lacks this file.
- name: Install the reader of settings files
  copy: {src: "{{ deploy }}/settings.sh", dest: /usr/local/lib/exchange-settings.sh, mode: "644"}

- name: Check the host
  command: >-
    exchange-when-changed --run preflight {{ inputs }} {{ processes | map('regex_replace', '^(.*)$', '/etc/exchange/\1.env') | join(' ') }}
    -- exchange-preflight {{ preflight_accepts | join(',') | quote }} {{ processes | join(' ') }}
  register: preflight
  changed_when: preflight.stdout != ''

- name: Warn of unknown settings, and of values that await migration
  debug: {msg: "{{ warnings }}"}
  vars:
    warnings: "{{ preflight.stdout_lines | default([]) | select('match', 'BEWARE +settings:') | list }}"
  when: warnings | length > 0
