package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.event.CapacityChangedEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetCapacityDecoder;
import io.unidatum.exchange.sbe.snapshot.CapacityStateEncoder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Models capacity limits. Usage is counted afresh for every check. */
final class ModelCapacity {
    /** True while a replacement order is validated. It needs no extra capacity, because the old order is removed. */
    boolean isReplacing;

    private final ModelExchange exchange;
    private final ModelState state;
    private Capacity limits = Capacity.INITIAL;
    private long forgottenDepositSequence;

    ModelCapacity(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    Capacity limits() {
        return limits;
    }

    void onSet(final ModelCommand command) {
        final SetCapacityDecoder d = command.read(new SetCapacityDecoder());
        final Capacity requested = Capacity.decode(d.limits());
        for (final Resource resource : Resource.values()) {
            final long limit = requested.get(resource);
            final long maximum =
                    resource == Resource.REQUESTS && state.encodingVersion < 14 ? 2_097_152 : resource.maximum();
            Rejected.when(limit < 0 || limit > maximum, RejectReason.INVALID_LIMIT);
        }
        Rejected.when(!command.isPrintable(SetCapacityDecoder.reasonEncodingOffset(), 64), RejectReason.INVALID_NAME);
        limits = Capacity.of(r -> requested.get(r) == 0 ? limits.get(r) : requested.get(r));
        final CapacityChangedEncoder e = exchange.writer.next(new CapacityChangedEncoder());
        exchange.writer.origin(e.origin());
        limits.encode(e.limits());
        Capacity.of(this::usage).encode(e.usage());
        exchange.writer.add(e.reason(d.reason()), e.sbeBlockLength(), 7);
    }

    /**
     * Rejects the command if there is no capacity for {@code more} additional items. If the account is null, the
     * reserve may be used regardless of any firm's share.
     */
    void check(final Resource resource, final ModelAccount account, final int more) {
        if (more <= 0 || isReplacing) {
            return;
        }
        final boolean holdsLittle =
                account == null || count(resource, a -> a.master == account.master) + more <= limits.share(resource);
        final long room = limits.get(resource) - (holdsLittle ? 0 : limits.reserve(resource));
        Rejected.when(
                usage(resource) + more > room,
                RejectReason.valueOf(resource.name().replaceAll("S$", "_CAPACITY")));
    }

    void checkFill(final ModelAccount account, final ModelInstrument instrument) {
        checkPosition(account, instrument.id);
        checkBalance(account, instrument.base);
        checkBalance(account, instrument.quote);
    }

    void checkPosition(final ModelAccount account, final long instrument) {
        check(Resource.POSITIONS, account, hasPosition(account, instrument) ? 0 : 1);
    }

    void checkBalance(final ModelAccount account, final int asset) {
        check(Resource.BALANCES, account, account.total(asset).signum() == 0 ? 1 : 0);
    }

    void checkDeposit(final long checkedSequence) {
        Rejected.when(checkedSequence < forgottenDepositSequence, RejectReason.DEPOSIT_NOT_CHECKED);
    }

    void forgetDeposits(final long checkedSequence) {
        final List<PrincipalKey> oldest = state.deposits.keySet().stream()
                .filter(id -> state.deposits.get(id) <= checkedSequence)
                .sorted(Comparator.<PrincipalKey>comparingLong(state.deposits::get)
                        .thenComparing(id -> new long[] {id.w0(), id.w1(), id.w2(), id.w3()}, Arrays::compareUnsigned))
                .limit(Math.min(64, Math.max(0, state.deposits.size() - limits.depositIds())))
                .toList();
        oldest.forEach(id -> forgottenDepositSequence = state.deposits.remove(id));
    }

    CapacityStateEncoder snapshot() {
        final CapacityStateEncoder e = ModelSnapshot.next(new CapacityStateEncoder());
        limits.encode(e.limits());
        Capacity.of(this::usage).encode(e.usage());
        return e.forgottenDepositSequence(forgottenDepositSequence);
    }

    private long usage(final Resource resource) {
        return switch (resource) {
            case REQUESTS -> exchange.requests.size();
            case DEPOSIT_IDS -> state.deposits.size();
            default -> count(resource, account -> true);
        };
    }

    private long count(final Resource resource, final Predicate<ModelAccount> owners) {
        long count = 0;
        for (final ModelAccount account : state.accounts.values()) {
            count += owners.test(account) ? items(resource, account) : 0;
        }
        return count;
    }

    private long items(final Resource resource, final ModelAccount account) {
        return switch (resource) {
            case ORDERS -> matches(state.orders, o -> o.account == account);
            case ACCOUNTS -> 1;
            case BALANCES -> matches(account.totals.values(), total -> total.signum() != 0);
            case POSITIONS -> matches(state.instruments.keySet(), id -> hasPosition(account, id));
            case API_KEYS -> exchange.spending.keysOf(account).count();
            case SPENDING_LIMITS ->
                exchange.spending
                        .keysOf(account)
                        .mapToLong(key -> exchange.spending
                                .limits
                                .getOrDefault(key, Map.of())
                                .size())
                        .sum();
            case CONNECTIONS -> account.connections.size();
            case WITHDRAWALS -> matches(state.withdrawals, w -> w.isOpen && w.account == account);
            case REQUESTS, DEPOSIT_IDS -> throw new IllegalArgumentException(resource + " has no owner");
        };
    }

    /** Counts without a stream, whose set-up would cost more than these few items. */
    private static <T> long matches(final Iterable<T> items, final Predicate<T> condition) {
        long count = 0;
        for (final T item : items) {
            count += condition.test(item) ? 1 : 0;
        }
        return count;
    }

    private static boolean hasPosition(final ModelAccount account, final long instrument) {
        final ModelPosition position = account.positions.getOrDefault(instrument, new ModelPosition());
        return position.quantity.signum() != 0
                || position.realised.signum() != 0
                || account.ownLimits.containsKey(instrument)
                || account.protections.containsKey(instrument);
    }
}
