package io.unidatum.exchange.gateway.core.alias;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

class AliasDatabaseTest {
    private static final Alias.Key KEY = new Alias.Key(7, Alias.Kind.ORDER, "b");
    private static final long SECOND_NS = 1_000_000_000L;

    private final TestPostgres postgres = TestPostgres.shared();
    private final String name = postgres.createEmptyDatabase();

    @Test
    void shouldCreateItsTableAndKeepAnAliasUntilItsOrderIsArchived() throws SQLException {
        final Alias archived = new Alias(KEY, SECOND_NS, OrderRef.of(1));
        final Alias kept = new Alias(KEY, 2 * SECOND_NS, OrderRef.of(2));
        final Alias withdrawn = new Alias(KEY, 11 * SECOND_NS, OrderRef.of("a"));
        final Alias notYetInLedger = new Alias(KEY, 12 * SECOND_NS, OrderRef.of(3));

        try (AliasDatabase database = new AliasDatabase(postgres.connections(name), 1)) {
            assertThat(database.find(KEY)).isEmpty();
            database.write(List.of(archived, kept.naming(OrderRef.of("a")), kept, withdrawn, notYetInLedger));
            database.write(List.of(withdrawn.naming(Alias.NO_ORDER)));
            assertThat(database.find(KEY)).containsExactly(notYetInLedger, kept, archived);

            postgres.execute(name, """
                    CREATE TABLE orders AS SELECT 2::bigint AS order_id;
                    CREATE TABLE archive_periods AS SELECT to_timestamp(10) AS to_time, 'archived'::text AS state""");
            database.deleteArchived();
            assertThat(database.find(KEY)).containsExactly(notYetInLedger, kept);
        }
    }

    @Test
    void shouldKeepOnlyAFirmsNewestAliasesAndThoseOfItsOpenOrders() throws SQLException {
        try (AliasDatabase database = new AliasDatabase(postgres.connections(name), 1)) {
            database.write(List.of(
                    alias(7, "superseded", 1, 1),
                    alias(7, "open", 2, 1),
                    alias(8, "closed", 3, 2),
                    alias(9, "other firm", 4, 3),
                    alias(7, "newer", 5, 4),
                    alias(8, "newest", 6, 5)));
            postgres.execute(name, """
                    CREATE TABLE orders AS SELECT * FROM (VALUES (1::bigint, 1), (2, 4)) AS o (order_id, status);
                    CREATE TABLE accounts AS SELECT 8::bigint AS account_id, 7::bigint AS master_account""");

            database.deleteExcess(List.of(8L, 9L), 2);

            assertThat(postgres.query(name, "SELECT name FROM fix.alias"))
                    .containsExactlyInAnyOrder("open", "other firm", "newer", "newest");
        }
    }

    private static Alias alias(final long account, final String id, final long givenNs, final long orderId) {
        return new Alias(new Alias.Key(account, Alias.Kind.ORDER, id), givenNs, OrderRef.of(orderId));
    }
}
