- import_tasks: files.yml

- name: Check the host
  command: >-
    exchange-when-changed --run preflight {{ inputs }} {{ processes | map('regex_replace', '^(.*)$', '/etc/exchange/\1.env') | join(' ') }}
    {{ '/etc/exchange/networks.json' if reads_networks else '' }}
    -- exchange-preflight {{ preflight_accepts | join(',') | quote }} {{ processes | join(' ') }}
  register: preflight
  changed_when: preflight.stdout != ''

- name: Show the check's warnings
  debug: {msg: "{{ warnings }}"}
  vars:
    warnings: "{{ preflight.stdout_lines | default([]) | select('match', 'BEWARE ') | list }}"
  when: warnings | length > 0
