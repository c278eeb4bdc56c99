package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.stream.Stream;

/**
 * Models the commands for all markets, and the effect of a general halt on other commands.
 */
final class ModelGeneralHalt {
    private final ModelExchange exchange;
    private final ModelState state;

    ModelGeneralHalt(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    void onSetAll(final InstrumentStatus status, final long duration, final String reason) {
        final List<ModelInstrument> listed = state.instruments.values().stream()
                .filter(i -> i.listing == ListingState.LISTED)
                .toList();
        if (status == InstrumentStatus.HALTED) {
            listed.forEach(i -> halt(i, duration, reason));
            return;
        }
        final boolean resumes = status == InstrumentStatus.OPEN;
        final boolean isInProgress = isInProgress();
        final List<ModelInstrument> restored = listed.stream()
                .filter(i -> resumes ? i.statusAfterHalt != null : i.statusAfterHalt == InstrumentStatus.HALTED)
                .toList();
        final List<ModelInstrument> spared = listed.stream()
                .filter(i ->
                        resumes && isInProgress || i.keepsStatus && (resumes || i.status == InstrumentStatus.HALTED))
                .toList();
        final List<ModelInstrument> able = listed.stream()
                .filter(i -> restored.contains(i) || spared.contains(i) || exchange.markets.mayBecome(i, status))
                .toList();
        Rejected.when(able.isEmpty() && !listed.isEmpty(), RejectReason.BOOK_CROSSED);
        for (final ModelInstrument instrument : able) {
            if (restored.contains(instrument)) {
                restore(instrument, reason);
            } else if (spared.contains(instrument)) {
                instrument.keepsStatus = true;
            } else {
                exchange.markets.set(instrument, status, duration, reason);
            }
        }
        exchange.outcome.leaves = listed.stream()
                .filter(i -> resumes && i.status != InstrumentStatus.OPEN)
                .count();
    }

    void onHaltOne(final ModelInstrument instrument, final long duration, final String reason) {
        if (duration != 0) {
            setOrDefer(instrument, InstrumentStatus.HALTED, duration, reason);
            return;
        }
        final boolean isInProgress = isInProgress();
        exchange.markets.set(instrument, InstrumentStatus.HALTED, 0, reason);
        instrument.keepsStatus = isInProgress;
    }

    boolean isInProgress() {
        return halted().findAny().isPresent();
    }

    void setOrDefer(
            final ModelInstrument instrument, final InstrumentStatus status, final long duration, final String reason) {
        if (!isInProgress()) {
            exchange.markets.set(instrument, status, duration, reason);
            return;
        }
        final long remaining = halted().anyMatch(i -> i.until == 0)
                ? 0
                : halted().mapToLong(i -> i.until - state.time).max().orElseThrow();
        suspend(instrument, status, duration, remaining, reason);
    }

    void restore(final ModelInstrument instrument, final String reason) {
        exchange.markets.set(instrument, instrument.statusAfterHalt, instrument.durationAfterHalt, reason);
        instrument.keepsStatus = true;
    }

    private void halt(final ModelInstrument instrument, final long duration, final String reason) {
        final long remaining = instrument.until == 0 ? 0 : instrument.until - state.time;
        if (instrument.statusAfterHalt == null && instrument.status == InstrumentStatus.HALTED && remaining == 0) {
            instrument.keepsStatus = true;
        } else if (instrument.statusAfterHalt == null) {
            suspend(instrument, instrument.status, remaining, duration, reason);
        } else if (remaining != duration) {
            suspend(instrument, instrument.statusAfterHalt, instrument.durationAfterHalt, duration, reason);
        }
    }

    private void suspend(
            final ModelInstrument instrument,
            final InstrumentStatus laterStatus,
            final long laterDuration,
            final long duration,
            final String reason) {
        exchange.markets.set(instrument, InstrumentStatus.HALTED, duration, reason);
        instrument.statusAfterHalt = laterStatus;
        instrument.durationAfterHalt = laterDuration;
    }

    private Stream<ModelInstrument> halted() {
        return state.instruments.values().stream()
                .filter(i -> i.statusAfterHalt != null && (i.until == 0 || i.until > state.time));
    }
}
