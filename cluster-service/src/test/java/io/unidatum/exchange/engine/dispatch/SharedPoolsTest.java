package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.protocol.CommandRules.MAX_FIRM_WINDOW;
import static io.unidatum.exchange.sbe.order.RejectReason.OVERLOADED;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.ModelReplay;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.requests.Senders;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Checks that some firms cannot take from others what all of them share: the senders and the request store. */
class SharedPoolsTest {
    private static final int LARGE_FIRMS = 16;
    private static final long FIRST_FIRM = 2_000;
    private static final int SHARE = 1_024;
    private static final long IDLE_NS = 31 * SECOND;

    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;
    private final Senders senders = exchange.machine.state().senders;

    @Test
    void shouldNotCopyOtherFirmsSendersToOpenOrRefuseOne() {
        accept(open(MAKER, MAX_FIRM_WINDOW));
        for (int i = 0; i < 1_000; i++) {
            exchange.fund(FIRST_FIRM + i, "0", "0");
            accept(open(FIRST_FIRM + i, 1));
        }
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final int calls = 50;

        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < calls; i++) {
            open(MAKER, 1);
            open(TAKER, 1);
        }

        // This is enough for the test's messages and a new ring, but not for a list of the other senders as well.
        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / (2 * calls))
                .isLessThan(8_000);
    }

    @Test
    void shouldKeepRoomForOthersWhileSixteenFirmsHoldAllTheSendersThatTheyMay() {
        openForLargeFirms();

        assertThat(open(MAKER, 2 * SHARE).reason()).isEqualTo(OVERLOADED);
        accept(open(MAKER, SHARE));
        assertThat(open(MAKER, 1).reason()).isEqualTo(OVERLOADED);
        accept(open(0, CommandRules.MAX_GATEWAY_WINDOW));

        exchange.pass(IDLE_NS);
        accept(open(MAKER, SHARE));
        ModelReplay.assertAgrees(exchange);
    }

    @Test
    void shouldNotLetLargeFirmsEvictASenderUntilItIsAbandoned() {
        final long quiet = open(MAKER, SHARE).orderId();
        exchange.pass(IDLE_NS);

        openForLargeFirms();
        assertThat(senders.get(quiet)).isNotNull();

        exchange.pass(3_600 * SECOND);
        accept(open(TAKER, MAX_FIRM_WINDOW));
        assertThat(senders.get(quiet)).isNull();
        ModelReplay.assertAgrees(exchange);
    }

    @Test
    @Slow
    void shouldEvictAsTheModelDoesWhenThePoolIsFull() {
        final int firms = 450;
        for (int i = 0; i < firms; i++) {
            exchange.fund(FIRST_FIRM + i, "0", "0");
        }
        for (int i = 0; i < 3 * firms; i++) {
            open(FIRST_FIRM + i * 7 % firms, i % 31 == 0 ? MAX_FIRM_WINDOW / 2 : SHARE >> i % 5 / 4);
            exchange.now += i % 500 == 499 ? 3_590 * SECOND : SECOND / 14;
        }

        assertThat(senders.sorted().stream().mapToLong(sender -> sender.window).sum())
                .isBetween(250_000L, 393_216L);
        ModelReplay.assertAgrees(exchange);
    }

    @Test
    void shouldEvictByTheLastUseAndThenByEpoch() {
        final long[] epochs = new long[4];
        Arrays.setAll(epochs, i -> open(MAKER, MAX_FIRM_WINDOW / 4).orderId());
        exchange.pass(SECOND);
        senders.get(epochs[2]).lastUsed(exchange.now);
        senders.get(epochs[0]).lastUsed(exchange.now);
        exchange.pass(IDLE_NS);

        for (final int evicted : new int[] {1, 3, 0, 2}) {
            assertThat(senders.get(epochs[evicted])).isNotNull();
            accept(open(MAKER, MAX_FIRM_WINDOW / 4));
            assertThat(senders.get(epochs[evicted])).isNull();
        }
    }

    /** From version 14 on, the others are paced too; see {@link RequestPacingTest}. */
    @Test
    @Slow
    void shouldRememberManyRequestsOfOthersWhileOneFirmFloodsTheStoreWithCancels() {
        final MarketFixture unpaced = new MarketFixture(EncodingVersions.CUTOFFS);
        accept(unpaced.exchange.operate(c -> c.setCapacity(Capacity.NONE.with(Resource.REQUESTS, 1_280))));
        for (int i = 0; i < 1_700; i++) {
            assertThat(unpaced.exchange.cancel(MAKER, 1).reason()).isEqualTo(RejectReason.UNKNOWN_ORDER);
        }
        assertThat(unpaced.sell("1", "100").reason()).isEqualTo(OVERLOADED);

        for (int i = 0; i < 100; i++) {
            accept(unpaced.buy("1", "90"));
        }
        ModelReplay.assertAgrees(unpaced.exchange);
    }

    private void openForLargeFirms() {
        for (long firm = FIRST_FIRM; firm < FIRST_FIRM + LARGE_FIRMS; firm++) {
            exchange.fund(firm, "0", "0");
            open(firm, MAX_FIRM_WINDOW);
        }
    }

    private Response open(final long account, final int window) {
        return exchange.trade(account, c -> c.openSender(window));
    }
}
