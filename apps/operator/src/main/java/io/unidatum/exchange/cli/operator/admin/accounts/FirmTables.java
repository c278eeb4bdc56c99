package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.cli.operator.admin.action.Table;
import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.FeeTierView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.TradingVolume;
import io.unidatum.exchange.runtime.settings.Rates;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;

/** Prints tables of sub-accounts and fees. */
public final class FirmTables {
    public static final String SUB_ACCOUNT_COLUMNS = "FIRM -10, ACCOUNT -10, STATUS -8, NAME";

    private FirmTables() {}

    public static void subAccounts(final StatePage page, final Table table) {
        page.accounts().stream()
                .flatMap(master -> master.subAccounts().stream().sorted(Comparator.comparingLong(AccountView::account)))
                .forEach(sub -> table.row(
                        sub.master().account(), sub.account(), sub.isActive() ? "ACTIVE" : "BLOCKED", sub.name()));
    }

    /** Prints the default rates of each tier, followed by the per-market overrides. */
    public static void schedule(final ExchangeView view, final PrintWriter out) {
        final FeeSchedule fees = view.fees();
        final Table table = new Table(out, "SYMBOL -12, TIER 4, MAKER 9, TAKER 9, EARNED WITH");
        for (final FeeTierView tier : view.feeTiers()) {
            final long volume = fees.minVolume(tier.feeTier());
            row(
                    table,
                    "any other",
                    tier.feeTier(),
                    fees.rates(tier.feeTier()),
                    volume == 0 ? "-" : volume(view, volume));
        }
        for (final InstrumentView market : view.instruments()) {
            for (final FeeTierView tier : view.feeTiers()) {
                final FeeSchedule.Rates own = fees.own(market.instrumentId(), tier.feeTier());
                if (own != null) {
                    row(table, market.symbol(), tier.feeTier(), own, "");
                }
            }
        }
    }

    /** Prints an account's assigned and earned tiers, and the rates for its new orders in each market. */
    public static void feesOf(final ExchangeView view, final AccountView account, final PrintWriter out) {
        final long today = TradingVolume.day(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        out.println("Firm " + account.master().account() + " was given tier " + account.feeTier() + " and has earned "
                + (account.earnedTier() == FeeSchedule.NONE ? "none" : "tier " + account.earnedTier())
                + (view.fees().volumeAsset() == 0
                        ? ""
                        : "; 30-day volume " + volume(view, account.volumeBefore(today + 1))));
        final Table table = new Table(out, "SYMBOL -12, MAKER 9, TAKER 9");
        for (final InstrumentView market : view.instruments()) {
            final FeeSchedule.Rates rates = view.rates(account, market.instrumentId());
            table.row(market.symbol(), Rates.percent(rates.maker()), Rates.percent(rates.taker()));
        }
    }

    private static void row(
            final Table table,
            final String symbol,
            final int tier,
            final FeeSchedule.Rates rates,
            final String volume) {
        table.row(symbol, tier, Rates.percent(rates.maker()), Rates.percent(rates.taker()), volume);
    }

    private static String volume(final ExchangeView view, final long volume) {
        return Decimal8.format(volume) + " "
                + view.asset(view.fees().volumeAsset()).name();
    }
}
