package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.function.Predicate;

/** Models CancelOrder, MassCancel and KillSwitch. */
final class ModelCancels {
    private final ModelExchange exchange;
    private final ModelState state;
    private final ModelOrderRules rules;

    ModelCancels(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
        rules = exchange.rules;
    }

    void onCancel(final ModelCommand command) {
        final CancelOrderDecoder d = command.read(new CancelOrderDecoder());
        final ModelAccount account = rules.account(command.account);
        final ModelOrder order = state.findOpen(account, d.orderId(), d.clientOrderId());
        Rejected.when(order == null, RejectReason.UNKNOWN_ORDER);
        Rejected.when(d.orderId() == 0 && command.spares(order, state), RejectReason.EXPIRED_COMMAND);
        exchange.outcome.about(order);
        exchange.matching.cancel(order, command.role == Role.OPERATOR ? CancelReason.OPERATOR : CancelReason.USER);
    }

    void onMassCancel(final ModelCommand command) {
        final MassCancelDecoder d = command.read(new MassCancelDecoder());
        final boolean operator = command.role == Role.OPERATOR;
        final boolean firm = command.templateId == FirmMassCancelDecoder.TEMPLATE_ID;
        final boolean everybody = operator && !firm && command.account == 0;
        final ModelAccount account = everybody ? null : rules.account(command.account);
        if (d.instrumentId() != 0) {
            rules.instrument(d.instrumentId());
        }
        final Side side = d.side();
        Rejected.when(side == Side.SBE_UNKNOWN, RejectReason.UNKNOWN_ENUM_VALUE);
        final Predicate<ModelOrder> fits = o -> (d.instrumentId() == 0 || o.instrument.id == d.instrumentId())
                && (side == Side.NULL_VAL || o.side == side);
        final List<ModelOrder> fitting = state.orders(fits).toList();
        if (everybody && exchange.purges.needsPurge(fitting.size())) {
            exchange.purges.cover(fitting, side);
            exchange.outcome.leaves = fitting.size();
            return;
        }
        final CancelReason reason = operator ? CancelReason.OPERATOR : CancelReason.MASS_CANCEL;
        final Predicate<ModelOrder> spared = o -> command.spares(o, state);
        final Predicate<ModelOrder> hit = fits.and(spared.negate());
        exchange.outcome.leaves = state.accounts.values().stream()
                .filter(each -> each == account || firm && each.master == account)
                .flatMap(each -> state.orders(o -> o.account == each)
                        .dropWhile(fits.and(spared).negate())
                        .limit(100))
                .filter(fits)
                .count();
        cancelAll(hit.and(o -> everybody || o.account == account), reason);
        if (firm) {
            exchange.firms.subAccounts(account).forEach(sub -> cancelAll(hit.and(o -> o.account == sub), reason));
        }
    }

    void onKillSwitch(final ModelCommand command) {
        final KillSwitchDecoder d = command.read(new KillSwitchDecoder());
        final ModelAccount account = rules.customer(command.account);
        Rejected.when(!command.isPrintable(KillSwitchDecoder.reasonEncodingOffset(), 64), RejectReason.INVALID_NAME);
        final boolean isRepeated = account.blocked && command.role != Role.OPERATOR;
        account.blocked = true;
        if (!isRepeated) {
            exchange.adminEvents.account(account, d.reason());
        }
        onBlocked(account);
    }

    void onBlocked(final ModelAccount account) {
        cancelAll(o -> o.account == account, CancelReason.KILL_SWITCH);
        exchange.firms.subAccounts(account).forEach(sub -> cancelAll(o -> o.account == sub, CancelReason.KILL_SWITCH));
    }

    /** Cancels the matching orders in id order. An OCO leg may be cancelled earlier, together with its partner. */
    void cancelAll(final Predicate<ModelOrder> condition, final CancelReason reason) {
        while (state.orders(condition).findFirst().isPresent()) {
            exchange.matching.cancel(state.orders(condition).findFirst().get(), reason);
        }
    }
}
