package io.unidatum.exchange.custody;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.runtime.JsonEndpoint;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells gateways whether an address is a wallet, a cold address or a deposit address of the exchange. All networks
 * count, because one key has the same address on every EVM chain. Thread safe.
 */
final class OwnAddressEndpoint implements JsonEndpoint {
    static final String PATH = "/internal/own-address";

    private static final String IS_RECORDED = """
            SELECT EXISTS (SELECT FROM network_addresses WHERE lower(address) = lower(?))
              OR EXISTS (SELECT FROM deposit_addresses WHERE address = ?)
              OR EXISTS (SELECT FROM settlement_wallets WHERE address = ?)""";

    private final Set<String> wallets;
    private volatile Database database;

    OwnAddressEndpoint(final List<NetworkSettings> networks) {
        wallets = networks.stream()
                .flatMap(network -> new Addresses(network).all().stream())
                .map(address -> address.toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
    }

    void start(final Database newDatabase) {
        database = newDatabase;
    }

    @Override
    public JsonResponse respond(final JsonRequest request) throws SQLException {
        final String address = request.text("address");
        if (address == null) {
            throw new IllegalArgumentException("the parameter address is missing");
        }
        final Database known = database;
        if (known == null) {
            return JsonResponse.error(503, "UNAVAILABLE", "the ledger's database is not available yet: try again");
        }
        final boolean isOwn = wallets.contains(address.toLowerCase(Locale.ROOT))
                || known.transact(connection -> Sql.is(connection, IS_RECORDED, address, address, address));
        return JsonResponse.ok(Map.of("own", isOwn));
    }
}
