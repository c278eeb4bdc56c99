package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.protocol.SessionIds;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.CloseAccountDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetAccountDecoder;
import io.unidatum.exchange.sbe.order.SetAccountLimitsDecoder;
import io.unidatum.exchange.sbe.order.SetConnectionDecoder;
import io.unidatum.exchange.sbe.order.SetDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerDecoder;
import java.util.ArrayList;
import java.util.List;

/** Models the account commands other than order entry. */
final class ModelAccounts {
    private static final int MAX_CONNECTIONS = 16;
    private static final long MAX_GRACE = 300 * ModelState.SECOND;

    private final ModelExchange exchange;
    private final ModelState state;
    private final ModelOrderRules rules;

    ModelAccounts(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
        rules = exchange.rules;
    }

    void onSetAccount(final ModelCommand command) {
        final SetAccountDecoder d = command.read(new SetAccountDecoder());
        final ModelAccount account = rules.customer(command.account);
        final AccountStatus status = state.setting(d.status(), account.status());
        final int tier = (int) state.setting(d.feeTier(), 255, account.feeTier);
        final long openOrders = state.setting(d.maxOpenOrders(), 0xffffffffL, account.maxOpenOrders);
        final long rate = state.setting(d.maxOrdersPerSecond(), 0xffffffffL, account.maxOrdersPerSecond);
        final boolean known =
                status == AccountStatus.ACTIVE || status == AccountStatus.BLOCKED || status == AccountStatus.CLOSED;
        Rejected.when(!known, RejectReason.UNKNOWN_ENUM_VALUE);
        Rejected.when(status == AccountStatus.CLOSED && !account.closed, RejectReason.ACCOUNT_NOT_CLOSED);
        Rejected.when(!state.feeTiers.containsKey(tier), RejectReason.UNKNOWN_FEE_TIER);
        Rejected.when(account.master != account && tier != 0, RejectReason.MASTER_ACCOUNT_ONLY);
        Rejected.when(openOrders > 100_000 || rate > Integer.MAX_VALUE, RejectReason.INVALID_LIMIT);
        checkReason(command, SetAccountDecoder.reasonEncodingOffset());

        account.feeTier = tier;
        account.maxOpenOrders = openOrders;
        account.maxOrdersPerSecond = rate;
        changeStatus(account, status, d.reason());
        exchange.firms.subAccounts(account).stream()
                .filter(sub -> sub.closed && d.status() == AccountStatus.ACTIVE)
                .forEach(sub -> changeStatus(sub, AccountStatus.ACTIVE, d.reason()));
        if (d.status() != AccountStatus.NULL_VAL && account.blocked && state.encodingVersion >= 14) {
            exchange.cancels.onBlocked(account);
        }
    }

    void onSetLimits(final ModelCommand command) {
        final SetAccountLimitsDecoder d = command.read(new SetAccountLimitsDecoder());
        final ModelAccount account = rules.customer(command.account);
        if (account.master != account && command.role != Role.GATEWAY) {
            Rejected.when(state.encodingVersion < 14, RejectReason.MASTER_ACCOUNT_ONLY);
        } else if (account.master != account) {
            Rejected.when(account.master.blocked, RejectReason.ACCOUNT_BLOCKED);
            Rejected.when(exchange.spending.keyOf(command.actor, account.master.id) != 0, RejectReason.SPENDING_LIMIT);
        }
        if (d.instrumentId() != 0) {
            rules.instrument(d.instrumentId());
        }
        final ModelLimits present = account.ownLimits.getOrDefault(d.instrumentId(), account.limits);
        final long quantity = state.setting(d.maxOrderQuantity(), Long.MIN_VALUE, present.quantity());
        final long notional = state.setting(d.maxOrderNotional(), Long.MIN_VALUE, present.notional());
        final long position = state.setting(d.maxPosition(), Long.MIN_VALUE, present.position());
        Rejected.when(quantity < 0 || notional < 0 || position < 0, RejectReason.INVALID_LIMIT);
        checkReason(command, SetAccountLimitsDecoder.reasonEncodingOffset());
        final ModelLimits limits = new ModelLimits(quantity, notional, position);
        if (d.instrumentId() == 0) {
            account.limits = limits;
        } else if (limits.equals(ModelLimits.NONE)) {
            account.ownLimits.remove(d.instrumentId());
        } else {
            if (command.role != Role.OPERATOR) {
                exchange.capacity.checkPosition(account, d.instrumentId());
            }
            account.ownLimits.put(d.instrumentId(), limits);
        }
        exchange.adminEvents.limits(account, d.instrumentId(), limits, d.reason());
    }

    void onClose(final ModelCommand command) {
        final ModelAccount master = rules.customer(command.account);
        Rejected.when(master.master != master, RejectReason.MASTER_ACCOUNT_ONLY);
        checkReason(command, CloseAccountDecoder.reasonEncodingOffset());
        final List<ModelAccount> firm = new ArrayList<>(List.of(master));
        firm.addAll(exchange.firms.subAccounts(master));
        firm.removeIf(account -> account.closed);
        Rejected.when(firm.stream().anyMatch(account -> account.blocked), RejectReason.ACCOUNT_BLOCKED);
        Rejected.when(
                state.orders.stream().anyMatch(o -> o.account.master == master)
                        || state.withdrawals.stream().anyMatch(w -> w.isOpen && w.account == master),
                RejectReason.ACCOUNT_IN_USE);
        firm.forEach(account -> changeStatus(
                account,
                AccountStatus.CLOSED,
                command.read(new CloseAccountDecoder()).reason()));
    }

    private void changeStatus(final ModelAccount account, final AccountStatus status, final String reason) {
        account.status(status);
        exchange.adminEvents.account(account, reason);
    }

    private static void checkReason(final ModelCommand command, final int offset) {
        Rejected.when(!command.isPrintable(offset, 64), RejectReason.INVALID_NAME);
    }

    void onSetDeadMan(final ModelCommand command) {
        final SetDeadManTimerDecoder d = command.read(new SetDeadManTimerDecoder());
        final ModelAccount account = rules.customer(command.account);
        final long timeout = d.timeoutNs();
        Rejected.when(
                timeout != 0 && (timeout < ModelState.SECOND || timeout > ModelState.DAY),
                RejectReason.INVALID_DURATION);
        account.deadManTimeout = timeout;
        account.deadManCoversFirm = timeout != 0 && command.templateId == SetFirmDeadManTimerDecoder.TEMPLATE_ID;
        account.deadManDeadline = timeout == 0 ? 0 : state.time + timeout;
        exchange.adminEvents.deadMan(account);
    }

    void deadManIsDue(final ModelAccount account) {
        account.deadManDeadline = 0;
        account.deadManTimeout = 0;
        final List<ModelAccount> others = account.deadManCoversFirm ? exchange.firms.subAccounts(account) : List.of();
        account.deadManCoversFirm = false;
        exchange.adminEvents.deadMan(account);
        exchange.cancels.cancelAll(o -> o.account == account, CancelReason.DEAD_MAN);
        others.forEach(sub -> exchange.cancels.cancelAll(o -> o.account == sub, CancelReason.DEAD_MAN));
    }

    void prolong(final long gap) {
        for (final ModelAccount account : state.accounts.values()) {
            if (account.deadManDeadline != 0) {
                account.deadManDeadline += gap;
                exchange.adminEvents.deadMan(account);
            }
        }
        for (final ModelAccount account : state.accounts.values()) {
            for (final ModelConnection connection : account.connections.values()) {
                if (connection.deadline != 0) {
                    lose(account, connection, connection.deadline + gap - state.time);
                }
            }
        }
    }

    void onSetConnection(final ModelCommand command) {
        final SetConnectionDecoder d = command.read(new SetConnectionDecoder());
        final ModelAccount account = rules.customer(command.account);
        final ConnectionState wanted = d.state();
        Rejected.when(
                wanted == ConnectionState.NULL_VAL || wanted == ConnectionState.SBE_UNKNOWN,
                RejectReason.UNKNOWN_ENUM_VALUE);
        Rejected.when(command.connectionId == 0, RejectReason.MALFORMED);
        final ModelConnection present = account.connections.get(command.connectionId);
        if (wanted == ConnectionState.OPEN) {
            Rejected.when(d.gracePeriodNs() < 0 || d.gracePeriodNs() > MAX_GRACE, RejectReason.INVALID_DURATION);
            Rejected.when(
                    present != null && SessionIds.isFencedBy(d.sessionId(), SessionIds.tokenOf(present.sessionId)),
                    RejectReason.UNKNOWN_CONNECTION);
            Rejected.when(
                    present == null && account.connections.size() >= MAX_CONNECTIONS,
                    RejectReason.TOO_MANY_CONNECTIONS);
            exchange.capacity.check(Resource.CONNECTIONS, account, present == null ? 1 : 0);
            final ModelConnection connection =
                    account.connections.computeIfAbsent(command.connectionId, ModelConnection::new);
            connection.sessionId = d.sessionId();
            connection.gracePeriod = d.gracePeriodNs();
            connection.clusterSessionId = command.clusterSessionId;
            connection.deadline = 0;
            exchange.adminEvents.connection(account, connection, ConnectionState.OPEN);
            return;
        }
        Rejected.when(present == null || present.sessionId != d.sessionId(), RejectReason.UNKNOWN_CONNECTION);
        if (wanted == ConnectionState.LOST && present.gracePeriod != 0) {
            lose(account, present, present.gracePeriod);
        } else {
            close(account, present);
        }
    }

    private void lose(final ModelAccount account, final ModelConnection connection, final long period) {
        connection.deadline = state.time + period;
        exchange.adminEvents.connection(account, connection, ConnectionState.LOST);
    }

    /** Closes a connection after a logout or an expired grace period, and cancels its orders. */
    void close(final ModelAccount account, final ModelConnection connection) {
        account.connections.remove(connection.id);
        exchange.adminEvents.connection(account, connection, ConnectionState.CLOSED);
        exchange.cancels.cancelAll(
                o -> o.account == account && o.connectionId == connection.id, CancelReason.DISCONNECT);
    }

    /** Marks the open connections of a closed cluster session as lost. */
    void sessionClosed(final long clusterSessionId) {
        for (final ModelAccount account : state.accounts.values()) {
            for (final ModelConnection connection :
                    account.connections.values().stream().toList()) {
                if (connection.clusterSessionId == clusterSessionId && connection.deadline == 0) {
                    lose(account, connection, Math.max(10 * ModelState.SECOND, connection.gracePeriod));
                }
            }
        }
    }
}
