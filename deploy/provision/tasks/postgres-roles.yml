- name: Create roles and database
  shell:
    cmd: "{{ lookup('file', 'postgres-roles') }}"
    executable: /bin/bash
    stdin: |
      {% if not set_up_by_hand %}
      {{ lookup('file', secrets ~ '/postgres/postgres-owner.password') }}
      {{ lookup('file', secrets ~ '/postgres/postgres-gateway.password') }}
      {% endif %}
  environment: {SECOND_SITE: "{{ 'on' if second_site_nodes else 'off' }}"}
  no_log: true
  when: address == postgres_primary
  register: created
  changed_when: created.stdout != ''
