- name: Warn of unknown keys
  debug:
    msg: "WARNING: {{ folder }}/exchange.yml has keys that are ignored: {{ unknown_keys | join(', ') }}"
  when: unknown_keys | length > 0
