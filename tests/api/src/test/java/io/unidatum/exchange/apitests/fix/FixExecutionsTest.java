package io.unidatum.exchange.apitests.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.RandomTrading;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.gateway.core.account.AccountChange;
import io.unidatum.exchange.gateway.core.account.Execution;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.testing.Slow;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that live executions equal those read from PostgreSQL, at whichever position a client resumes. */
@Slow
class FixExecutionsTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(51);

    private static final Set<Long> ACCOUNTS = Set.of(51001L, 51002L);
    private static final long ONE = 100_000_000L;
    private static final InstrumentInfo DEC_USD = new InstrumentInfo(
            511,
            "DEC51/USD",
            511,
            2,
            "DEC51",
            "USD",
            1,
            1,
            ONE,
            1,
            InstrumentStatus.OPEN,
            0,
            new InstrumentInfo.CollarRules(0, 0, 0),
            ProtocolLimits.MIN_NOTIONAL,
            new InstrumentInfo.Listing(ListingState.LISTED, 0, 0),
            "DEC51USD");

    private static RestClient rest;

    @BeforeAll
    static void start() {
        rest = SANDBOX.rest();
    }

    @Test
    void shouldReportTheSameExecutionsLiveAndFromAnyStoredPosition() {
        try (FollowedAccounts accounts =
                        new FollowedAccounts(SANDBOX.exchange().cluster(), SANDBOX.books(), List.of(DEC_USD));
                FollowedAccounts.Told live = accounts.follow(ACCOUNTS, 0)) {
            final long lastOrder = trade(accounts);
            await().until(() -> live.hasOrder(lastOrder));
            final List<AccountChange> changes = live.changes();
            final List<String> texts = FollowedAccounts.Told.texts(changes);
            assertThat(kinds(changes)).isEqualTo(EnumSet.allOf(Execution.Kind.class));
            assertThat(changes.stream().map(AccountChange::position)).isSorted().doesNotHaveDuplicates();

            final Random random = new Random(8);
            for (int i = 0; i < 12; i++) {
                final int known = i == 0 ? 0 : random.nextInt(changes.size() - 1);
                final long after = known == 0 ? 0 : changes.get(known - 1).position();
                try (FollowedAccounts.Told stored = accounts.follow(ACCOUNTS, after)) {
                    await().until(() -> stored.hasOrder(lastOrder));
                    assertThat(FollowedAccounts.Told.texts(stored.changes()))
                            .as("behind " + after)
                            .isEqualTo(texts.subList(known, texts.size()));
                }
            }
        }
    }

    @Test
    void shouldReplayStopsWithThePricesThatTheyHadAtTheTime() {
        final Set<Long> owner = Set.of(51011L);
        try (FollowedAccounts accounts =
                        new FollowedAccounts(SANDBOX.exchange().cluster(), SANDBOX.books(), List.of(DEC_USD));
                FollowedAccounts.Told live = accounts.follow(owner, 0)) {
            cancelAll();
            tradeAt(100);
            final String limit = stop("buy", "\"type\":\"stop_limit\",\"price\":98,\"stop_price\":103");
            final String market = stop("buy", "\"type\":\"stop\",\"stop_price\":110");
            final String trailing = stop("sell", "\"type\":\"trailing_stop\",\"trailing_offset\":3");
            final String cancelled = stop("sell", "\"type\":\"trailing_stop\",\"trailing_offset\":9");
            amend(limit, "\"stop_price\":101");
            tradeAt(101);
            assertThat(SANDBOX.rest()
                            .as(51011)
                            .delete("/api/v1/orders/" + cancelled)
                            .text("stop_price"))
                    .isEqualTo("92");
            amend(trailing, "\"quantity\":3");
            tradeAt(102);
            order(51013, "buy", "\"type\":\"limit\",\"quantity\":1,\"price\":97");
            order(51012, "sell", "\"type\":\"limit\",\"quantity\":1,\"price\":98");
            // This amendment and the trigger that it causes have the same time.
            amend(market, "\"stop_price\":90");
            amend(stop("buy", "\"type\":\"stop_limit\",\"price\":80,\"stop_price\":90"), "\"price\":79");
            final long lastOrder = Long.parseLong(stop("buy", "\"type\":\"stop\",\"stop_price\":200"));
            await().until(() -> live.hasOrder(lastOrder));
            final List<AccountChange> changes = live.changes();
            final List<String> texts = FollowedAccounts.Told.texts(changes);

            for (int known = 0; known < changes.size(); known++) {
                try (FollowedAccounts.Told stored = accounts.follow(
                        owner, known == 0 ? 0 : changes.get(known - 1).position())) {
                    await().until(() -> stored.hasOrder(lastOrder));
                    assertThat(FollowedAccounts.Told.texts(stored.changes()))
                            .containsExactlyElementsOf(texts.subList(known, texts.size()));
                }
            }
        } finally {
            cancelAll();
        }
    }

    private static void cancelAll() {
        for (long account = 51001; account <= 51013; account++) {
            rest.as(account).delete("/api/v1/orders?all=true");
        }
    }

    private static void tradeAt(final int price) {
        rest.as(51012).order("sell", "1", Integer.toString(price));
        assertThat(rest.as(51013).order("buy", "1", Integer.toString(price)).text("status"))
                .isEqualTo("filled");
    }

    private static String stop(final String side, final String terms) {
        return order(51011, side, "\"quantity\":2," + terms).text("order_id");
    }

    private static void amend(final String orderId, final String terms) {
        final RestClient.Response response = rest.as(51011).put("/api/v1/orders/" + orderId, "{" + terms + "}");
        assertThat(response.status()).as("%s", response.json()).isEqualTo(200);
    }

    /** Makes trades of every kind while a listener subscribes and unsubscribes. Returns the id of the last order. */
    private static long trade(final FollowedAccounts accounts) {
        try (RandomTrading trading = RandomTrading.begin(rest, SANDBOX.firstAccount(), 11)) {
            for (int i = 0; i < 12; i++) {
                trading.awaitOrders(25);
                order(51001 + i % 2, "buy", "\"type\":\"stop\",\"quantity\":1,\"stop_price\":" + (96 + i % 9));
                order(51001, "sell", "\"type\":\"limit\",\"quantity\":3,\"price\":104");
                order(
                        51001,
                        "buy",
                        "\"type\":\"limit\",\"quantity\":5,\"price\":104,"
                                + "\"self_trade_prevention\":\"decrement_and_cancel\"");
                order(
                        51002,
                        "buy",
                        "\"type\":\"limit\",\"quantity\":1,\"price\":90,\"time_in_force\":\"GTD\"," + "\"expire_time\":"
                                + (System.currentTimeMillis() + 1_500));
                try (FollowedAccounts.Told visitor = accounts.follow(Set.of(51003L), 0)) {
                    await().until(() -> !visitor.changes().isEmpty());
                }
            }
            trading.end();
        }
        // Wait for the GTD orders to expire, so that the order below causes the last event.
        await().until(() -> rest.as(51002)
                .get("/api/v1/orders?status=open")
                .json()
                .findValuesAsText("expire_time")
                .isEmpty());
        return order(51002, "buy", "\"type\":\"limit\",\"quantity\":1,\"price\":91")
                .json()
                .path("order_id")
                .asLong();
    }

    private static RestClient.Response order(final long account, final String side, final String terms) {
        return rest.as(account)
                .post("/api/v1/orders", "{\"symbol\":\"DEC51/USD\",\"side\":\"" + side + "\"," + terms + "}");
    }

    private static Set<Execution.Kind> kinds(final List<AccountChange> changes) {
        final Set<Execution.Kind> kinds = EnumSet.noneOf(Execution.Kind.class);
        for (final AccountChange change : changes) {
            if (change instanceof Execution execution) {
                kinds.add(execution.kind());
            }
        }
        return kinds;
    }
}
