package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.order.SetMakerProtectionEncoder;
import io.unidatum.exchange.sbe.order.SetMarketFeesEncoder;
import io.unidatum.exchange.sbe.order.SetSubAccountEncoder;
import io.unidatum.exchange.sbe.order.SetVolumeTierEncoder;
import io.unidatum.exchange.sbe.order.TransferEncoder;
import java.util.List;

/** Encodes steps for sub-accounts, transfers, the fee schedule and market-maker protection. */
final class StepFirms {
    private final StepWriter writer;

    StepFirms(final StepWriter writer) {
        this.writer = writer;
    }

    byte[] message(final RandomStep step) {
        return switch (step.kind()) {
            case SUB_ACCOUNT -> subAccount(step);
            case TRANSFER -> transfer(step);
            case PROTECTION -> protection(step);
            default -> step.d() % 2 == 0 ? volumeTier(step) : marketFees(step);
        };
    }

    private byte[] subAccount(final RandomStep step) {
        final SetSubAccountEncoder e =
                new SetSubAccountEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, master(step));
        e.subAccount(step.a() % 2 == 0 ? 0 : member(step.c()))
                .name(List.of("desk", "Desk 2", "Günlük", "", "a\tb").get(step.c() % 5));
        return writer.message(e);
    }

    private byte[] transfer(final RandomStep step) {
        final TransferEncoder e = new TransferEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, master(step));
        e.fromAccount(member(step.a()))
                .toAccount(member(step.a() + 1 + step.c() % 9 / 8))
                .assetId(step.c() % 31 == 30 ? 9 : 1 + step.c() % 3)
                .amount(step.d() % 10 == 9 ? edge(step) : 1_000_000L * step.b());
        return writer.message(e);
    }

    private byte[] protection(final RandomStep step) {
        final SetMakerProtectionEncoder e =
                new SetMakerProtectionEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, writer.account(step));
        e.instrumentId(step.instrument())
                .quantity(step.a() % 20 == 19 ? edge(step) : StepOrders.lotOf(step.instrument()) * (step.a() % 30))
                .windowNs(step.b() % 20 == 19 ? edge(step) : 10_000_001L * step.b())
                .freezeNs(step.c() % 20 == 19 ? edge(step) : step.c() % 4 * EngineFixture.SECOND);
        return writer.message(e);
    }

    private byte[] volumeTier(final RandomStep step) {
        final SetVolumeTierEncoder e =
                new SetVolumeTierEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, 0);
        e.feeTier((short) (step.b() % 3))
                .assetId(step.c() % 3 == 0 ? step.c() % 4 : EngineFixture.USD)
                .minVolume(step.a() % 10 == 9 ? edge(step) : step.a() % 5 * 2_000_000_000L);
        return writer.message(e);
    }

    private byte[] marketFees(final RandomStep step) {
        final SetMarketFeesEncoder e =
                new SetMarketFeesEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, 0);
        e.instrumentId(step.instrument())
                .feeTier((short) (step.a() % 3))
                .makerRate(step.c() % 20 == 19 ? -100_001 : (step.b() - 300) * 9)
                .takerRate(step.c() * 5)
                .enabled(
                        step.a() % 20 == 19
                                ? BooleanType.NULL_VAL
                                : step.buy() || step.a() % 2 == 0 ? BooleanType.TRUE : BooleanType.FALSE);
        return writer.message(e);
    }

    /** Picks a master account, usually the first one, which has a sub-account from the start. */
    private long master(final RandomStep step) {
        return step.d() % 4 == 3 ? writer.account(step) : StepWriter.FIRST_ACCOUNT;
    }

    private static long member(final int number) {
        return number % 2 == 0 ? StepWriter.FIRST_ACCOUNT : ReservedAccounts.FIRST_SUB_ACCOUNT + number % 7 / 6;
    }

    private static long edge(final RandomStep step) {
        return StepOrders.EDGES.get(step.d() % StepOrders.EDGES.size());
    }
}
