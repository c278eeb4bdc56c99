package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.FeeTierView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.TradingVolume;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Builds the JSON views of firms and the fee schedule for the operators' page. Stateless. */
final class FirmViews {
    private FirmViews() {}

    static void putFees(final Map<String, Object> response, final ExchangeView view) {
        final FeeSchedule fees = view.fees();
        final List<Map<String, Object>> tiers = new ArrayList<>();
        final List<Map<String, Object>> own = new ArrayList<>();
        for (final FeeTierView known : view.feeTiers()) {
            final int tier = known.feeTier();
            final String volume = fees.minVolume(tier) == 0 ? null : Decimal8.format(fees.minVolume(tier));
            tiers.add(rates(tier, fees.rates(tier), "min_volume", volume));
            for (final InstrumentView market : view.instruments()) {
                final FeeSchedule.Rates rates = fees.own(market.instrumentId(), tier);
                if (rates != null) {
                    own.add(rates(tier, rates, "symbol", market.symbol()));
                }
            }
        }
        response.put("fee_tiers", tiers);
        response.put("market_fees", own);
        response.put("volume_asset", volumeAsset(view));
    }

    private static Map<String, Object> rates(
            final int tier, final FeeSchedule.Rates rates, final String name, final String value) {
        final Map<String, Object> row =
                new HashMap<>(Map.of("tier", tier, "maker", rates.maker(), "taker", rates.taker()));
        row.put(name, value);
        return row;
    }

    /** Adds the accounts of the firm, starting with the master, and the firm's trading volume. */
    static void putFirm(final Map<String, Object> details, final StatePage firm) {
        final ExchangeView view = firm.view();
        final AccountView master = firm.accounts().get(0);
        details.put(
                "firm", firm.accounts().stream().map(each -> member(firm, each)).toList());
        if (volumeAsset(view) != null) {
            final long today = TradingVolume.day(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
            details.put("volume", Decimal8.format(master.volumeBefore(today + 1)));
            details.put("volume_asset", volumeAsset(view));
            details.put("earned_tier", master.earnedTier() == FeeSchedule.NONE ? null : master.earnedTier());
        }
    }

    private static Map<String, Object> member(final StatePage firm, final AccountView account) {
        final ExchangeView view = firm.view();
        final Map<String, Object> row = AdminViews.account(firm, account);
        row.put(
                "balances",
                account.balances().stream()
                        .filter(balance -> balance.available() + balance.held() != 0)
                        .map(balance -> Map.of(
                                "asset", view.asset(balance.assetId()).name(),
                                "total", Decimal8.format(balance.available() + balance.held())))
                        .toList());
        return row;
    }

    private static String volumeAsset(final ExchangeView view) {
        final int asset = view.fees().volumeAsset();
        return asset == 0 ? null : view.asset(asset).name();
    }
}
