package io.unidatum.exchange.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.FrameEvents;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import io.unidatum.exchange.sbe.event.OrderCancelledDecoder;
import io.unidatum.exchange.sbe.order.AdjustBalanceDecoder;
import io.unidatum.exchange.sbe.order.DepositDecoder;
import io.unidatum.exchange.sbe.order.EndWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.SetInstrumentStatusDecoder;
import io.unidatum.exchange.sbe.order.SetMarketFeesDecoder;
import io.unidatum.exchange.testing.Slow;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Checks that the random histories used to test journal readers cover every kind of event. */
@Slow
class RandomHistoryTest {
    private static final int COMMANDS = 12_000;

    private final Set<Integer> templates = new TreeSet<>();
    private final Set<CancelReason> reasons = EnumSet.noneOf(CancelReason.class);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FrameEvents events = new FrameEvents();
    private final JournalSink journal =
            (buffer, offset, length, first, count, hash, position) -> onFrame(buffer, offset, length);

    @Test
    void shouldCoverEveryCommandEventAndCancelReason() {
        final RandomHistory history = new RandomHistory(1, 3, journal);
        history.run(COMMANDS);
        final RandomHistory withLists = new RandomHistory(1, EncodingVersions.LISTS_AND_LIMITS, journal);
        withLists.run(COMMANDS);
        final RandomHistory withFirms = new RandomHistory(1, EncodingVersions.LASTING_STOPS, journal);
        withFirms.run(COMMANDS);
        final RandomHistory withLifecycles = new RandomHistory(1, EncodingVersions.LIFECYCLES, journal);
        withLifecycles.run(COMMANDS);
        final RandomHistory restored = new RandomHistory(1, EncodingVersions.SAFEGUARDS, journal);
        restored.run(COMMANDS / 10);
        restored.machine().onRestoredWithLoss(restored.now());

        assertThat(accepted(history))
                .contains("LIMIT", "ICEBERG", "IOC", "FOK", "MARKET", "MARKET_QUOTE", "OCO")
                .contains("STOP", "STOP_LIMIT", "TAKE_PROFIT", "TAKE_PROFIT_LIMIT", "TRAILING_STOP")
                .contains("CANCEL", "AMEND", "MASS_CANCEL", "MASS_QUOTE", "kill switch", "CONNECTION", "DEAD_MAN")
                .contains("RULES", "LIMITS", "deposit", "adjust", "STATE_HASH")
                .contains("WITHDRAWAL_RULES", "WITHDRAW", "withdrawal COMPLETED", "withdrawal FAILED")
                .contains("status OPEN", "status HALTED", "status POST_ONLY", "status CANCEL_ONLY", "status AUCTION");
        assertThat(accepted(withLists)).contains("list OCO", "list OTO", "list BRACKET", "SPENDING");
        assertThat(accepted(withFirms)).contains("market fees", "PROTECTION", "TRANSFER");
        assertThat(accepted(withLifecycles)).contains("LISTING", "TERMS", "ASSET", "MOVE", "CLOSE");
        assertThat(templates)
                .contains(10, 11, 12, 13, 14, 17, 18, 19, 20, 21, 22, 23, 24, 29, 30, 31, 32, 33)
                .contains(40, 41, 42, 43, 44, 46, 47, 48, 49, 50)
                .contains(60, 61, 62, 63, 64)
                .contains(70, 71, 72);
        assertThat(EnumSet.complementOf(EnumSet.copyOf(reasons)))
                .containsOnly(CancelReason.SBE_UNKNOWN, CancelReason.NULL_VAL);
    }

    private Set<String> accepted(final RandomHistory history) {
        final Set<String> names = new TreeSet<>();
        history.accepted().forEach(command -> names.add(nameOf(command)));
        return names;
    }

    /** Names a command after its kind of step, or more precisely if that kind has several variants. */
    private String nameOf(final RandomHistory.Accepted command) {
        final DirectBuffer buffer = new UnsafeBuffer(command.message());
        return switch (header.wrap(buffer, 0).templateId()) {
            case KillSwitchDecoder.TEMPLATE_ID -> "kill switch";
            case DepositDecoder.TEMPLATE_ID -> "deposit";
            case AdjustBalanceDecoder.TEMPLATE_ID -> "adjust";
            case SetMarketFeesDecoder.TEMPLATE_ID -> "market fees";
            case EndWithdrawalDecoder.TEMPLATE_ID ->
                "withdrawal "
                        + new EndWithdrawalDecoder()
                                .wrapAndApplyHeader(buffer, 0, header)
                                .state();
            case SetInstrumentStatusDecoder.TEMPLATE_ID ->
                "status "
                        + new SetInstrumentStatusDecoder()
                                .wrapAndApplyHeader(buffer, 0, header)
                                .status();
            case NewOrderListDecoder.TEMPLATE_ID ->
                "list "
                        + new NewOrderListDecoder()
                                .wrapAndApplyHeader(buffer, 0, header)
                                .listType();
            default -> command.kind().name();
        };
    }

    private void onFrame(final DirectBuffer buffer, final int offset, final int length) {
        final JournalFrameDecoder frame = new JournalFrameDecoder().wrapAndApplyHeader(buffer, offset, header);
        assertThat(events.wrap(frame, offset + length)).isNull();
        while (events.next()) {
            templates.add(events.header().templateId());
            if (events.header().templateId() == OrderCancelledDecoder.TEMPLATE_ID) {
                reasons.add(new OrderCancelledDecoder()
                        .wrapAndApplyHeader(events.buffer(), events.offset(), header)
                        .reason());
            }
        }
    }
}
