package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.event.FeeTierEarnedEncoder;
import io.unidatum.exchange.sbe.event.MarketFeesChangedEncoder;
import io.unidatum.exchange.sbe.event.VolumeTierChangedEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetMarketFeesDecoder;
import io.unidatum.exchange.sbe.order.SetVolumeTierDecoder;
import io.unidatum.exchange.sbe.snapshot.FirmVolumeStateEncoder;
import io.unidatum.exchange.sbe.snapshot.MarketFeesStateEncoder;
import io.unidatum.exchange.sbe.snapshot.VolumeDayStateEncoder;
import io.unidatum.exchange.sbe.snapshot.VolumeTierStateEncoder;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Models per-market fee rates and volume-based tiers. Daily volumes are never pruned. */
final class ModelFees {
    private static final int MAX_RATE = 100_000;
    private static final short NONE = 255;
    private static final BigInteger ONE = Exact.of(100_000_000);
    private static final BigInteger MAX = Exact.of(Long.MAX_VALUE);

    /** The volume of a firm that is scheduled for a tier review. */
    static final class Firm {
        final NavigableMap<Long, BigInteger> days = new TreeMap<>();
        long reviewTime;
        short earned = NONE;

        long before(final long day) {
            return days.subMap(day - 30, day).values().stream()
                    .reduce(BigInteger.ZERO, BigInteger::add)
                    .min(MAX)
                    .longValueExact();
        }
    }

    final Map<Long, Firm> firms = new TreeMap<>();

    private final Map<Long, NavigableMap<Integer, int[]>> markets = new TreeMap<>();
    private final Map<Integer, Long> minVolumes = new TreeMap<>();
    private final ModelExchange exchange;
    private final ModelState state;
    private final EventWriter writer;
    private int asset;

    ModelFees(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
        writer = exchange.writer;
    }

    /** Returns a firm's maker rate if {@code which} is 0, or its taker rate if it is 1. */
    int rate(final ModelAccount master, final ModelInstrument instrument, final int which) {
        final int earned = firms.getOrDefault(master.id, new Firm()).earned;
        return IntStream.of(master.feeTier, earned)
                .filter(tier -> tier != NONE)
                .map(tier -> {
                    final var own =
                            markets.getOrDefault(instrument.id, new TreeMap<>()).floorEntry(tier);
                    return (own == null ? state.feeTiers.get(tier) : own.getValue())[which];
                })
                .min()
                .orElseThrow();
    }

    void checkRates(final int maker, final int taker) {
        Rejected.when(
                maker < -MAX_RATE || maker > MAX_RATE || taker < 0 || taker > MAX_RATE, RejectReason.INVALID_RATE);
    }

    void onSetVolumeTier(final ModelCommand command) {
        final SetVolumeTierDecoder d = command.read(new SetVolumeTierDecoder());
        final int tier = d.feeTier();
        Rejected.when(!state.feeTiers.containsKey(tier), RejectReason.UNKNOWN_FEE_TIER);
        Rejected.when(!state.assets.containsKey(d.assetId()), RejectReason.UNKNOWN_ASSET);
        Rejected.when(d.minVolume() < 0, RejectReason.INVALID_AMOUNT);
        if (d.assetId() != asset) {
            Rejected.when(!Set.of(tier).containsAll(minVolumes.keySet()), RejectReason.INVALID_LIMIT);
            firms.values().forEach(firm -> firm.days.clear());
        }

        asset = d.assetId();
        minVolumes.put(tier, d.minVolume());
        minVolumes.remove(tier, 0L);
        final VolumeTierChangedEncoder e = writer.next(new VolumeTierChangedEncoder());
        writer.origin(e.origin());
        writer.addVersion5(e.minVolume(d.minVolume()).assetId(asset).feeTier(d.feeTier()));
    }

    void onSetMarketFees(final ModelCommand command) {
        final SetMarketFeesDecoder d = command.read(new SetMarketFeesDecoder());
        final long id = exchange.rules.instrument(d.instrumentId()).id;
        Rejected.when(!state.feeTiers.containsKey((int) d.feeTier()), RejectReason.UNKNOWN_FEE_TIER);
        Rejected.when(
                d.enabled() != BooleanType.TRUE && d.enabled() != BooleanType.FALSE, RejectReason.UNKNOWN_ENUM_VALUE);
        final MarketFeesChangedEncoder e = writer.next(new MarketFeesChangedEncoder());
        if (d.enabled() == BooleanType.TRUE) {
            checkRates(d.makerRate(), d.takerRate());
            markets.computeIfAbsent(id, key -> new TreeMap<>())
                    .put((int) d.feeTier(), new int[] {d.makerRate(), d.takerRate()});
            e.makerRate(d.makerRate()).takerRate(d.takerRate());
        } else {
            markets.getOrDefault(id, new TreeMap<>()).remove((int) d.feeTier());
        }
        writer.origin(e.origin());
        writer.addVersion5(e.instrumentId(id).feeTier(d.feeTier()).enabled(d.enabled()));
    }

    /** Adds a trade to both firms' volumes and returns the amount added. */
    long count(final ModelOrder maker, final ModelOrder taker, final long quantity, final BigInteger notional) {
        final BigInteger worth = maker.isOfFirmOf(taker)
                ? BigInteger.ZERO
                : worth(maker.instrument, quantity, notional).min(MAX);
        for (final ModelOrder order : worth.signum() == 0 ? List.<ModelOrder>of() : List.of(maker, taker)) {
            final long id = order.account.master.id;
            if (!firms.containsKey(id)) {
                firms.put(id, new Firm());
                schedule(id);
            }
            firms.get(id).days.merge(today(), worth, (a, b) -> a.add(b).min(MAX));
        }
        return worth.longValueExact();
    }

    void review() {
        firms.keySet().stream()
                .filter(id -> firms.get(id).reviewTime <= state.time)
                .sorted(Comparator.comparingLong(id -> firms.get(id).reviewTime))
                .toList()
                .forEach(this::review);
    }

    Stream<MessageEncoderFlyweight> snapshot() {
        final Stream.Builder<MessageEncoderFlyweight> all = Stream.builder();
        state.feeTiers.keySet().stream()
                .filter(tier -> asset != 0)
                .forEach(tier -> all.add(ModelSnapshot.next(new VolumeTierStateEncoder())
                        .minVolume(minVolumes.getOrDefault(tier, 0L))
                        .assetId(asset)
                        .feeTier(tier.shortValue())));
        markets.forEach(
                (id, own) -> own.forEach((tier, rates) -> all.add(ModelSnapshot.next(new MarketFeesStateEncoder())
                        .instrumentId(id)
                        .makerRate(rates[0])
                        .takerRate(rates[1])
                        .feeTier(tier.shortValue()))));
        firms.forEach((id, firm) -> all.add(ModelSnapshot.next(new FirmVolumeStateEncoder())
                .account(id)
                .reviewTime(firm.reviewTime)
                .earnedTier(firm.earned)));
        firms.forEach((id, firm) -> firm.days
                .tailMap(today() - 30)
                .forEach((day, volume) -> all.add(ModelSnapshot.next(new VolumeDayStateEncoder())
                        .account(id)
                        .day(day)
                        .volume(volume.longValueExact()))));
        return all.build();
    }

    private void review(final long id) {
        final Firm firm = firms.get(id);
        final long volume = firm.before(today());
        final short earned = minVolumes.keySet().stream()
                .filter(tier -> minVolumes.get(tier) <= volume)
                .max(Comparator.<Integer>comparingLong(minVolumes::get).thenComparing(tier -> tier))
                .map(Integer::shortValue)
                .orElse(NONE);
        if (earned != firm.earned) {
            firm.earned = earned;
            writer.addVersion5(writer.next(new FeeTierEarnedEncoder())
                    .account(id)
                    .volume(volume)
                    .feeTier(earned));
        }
        schedule(id);
        if (earned == NONE && firm.before(today() + 1) == 0) {
            firms.remove(id);
        }
    }

    private void schedule(final long id) {
        firms.get(id).reviewTime = (today() + 1) * ModelState.DAY + id % 60 * ModelState.SECOND;
    }

    private BigInteger worth(final ModelInstrument market, final long quantity, final BigInteger notional) {
        if (market.quote == asset || market.base == asset) {
            return market.quote == asset ? notional : Exact.of(quantity);
        }
        return Stream.concat(
                        lastPrice(market.quote, asset)
                                .map(price -> notional.multiply(price).divide(ONE)),
                        lastPrice(asset, market.quote)
                                .map(price -> notional.multiply(ONE).divide(price)))
                .findFirst()
                .orElse(BigInteger.ZERO);
    }

    private Stream<BigInteger> lastPrice(final int base, final int quote) {
        return state.instruments.values().stream()
                .filter(i -> i.base == base && i.quote == quote && i.lastPrice != 0)
                .map(i -> Exact.of(i.lastPrice));
    }

    private long today() {
        return state.time / ModelState.DAY;
    }

    /** Gives an order the current rates if it grows, and returns an action that undoes the change. */
    Runnable onResize(final ModelOrder order, final boolean grows) {
        final int maker = order.makerRate;
        final int taker = order.takerRate;
        if (grows) {
            order.rates(
                    rate(order.account.master, order.instrument, 0), rate(order.account.master, order.instrument, 1));
        }
        return () -> order.rates(maker, taker);
    }
}
