package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.ProtectionEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.rules.OmittedSettings;
import io.unidatum.exchange.engine.rules.RiskRules;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.accounts.RiskLimits;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetAccountLimitsDecoder;

/** Handles SetAccountLimits, which sets an account's default or per-instrument risk limits. */
public final class SetAccountLimitsHandler implements CommandHandler {
    private final SetAccountLimitsDecoder decoder = new SetAccountLimitsDecoder();
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final OmittedSettings omitted;
    private final RiskRules rules;
    private final ProtectionEvents events;

    public SetAccountLimitsHandler(final ExchangeState state, final ProtectionEvents events) {
        this.state = state;
        this.omitted = new OmittedSettings(state);
        this.rules = new RiskRules(state);
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = state.accounts.customerOf(command);
        if (account == NO_ACCOUNT) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        final RejectReason refusal = state.accounts.isSubAccount(account)
                ? checkMaster(state.accounts.master(account), command)
                : RejectReason.NONE;
        if (refusal != RejectReason.NONE) {
            return refusal;
        }
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        if (instrument == null && decoder.instrumentId() != 0) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        final RiskLimits present = rules.inForce(account, instrument);
        final long quantity = omitted.orPresent(
                decoder.maxOrderQuantity(),
                SetAccountLimitsDecoder.maxOrderQuantityNullValue(),
                present.maxOrderQuantity());
        final long notional = omitted.orPresent(
                decoder.maxOrderNotional(),
                SetAccountLimitsDecoder.maxOrderNotionalNullValue(),
                present.maxOrderNotional());
        final long position = omitted.orPresent(
                decoder.maxPosition(), SetAccountLimitsDecoder.maxPositionNullValue(), present.maxPosition());
        if (quantity < 0 || notional < 0 || position < 0) {
            return RejectReason.INVALID_LIMIT;
        }
        reasonText.read(decoder.buffer(), decoder.offset() + SetAccountLimitsDecoder.reasonEncodingOffset());
        if (!reasonText.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        final RiskLimits limits = RiskLimits.of(quantity, notional, position);
        final boolean needsRoom = instrument != null && limits != null && command.role() != Role.OPERATOR;
        final RejectReason room = needsRoom ? state.capacity.checkPosition(account, instrument) : RejectReason.NONE;
        if (room != RejectReason.NONE) {
            return room;
        }
        rules.set(account, instrument, limits);
        events.limitsChanged(account, decoder.instrumentId(), limits, reasonText);
        return RejectReason.NONE;
    }

    /**
     * Checks that a change to a sub-account's limits comes from a master that may make it. An operator sets these
     * limits only to repeat a master's change that a restore has lost.
     */
    private RejectReason checkMaster(final int master, final Command command) {
        if (command.role() != Role.GATEWAY) {
            return state.letsOperatorsLimitSubAccounts() ? RejectReason.NONE : RejectReason.MASTER_ACCOUNT_ONLY;
        }
        if (state.accounts.isBlockedItself(master)) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        return state.spendingLimits.isLimited(master, command.actor())
                ? RejectReason.SPENDING_LIMIT
                : RejectReason.NONE;
    }
}
