package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The definition of dust: an amount that is too small to withdraw, and too small to trade for something that could be
 * withdrawn. Only sizes count, so pausing withdrawals or halting a market turns nothing into dust.
 *
 * <p>An asset without withdrawal rules has no smallest withdrawal. An amount of it is dust only if it has markets and
 * is too small for an order in each of them, delisted ones included. Immutable.
 *
 * @param step the smallest amount that the asset's decimals allow.
 * @param smallestWithdrawal the balance that a withdrawal needs, with its fee; 0 if the asset has no rules.
 */
record Dust(long step, long smallestWithdrawal, List<Market> markets) {
    private static final BigInteger ONE = BigInteger.valueOf(100_000_000);

    private static final String TERMS = """
            WITH terms AS (
              SELECT asset_id, step, coalesce(ceil(greatest(minimum, 1) / step) * step + fee, 0) AS smallest
              FROM (SELECT asset_id, 10::numeric ^ (8 - decimals) AS step FROM public.assets) a
                LEFT JOIN public.withdrawal_rules USING (asset_id))
            """;
    private static final String ASSET = TERMS + "SELECT step::bigint, smallest::bigint FROM terms WHERE asset_id = ?";

    /** The subquery for the last price is written so that PostgreSQL must use the index of a market's trades. */
    private static final String MARKETS = TERMS + """
            SELECT other.asset_id = quote_asset, lot_size, min_notional, listing = 3, other.smallest::bigint, (
              SELECT price FROM public.trades t WHERE t.instrument_id = ANY (ARRAY[i.instrument_id])
              ORDER BY t.instrument_id DESC, trade_id DESC LIMIT 1)
            FROM public.instruments i JOIN terms other ON other.asset_id IN (base_asset, quote_asset)
            WHERE ? IN (base_asset, quote_asset) AND other.asset_id <> ?""";

    /**
     * A market of the asset.
     *
     * @param isBase whether the asset is the market's base.
     * @param smallestWithdrawal that of the market's other asset.
     * @param price the last price; 0 if there is none.
     */
    record Market(boolean isBase, long lot, long minNotional, boolean isDelisted, long smallestWithdrawal, long price) {
        /** Returns what an amount is traded for at the last price, before fees; 0 if it is too small for an order. */
        private BigInteger proceeds(final long amount) {
            final BigInteger atPrice = BigInteger.valueOf(price);
            final BigInteger most = isBase
                    ? BigInteger.valueOf(amount)
                    : BigInteger.valueOf(amount).multiply(ONE).divide(atPrice);
            final BigInteger quantity = most.subtract(most.mod(BigInteger.valueOf(lot)));
            final BigInteger notional = quantity.multiply(atPrice).divide(ONE);
            if (notional.compareTo(BigInteger.valueOf(minNotional)) < 0) {
                return BigInteger.ZERO;
            }
            return isBase ? notional : quantity;
        }

        private boolean accepts(final long amount) {
            return price == 0
                    ? amount >= (isBase ? lot : minNotional)
                    : proceeds(amount).signum() > 0;
        }

        private boolean yieldsAWithdrawal(final long amount) {
            return !isDelisted
                    && price != 0
                    && smallestWithdrawal != 0
                    && proceeds(amount).compareTo(BigInteger.valueOf(smallestWithdrawal)) >= 0;
        }
    }

    /** Whether an amount of an asset is dust, by the terms that the ledger has stored. */
    static boolean is(final Connection connection, final int assetId, final long amount) throws SQLException {
        final Dust terms =
                Sql.find(connection, ASSET, row -> new Dust(row.getLong(1), row.getLong(2), List.of()), assetId);
        if (terms.isWithdrawable(amount)) {
            return false;
        }
        final List<Market> markets = Sql.list(
                connection,
                MARKETS,
                row -> new Market(
                        row.getBoolean(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getBoolean(4),
                        row.getLong(5),
                        row.getLong(6)),
                assetId,
                assetId);
        return new Dust(terms.step, terms.smallestWithdrawal, markets).includes(amount);
    }

    boolean includes(final long amount) {
        if (smallestWithdrawal == 0) {
            return (amount < step || !markets.isEmpty())
                    && markets.stream().noneMatch(market -> market.accepts(amount));
        }
        return !isWithdrawable(amount) && markets.stream().noneMatch(market -> market.yieldsAWithdrawal(amount));
    }

    private boolean isWithdrawable(final long amount) {
        return smallestWithdrawal != 0 && amount >= smallestWithdrawal;
    }
}
