- name: Write the firewall's rules
  template: {src: nftables.conf.j2, dest: /etc/nftables.conf, mode: "755", validate: nft --check --file %s}

- name: Put them into effect
  command: exchange-when-changed --reload nftables /etc/nftables.conf
  register: firewall
  changed_when: firewall.stdout != ''
