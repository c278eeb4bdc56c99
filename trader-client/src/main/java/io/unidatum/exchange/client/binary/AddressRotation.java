package io.unidatum.exchange.client.binary;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Uses the addresses of a gateway's name in turn, so that one dead host does not disable the name. Not thread safe. */
final class AddressRotation {
    private final Map<GatewayAddress, InetAddress> lastUsed = new HashMap<>();

    /** Resolves the gateway's name, and returns the address for the next connection. */
    InetAddress next(final GatewayAddress gateway) throws UnknownHostException {
        return next(gateway, List.of(InetAddress.getAllByName(gateway.host())));
    }

    InetAddress next(final GatewayAddress gateway, final List<InetAddress> resolved) {
        final InetAddress preferred = resolved.get(0);
        // The other IP version usually leads to the same hosts. The order is fixed because name servers vary theirs.
        final List<InetAddress> candidates = resolved.stream()
                .filter(address -> address.getClass() == preferred.getClass())
                .distinct()
                .sorted(Comparator.comparing(InetAddress::getHostAddress))
                .toList();
        final int last = lastUsed.containsKey(gateway) ? candidates.indexOf(lastUsed.get(gateway)) : -1;
        final InetAddress next = last < 0 ? preferred : candidates.get((last + 1) % candidates.size());
        lastUsed.put(gateway, next);
        return next;
    }
}
