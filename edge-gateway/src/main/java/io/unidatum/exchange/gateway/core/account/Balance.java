package io.unidatum.exchange.gateway.core.account;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;

/**
 * An account's balance in one asset. Immutable.
 *
 * @param available the available amount, in units of 10<sup>-8</sup>.
 * @param held the amount held for open orders and withdrawals, in units of 10<sup>-8</sup>.
 * @param sequence the sequence of the last event that changed the balance, or of the state image if none has since.
 */
public record Balance(long account, int assetId, String asset, long available, long held, long sequence) {
    static Balance of(final ExchangeView view, final BalanceView balance) {
        return new Balance(
                balance.account(),
                balance.assetId(),
                view.asset(balance.assetId()).name(),
                balance.available(),
                balance.held(),
                balance.sequence());
    }

    public long total() {
        return available + held;
    }

    public ObjectNode toJson() {
        return Json.object()
                .put("asset", asset)
                .put("available", Amounts.text(available))
                .put("held", Amounts.text(held))
                .put("total", Amounts.text(total()));
    }
}
