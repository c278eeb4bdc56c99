# Replaces all.yml in test-postgres: the real tasks for the firewall and PostgreSQL, without those that need a JVM.
- import_playbook: hosts.yml

- name: Set up firewall and PostgreSQL
  hosts: members
  max_fail_percentage: 0
  tasks:
    - import_tasks: tasks/postgres-survey.yml
    - import_tasks: tasks/second-site-survey.yml
    - import_tasks: tasks/system.yml
    - import_tasks: tasks/postgres.yml
    - name: Write the settings that the processes would get
      template: {src: hosts.env.j2, dest: /etc/exchange/hosts.env, mode: "640"}
