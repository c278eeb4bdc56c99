package io.unidatum.exchange.apitests.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Damages an exchange of its own, and expects FIX sessions to be told. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class FixNoticesTest {
    @Test
    void shouldAnnounceArchivedReportsAndALostCluster() throws SQLException {
        final Exchange exchange = Exchange.launch(1);
        try (Books books = new Books(exchange);
                EdgeGateway gateway = exchange.gateway(ctx -> {
                    books.configure(ctx);
                    ctx.fix.port = 0;
                })) {
            final int port = gateway.fixPort(FixPurpose.ORDERS);
            FixGateways.awaitLogons(port, 1001);
            try (RawFixClient client = new RawFixClient(port, "AWAY")) {
                assertThat(client.logOn(1001)).contains("|35=A|");
            }
            books.stopLedger();
            archiveBeyondAllSessions(books);

            try (RawFixClient client = new RawFixClient(port, "AWAY")) {
                assertThat(client.logOn(1001)).contains("|35=A|");
                assertThat(client.read()).contains("|35=B|", "|148=REPORTS_MISSING");

                exchange.cluster().stopAll();

                assertThat(client.read("B")).contains("|148=CLUSTER_LOST");
                assertThat(client.echo()).isEmpty();
            }
        } finally {
            CloseHelper.quietClose(exchange);
        }
    }

    private static void archiveBeyondAllSessions(final Books books) throws SQLException {
        try (Connection database = DriverManager.getConnection(books.postgresUrl())) {
            Sql.execute(database, """
                    INSERT INTO archive_periods
                      (from_time, to_time, folder, state, last_sequence, last_order_id, last_trade_id)
                    SELECT to_timestamp(0), to_timestamp(1), 'old', 'archived', max(journal_position), 0, 0
                    FROM fix.session""");
        }
    }
}
