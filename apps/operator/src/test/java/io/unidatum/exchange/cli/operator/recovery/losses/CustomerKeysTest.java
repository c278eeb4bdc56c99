package io.unidatum.exchange.cli.operator.recovery.losses;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.Migrations;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tells customers' keys from operators' keys, whatever their generations and times are. */
class CustomerKeysTest {
    private static final long FIRM = 1200;
    private static final long PERSON = 1_000_000_001;

    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createDatabase();

    @BeforeEach
    void createKeys() throws SQLException {
        Migrations.apply(postgres.connections(database), "people");
        postgres.execute(database, """
                INSERT INTO accounts (account_id, master_account, name, status, fee_tier, max_open_orders,
                  max_orders_per_second, sequence, created_at, updated_at)
                VALUES (2000000001, 1200, 'desk', 1, 0, 0, 0, 1, now(), now());
                INSERT INTO api_keys (api_key_id, account_id, owner, updated_at, generation, permissions, enabled,
                  sequence)
                SELECT *, extract(epoch FROM now()), 3, true, 1 FROM (VALUES
                  (1, 1000000001, 'OPERATOR', now()),
                  (2, 1000000001, 'CUSTOMER', now() + interval '1 day'),
                  (3, 1000000001, 'CUSTOMER', now()),
                  (4, 1000000001, NULL, now()),
                  (5, 1200, NULL, now()),
                  (6, 2000000001, NULL, now())) k;
                INSERT INTO people.person (email, email_key, account) VALUES ('a', 'a', 1000000001);
                INSERT INTO people.market_key (key_id, person_id, account, generation, is_session, may_trade,
                  may_withdraw)
                SELECT api_key_id, person_id, account, generation, false, true, false FROM people.person, api_keys
                WHERE api_key_id = 3""");
    }

    @Test
    void shouldFindCustomersKeysByTheirRecordedOwner() throws SQLException {
        try (Connection connection = postgres.connect(database)) {
            final CustomerKeys keys = new CustomerKeys(connection);

            assertThat(keys.unlisted()).extracting(CustomerKeys.Key::id).containsExactlyInAnyOrder(2L, 4L);
        }
    }

    @Test
    void shouldRecordTheOwnersOfEarlierKeysFromTheCustomersLists() throws IOException, SQLException {
        postgres.execute(database, "ALTER TABLE api_keys DROP COLUMN owner");
        try (InputStream migration = getClass().getResourceAsStream("/db/migration/V184__key_owners.sql")) {
            postgres.execute(database, new String(migration.readAllBytes(), StandardCharsets.UTF_8));
        }
        postgres.execute(database, "DELETE FROM people.market_key");

        try (Connection connection = postgres.connect(database)) {
            assertThat(new CustomerKeys(connection).unlisted())
                    .extracting(CustomerKeys.Key::id)
                    .containsExactly(3L);
        }
    }

    @Test
    void shouldTellTheOwnerOfALostChange() {
        final long now = Instant.now().getEpochSecond();

        assertThat(isOwners(PERSON, Map.of("owner", "OPERATOR", "generation", now)))
                .isFalse();
        assertThat(isOwners(PERSON, Map.of("owner", "CUSTOMER", "generation", now - 86_400)))
                .isTrue();
        assertThat(isOwners(PERSON, Map.of("generation", 1))).isTrue();
        assertThat(isOwners(FIRM, Map.of("generation", now))).isFalse();
        assertThat(isOwners(2_000_000_001, Map.of("firm", FIRM))).isFalse();
    }

    private static boolean isOwners(final long account, final Map<String, Object> details) {
        return CustomerKeys.isOwners(new RecordedChange(
                1, Instant.now(), RecordedChange.API_KEY, account, new ObjectMapper().valueToTree(details)));
    }
}
