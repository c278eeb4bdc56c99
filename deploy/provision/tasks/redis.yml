- name: Configure Redis and its Sentinel
  template: {src: "{{ item }}.conf.j2", dest: "/etc/redis/exchange-{{ item }}.conf", group: redis, mode: "640"}
  loop: "{{ ['sentinel'] + (['redis'] if address in redis_servers else []) }}"
  diff: false

# They write what they learn into their own files, old passwords too, so a change starts from ours again.
- name: Put that into effect
  shell: |
    set -e
    id -nG redis | grep -qw ssl-cert || usermod --append --groups ssl-cert redis
    master={{ redis_servers[0] }}
    for sentinel in {{ nodes | join(' ') }}; do
        known=$(timeout 3 redis-cli --tls --cacert /etc/ssl/certs/exchange-ca.pem -h $sentinel -p 26379 \
            sentinel get-master-addr-by-name exchange 2>/dev/null | head -n 1)
        case $known in {{ redis_servers | join(' | ') }}) master=$known; break ;; esac
    done
    cd /etc/redis
    tls="/etc/ssl/private/exchange.pem /etc/ssl/certs/exchange-ca.pem"
    [ ! -e exchange-redis.conf ] || exchange-when-changed --restart redis-server exchange-redis.conf $tls -- sh -ec "
        systemctl stop redis-server
        cat exchange-redis.conf >redis.conf
        [ $master = {{ address }} ] || echo replicaof $master 6379 >>redis.conf"
    exchange-when-changed --restart redis-sentinel exchange-sentinel.conf $tls -- sh -ec "
        systemctl stop redis-sentinel
        sed -E 's/^(sentinel monitor exchange) [^ ]+/\1 $master/' exchange-sentinel.conf >sentinel.conf"
  throttle: 1
  register: redis
  changed_when: redis.stdout != ''
