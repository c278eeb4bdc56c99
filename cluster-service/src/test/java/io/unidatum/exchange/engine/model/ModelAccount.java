package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.AccountStatus;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/** An account in the model. It stores only total balances; holds are derived from open orders and withdrawals. */
final class ModelAccount {
    final long id;
    final Map<Integer, BigInteger> totals = new TreeMap<>();
    final Map<Long, ModelPosition> positions = new TreeMap<>();
    final Map<Long, ModelLimits> ownLimits = new TreeMap<>();
    final Map<Long, ModelConnection> connections = new TreeMap<>();
    final Map<Long, ModelMakers.Protection> protections = new TreeMap<>();
    ModelAccount master = this;
    String name = "";
    ModelLimits limits = ModelLimits.NONE;
    long sequence;

    /** A closed account is blocked too. */
    boolean blocked;

    boolean closed;
    int feeTier;
    long maxOpenOrders;
    long maxOrdersPerSecond;
    long windowStart;
    long windowCount;
    long deadManTimeout;
    boolean deadManCoversFirm;
    long deadManDeadline;

    ModelAccount(final long id) {
        this.id = id;
    }

    void add(final int asset, final BigInteger amount) {
        totals.merge(asset, amount, BigInteger::add);
    }

    BigInteger total(final int asset) {
        return totals.getOrDefault(asset, BigInteger.ZERO);
    }

    AccountStatus status() {
        return closed ? AccountStatus.CLOSED : blocked ? AccountStatus.BLOCKED : AccountStatus.ACTIVE;
    }

    void status(final AccountStatus status) {
        blocked = status != AccountStatus.ACTIVE;
        closed = status == AccountStatus.CLOSED;
    }

    boolean isBlocked() {
        return blocked || master.blocked;
    }

    ModelPosition position(final ModelInstrument instrument) {
        return positions.computeIfAbsent(instrument.id, id -> new ModelPosition());
    }

    ModelLimits limitsIn(final ModelInstrument instrument) {
        return ownLimits.getOrDefault(instrument.id, limits);
    }

    boolean isWithinRate(final long now, final int orders) {
        final long counted = now - windowStart >= ModelState.SECOND ? 0 : windowCount;
        return (maxOrdersPerSecond == 0 || counted + orders <= maxOrdersPerSecond)
                && (master == this || master.isWithinRate(now, orders));
    }

    void countOrder(final long now) {
        if (now - windowStart >= ModelState.SECOND) {
            windowStart = now;
            windowCount = 0;
        }
        windowCount++;
        if (master != this) {
            master.countOrder(now);
        }
    }
}
