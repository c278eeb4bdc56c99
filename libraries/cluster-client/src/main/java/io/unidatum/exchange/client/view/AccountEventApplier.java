package io.unidatum.exchange.client.view;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.event.AccountChangedDecoder;
import io.unidatum.exchange.sbe.event.AccountLimitsChangedDecoder;
import io.unidatum.exchange.sbe.event.ApiKeyChangedDecoder;
import io.unidatum.exchange.sbe.event.ConnectionChangedDecoder;
import io.unidatum.exchange.sbe.event.DeadManTimerSetDecoder;
import io.unidatum.exchange.sbe.event.FeeTierEarnedDecoder;
import io.unidatum.exchange.sbe.event.MakerProtectionChangedDecoder;
import io.unidatum.exchange.sbe.event.SpendingChangedDecoder;
import io.unidatum.exchange.sbe.event.SpendingLimitChangedDecoder;
import io.unidatum.exchange.sbe.event.SubAccountChangedDecoder;

/** Applies account events to the view: status, limits, API keys, connections and dead-man timers. */
final class AccountEventApplier {
    private final ViewChanges changes;

    AccountEventApplier(final ViewChanges changes) {
        this.changes = changes;
    }

    void onAccount(final AccountChangedDecoder account) {
        final AccountView view = changes.state.accountOf(account.account());
        final boolean bindsFirm = view.status() != account.status() || view.feeTier() != account.feeTier();
        view.terms(account.status(), account.feeTier(), account.maxOpenOrders(), account.maxOrdersPerSecond());
        changes.listener.onAccount(view);
        if (bindsFirm) {
            view.subAccounts().forEach(changes.listener::onAccount);
        }
    }

    void onSubAccount(final SubAccountChangedDecoder sub) {
        final AccountView view = changes.state.accountOf(sub.account());
        view.subAccountOf(changes.state.accountOf(sub.masterAccount()), sub.name());
        changes.listener.onSubAccount(view);
    }

    void onTierEarned(final FeeTierEarnedDecoder earned) {
        final AccountView master = changes.state.accountOf(earned.account());
        master.earnedTier(earned.feeTier());
        master.firm().forEach(changes.listener::onAccount);
    }

    void onProtection(final MakerProtectionChangedDecoder now) {
        final ProtectionView view = new ProtectionView(
                now.account(),
                (int) now.instrumentId(),
                now.quantity(),
                now.windowNs(),
                now.freezeNs(),
                now.frozenUntil());
        changes.state.accountOf(now.account()).protection(view);
        changes.listener.onProtection(view);
    }

    void onLimits(final AccountLimitsChangedDecoder limits) {
        final AccountView view = changes.state.accountOf(limits.account());
        view.limits(
                (int) limits.instrumentId(),
                new LimitsView(limits.maxOrderQuantity(), limits.maxOrderNotional(), limits.maxPosition()));
        changes.listener.onAccount(view);
    }

    void onDeadManTimer(final DeadManTimerSetDecoder deadManTimer) {
        final AccountView view = changes.state.accountOf(deadManTimer.account());
        // The event is the same as for a timer that is switched off, but that happens before its deadline.
        final boolean wasDue = view.deadManDeadline() != 0 && view.deadManDeadline() <= changes.time;
        view.deadManHasFired(wasDue && deadManTimer.deadline() == 0);
        view.deadManTimer(deadManTimer.deadline() == 0 ? 0 : deadManTimer.timeoutNs(), deadManTimer.deadline());
        view.deadManCoversFirm(deadManTimer.coversFirm() == BooleanType.TRUE);
        changes.listener.onDeadManTimer(view);
    }

    void onApiKey(final ApiKeyChangedDecoder apiKey) {
        final ApiKeyView view = new ApiKeyView(
                apiKey.apiKeyId(),
                apiKey.account(),
                (int) apiKey.generation(),
                apiKey.permissions().read(),
                apiKey.permissions().trade(),
                apiKey.permissions().withdraw(),
                apiKey.enabled() == BooleanType.TRUE,
                apiKey.expireTime() == ApiKeyChangedDecoder.expireTimeNullValue() ? 0 : apiKey.expireTime(),
                apiKey.networks());
        changes.state.apiKeys.put(view.apiKeyId(), view);
        changes.listener.onApiKey(view);
    }

    void onConnection(final ConnectionChangedDecoder connection) {
        final ConnectionView view = new ConnectionView(
                connection.account(),
                connection.connectionId(),
                connection.sessionId(),
                connection.gracePeriodNs(),
                connection.deadline(),
                connection.state(),
                changes.sequence);
        changes.state.accountOf(connection.account()).connection(view);
        changes.listener.onConnection(view);
    }

    void onSpendingLimit(final SpendingLimitChangedDecoder limit) {
        final AccountView owner = changes.state.accountOf(limit.account());
        if (limit.assetId() == 0) {
            changes.state.spending.remove(limit.apiKeyId());
            owner.openOrders().stream()
                    .filter(order -> order.chargedKey() == limit.apiKeyId())
                    .forEach(order -> order.chargedKey(0));
        }
    }

    void onSpending(final SpendingChangedDecoder now) {
        changes.state.put(
                now.apiKeyId(),
                new SpendingView(
                        now.assetId(), now.amount(), now.period(), now.spent(), now.reserved(), now.resetTime()));
    }
}
