package io.unidatum.exchange.engine.handler.accounts;

import io.unidatum.exchange.engine.base.Ascii;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.SpendingEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.rules.OmittedSettings;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.ApiKeys;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetSpendingLimitDecoder;

/** Handles SetSpendingLimit, which sets an API key's limit in one asset or removes all of its limits. */
public final class SetSpendingLimitHandler implements CommandHandler {
    private final SetSpendingLimitDecoder decoder = new SetSpendingLimitDecoder();
    private final ExchangeState state;
    private final OmittedSettings omitted;
    private final SpendingEvents events;

    public SetSpendingLimitHandler(final ExchangeState state, final SpendingEvents events) {
        this.state = state;
        this.omitted = new OmittedSettings(state);
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final ApiKeys.ApiKey key = state.apiKeys.get(decoder.apiKeyId());
        if (key == null || key.account() != command.account()) {
            return RejectReason.UNKNOWN_API_KEY;
        }
        final int account = state.accounts.get(key.account());
        final long name =
                Ascii.word(decoder.buffer(), decoder.offset() + SetSpendingLimitDecoder.assetEncodingOffset());
        if (name == 0) {
            lift(account, key.id());
            return RejectReason.NONE;
        }
        final Asset asset = state.assets.named(name);
        return asset == null ? RejectReason.UNKNOWN_ASSET : set(account, key.id(), asset, command);
    }

    void lift(final int account, final long apiKeyId) {
        state.spendingLimits.lift(account, apiKeyId);
        events.limitChanged(account, apiKeyId, null);
    }

    private RejectReason set(final int account, final long apiKeyId, final Asset asset, final Command command) {
        final KeySpendingLimit present = state.spendingLimits.find(apiKeyId, asset);
        final SpendingPeriod period = omitted.orPresent(
                decoder.period(), SpendingPeriod.NULL_VAL, present == null ? SpendingPeriod.DAY : present.period());
        if (period == SpendingPeriod.NULL_VAL || period == SpendingPeriod.SBE_UNKNOWN) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        if (decoder.amount() < 0
                || present == null && state.spendingLimits.countOf(apiKeyId) == SpendingLimit.MAX_PER_KEY) {
            return RejectReason.INVALID_LIMIT;
        }
        final RejectReason room = present == null
                ? state.capacity.checkOne(Resource.SPENDING_LIMITS, account, command)
                : RejectReason.NONE;
        if (room != RejectReason.NONE) {
            return room;
        }
        final KeySpendingLimit spendingLimit =
                present == null ? state.spendingLimits.create(account, apiKeyId, asset) : present;
        spendingLimit.set(decoder.amount(), period, command.now());
        events.limitChanged(account, apiKeyId, spendingLimit);
        return RejectReason.NONE;
    }
}
