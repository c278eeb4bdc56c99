package io.unidatum.exchange.drills.probe;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.client.binary.GatewayAddress;
import io.unidatum.exchange.runtime.verdict.Verdict;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;

/** The probe's customers and their activities. The pauses keep the load low, since test hosts share a processor. */
final class Clients {
    private static final Duration ORDER_PAUSE = Duration.ofMillis(200);
    private static final Duration FIX_PAUSE = Duration.ofMillis(500);
    private static final Duration SLOW_PAUSE = Duration.ofSeconds(2);
    private static final String BUDGET_USD = "10000000";

    private final List<ActivityLoop> loops = new ArrayList<>();
    private final Offer offer;
    /** Trades often, and therefore has no FIX session or webhook, which would report each of its orders. */
    private final Customer trader;

    private final Customer broker;
    private final BinaryOrderActivity binary;
    private final FixOrderActivity fix;

    Clients(final Vertx vertx, final ProbeOptions options) throws Exception {
        final String host = options.url.getHost();
        final SSLContext tls = options.tls();
        final HttpClientOptions https = new HttpClientOptions()
                .setSsl(true)
                .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(Files.readAllBytes(options.trust))));
        final RestApi api = new RestApi(vertx, https, host, options.addresses(options.restPort()));
        final Operator operator = new Operator(options.exchange, api);
        offer = Offer.place(operator);
        broker = operator.openAccount("USD", BUDGET_USD);
        trader = operator.openAccount("USD", BUDGET_USD);

        binary = new BinaryOrderActivity(trader, new GatewayAddress(host, options.binaryPort), tls);
        fix = new FixOrderActivity(broker, options.addresses(options.fixPort), tls);
        loops.add(new ActivityLoop(
                RestOrderActivity.NAME, new RestOrderActivity(RestOrderActivity.NAME, trader), ORDER_PAUSE));
        loops.add(new ActivityLoop(BinaryOrderActivity.NAME, binary, ORDER_PAUSE));
        loops.add(new ActivityLoop(FixOrderActivity.NAME, fix, FIX_PAUSE));
        if (options.mail != null) {
            loops.add(new ActivityLoop("login", new LoginActivity(api, new Mailbox(vertx, options.mail)), SLOW_PAUSE));
        }
        if (options.chain != null) {
            final EthereumDevnet chain = EthereumDevnet.at(options.chain);
            operator.enableWithdrawals(DepositActivity.ASSET);
            loops.add(new ActivityLoop("deposit", new DepositActivity(broker, chain), SLOW_PAUSE));
            loops.add(new ActivityLoop("withdrawal", new WithdrawalActivity(broker, chain), SLOW_PAUSE));
        }
        if (options.webhook != null) {
            loops.add(new ActivityLoop(
                    WebhookActivity.NAME, new WebhookActivity(vertx, broker, options.webhook), SLOW_PAUSE));
        }
    }

    List<ActivityLoop> loops() {
        return loops;
    }

    /** Returns the number of logons so far, which grows by one for each dropped session. */
    int logons() throws IOException {
        return binary.logons() + fix.logons();
    }

    Verdict audit() throws Exception {
        final Verdict verdict = new Verdict();
        try {
            offer.cancel();
            for (final ActivityLoop loop : loops) {
                loop.activity().audit(verdict);
            }
            Offer.audit("trader", trader, verdict);
            Offer.audit("broker", broker, verdict);
        } catch (final IOException ex) {
            verdict.unknown("the exchange's records can be read", ex.toString());
        }
        return verdict;
    }
}
