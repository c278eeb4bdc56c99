package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.MakerProtection;
import io.unidatum.exchange.sbe.snapshot.MakerFillStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MakerFillStateEncoder;
import io.unidatum.exchange.sbe.snapshot.MakerProtectionStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MakerProtectionStateEncoder;
import java.util.List;
import java.util.Objects;

/** Writes and restores market-maker protection, including the fills in the current window. */
final class MakerSnapshot {
    private final MakerProtectionStateEncoder termsEncoder = new MakerProtectionStateEncoder();
    private final MakerFillStateEncoder fillEncoder = new MakerFillStateEncoder();
    private final ExchangeState state;

    MakerSnapshot(final ExchangeState state) {
        this.state = state;
    }

    void write(final SnapshotOutput output, final List<AccountPosition> positions) {
        final List<MakerProtection> protections = positions.stream()
                .map(AccountPosition::protection)
                .filter(Objects::nonNull)
                .toList();
        protections.forEach(protection -> writeTerms(output, protection));
        protections.forEach(protection -> writeFills(output, protection, state.time()));
    }

    void writeTerms(final SnapshotOutput output, final MakerProtection protection) {
        termsEncoder
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .account(state.accounts.id(protection.account))
                .quantity(protection.quantity)
                .windowNs(protection.windowNs)
                .freezeNs(protection.freezeNs)
                .frozenUntil(protection.frozenUntil())
                .instrumentId(protection.instrument.id);
        output.emit(MakerProtectionStateEncoder.BLOCK_LENGTH);
    }

    void read(final MakerProtectionStateDecoder terms) {
        SnapshotReader.check(terms.windowNs() > 0, "a maker's protection has no window");
        final AccountPosition position = position(terms.account(), terms.instrumentId());
        position.protection(new MakerProtection(
                position.account, position.instrument, terms.quantity(), terms.windowNs(), terms.freezeNs()));
        position.protection().frozenUntil(terms.frozenUntil());
        state.positions.recount(position);
    }

    void read(final MakerFillStateDecoder fill) {
        final MakerProtection protection =
                position(fill.account(), fill.instrumentId()).protection();
        SnapshotReader.check(protection != null, "fills are counted for a maker without protection");
        protection.add(fill.slot(), fill.quantity());
    }

    void writeFills(final SnapshotOutput output, final MakerProtection protection, final long time) {
        final long present = protection.slot(time);
        for (long slot = present - MakerProtection.SLOTS; slot <= present; slot++) {
            final long filled = protection.sum(slot, slot);
            if (filled != 0) {
                fillEncoder
                        .wrapAndApplyHeader(output.buffer(), 0, output.header())
                        .account(state.accounts.id(protection.account))
                        .slot(slot)
                        .quantity(filled)
                        .instrumentId(protection.instrument.id);
                output.emit(MakerFillStateEncoder.BLOCK_LENGTH);
            }
        }
    }

    private AccountPosition position(final long accountId, final long instrumentId) {
        final int account = state.accounts.get(accountId);
        final Instrument instrument = state.instruments.get(instrumentId);
        SnapshotReader.check(
                account != NO_ACCOUNT && instrument != null, "a protection refers to an unknown account or instrument");
        return state.positions.obtain(account, instrument);
    }
}
