package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Scope;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code exchange admin cancel-order}. */
@Command(
        name = "cancel-order",
        description = "Cancels one open order. Orders that are linked to it end as if its owner had cancelled it.")
public final class CancelOrderAction extends AdminAction {
    @Parameters(paramLabel = "ORDER", description = "Order number")
    private long orderId;

    @Override
    protected Declaration declaration() {
        return new Declaration(OperatorRole.SUPPORT, Fate.LOST, Topic.CUSTOMERS, "Cancel an order")
                .stops()
                .field("ORDER", "Order", "");
    }

    @Override
    public void run(final OperatorClient client) {
        final ExchangeView view =
                state().read(StateQuery.of(Scope.OWNER_OF_ORDER, orderId)).view();
        final OrderView order = view.order(orderId);
        if (order == null || !order.isOpen()) {
            throw new UserError("there is no open order " + orderId + ": see 'exchange admin show orders'");
        }
        final long account = order.account();
        final long linked = order.specialTerms().linkedOrderId();
        final String which = orderId + " of account " + account;
        final InstrumentView market = view.instrument(order.instrumentId());
        final String terms = order.side().name().toLowerCase(Locale.ROOT) + " "
                + Echo.amount(order.quantity(), view.asset(market.baseAsset())) + " in " + market.symbol();
        propose(
                client,
                "Cancel order " + which + (linked == 0 ? "" : ". This can also end its linked order " + linked));
        applyAndReport(
                client,
                commands ->
                        commands.account(account).cancelOrder().orderId(orderId).clientOrderId(""),
                "Order " + which + " is cancelled: " + terms);
    }
}
