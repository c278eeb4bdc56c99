package io.unidatum.exchange.engine.handler.accounts;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.WithdrawalEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.rules.OmittedSettings;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.funds.WithdrawalRules;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetWithdrawalRulesDecoder;

/** Handles SetWithdrawalRules, which sets an asset's withdrawal fee and limits. Open withdrawals keep their fee. */
public final class SetWithdrawalRulesHandler implements CommandHandler {
    private final SetWithdrawalRulesDecoder decoder = new SetWithdrawalRulesDecoder();
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final OmittedSettings omitted;
    private final WithdrawalEvents events;

    public SetWithdrawalRulesHandler(final ExchangeState state, final WithdrawalEvents events) {
        this.state = state;
        this.omitted = new OmittedSettings(state);
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final Asset asset = state.assets.get(decoder.assetId());
        if (asset == null) {
            return RejectReason.UNKNOWN_ASSET;
        }
        final WithdrawalRules present = state.withdrawals.rules(asset);
        final long fee = omitted.orPresent(decoder.fee(), SetWithdrawalRulesDecoder.feeNullValue(), present.fee());
        final long minimum =
                omitted.orPresent(decoder.minimum(), SetWithdrawalRulesDecoder.minimumNullValue(), present.minimum());
        final long dailyLimit = omitted.orPresent(
                decoder.dailyLimit(), SetWithdrawalRulesDecoder.dailyLimitNullValue(), present.dailyLimit());
        final BooleanType enabled = omitted.orPresent(
                decoder.enabled(), BooleanType.NULL_VAL, present.enabled() ? BooleanType.TRUE : BooleanType.FALSE);
        if (enabled != BooleanType.TRUE && enabled != BooleanType.FALSE) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        if (fee < 0 || minimum < 0 || dailyLimit < 0) {
            return RejectReason.INVALID_LIMIT;
        }
        reasonText.read(decoder.buffer(), decoder.offset() + SetWithdrawalRulesDecoder.reasonEncodingOffset());
        if (!reasonText.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        final WithdrawalRules rules = new WithdrawalRules(fee, minimum, dailyLimit, enabled == BooleanType.TRUE);
        state.withdrawals.rules(asset, rules);
        events.rulesChanged(asset, rules, reasonText);
        return RejectReason.NONE;
    }
}
