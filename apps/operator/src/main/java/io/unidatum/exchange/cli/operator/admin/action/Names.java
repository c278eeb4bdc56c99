package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.sbe.order.CreateInstrumentEncoder;
import java.util.Locale;

/** Finds assets and instruments by what operators type, and refuses names that could mean two things. */
public final class Names {
    /** Marks an asset's name that could be taken for a number. Older releases have allowed such names. */
    private static final String NAME_PREFIX = "NAME:";

    private static final String ALL = "ALL";

    private Names() {}

    static AssetView asset(final ExchangeView view, final String text) {
        final String name = text.toUpperCase(Locale.ROOT);
        if (name.startsWith(NAME_PREFIX)) {
            return assetNamed(view, name.substring(NAME_PREFIX.length()));
        }
        final AssetView numbered = name.matches("[0-9]{1,5}") ? view.asset(Integer.parseInt(name)) : null;
        if (numbered == null) {
            return assetNamed(view, text);
        }
        final AssetView named = view.asset(name);
        if (named != null && named.assetId() != numbered.assetId()) {
            throw new UserError(text + " is the number of the asset " + numbered.name() + " and the name of asset "
                    + named.assetId() + ": write name:" + numbered.name() + " or name:" + named.name());
        }
        return numbered;
    }

    public static AssetView assetNamed(final ExchangeView view, final String name) {
        final AssetView asset = view.asset(name.toUpperCase(Locale.ROOT));
        if (asset == null) {
            throw new UserError("there is no asset " + name + ": see 'exchange admin show assets'");
        }
        return asset;
    }

    static InstrumentView instrument(final ExchangeView view, final String text) {
        final boolean isNumber =
                text.matches("[0-9]{1,10}") && Long.parseLong(text) <= CreateInstrumentEncoder.instrumentIdMaxValue();
        final InstrumentView instrument =
                isNumber ? view.instrument(Integer.parseUnsignedInt(text)) : view.instrument(symbol(text));
        if (instrument == null) {
            throw new UserError("there is no instrument " + text + ": see 'exchange admin show instruments'");
        }
        return instrument;
    }

    /** Returns a symbol in the form in which it is stored. */
    public static String symbol(final String text) {
        return text.toUpperCase(Locale.ROOT).replace('-', '/');
    }

    /** Checks the name of a new asset. The cluster does too, but a dry run does not reach it. */
    public static void checkNewAsset(final String name) {
        if (name.matches("[0-9]+")) {
            throw new UserError(name + " could be taken for an asset's number: a name needs at least one letter");
        }
    }

    /**
     * Checks the symbol of a new instrument. Unlike the cluster's reject, the error names the instrument in the way.
     */
    public static void checkNewSymbol(final ExchangeView view, final String symbol) {
        final String joined = symbol.replace("/", "");
        final String problem = "FIX and the Binance-compatible API would write " + symbol + " as " + joined;
        if (joined.equals(ALL)) {
            throw new UserError(problem + ", which means every instrument: give an asset another name");
        }
        for (final InstrumentView other : view.instruments()) {
            if (other.symbol().replace("/", "").equals(joined)) {
                throw new UserError(problem + ", which is " + other.symbol() + ": give an asset another name");
            }
        }
    }
}
