package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.cli.operator.admin.markets.AssetFormat;
import io.unidatum.exchange.cli.operator.admin.markets.InstrumentDefinition;
import io.unidatum.exchange.client.view.WithdrawalRulesView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.ReservedAccounts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** The initial assets, instruments and development accounts of a new exchange. */
public final class StandardExchange {
    public static final long FIRST_TEST_ACCOUNT = 1001;

    public static final long LAST_TEST_ACCOUNT = 1100;

    /** Initial float of the clearing wallets, in base units of DEC. */
    static final long CLEARING_FLOAT = 1_000_000 * Decimal8.ONE;

    static final int DEC = 1;
    public static final int USD = 2;
    private static final int BTC = 3;
    public static final int ETH = 4;
    private static final int TEN_PERCENT = 100_000;

    /** A bank pays only whole cents. */
    private static final int USD_DECIMALS = 2;

    private StandardExchange() {}

    static Map<Integer, String> assets() {
        final Map<Integer, String> assets = new LinkedHashMap<>();
        assets.put(DEC, "DEC");
        assets.put(USD, "USD");
        assets.put(BTC, "BTC");
        assets.put(ETH, "ETH");
        return assets;
    }

    static Map<Integer, AssetFormat> formats() {
        return new TreeMap<>(Map.of(
                DEC, AssetFormat.named("DeCoin"),
                USD, new AssetFormat("US dollar", USD_DECIMALS, 1),
                BTC, AssetFormat.named("Bitcoin"),
                ETH, AssetFormat.named("Ether")));
    }

    static List<InstrumentDefinition> instruments() {
        return List.of(
                InstrumentDefinition.of(1, "DEC/USD", DEC, USD, "0.0001", "0.0001", "10000000", TEN_PERCENT),
                InstrumentDefinition.of(2, "BTC/USD", BTC, USD, "0.01", "0.000001", "10000", TEN_PERCENT),
                InstrumentDefinition.of(3, "ETH/USD", ETH, USD, "0.01", "0.00001", "100000", TEN_PERCENT),
                InstrumentDefinition.of(4, "DEC/BTC", DEC, BTC, "0.0000001", "0.1", "10000000", TEN_PERCENT));
    }

    /** Returns the development accounts: the public test accounts and those reserved for the first sign-ups. */
    static LongStream testAccounts() {
        return LongStream.concat(
                LongStream.rangeClosed(FIRST_TEST_ACCOUNT, LAST_TEST_ACCOUNT),
                LongStream.range(
                        ReservedAccounts.FIRST_PERSON, ReservedAccounts.FIRST_PERSON + AccountsContext.PLAY_ACCOUNTS));
    }

    static WithdrawalRulesView testWithdrawals(final int asset) {
        return new WithdrawalRulesView(asset, Decimal8.ONE / 100, Decimal8.ONE / 10, 100_000 * Decimal8.ONE, true);
    }

    /** Returns the initial balances of each development account by asset id, in units of 10<sup>-8</sup>. */
    static Map<Integer, Long> testFunds() {
        final Map<Integer, Long> funds = new LinkedHashMap<>();
        funds.put(DEC, 1_000_000 * Decimal8.ONE);
        funds.put(USD, 100_000_000 * Decimal8.ONE);
        funds.put(BTC, 10_000 * Decimal8.ONE);
        funds.put(ETH, 100_000 * Decimal8.ONE);
        return funds;
    }
}
