- name: Read the state of PostgreSQL
  shell: {cmd: "{{ lookup('file', 'postgres-state') }}", executable: /bin/bash}
  register: postgres_state
  changed_when: false

- name: Remember the state of PostgreSQL
  set_fact:
    postgres: "{{ postgres_state.stdout | from_json }}"
