package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.history.CandleInterval;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Creates topics from stream names. Confined to the event loop. */
final class TopicFactory {
    private static final int FAST = 1;
    private static final String ALL_MINI = "!miniTicker@arr";
    private static final Pattern TICKERS = Pattern.compile("!(ticker|miniTicker)@arr|[^@]+@(ticker|miniTicker)");

    private final Core core;
    private final InstrumentDirectory instruments;
    private final MarketHub markets;

    TopicFactory(final Core core) {
        this.core = core;
        this.instruments = core.instruments();
        this.markets = core.markets().hub();
    }

    /** Normalises a stream name. Only the symbol is lower-cased, because {@code 1m} and {@code 1M} differ. */
    static String normal(final String name) {
        if (name.equalsIgnoreCase(ALL_MINI)) {
            return ALL_MINI;
        }
        final int at = name.indexOf('@');
        return at < 0 ? name : name.substring(0, at).toLowerCase(Locale.ROOT) + name.substring(at);
    }

    /** Explains that a stream needs an absent publisher or has an ambiguous symbol, or else returns null. */
    String obstacle(final String name) {
        if (!markets.offersTickers() && TICKERS.matcher(name).matches()) {
            return MarketHub.NO_TICKERS;
        }
        return instruments.ambiguity(name.split("@", 2)[0]);
    }

    /** Creates a topic, or returns null for an unknown stream. */
    Topic make(final String name) {
        final String[] parts = name.split("@", -1);
        if (parts.length < 2 || parts.length > 3) {
            return null;
        }
        if (parts[0].startsWith("!")) {
            return ofAll(name);
        }
        final InstrumentInfo instrument = instruments.find(parts[0]);
        if (instrument == null) {
            return null;
        }
        if (parts[1].startsWith("depth")) {
            return depth(name, instrument, parts);
        }
        return parts.length == 2 ? ofOne(name, instrument, parts[1]) : null;
    }

    private Topic ofAll(final String name) {
        return switch (name) {
            case "!ticker@arr" -> new TickerTopic(name, instruments::all, markets, true, false);
            case ALL_MINI -> new TickerTopic(name, instruments::all, markets, true, true);
            default -> null;
        };
    }

    private Topic ofOne(final String name, final InstrumentInfo instrument, final String kind) {
        for (final CandleInterval interval : CandleInterval.values()) {
            if (kind.equals("kline_" + interval.text())) {
                return new CandleTopic(name, instrument, interval, core);
            }
        }
        return switch (kind) {
            case "trade" -> new TradeTopic(name, instrument);
            case "avgPrice" -> new AverageTopic(name, instrument, core);
            case "aggTrade" -> new AggregateTopic(name, instrument);
            case "bookTicker" -> new BestTopic(name, instrument, markets.market(instrument.instrumentId()));
            case "ticker" -> new TickerTopic(name, () -> List.of(instrument), markets, false, false);
            case "miniTicker" -> new TickerTopic(name, () -> List.of(instrument), markets, false, true);
            default -> null;
        };
    }

    /** Creates a diff or partial depth stream, with an interval of 1000 ms or 100 ms. */
    private Topic depth(final String name, final InstrumentInfo instrument, final String[] parts) {
        final int ticks;
        if (parts.length == 2 || parts[2].equals("1000ms")) {
            ticks = Topic.TICKS_PER_SECOND;
        } else if (parts[2].equals("100ms")) {
            ticks = FAST;
        } else {
            return null;
        }
        final var market = markets.market(instrument.instrumentId());
        return switch (parts[1]) {
            case "depth" -> new ChangesTopic(name, instrument, market, ticks);
            case "depth5", "depth10", "depth20" ->
                new DepthTopic(name, market, Integer.parseInt(parts[1].substring("depth".length())), ticks);
            default -> null;
        };
    }
}
