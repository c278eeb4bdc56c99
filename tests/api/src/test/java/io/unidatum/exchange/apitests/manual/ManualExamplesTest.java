package io.unidatum.exchange.apitests.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.accounts.AccountsService;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.StandInAdapter;
import io.unidatum.exchange.apitests.fixtures.WebhookReceiver;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.testing.Repository;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.webhooks.SenderContext;
import io.unidatum.exchange.webhooks.WebhookSender;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replays each API guide as a {@link Transcript}. The guides show the quick start's accounts and markets, so they get
 * an exchange of their own. The REST guide runs first because it shows balances and history.
 */
@Slow
class ManualExamplesTest {
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final long ONE = 100_000_000L;
    private static final int BTC = 3;
    private static final int ETH = 4;
    private static final String WEBHOOKS_SECRET = "0123456789abcdef".repeat(2);

    private static Exchange exchange;
    private static Books books;
    private static AccountsService accounts;
    private static EdgeGateway gateway;
    private static WebhookReceiver receiver;
    private static WebhookSender sender;
    private static long apiKeyId;

    @BeforeAll
    static void start() throws IOException {
        exchange = Exchange.launch(1);
        // Top the account up to the balances of the quick start.
        exchange.operate(
                TestCommands.deposit(ACCOUNT, ExchangeTestCluster.DEC, 990_000 * ONE),
                TestCommands.deposit(ACCOUNT, ExchangeTestCluster.USD, 99_000_000 * ONE),
                TestCommands.deposit(ACCOUNT, BTC, 9_900 * ONE),
                TestCommands.deposit(ACCOUNT, ETH, 99_000 * ONE),
                TestCommands.withdrawalRules(ExchangeTestCluster.DEC, ONE / 100, ONE));
        apiKeyId = exchange.createApiKey(ACCOUNT, true, true);
        books = new Books(exchange);
        startAccounts();
        gateway = exchange.gateway(ctx -> {
            books.configure(ctx);
            StandInAdapter.configure(ctx);
            ctx.binary.port = 0;
            ctx.fix.port = 0;
            ctx.webhookSecret = WEBHOOKS_SECRET;
            ctx.neighbours.accounts = List.of("127.0.0.1:" + accounts.port());
            ctx.limits.orderTimeout = Duration.ofSeconds(20);
            ctx.limits.leaderTimeout = Duration.ofSeconds(20);
        });
        FixGateways.awaitLogons(gateway.fixPort(FixPurpose.ORDERS), ACCOUNT);
        startWebhooks();
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(sender, receiver, accounts, gateway, books, exchange);
    }

    @AfterEach
    void emptyTheOrderBooks() {
        for (final long account : List.of(ACCOUNT, ACCOUNT + 1)) {
            assertThat(new RestClient(gateway.restPort())
                            .as(account)
                            .delete("/api/v1/orders?all=true")
                            .status())
                    .isEqualTo(200);
        }
        awaitReaders();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docs/developers/rest-api.md",
                "docs/developers/websocket-api.md",
                "docs/developers/market-data.md",
                "docs/developers/fix-api.md",
                "docs/developers/binary-api.md",
                "docs/developers/clients.md",
                "docs/traders/people.md",
                "docs/developers/webhooks.md",
                "docs/traders/withdrawals.md"
            })
    void shouldRespondAsTheGuideShows(final String page) throws IOException {
        final TranscriptWebhook webhook = new TranscriptWebhook(
                receiver, () -> exchange.operate(TestCommands.deposit(ACCOUNT, ExchangeTestCluster.DEC, 5 * ONE)));
        try (TranscriptConsole console =
                        new TranscriptConsole(gateway, apiKeyId, receiver.url(), ManualExamplesTest::awaitReaders);
                TranscriptFix fix = new TranscriptFix(gateway.fixPort(FixPurpose.ORDERS));
                TranscriptBinary binary = new TranscriptBinary(gateway.binaryPort())) {
            new Transcript(Map.of("console", console, "fix", fix, "sbe", binary, "webhook", webhook))
                    .replay(Repository.file(page));
        }
    }

    private static void awaitReaders() {
        final long sequence = gateway.readModel().journalEnd().join();
        exchange.awaitSeen(sequence);
        books.awaitWritten(sequence);
    }

    private static void startAccounts() throws IOException {
        final int port = FreePorts.basePort(1);
        final Ed25519Key key = exchange.parts().register(Role.ACCOUNTS);
        accounts = exchange.parts().launchAccounts(ctx -> {
            ctx.key = key;
            ctx.database = Books.dataSource(books.postgresUrl());
            ctx.port = port;
            ctx.publicUrl = URI.create("http://localhost:8000");
        });
        await().until(() -> new RestClient(port).get("/health").text("status"), "UP"::equals);
    }

    private static void startWebhooks() throws IOException {
        receiver = new WebhookReceiver();
        final SenderContext ctx = new SenderContext();
        ctx.gatewayUrl = URI.create("http://127.0.0.1:" + gateway.restPort());
        ctx.secret = WEBHOOKS_SECRET;
        ctx.port = FreePorts.basePort(1);
        ctx.allowsLocalhost = true;
        sender = WebhookSender.launch(ctx);
        await().until(() -> new RestClient(ctx.port).get("/health").text("status"), "UP"::equals);
    }
}
