# Both remaining nodes and database servers are needed for a majority, so none of them is restarted or reconfigured. The
# other processes must therefore keep the package and passwords that they have.
- name: Compare the package and the servers' passwords with those in use
  shell: |
    {% for wanted, installed in pairs %}
    [ ! -e {{ installed }} ] ||
        [ "$(sha256sum <{{ installed }})" = "{{ lookup('pipe', 'sha256sum <' ~ wanted | quote) if wanted is file else '' }}" ] ||
        echo {{ (wanted or 'the package') | quote }}
    {% endfor %}
  vars:
    pairs:
      - ["{{ package }}", /var/cache/exchange.deb]
      - ["{{ secrets }}/postgres/postgres-owner.password", /var/lib/exchange/secrets/postgres.password]
      - ["{{ secrets }}/postgres/postgres-gateway.password", /var/lib/exchange/secrets/gateway.password]
      - ["{{ secrets }}/redis/redis.password", /var/lib/exchange/secrets/redis.password]
  no_log: true
  register: differences
  changed_when: false

- name: Refuse what requires all three hosts
  assert: {that: item.holds, fail_msg: "{{ item.problem }}", quiet: true}
  loop_control: {label: "{{ item.check }}"}
  loop:
    - check: installed
      holds: "{{ owner.stdout != '' }}"
      problem: "{{ address }} is empty, and can join only while both other hosts are up"
    - check: unchanged
      holds: "{{ differences.stdout == '' }}"
      problem: >-
        {{ differences.stdout_lines | join(' and ') }} cannot change while a host is lost. Put back what the hosts use,
        or replace the lost host first
