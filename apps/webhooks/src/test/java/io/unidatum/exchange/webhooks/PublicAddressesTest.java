package io.unidatum.exchange.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Uses only address literals, so the tests make no lookups or connections. */
class PublicAddressesTest {
    @Test
    void shouldRefuseBothEndsOfEachSpecialRange() throws UnknownHostException {
        expect(false, """
                0.0.0.0 0.255.255.255 10.0.0.0 10.255.255.255 100.64.0.0 100.127.255.255 127.0.0.1 127.255.255.255
                168.63.129.16 169.254.0.0 169.254.255.255 172.16.0.0 172.31.255.255 192.0.0.0 192.0.0.255 192.0.2.1
                192.88.99.1 192.168.0.0 192.168.255.255 198.18.0.0 198.19.255.255 198.51.100.1 203.0.113.1 224.0.0.0
                240.0.0.1 255.255.255.255
                :: ::1 100::1 1fff:ffff::1 2001:1ff::1 2001:db8::1 3fff:fff::1 4000::1 5f00::1 fc00::1 fdff::1 fe80::1
                fec0::1 ff02::1""");
    }

    @Test
    void shouldRefuseIpv4InsideIpv6() throws UnknownHostException {
        expect(false, """
                ::ffff:10.0.0.1 ::10.0.0.1 ::ffff:0:10.0.0.1 64:ff9b::10.0.0.1 64:ff9b:1::10.0.0.1 2002:a00:1::1
                2001:0:a00:1::1""");
        // A name server can return an IPv4-mapped address. Build it from bytes, because Java parses the literal as
        // IPv4.
        final byte[] mapped = HexFormat.of().parseHex("00000000000000000000ffff0a000001");
        assertThat(PublicAddresses.isPublic(Inet6Address.getByAddress(null, mapped, null)))
                .isFalse();
    }

    @Test
    void shouldAllowTheNeighboursOfSpecialRanges() throws UnknownHostException {
        expect(true, """
                1.0.0.0 9.255.255.255 11.0.0.0 100.63.255.255 100.128.0.0 126.255.255.255 128.0.0.0 169.253.255.255
                169.255.0.0 172.15.255.255 172.32.0.0 192.167.255.255 192.169.0.0 198.17.255.255 198.20.0.0
                223.255.255.255 2001:200::1 2001:db9::1 2003::1 2a00::1""");
    }

    private static void expect(final boolean isPublic, final String literals) throws UnknownHostException {
        for (final String literal : literals.split("\\s+")) {
            assertThat(PublicAddresses.isPublic(InetAddress.getByName(literal)))
                    .as(literal)
                    .isEqualTo(isPublic);
        }
    }
}
