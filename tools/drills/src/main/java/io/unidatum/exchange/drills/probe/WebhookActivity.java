package io.unidatum.exchange.drills.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.runtime.verdict.Verdict;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Trades, and waits for the fill's webhook. The audit also covers the account's other fills and its transfers. */
final class WebhookActivity implements Activity {
    static final String NAME = "webhook";

    private static final int NO_CONTENT = 204;
    private static final int GONE = 410;

    /** Tells this webhook from those that earlier runs have registered for the same endpoint. */
    private final String query = "run=" + UUID.randomUUID();

    private final Customer customer;
    private final RestOrderActivity orders;
    private final WebhookInbox inbox;

    WebhookActivity(final Vertx vertx, final Customer customer, final ProbeOptions.Endpoint endpoint)
            throws IOException, InterruptedException {
        this.customer = customer;
        orders = new RestOrderActivity(NAME, customer);
        final ObjectNode registration = RestApi.object().put("url", endpoint.url + "?" + query);
        final JsonNode webhook = customer.call(HttpMethod.POST, "/account/webhooks", registration.toString());
        inbox = new WebhookInbox(webhook.required("secret").asText());

        final HttpServerOptions options = new HttpServerOptions();
        if (endpoint.certificate != null) {
            options.setSsl(true)
                    .setKeyCertOptions(new PemKeyCertOptions()
                            .setCertPath(endpoint.certificate)
                            .setKeyPath(endpoint.key));
        }
        vertx.createHttpServer(options)
                .requestHandler(this::receive)
                .listen(endpoint.address)
                .await();
    }

    @Override
    public void perform(final String id) throws IOException, InterruptedException {
        orders.perform(id);
        Await.until("the fill's webhook arrives", COMPLETION_TIMEOUT, () -> inbox.events()
                .contains(WebhookInbox.fill(id)));
    }

    @Override
    public void audit(final Verdict verdict) throws IOException, InterruptedException {
        orders.audit(verdict);
        final List<String> due = dueEvents();
        verdict.check(
                "webhook: each of " + due.size() + " events arrived under one id",
                Expectations.of(due).violations(inbox.events()));
        verdict.check("webhook: all messages were signed and in order", inbox.violations());
    }

    private List<String> dueEvents() throws IOException, InterruptedException {
        final List<String> due = new ArrayList<>();
        for (final JsonNode order : Customer.withStatus(customer.list("/orders"), "filled")) {
            due.add(WebhookInbox.fill(order.path("client_order_id").asText()));
        }
        for (final String id : Customer.column(DepositActivity.credited(customer), "deposit_id")) {
            due.add(WebhookInbox.deposit(id));
        }
        for (final String id : Customer.column(customer.list(WithdrawalActivity.PATH), "withdrawal_id")) {
            due.add(WebhookInbox.withdrawal(id, "pending"));
            due.add(WebhookInbox.withdrawal(id, "completed"));
        }
        return due;
    }

    private void receive(final HttpServerRequest request) {
        if (!query.equals(request.query())) {
            request.response().setStatusCode(GONE).end();
            return;
        }
        request.body().onSuccess(body -> {
            inbox.receive(
                    request.getHeader("webhook-id"),
                    request.getHeader("webhook-timestamp"),
                    request.getHeader("webhook-signature"),
                    body);
            request.response().setStatusCode(NO_CONTENT).end();
        });
    }
}
