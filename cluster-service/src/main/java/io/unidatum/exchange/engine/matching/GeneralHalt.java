package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.Deadlines;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.Lifecycle;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;

/**
 * Halts all markets, and later restores each market's status with its remaining duration. Each instrument stores that
 * status in its {@link Lifecycle}, and has the end of the halt as its deadline. The general halt lasts for as long as
 * any instrument is part of it.
 */
public final class GeneralHalt {
    private static final long NONE = 0;

    private final ExchangeState state;
    private final MarketStatus market;

    public GeneralHalt(final ExchangeState state, final MarketStatus market) {
        this.state = state;
        this.market = market;
    }

    /** Begins a general halt, or gives the present one a new end. A duration of 0 means until it is ended. */
    public void begin(final long durationNs, final FixedText reason) {
        final long end = durationNs == 0 ? Deadlines.NEVER : state.time() + durationNs;
        for (final Instrument instrument : listed()) {
            final Lifecycle lifecycle = instrument.lifecycle;
            final long deadline = state.deadlines.instruments.time(instrument);
            if (lifecycle.isInGeneralHalt()) {
                if (deadline != end) {
                    suspend(
                            instrument,
                            lifecycle.statusAfterHalt(),
                            lifecycle.durationAfterHaltNs(),
                            end,
                            reason,
                            true);
                }
            } else if (instrument.status() == InstrumentStatus.HALTED && deadline == Deadlines.NEVER) {
                lifecycle.keepStatus();
            } else {
                suspend(instrument, instrument.status(), timeUntil(deadline), end, reason, true);
            }
        }
    }

    /**
     * Gives all listed markets a status other than HALTED. During a general halt, OPEN stands for each market's earlier
     * status, and no status reopens a market that was halted before.
     *
     * @return NONE, unless all markets refuse the status.
     */
    public RejectReason end(final InstrumentStatus status, final long durationNs, final FixedText reason) {
        final boolean resumes = status == InstrumentStatus.OPEN;
        final boolean wasHalted = isInProgress();
        final List<Instrument> listed = listed();
        int refusals = 0;
        for (final Instrument instrument : listed) {
            final Lifecycle lifecycle = instrument.lifecycle;
            final boolean isSpared = resumes
                    ? wasHalted || lifecycle.keepsStatus()
                    : lifecycle.keepsStatus() && instrument.status() == InstrumentStatus.HALTED;
            if (lifecycle.isInGeneralHalt() && (resumes || lifecycle.statusAfterHalt() == InstrumentStatus.HALTED)) {
                restore(instrument, reason, true);
            } else if (isSpared) {
                lifecycle.keepStatus();
            } else if (MarketStatus.check(instrument, status) == RejectReason.NONE) {
                market.set(instrument, status, durationNs, reason);
            } else {
                refusals++;
            }
        }
        return refusals == 0 || refusals < listed.size() ? RejectReason.NONE : RejectReason.BOOK_CROSSED;
    }

    /** Halts one market. During a general halt, a timed halt of the market begins when the general halt ends. */
    public void halt(final Instrument instrument, final long durationNs, final FixedText reason) {
        if (durationNs != 0) {
            setOrDefer(instrument, InstrumentStatus.HALTED, durationNs, reason, true);
            return;
        }
        final boolean isGeneral = isInProgress();
        market.set(instrument, InstrumentStatus.HALTED, 0, reason);
        if (isGeneral) {
            instrument.lifecycle.keepStatus();
        }
    }

    boolean isInProgress() {
        return endTime() != NONE;
    }

    /** The number of listed markets that are not open. */
    public long countNotOpen() {
        return listed().stream()
                .filter(each -> each.status() != InstrumentStatus.OPEN)
                .count();
    }

    /** Gives an instrument a status now, or at the end of the general halt if there is one. */
    void setOrDefer(
            final Instrument instrument,
            final InstrumentStatus status,
            final long durationNs,
            final FixedText reason,
            final boolean byCommand) {
        final long end = endTime();
        if (end == NONE) {
            market.change(instrument, status, durationNs, reason, byCommand);
        } else {
            suspend(instrument, status, durationNs, end, reason, byCommand);
        }
    }

    /** Ends an expired status. A market that was open before a general halt reopens as after any timed halt. */
    void onDue(final Instrument instrument) {
        final Lifecycle lifecycle = instrument.lifecycle;
        if (lifecycle.isInGeneralHalt()
                && lifecycle.statusAfterHalt() != InstrumentStatus.OPEN
                && !instrument.isClosedByPurge()) {
            restore(instrument, MarketStatus.HALT_IS_OVER, false);
        } else {
            market.onDue(instrument);
        }
    }

    private void suspend(
            final Instrument instrument,
            final InstrumentStatus laterStatus,
            final long laterDurationNs,
            final long end,
            final FixedText reason,
            final boolean byCommand) {
        market.change(instrument, InstrumentStatus.HALTED, timeUntil(end), reason, byCommand);
        instrument.lifecycle.afterHalt(laterStatus, laterDurationNs);
    }

    private void restore(final Instrument instrument, final FixedText reason, final boolean byCommand) {
        final Lifecycle lifecycle = instrument.lifecycle;
        market.change(instrument, lifecycle.statusAfterHalt(), lifecycle.durationAfterHaltNs(), reason, byCommand);
        lifecycle.keepStatus();
    }

    /** The cluster time at which the general halt ends, which may be NEVER; NONE if there is none, or it ends now. */
    private long endTime() {
        long end = NONE;
        for (final Instrument instrument : state.instruments.sorted()) {
            if (instrument.lifecycle.isInGeneralHalt()) {
                end = Math.max(end, state.deadlines.instruments.time(instrument));
            }
        }
        return end > state.time() ? end : NONE;
    }

    /** Deadlines that are due have fired before any command, so only a status without an end has a duration of 0. */
    private long timeUntil(final long deadline) {
        return deadline == Deadlines.NEVER ? 0 : deadline - state.time();
    }

    private List<Instrument> listed() {
        return state.instruments.sorted().stream()
                .filter(each -> each.lifecycle.isListed())
                .toList();
    }
}
