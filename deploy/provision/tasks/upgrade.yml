# Upgrades data from before encoding version 13, at which no process but the nodes and the backup service works.
- name: Wait until the nodes have a leader
  uri: {url: "http://{{ groups.members[0] }}:{{ node_ports[nodes.index(groups.members[0])] }}/health", use_proxy: false}
  register: first_node
  until: first_node.status == 200 and not first_node.json.election
  retries: "{{ tries }}"
  delay: 3

# Its exit status is 3 if the upgrade can be made, and 1 if something prevents it.
- name: Ask whether the data must be upgraded
  command: "{{ folder }}/exchange upgrade --check"
  # The upgrade's last step is a snapshot.
  when: first_node.json.encodingVersion | default(0, true) < 13 or first_node.json.snapshotEncodingVersion | default(13, true) < 13
  register: needed
  changed_when: false
  failed_when: false

- when: needed.rc | default(0) != 0
  block:
    - import_tasks: pgbackrest-repository.yml
    - import_tasks: files.yml
    - import_tasks: processes.yml
      vars: {renewed: [backups]}

    - name: Wait for a backup, and check the ledger
      command: "{{ folder }}/exchange upgrade --check"
      register: checked
      until: checked.rc in [0, 3]
      retries: "{{ tries }}"
      delay: 3
      changed_when: false
      failed_when: false
      ignore_errors: true

    - name: Refuse an upgrade that something prevents
      assert:
        that: checked.rc in [0, 3]
        fail_msg: |-
          {{ checked.stdout }}
          {{ checked.stderr }}
          The data cannot be upgraded yet, and none was changed. Solve the problem above, and run provision again.
          If you have a backup that the backup service does not show, first run '{{ folder }}/exchange upgrade --have-backup'
        quiet: true

- when: checked.rc | default(0) == 3
  vars:
    is_confirmed: "{{ lookup('env', 'CONFIRM_UPGRADE') == 'true' }}"
  block:
    # Without a terminal, the answer is empty.
    - name: Ask for confirmation
      pause:
        prompt: "{{ checked.stdout }}\nOnly a backup leads back. Type 'upgrade' to upgrade the exchange's data"
      when: not is_confirmed
      register: answer

    - name: Require the confirmation
      assert:
        that: is_confirmed or answer.user_input | default('') == 'upgrade'
        fail_msg: >-
          The data must be upgraded, and afterwards only a backup leads back. No data was changed.
          Run provision again at a terminal, or with CONFIRM_UPGRADE=true in its environment
        quiet: true

    - name: Upgrade the data; if that fails, run provision again
      command: "{{ folder }}/exchange upgrade --yes"
