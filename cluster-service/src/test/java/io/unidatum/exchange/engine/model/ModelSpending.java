package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.KeyOwner;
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

    private record Key(long generation, int permissions, boolean enabled, boolean hasOwner) {}

    final Map<Long, Map<Integer, Limit>> limits = new TreeMap<>();

    private final Map<Long, Long> accountOfKey = new HashMap<>();
    private final Map<Long, Key> keys = new HashMap<>();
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

    /** Handles an operator's well-formed command for a key of an existing account, as histories send no others. */
    void onSetApiKey(final ModelCommand command) {
        final SetApiKeyDecoder d = command.read(new SetApiKeyDecoder());
        final long id = d.apiKeyId();
        final Key before = state.encodingVersion >= 14 ? keys.get(id) : null;
        final boolean enabled = d.enabled() == BooleanType.TRUE;
        Rejected.when(
                enabled && before != null && (!before.enabled || d.generation() < before.generation),
                RejectReason.API_KEY_REVOKED);
        exchange.capacity.check(Resource.API_KEYS, null, keys.containsKey(id) ? 0 : 1);
        final int given = d.permissions().getRaw();
        final Key key;
        if (before == null) {
            key = new Key(d.generation(), given, enabled, state.encodingVersion >= 14);
        } else {
            final int kept = command.version >= 11 ? d.keptPermissions().getRaw() : 0;
            final int permissions = given & ~kept | before.permissions & kept;
            key = new Key(Math.max(d.generation(), before.generation), permissions, enabled, before.hasOwner);
        }
        accountOfKey.put(id, command.account);
        keys.put(id, key);
        keyChanged(command, id, key);
    }

    private void keyChanged(final ModelCommand command, final long id, final Key key) {
        final ApiKeyChangedEncoder e = writer.next(new ApiKeyChangedEncoder());
        writer.origin(e.origin());
        e.account(command.account)
                .accountSequence(++state.accounts.get(command.account).sequence)
                .apiKeyId(id)
                .generation(key.generation)
                .enabled(key.enabled ? BooleanType.TRUE : BooleanType.FALSE)
                .permissions()
                .read((key.permissions & 1) != 0)
                .trade((key.permissions & 2) != 0)
                .withdraw((key.permissions & 4) != 0);
        if (key.hasOwner) {
            writer.add(e.owner(KeyOwner.OPERATOR), ApiKeyChangedEncoder.BLOCK_LENGTH, 9);
        } else {
            writer.add(e, ApiKeyChangedEncoder.expireTimeEncodingOffset());
        }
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
        final Limit present = limits.getOrDefault(key, Map.of()).get(asset);
        final SpendingPeriod period = state.setting(d.period(), present == null ? SpendingPeriod.DAY : present.period);
        Rejected.when(
                period == SpendingPeriod.NULL_VAL || period == SpendingPeriod.SBE_UNKNOWN,
                RejectReason.UNKNOWN_ENUM_VALUE);
        Rejected.when(d.amount() < 0, RejectReason.INVALID_LIMIT);
        exchange.capacity.check(Resource.SPENDING_LIMITS, null, present == null ? 1 : 0);
        final Limit limit =
                limits.computeIfAbsent(key, id -> new TreeMap<>()).computeIfAbsent(asset, id -> new Limit());
        limit.key = key;
        limit.asset = asset;
        limit.amount = d.amount();
        limit.period = period;
        spend(key, asset, BigInteger.ZERO);
        limitChanged(command, key, asset, d.amount(), period);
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
