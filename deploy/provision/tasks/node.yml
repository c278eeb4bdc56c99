- name: Start the node, or restart it if it is outdated
  command: exchange-when-changed --restart exchange@node {{ inputs }} /etc/exchange/node.env
  register: restarted
  changed_when: restarted.stdout != ''

- name: Wait until it has joined
  uri: {url: "{{ node_health }}", use_proxy: false}
  register: joined
  until: joined.status == 200
  retries: "{{ tries }}"
  delay: 3

- name: Ask how far the others are
  uri: {url: "http://{{ item }}:{{ node_ports[nodes.index(item)] }}/health", use_proxy: false}
  loop: "{{ nodes | reject('eq', address) }}"
  when: restarted is changed
  register: others
  failed_when: false

- name: Wait until it has caught up
  uri: {url: "{{ node_health }}", use_proxy: false}
  when: restarted is changed
  register: joined
  vars:
    peers: "{{ others.results | selectattr('status', 'eq', 200) | map(attribute='json') | list }}"
  until:
    - joined.status == 200
    - joined.json.lastSequence >= ([0] + peers | map(attribute='lastSequence') | list) | max
    # The end of the log may have no events, so a node can have the last sequence while it is still replaying.
    - not joined.json.election or peers | rejectattr('election') | list == []
  retries: "{{ tries }}"
  delay: 3
