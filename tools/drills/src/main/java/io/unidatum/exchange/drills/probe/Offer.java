package io.unidatum.exchange.drills.probe;

import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.runtime.verdict.Verdict;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;

/** One large sell order from which all activities buy, so that none of them depends on another to trade. */
record Offer(Customer seller) {
    static final String SYMBOL = "BTC/USD";
    static final String ASSET = "BTC";
    static final int INSTRUMENT_ID = 2;
    static final String PRICE = "60000";
    /** The quantity of each purchase. */
    static final String QUANTITY = "0.001";

    private static final String TOTAL_QUANTITY = "100";

    static Offer place(final Operator operator) throws IOException, InterruptedException {
        final Customer seller = operator.openAccount(ASSET, TOTAL_QUANTITY);
        seller.call(
                HttpMethod.POST,
                "/orders",
                Trader.limit(SYMBOL, "sell", TOTAL_QUANTITY, PRICE).toString());
        return new Offer(seller);
    }

    /** Checks that a buyer's orders, fills and balance agree. */
    static void audit(final String name, final Customer buyer, final Verdict verdict)
            throws IOException, InterruptedException {
        final List<String> filled = Customer.column(Customer.withStatus(buyer.list("/orders"), "filled"), "order_id");
        verdict.check(
                "each of the " + name + "'s " + filled.size() + " filled orders has one fill",
                Expectations.of(filled).violations(Customer.column(buyer.list("/account/fills"), "order_id")));
        final BigDecimal bought = new BigDecimal(QUANTITY).multiply(BigDecimal.valueOf(filled.size()));
        final BigDecimal balance = buyer.balance(ASSET);
        verdict.check(
                "the " + name + " owns what it has bought",
                balance.compareTo(bought) == 0,
                balance + " instead of " + bought);
    }

    void cancel() throws IOException, InterruptedException {
        seller.call(HttpMethod.DELETE, "/orders?all=true", "");
    }
}
