package io.unidatum.exchange.system;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.Hmac;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;

/** Sends a custodian's signed requests to a ledger adapter. */
final class CustodianClient {
    private static final String SECRET = "the secret of the bank's program";
    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    private CustodianClient() {}

    /** Gives an exchange that has not started yet a custodian. */
    static void enable(final RunningExchange exchange) throws IOException {
        DurableFiles.replaceSecret(exchange.dataFolder().resolve("secrets/custodian.secret"), SECRET);
    }

    static RestResponse call(
            final RunningExchange exchange,
            final int adapter,
            final String method,
            final String resource,
            final String body) {
        final String path = "/custodian/" + resource;
        final String time = Long.toString(System.currentTimeMillis());
        final String signed = String.join("\n", time, method, path, Objects.toString(body, ""));
        return new RestDriver(exchange.http(), exchange.host(), exchange.ports().ledgerStatus(adapter), TIMEOUT)
                .call(RestRequest.of(method, path, body)
                        .with("X-Timestamp", time)
                        .with("X-Signature", Hmac.sign(SECRET, signed)));
    }
}
