package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.ResourceCountsDecoder;
import io.unidatum.exchange.sbe.common.ResourceCountsEncoder;
import java.util.function.ToLongFunction;

/** A number for each {@link Resource}: either the limits of an exchange, or how much of them it uses. */
public record Capacity(
        long orders,
        long accounts,
        long balances,
        long positions,
        long apiKeys,
        long spendingLimits,
        long connections,
        long withdrawals,
        long requests,
        long depositIds) {
    /** All zeros. In a SetCapacity command, a zero leaves its limit unchanged. */
    public static final Capacity NONE = of(resource -> 0);

    private static final Capacity MAXIMUM = of(Resource::maximum);

    /** The limits that apply until an operator sets others. They are the highest ones before encoding version 14. */
    public static final Capacity INITIAL = MAXIMUM.with(Resource.REQUESTS, 1 << 21);

    private static final int RESERVE_DIVISOR = 8;
    private static final int USUAL_SHARES = 1024;
    private static final int MIN_SHARES = 16;
    private static final int USEFUL_SHARE = 16;

    public static Capacity of(final ToLongFunction<Resource> counts) {
        return new Capacity(
                counts.applyAsLong(Resource.ORDERS),
                counts.applyAsLong(Resource.ACCOUNTS),
                counts.applyAsLong(Resource.BALANCES),
                counts.applyAsLong(Resource.POSITIONS),
                counts.applyAsLong(Resource.API_KEYS),
                counts.applyAsLong(Resource.SPENDING_LIMITS),
                counts.applyAsLong(Resource.CONNECTIONS),
                counts.applyAsLong(Resource.WITHDRAWALS),
                counts.applyAsLong(Resource.REQUESTS),
                counts.applyAsLong(Resource.DEPOSIT_IDS));
    }

    /** Returns the highest limits that an operator can set at an encoding version. */
    public static Capacity maximum(final int encodingVersion) {
        return encodingVersion >= EncodingVersions.SAFEGUARDS ? MAXIMUM : INITIAL;
    }

    public static Capacity decode(final ResourceCountsDecoder decoder) {
        return new Capacity(
                decoder.orders(),
                decoder.accounts(),
                decoder.balances(),
                decoder.positions(),
                decoder.apiKeys(),
                decoder.spendingLimits(),
                decoder.connections(),
                decoder.withdrawals(),
                decoder.requests(),
                decoder.depositIds());
    }

    public void encode(final ResourceCountsEncoder encoder) {
        encoder.orders(orders)
                .accounts(accounts)
                .balances(balances)
                .positions(positions)
                .apiKeys(apiKeys)
                .spendingLimits(spendingLimits)
                .connections(connections)
                .withdrawals(withdrawals)
                .requests(requests)
                .depositIds(depositIds);
    }

    public long get(final Resource resource) {
        return switch (resource) {
            case ORDERS -> orders;
            case ACCOUNTS -> accounts;
            case BALANCES -> balances;
            case POSITIONS -> positions;
            case API_KEYS -> apiKeys;
            case SPENDING_LIMITS -> spendingLimits;
            case CONNECTIONS -> connections;
            case WITHDRAWALS -> withdrawals;
            case REQUESTS -> requests;
            case DEPOSIT_IDS -> depositIds;
        };
    }

    public Capacity with(final Resource resource, final long count) {
        return of(each -> each == resource ? count : get(each));
    }

    /** Returns the larger number for each resource. */
    public Capacity max(final Capacity other) {
        return of(resource -> Math.max(get(resource), other.get(resource)));
    }

    /** Returns the smaller number for each resource. */
    public Capacity min(final Capacity other) {
        return of(resource -> Math.min(get(resource), other.get(resource)));
    }

    /**
     * Returns the size of a resource's reserve, which is the last eighth of its limit. Only firms whose usage is within
     * their {@link #share} may use the reserve.
     */
    public long reserve(final Resource resource) {
        return get(resource) / RESERVE_DIVISOR;
    }

    /**
     * Returns the maximum amount of a resource that a firm may hold and still be allowed to use the reserve. This is
     * normally 1/1024 of the reserve. A small reserve is divided into fewer shares, so that each share remains large
     * enough for trading.
     */
    public long share(final Resource resource) {
        final long reserve = reserve(resource);
        final long minimum = Math.max(1, Math.min(USEFUL_SHARE, reserve / MIN_SHARES));
        return Math.max(minimum, reserve / USUAL_SHARES);
    }
}
