package io.unidatum.exchange.runtime;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An allowlist of IP addresses and networks, such as {@code 203.0.113.7,2001:db8::/48}. Immutable.
 *
 * @param all the allowed networks; an empty list allows every address.
 */
public record IpNetworks(List<Network> all) {
    private static final Pattern LITERAL = Pattern.compile("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

    /** A CIDR block: a 4-byte or 16-byte address and a prefix length. */
    public record Network(byte[] address, int prefix) {
        boolean contains(final byte[] other) {
            if (other.length != address.length) {
                return false;
            }
            for (int bit = 0; bit < prefix; bit++) {
                if (((address[bit / 8] ^ other[bit / 8]) >>> 7 - bit % 8 & 1) != 0) {
                    return false;
                }
            }
            return true;
        }
    }

    /**
     * Parses an allowlist.
     *
     * @param text comma-separated entries; an empty string allows every address.
     * @throws IllegalArgumentException if an entry is invalid; the message names it.
     */
    public static IpNetworks parse(final String text) {
        final List<Network> networks = new ArrayList<>();
        for (final String part : text.isBlank() ? new String[0] : text.split(",")) {
            networks.add(network(part.strip()));
        }
        return new IpNetworks(List.copyOf(networks));
    }

    /** Reads a setting; see {@link #parse}. */
    public static IpNetworks of(final String text) {
        return parse(text);
    }

    /** Returns the allowlist of the addresses that two allowlists both allow; nothing if there is no such address. */
    public static Optional<String> intersection(final String one, final String other) {
        if (one.isBlank() || other.isBlank() || one.equals(other)) {
            return Optional.of(one.isBlank() ? other : one);
        }
        final Set<String> common = new LinkedHashSet<>(entriesWithin(one, parse(other)));
        common.addAll(entriesWithin(other, parse(one)));
        return common.isEmpty() ? Optional.empty() : Optional.of(String.join(",", common));
    }

    /** Two CIDR blocks overlap only if one of them contains the other. */
    private static List<String> entriesWithin(final String text, final IpNetworks outer) {
        return Stream.of(text.split(","))
                .map(String::strip)
                .filter(entry -> outer.covers(network(entry)))
                .toList();
    }

    private boolean covers(final Network inner) {
        return all.stream().anyMatch(outer -> outer.prefix() <= inner.prefix() && outer.contains(inner.address()));
    }

    private static Network network(final String text) {
        final String[] parts = text.split("/", 2);
        final byte[] address = bytes(parts[0]);
        final int bits = address == null ? 0 : address.length * 8;
        final int prefix = parts.length == 1 ? bits : parts[1].matches("\\d{1,3}") ? Integer.parseInt(parts[1]) : -1;
        if (address == null || prefix < 0 || prefix > bits) {
            throw new IllegalArgumentException(
                    "'" + text + "' is neither an address nor a network such as 203.0.113.0/24");
        }
        return new Network(address, prefix);
    }

    /**
     * Checks whether an address is allowed.
     *
     * @param address an IP literal, or null if unknown. An unknown address is allowed only by an empty list.
     */
    public boolean allow(final String address) {
        if (all.isEmpty()) {
            return true;
        }
        final byte[] bytes = address == null ? null : bytes(address);
        return bytes != null && all.stream().anyMatch(network -> network.contains(bytes));
    }

    /** Parses an IP literal, or returns null. Host names are rejected. IPv4-mapped IPv6 addresses become IPv4. */
    private static byte[] bytes(final String text) {
        try {
            return LITERAL.matcher(text).matches() ? InetAddress.getByName(text).getAddress() : null;
        } catch (final UnknownHostException ex) {
            return null;
        }
    }
}
