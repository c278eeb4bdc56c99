package io.unidatum.exchange.gateway.core.webhook;

import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.BUSY_ACCOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.LongLedger;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the pages of a webhook that is two years behind. */
@Slow
class UndeliveredEventsTest {
    @Test
    void shouldGiveEveryFillOnceAndInOrder() throws SQLException {
        final String plain = "SELECT trade_id FROM trades WHERE maker_account = 1000 ORDER BY 1";
        try (Connection connection = LongLedger.connect()) {
            final List<Long> delivered = new ArrayList<>();
            UndeliveredEvents.Page page = UndeliveredEvents.read(connection, webhook(0, 0), null);
            while (!page.events().isEmpty()) {
                page.events().forEach(event -> delivered.add(event.tradeId()));
                final long position =
                        page.events().get(page.events().size() - 1).position();
                page = UndeliveredEvents.read(connection, webhook(position, page.firstTrade()), null);
            }

            assertThat(delivered).hasSizeGreaterThan(500).isEqualTo(Sql.list(connection, plain, row -> row.getLong(1)));
        }
    }

    private static Webhook webhook(final long position, final long firstTrade) {
        return new Webhook(1, BUSY_ACCOUNT, "", 1, 1, "", List.of("fill"), position, firstTrade, null, 0);
    }
}
