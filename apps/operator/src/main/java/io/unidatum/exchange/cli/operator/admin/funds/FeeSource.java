package io.unidatum.exchange.cli.operator.admin.funds;

import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The kinds of fees, each of which accrues in one of the exchange's own accounts. */
public enum FeeSource {
    TRADING(ReservedAccounts.FEES),
    WITHDRAWAL(ReservedAccounts.HOUSE);

    private final long account;

    FeeSource(final long account) {
        this.account = account;
    }

    public long account() {
        return account;
    }

    /** Returns the available balances above zero by the name of their asset, in units of 10<sup>-8</sup>. */
    public Map<String, Long> uncollected(final StateSource state) {
        final ExchangeView view =
                state.read(StateQuery.account(account, Detail.BALANCES)).view();
        final Map<String, Long> amounts = new TreeMap<>();
        for (final BalanceView balance : view.account(account).balances()) {
            if (balance.available() > 0) {
                amounts.put(view.asset(balance.assetId()).name(), balance.available());
            }
        }
        return amounts;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
