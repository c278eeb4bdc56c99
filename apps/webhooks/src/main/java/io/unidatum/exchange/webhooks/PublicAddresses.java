package io.unidatum.exchange.webhooks;

import io.unidatum.exchange.runtime.IpNetworks;
import java.net.Inet4Address;
import java.net.InetAddress;

/** Determines whether an address is on the public internet, using IANA's special-purpose registries. Stateless. */
final class PublicAddresses {
    private static final IpNetworks SPECIAL = IpNetworks.parse(String.join(
            ",",
            // This host, loopback, and link-local, where clouds serve their metadata.
            "0.0.0.0/8, 127.0.0.0/8, 169.254.0.0/16",
            // Private networks and carrier-grade NAT.
            "10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10",
            // Protocol assignments, AS112, AMT and 6to4 relays.
            "192.0.0.0/24, 192.31.196.0/24, 192.175.48.0/24, 192.52.193.0/24, 192.88.99.0/24",
            // Documentation and benchmarks.
            "192.0.2.0/24, 198.51.100.0/24, 203.0.113.0/24, 198.18.0.0/15",
            // Multicast, reserved and broadcast.
            "224.0.0.0/3",
            // Azure's virtual host address, which lies in a public range.
            "168.63.129.16",
            // Protocol assignments with Teredo, 6to4, AS112 and documentation.
            "2001::/23, 2002::/16, 2620:4f:8000::/48, 2001:db8::/32, 3fff::/20"));

    /**
     * IPv6 global unicast. It excludes loopback, local, multicast, and IPv4-mapped, -compatible and NAT64 addresses.
     */
    private static final IpNetworks GLOBAL_UNICAST = IpNetworks.parse("2000::/3");

    private PublicAddresses() {}

    static boolean isPublic(final InetAddress address) {
        final String text = address.getHostAddress();
        return (address instanceof Inet4Address || GLOBAL_UNICAST.allow(text)) && !SPECIAL.allow(text);
    }
}
