package io.unidatum.exchange.apitests.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.BackupRestore;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the clients' view after the nodes are restored from a backup that lacks the last transfer. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class RestoredExchangeTest {
    private static final BackupCipher CIPHER = new BackupCipher("a key");
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final String SECRET = "0123456789abcdef".repeat(2);

    private record Transfer(long id, long webhookId, long sequence) {}

    @Test
    void shouldNeitherRepeatAnIdNorResumeFromALostEvent(@TempDir final Path folder) throws Exception {
        try (Exchange exchange = Exchange.launchForBackup()) {
            final ExchangeTestCluster cluster = exchange.cluster();
            final Path backup = new NodeBackup(
                            cluster.members(),
                            folder,
                            CIPHER,
                            cluster.clientAeronDirectoryName() + "-backup",
                            "127.0.0.1",
                            () -> false)
                    .take();
            final Transfer lost;
            try (Books books = new Books(exchange);
                    EdgeGateway gateway = gateway(exchange, books)) {
                lost = transfer(gateway, books);
            }
            exchange.stopPublisher();
            cluster.stopAll();
            IoUtil.delete(cluster.dataDir(0).toFile(), false);
            new BackupRestore(backup, CIPHER).restore(cluster.dataDir(0));
            cluster.startAll();
            cluster.awaitLeader();

            try (Books books = new Books(exchange);
                    EdgeGateway gateway = gateway(exchange, books)) {
                final Transfer next = transfer(gateway, books);

                assertThat(next.id()).isGreaterThan(lost.id());
                assertThat(next.webhookId()).isGreaterThan(lost.webhookId());
                assertThat(customer(gateway)
                                .get("/api/v1/account/ledger?min_sequence=" + lost.sequence())
                                .json()
                                .findValuesAsText("transfer_id"))
                        .containsExactly(Long.toString(next.id()));
                assertGetsSnapshot(gateway, lost.sequence());
            }
        }
    }

    private static void assertGetsSnapshot(final EdgeGateway gateway, final long after) throws Exception {
        try (BinaryTrader trader = new BinaryTrader(
                new BinaryClientContext().testAccount(ACCOUNT).eventsAfter(after), gateway.binaryPort())) {
            await().until(() -> !trader.heard.isEmpty());
            assertThat(trader.heard).startsWith("start SNAPSHOT");
        }
    }

    private static Transfer transfer(final EdgeGateway gateway, final Books books) {
        final RestClient customer = customer(gateway);
        final String desk = customer.post("/api/v1/account/sub-accounts", "{\"name\":\"Desk\"}")
                .text("account");
        final JsonNode transfer = customer.post(
                        "/api/v1/account/transfers",
                        "{\"from_account\":\"%d\",\"to_account\":\"%s\",\"asset\":\"DEC\",\"amount\":1}"
                                .formatted(ACCOUNT, desk))
                .json();
        final long sequence = transfer.required("sequence").asLong();
        books.awaitWritten(sequence);
        // No sender runs: the test claims the message itself.
        assertThat(customer.post(
                                "/api/v1/account/webhooks",
                                "{\"url\":\"https://hooks.example.test\",\"events\":[\"transfer\"],\"from_sequence\":0}")
                        .status())
                .isEqualTo(201);
        final String id = new RestClient(gateway.restPort())
                .with("Authorization", "Bearer " + SECRET)
                .post("/webhook-sender/claim", "{}")
                .json()
                .requiredAt("/leases/0/messages/0/id")
                .asText();
        return new Transfer(
                transfer.required("transfer_id").asLong(), Long.parseLong(id.substring("evt_".length())), sequence);
    }

    private static RestClient customer(final EdgeGateway gateway) {
        return new RestClient(gateway.restPort()).as(ACCOUNT);
    }

    private static EdgeGateway gateway(final Exchange exchange, final Books books) {
        final EdgeGateway gateway = exchange.startGateway(ctx -> {
            books.configure(ctx);
            ctx.webhookSecret = SECRET;
            ctx.binary.port = 0;
        });
        await().until(() -> customer(gateway).get("/health").status() == 200);
        await().until(() -> customer(gateway).get("/api/v1/account/webhooks").status() == 200);
        return gateway;
    }
}
