package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.SpaceState;
import io.unidatum.exchange.sbe.order.AcknowledgeJournalEncoder;
import io.unidatum.exchange.sbe.order.BalancesQueryEncoder;
import io.unidatum.exchange.sbe.order.ReportJournalSpaceEncoder;
import io.unidatum.exchange.sbe.order.SetConsumerEncoder;
import io.unidatum.exchange.sbe.order.SetRetentionEncoder;

/** Encodes steps for journal retention and balance queries. */
final class StepRetention {
    private static final int KINDS = 8;
    private static final long[] MARGINS = {0, EngineFixture.SECOND, 10 * EngineFixture.SECOND, 300 * EngineFixture.SECOND, -1};

    private final StepWriter writer;

    StepRetention(final StepWriter writer) {
        this.writer = writer;
    }

    static PrincipalKey keyOf(final RandomStep step) {
        return switch (step.a() % KINDS) {
            case 0, 1 -> EngineFixture.OPERATOR;
            case 2, 3, 4 -> EngineFixture.ADAPTER;
            case 5, 6 -> EngineFixture.NODE;
            default -> step.b() % 2 == 0 ? EngineFixture.GATEWAY : EngineFixture.ADAPTER;
        };
    }

    byte[] message(final RandomStep step) {
        return switch (step.a() % KINDS) {
            case 0 -> consumer(step);
            case 1 -> retention(step);
            case 2, 3, 4 -> acknowledge(step);
            case 5, 6 -> space(step);
            default -> balances(step);
        };
    }

    private byte[] consumer(final RandomStep step) {
        final SetConsumerEncoder e =
                new SetConsumerEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, 0);
        e.consumer(step.c() % 30 == 29 ? "No" : "c" + step.b() % 3)
                .enabled(step.d() % 4 == 3 ? BooleanType.FALSE : BooleanType.TRUE)
                .reason("test");
        return writer.message(e);
    }

    private byte[] retention(final RandomStep step) {
        final SetRetentionEncoder e =
                new SetRetentionEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, 0);
        e.marginNs(MARGINS[step.b() % MARGINS.length])
                .scarceMembers((short) (step.c() % 20 == 19 ? 0 : 1 + step.c() % 3))
                .reason("test");
        return writer.message(e);
    }

    private byte[] acknowledge(final RandomStep step) {
        final AcknowledgeJournalEncoder e =
                new AcknowledgeJournalEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, 0);
        final int behind = step.c() % 12 - 1;
        e.consumer("c" + step.b() % 3)
                .sequence(Math.max(0, writer.model.lastSequence() - behind))
                .position(Math.max(0, writer.model.journalPosition() - 160L * behind));
        return writer.message(e);
    }

    private byte[] space(final RandomStep step) {
        final ReportJournalSpaceEncoder e =
                new ReportJournalSpaceEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, 0);
        e.memberId((short) (step.c() % 20 == 19 ? 16 : step.c() % 3))
                .state(step.b() % 3 == 2 ? SpaceState.SCARCE : SpaceState.AMPLE)
                .freeBytes(1000L * step.d());
        return writer.message(e);
    }

    private byte[] balances(final RandomStep step) {
        final BalancesQueryEncoder e =
                new BalancesQueryEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, 0);
        e.cursor(step.c() % 3 == 2 ? writer.account(step) : 0);
        return writer.message(e);
    }
}
