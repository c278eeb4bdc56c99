# Finds what was configured by hand for a second site, so that this run preserves it. Dropping WITNESS would leave this
# site unfenced, and closing the firewall to the grantors of its lease would stop it.
- name: Read the second site's settings, and the firewall's addresses if they were edited
  shell: |
    grep -Es '^(export +)?(WITNESS|STANDBYS|VAULT_STANDBY) *=' /etc/exchange/hosts.env
    record=/var/lib/exchange-provision/nftables.reload
    if [ -e $record ] && [ "$(sha256sum /etc/nftables.conf | sha256sum)" != "$(cat $record)" ]; then
        sed 's/#.*//' /etc/nftables.conf
    fi
  register: second_site_survey
  changed_when: false

- name: Remember this host's settings for the second site
  vars:
    assignment: (?m)^(?:export +)?(WITNESS|STANDBYS|VAULT_STANDBY) *= *["']?([^"'#\n]*[^"'#\s])
  set_fact:
    second_site_found: "{{ dict(second_site_survey.stdout | regex_findall(assignment)) | dict2items | rejectattr('key', 'in', settings) }}"

- when: address == groups.members[0]
  block:
    - name: Refuse hosts that disagree about the second site
      assert:
        that: second_site_entries | length == second_site_settings | length
        fail_msg: >-
          The hosts disagree about the second site: {{ second_site_entries | to_json }}.
          Put the right values under settings in exchange.yml
        quiet: true

    # Once this run has rewritten the firewall, nothing else tells these addresses from those of exchange.yml.
    - name: Save the addresses that were added to the firewall by hand
      vars:
        rules: "{{ groups.members | map('extract', hostvars, ['second_site_survey', 'stdout']) | join(' ') }}"
        found_hosts: "{{ rules | regex_findall('define hosts *= *[{]([^}]*)') | join(',') | replace(',', ' ') | split }}"
        found_operators: "{{ rules | regex_findall('define operators *= *[{]([^}]*)') | join(',') | replace(',', ' ') | split }}"
        added_hosts: "{{ found_hosts | difference(nodes + vault_hosts + other_hosts + second_site_hosts) }}"
        added_operators: "{{ found_operators | difference([operator] + other_operators + second_site_operators) }}"
      copy:
        dest: "{{ second_site_file }}"
        mode: "600"
        content: |
          # Addresses that 'provision' found in the hosts' firewalls, and keeps there. Delete those that are no longer needed.
          hosts: {{ (second_site_saved.hosts | default([]) + added_hosts) | sort | to_json }}
          operators: {{ (second_site_operators + added_operators) | sort | to_json }}
      delegate_to: localhost
      when: second_site_hosts | length > 0 and (added_hosts + added_operators) | length > 0
