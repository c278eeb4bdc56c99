package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.event.ApiKeyChangedEncoder;
import io.unidatum.exchange.sbe.event.SpendingChangedEncoder;
import io.unidatum.exchange.sbe.event.SpendingLimitChangedEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetApiKeyDecoder;
import io.unidatum.exchange.sbe.order.SetSpendingLimitDecoder;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Models API key spending limits. Reservations are derived from open orders, and periods from the calendar. */
final class ModelSpending {
    /** One key's limit in one asset. */
    static final class Limit {
        long key;
        int asset;
        long amount;
        SpendingPeriod period;
        BigInteger spent = BigInteger.ZERO;
        long resetTime;

        /** The reserved amount in the last event; null forces a new event. */
        BigInteger reported;
    }

    final Map<Long, Map<Integer, Limit>> limits = new TreeMap<>();

    private final Map<Long, Long> accountOfKey = new HashMap<>();
    private final ModelExchange exchange;
    private final ModelState state;
    private final EventWriter writer;

    ModelSpending(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
        writer = exchange.writer;
    }

    Stream<Long> keysOf(final ModelAccount account) {
        return accountOfKey.keySet().stream().filter(key -> accountOfKey.get(key) == account.id);
    }

    /** Creates a key without validation, because histories send only valid SetApiKey commands. */
    void onSetApiKey(final ModelCommand command) {
        final SetApiKeyDecoder d = command.read(new SetApiKeyDecoder());
        exchange.capacity.check(Resource.API_KEYS, null, accountOfKey.containsKey(d.apiKeyId()) ? 0 : 1);
        accountOfKey.put(d.apiKeyId(), command.account);
        final ApiKeyChangedEncoder e = writer.next(new ApiKeyChangedEncoder());
        writer.origin(e.origin());
        e.account(command.account)
                .accountSequence(++state.accounts.get(command.account).sequence)
                .apiKeyId(d.apiKeyId())
                .generation(d.generation())
                .enabled(d.enabled())
                .permissions()
                .read(d.permissions().read())
                .trade(d.permissions().trade())
                .withdraw(d.permissions().withdraw());
        writer.add(e, ApiKeyChangedEncoder.expireTimeEncodingOffset());
    }

    void onSetLimit(final ModelCommand command) {
        final SetSpendingLimitDecoder d = command.read(new SetSpendingLimitDecoder());
        final long key = d.apiKeyId();
        Rejected.when(accountOfKey.getOrDefault(key, -1L) != command.account, RejectReason.UNKNOWN_API_KEY);
        final String name = command.text(SetSpendingLimitDecoder.assetEncodingOffset(), 8);
        if (name.isEmpty()) {
            limits.remove(key);
            state.orders(o -> o.key == key).forEach(o -> o.key = 0);
            limitChanged(command, key, 0, 0, SpendingPeriod.NULL_VAL);
            return;
        }
        final int asset = state.assets.keySet().stream()
                .filter(id -> state.assets.get(id).equals(name))
                .findFirst()
                .orElse(0);
        Rejected.when(asset == 0, RejectReason.UNKNOWN_ASSET);
        Rejected.when(
                d.period() == SpendingPeriod.NULL_VAL || d.period() == SpendingPeriod.SBE_UNKNOWN,
                RejectReason.UNKNOWN_ENUM_VALUE);
        Rejected.when(d.amount() < 0, RejectReason.INVALID_LIMIT);
        final boolean exists = limits.getOrDefault(key, Map.of()).containsKey(asset);
        exchange.capacity.check(Resource.SPENDING_LIMITS, null, exists ? 0 : 1);
        final Limit limit =
                limits.computeIfAbsent(key, id -> new TreeMap<>()).computeIfAbsent(asset, id -> new Limit());
        limit.key = key;
        limit.asset = asset;
        limit.amount = d.amount();
        limit.period = d.period();
        spend(key, asset, BigInteger.ZERO);
        limitChanged(command, key, asset, d.amount(), d.period());
    }

    private void limitChanged(
            final ModelCommand command,
            final long key,
            final int asset,
            final long amount,
            final SpendingPeriod period) {
        final SpendingLimitChangedEncoder e = writer.next(new SpendingLimitChangedEncoder());
        writer.origin(e.origin());
        e.account(command.account)
                .accountSequence(++state.accounts.get(command.account).sequence)
                .apiKeyId(key)
                .amount(amount)
                .assetId(asset)
                .period(period);
        writer.addVersion4(e);
    }

    /** Returns the id of the command's API key if that key has spending limits, and otherwise 0. */
    long keyOf(final ModelCommand command) {
        return keyOf(command.actor, command.account);
    }

    long keyOf(final long key, final long account) {
        return limits.containsKey(key) && accountOfKey.get(key) == account ? key : 0;
    }

    void check(final long key, final int asset, final BigInteger more) {
        if (key != 0 && more.signum() > 0) {
            final Limit limit = limits.get(key).get(asset);
            Rejected.when(
                    limit == null || spent(limit).add(reserved(limit)).add(more).compareTo(Exact.of(limit.amount)) > 0,
                    RejectReason.SPENDING_LIMIT);
        }
    }

    void spend(final long key, final int asset, final BigInteger more) {
        if (key != 0) {
            final Limit limit = limits.get(key).get(asset);
            limit.spent = spent(limit).add(more).min(Exact.of(Long.MAX_VALUE));
            limit.resetTime = end(limit.period);
            limit.reported = null;
        }
    }

    BigInteger reserved(final Limit limit) {
        return state.orders(o -> o.key == limit.key && o.heldAsset() == limit.asset)
                .map(ModelOrder::hold)
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    /** Writes an event for each changed limit at the end of a command. */
    void announce() {
        limits.values().forEach(own -> own.values().forEach(this::announce));
    }

    private void announce(final Limit limit) {
        if (!reserved(limit).equals(limit.reported)) {
            limit.reported = reserved(limit);
            writer.addVersion4(writer.next(new SpendingChangedEncoder())
                    .apiKeyId(limit.key)
                    .amount(limit.amount)
                    .spent(limit.spent.longValueExact())
                    .reserved(limit.reported.longValueExact())
                    .resetTime(limit.resetTime)
                    .assetId(limit.asset)
                    .period(limit.period));
        }
    }

    private BigInteger spent(final Limit limit) {
        return state.time < limit.resetTime ? limit.spent : BigInteger.ZERO;
    }

    private long end(final SpendingPeriod period) {
        final OffsetDateTime now = Instant.ofEpochSecond(0, state.time).atOffset(ZoneOffset.UTC);
        final OffsetDateTime end =
                switch (period) {
                    case HOUR -> now.truncatedTo(ChronoUnit.HOURS).plusHours(1);
                    case DAY -> now.truncatedTo(ChronoUnit.DAYS).plusDays(1);
                    case WEEK -> now.truncatedTo(ChronoUnit.DAYS).with(TemporalAdjusters.next(DayOfWeek.MONDAY));
                    default -> null;
                };
        return end == null ? Long.MAX_VALUE : end.toEpochSecond() * ModelState.SECOND;
    }
}
