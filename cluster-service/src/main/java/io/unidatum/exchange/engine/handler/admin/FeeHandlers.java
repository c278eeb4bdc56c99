package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AdminEvents;
import io.unidatum.exchange.engine.events.FirmEvents;
import io.unidatum.exchange.engine.matching.FirmVolumes;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.FirmVolume;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetFeeTierDecoder;
import io.unidatum.exchange.sbe.order.SetMarketFeesDecoder;
import io.unidatum.exchange.sbe.order.SetVolumeTierDecoder;
import java.util.stream.IntStream;

/** Handles the commands that change the fee schedule. Open orders keep the rates that they were accepted with. */
public final class FeeHandlers {
    private final SetFeeTierDecoder tier = new SetFeeTierDecoder();
    private final SetVolumeTierDecoder volume = new SetVolumeTierDecoder();
    private final SetMarketFeesDecoder market = new SetMarketFeesDecoder();
    private final ExchangeState state;
    private final AdminEvents adminEvents;
    private final FirmEvents events;

    public FeeHandlers(final ExchangeState state, final AdminEvents adminEvents, final FirmEvents events) {
        this.state = state;
        this.adminEvents = adminEvents;
        this.events = events;
    }

    static boolean areValid(final ExchangeState state, final int makerRate, final int takerRate) {
        return makerRate >= (state.allowsRebates() ? -EngineLimits.MAX_FEE_RATE : 0)
                && takerRate >= 0
                && Math.max(makerRate, takerRate) <= EngineLimits.MAX_FEE_RATE;
    }

    public RejectReason setFeeTier(final Command command, final Outcome outcome) {
        tier.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        if (tier.feeTier() == FeeSchedule.NONE) {
            return RejectReason.MALFORMED;
        }
        if (!areValid(state, tier.makerRate(), tier.takerRate())) {
            return RejectReason.INVALID_RATE;
        }

        state.fees.set(tier.feeTier(), new FeeSchedule.Rates(tier.makerRate(), tier.takerRate()));
        adminEvents.feeTierChanged(tier.feeTier(), tier.makerRate(), tier.takerRate());
        return RejectReason.NONE;
    }

    public RejectReason setVolumeTier(final Command command, final Outcome outcome) {
        volume.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        if (!state.fees.exists(volume.feeTier())) {
            return RejectReason.UNKNOWN_FEE_TIER;
        }
        if (state.assets.get(volume.assetId()) == null) {
            return RejectReason.UNKNOWN_ASSET;
        }
        if (volume.minVolume() < 0) {
            return RejectReason.INVALID_AMOUNT;
        }
        if (volume.assetId() != state.fees.volumeAsset()) {
            if (IntStream.range(0, FeeSchedule.NONE)
                    .anyMatch(other -> other != volume.feeTier() && state.fees.minVolume(other) != 0)) {
                return RejectReason.INVALID_LIMIT;
            }
            for (final FirmVolume firm : FirmVolumes.all(state)) {
                state.barrier.preserveAccount(firm.master);
                firm.clear();
            }
        }

        state.fees.setMinVolume(volume.feeTier(), volume.assetId(), volume.minVolume());
        events.volumeTierChanged(volume.feeTier(), volume.assetId(), volume.minVolume());
        return RejectReason.NONE;
    }

    public RejectReason setMarketFees(final Command command, final Outcome outcome) {
        market.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        if (state.instruments.get(market.instrumentId()) == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!state.fees.exists(market.feeTier())) {
            return RejectReason.UNKNOWN_FEE_TIER;
        }
        final boolean enabled = market.enabled() == BooleanType.TRUE;
        if (!enabled && market.enabled() != BooleanType.FALSE) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        if (enabled && !areValid(state, market.makerRate(), market.takerRate())) {
            return RejectReason.INVALID_RATE;
        }

        final FeeSchedule.Rates rates = enabled ? new FeeSchedule.Rates(market.makerRate(), market.takerRate()) : null;
        state.fees.setOwn(market.instrumentId(), market.feeTier(), rates);
        events.marketFeesChanged(market.instrumentId(), market.feeTier(), rates);
        return RejectReason.NONE;
    }
}
