package io.unidatum.exchange.benchmarks.book;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

@Slow
class PublicFlowTest {
    @Test
    void shouldAnswerTheNormalFlowWithThePublishedHash() throws NoSuchAlgorithmException {
        assertThat(hash(new PooledEngine(), PublicFlow.NORMAL.published())).isEqualTo(PublicFlow.NORMAL.hash());
    }

    @Test
    void shouldGetTheSameReportsFromExchangeCore() throws NoSuchAlgorithmException {
        final BookFlow flow = PublicFlow.FLASH_CRASH.generate(10_000, 1);

        assertThat(hash(new ExchangeCoreEngine(), flow)).isEqualTo(hash(new PooledEngine(), flow));
    }

    @Test
    void shouldGiveTheHarnessAnEmptyBookAndTheReportsOfEachBatch() {
        final long[] batch = new long[BookFlow.STRIDE * 100];
        final HarnessAdapter adapter = new HarnessAdapter(batch, 1);
        final long[] messages = {BookFlow.head(BookFlow.NEW_GTC, true, 0), 7, 100, 5, BookFlow.NEW_IOC, 8, 101, 2};
        System.arraycopy(messages, 0, batch, 0, messages.length);

        assertThat(adapter.bestPrice(true)).isEqualTo(Long.MAX_VALUE);
        assertThat(adapter.play(2)).isEqualTo(3);

        // The adapter's C code depends on this exact layout.
        assertThat(Arrays.copyOf(adapter.reports(), 12))
                .containsExactly(0x5_0000_0008L, 7, 100, 0, 0x2_0000_0010L, 8, 101, 0, 0x2_0000_0011L, 8, 100, 7);
        assertThat(adapter.bestPrice(true)).isEqualTo(100);
        assertThat(adapter.bestPrice(false)).isEqualTo(Long.MIN_VALUE);
        assertThat(adapter.quantityAt(true, 100)).isEqualTo(3);
        assertThat(adapter.quantityAt(false, 100)).isZero();
    }

    private static String hash(final BookEngine engine, final BookFlow flow) throws NoSuchAlgorithmException {
        final ReportLog log = new ReportLog();
        engine.run(flow, 0, flow.messages(), log);
        return log.sha256();
    }
}
