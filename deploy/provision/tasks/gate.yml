# A new gate does not know what was sent before it, so no ledger adapter may be in the middle of a transfer when it
# starts. Later plays start the adapters again.
- name: Look for the gate's record of transfers
  stat: {path: /var/lib/exchange/decoin-gate/posts, get_checksum: false, get_mime: false}
  register: gate_record

- vars:
    marker: "{{ folder }}/.decoin-gate"
  when: not gate_record.stat.exists or marker is not file or lookup('file', marker) != address
  block:
    - name: Refuse a new gate while a ledger adapter may be out of reach
      assert:
        that: not degraded
        fail_msg: A new DeCoin gate requires stopping every ledger adapter. Replace the lost host first
        quiet: true

    - name: Stop the ledger adapters
      command: systemctl stop exchange@ledger
      delegate_to: "{{ item }}"
      loop: "{{ groups.members }}"

    - name: Record where the gate runs
      copy: {content: "{{ decoin_gate_host }}\n", dest: "{{ marker }}", mode: "600"}
      delegate_to: localhost

- import_tasks: files.yml
- import_tasks: processes.yml
  vars: {renewed: [decoin-gate]}
