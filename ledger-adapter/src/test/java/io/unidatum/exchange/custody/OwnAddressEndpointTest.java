package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.custody.session.NetworkAddresses;
import io.unidatum.exchange.custody.session.NetworkAlerts;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import java.net.URI;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OwnAddressEndpointTest {
    private static final String COLD = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";

    private final NetworkSettings network = TestNetwork.settings(
            List.of(URI.create("http://127.0.0.1:1")), TestNetwork.PAYING + "\"cold_address\": \"" + COLD + "\",");
    private final OwnAddressEndpoint endpoint = new OwnAddressEndpoint(List.of(network));

    @Test
    void shouldKnowTheWalletsAndDepositAddressesOfANetwork() throws SQLException {
        assertThat(ask(COLD).status()).isEqualTo(503);
        final TestPostgres postgres = TestPostgres.shared();
        try (HikariDataSource source = postgres.dataSource(postgres.createDatabase(), 1)) {
            final Database database = new Database(source);
            final NetworkAddresses addresses = new NetworkAddresses(network, new NetworkAlerts("test"));
            final String deposit = database.transact(connection -> addresses.issueAddress(connection, 1001));
            endpoint.start(database);

            for (final String own : List.of(COLD, addresses.own().wallets().get(0), deposit)) {
                assertThat(ask(own).body()).as(own).isEqualTo(Map.of("own", true));
                assertThat(ask(own.toLowerCase(Locale.ROOT)).body()).as(own).isEqualTo(Map.of("own", true));
            }
            assertThat(ask("0x" + "77".repeat(20)).body()).isEqualTo(Map.of("own", false));
        }
    }

    private JsonResponse ask(final String address) throws SQLException {
        return endpoint.respond(new JsonRequest("", Map.of("address", address)));
    }
}
