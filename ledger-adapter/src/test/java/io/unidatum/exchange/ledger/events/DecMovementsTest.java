package io.unidatum.exchange.ledger.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.ledger.RandomExchange;
import io.unidatum.exchange.ledger.rows.JournalBatch;
import io.unidatum.exchange.ledger.rows.StartPoint;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.event.AssetCreatedDecoder;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fails if an event moves DEC without being reported, which would leave settlement's targets wrong. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DecMovementsTest {
    private final RandomExchange exchange = new RandomExchange(3, EncodingVersions.LAST);

    @BeforeAll
    void trade() {
        exchange.run(2_000);
    }

    /** Each asset plays DEC in turn, so that it is the base of some markets and the quote of others. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldAddUpToTheStateMachinesBalances(final int asset) {
        final Map<Long, Long> expected = new HashMap<>();
        for (final String balance : exchange.balances()) {
            final String[] fields = balance.split("\\|");
            if (Integer.parseInt(fields[1]) == asset) {
                expected.put(Long.valueOf(fields[0]), Long.parseLong(fields[2]) + Long.parseLong(fields[3]));
            }
        }

        final Sums sums = new Sums(asset);
        exchange.journal().framesPerPoll(Integer.MAX_VALUE);
        exchange.journal().open(JournalPoint.START, sums).poll();

        sums.byAccount.values().removeIf(sum -> sum == 0);
        assertThat(sums.byAccount).isNotEmpty().isEqualTo(expected);
    }

    private static final class Sums implements JournalHandler, DecListener {
        private final Map<Long, Long> byAccount = new HashMap<>();
        private final JournalBatch batch = new JournalBatch();
        private final EventTranslator translator;

        private Sums(final int asset) {
            translator = new EventTranslator(new StartPoint.Known(Map.of(), Map.of(), false, asset), this);
        }

        @Override
        public void onEvent(
                final long sequence,
                final long time,
                final int templateId,
                final DirectBuffer buffer,
                final int offset,
                final int blockLength,
                final int version) {
            if (templateId != AssetCreatedDecoder.TEMPLATE_ID) {
                translator.onEvent(batch, sequence, time, templateId, buffer, offset, blockLength, version);
            }
        }

        @Override
        public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
            batch.frameEnd(new JournalPoint(lastSequence, position, chainHash), 0);
        }

        @Override
        public void onTrade(final DecTrade trade) {
            byAccount.merge(trade.makerAccount(), trade.makerAmount(), Long::sum);
            byAccount.merge(trade.takerAccount(), trade.takerAmount(), Long::sum);
            byAccount.merge(ReservedAccounts.FEES, trade.feeAmount(), Long::sum);
        }

        @Override
        public void onBooking(final long sequence, final long account, final long amount) {
            byAccount.merge(account, amount, Long::sum);
        }
    }
}
