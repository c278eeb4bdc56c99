package io.unidatum.exchange.drills.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.util.List;

/** Buys over REST, and retries each order under its idempotency key. */
final class RestOrderActivity implements Activity {
    static final String NAME = "rest";

    private final Expectations orders = new Expectations();
    private final String name;
    private final Customer buyer;

    /** The name is that of the activity whose ids the orders carry. */
    RestOrderActivity(final String name, final Customer buyer) {
        this.name = name;
        this.buyer = buyer;
    }

    @Override
    public void perform(final String id) throws IOException, InterruptedException {
        final ObjectNode order =
                Trader.limit(Offer.SYMBOL, "buy", Offer.QUANTITY, Offer.PRICE).put("client_order_id", id);
        orders.onSent(id);
        orders.onResponse(id, buyer.post("/orders", order, id).response());
    }

    @Override
    public void audit(final Verdict verdict) throws IOException, InterruptedException {
        final List<JsonNode> filled = Customer.withStatus(buyer.orders(name), "filled");
        verdict.check(
                name + ": each acknowledged order has traded once",
                orders.violations(Customer.column(filled, "client_order_id")));
    }
}
