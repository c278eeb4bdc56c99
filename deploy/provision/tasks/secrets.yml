- name: Find the package
  assert:
    that: package is file
    fail_msg: >-
      Put exactly one exchange_VERSION_all.deb into {{ folder }}, or run 'make -f Makefile.exchange packages'.
      Found: {{ package or 'none' }}
    quiet: true

- import_tasks: backup-method.yml

- name: Install backups' and monitoring's programs
  apt:
    name: "{{ ['openssl', 'postgresql-client', 'restic', 'prometheus', 'prometheus-alertmanager']
      + ['prometheus-node-exporter', 'prometheus-blackbox-exporter'] + (['certbot'] if acme_email else []) }}"
    install_recommends: false
    cache_valid_time: 86400
    lock_timeout: 300
    # They would listen on all addresses.
    policy_rc_d: 101

- import_tasks: helpers.yml
- import_tasks: package.yml

- name: Make what is missing
  command: "{{ playbook_dir }}/files/make-secrets {{ secrets }} {{ public_name }} {{ nodes | join(' ') }}"
  environment:
    WEBHOOKS_GATEWAY_URL: "{{ 'https://' ~ public_name if webhook_senders else '' }}"
    BACKUP_FOLDER: "{{ backup_folder }}"
    VAULT_HOST: "{{ vault_host }}"
  register: made
  changed_when: made.stdout != ''

- import_tasks: backup-key.yml

- name: Write the operator's commands
  template: {src: "{{ item }}.j2", dest: "{{ folder }}/{{ item }}", mode: "700"}
  loop: [exchange, restore]
