package io.unidatum.exchange.benchmarks.width;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.drills.exchange.SoftwarePasskey;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.gateway.protocol.rest.Reply;
import java.io.IOException;
import java.util.regex.Pattern;

/** Sends HTTP requests with the session that its responses have set, as the trading page does. Not thread safe. */
final class BrowserLine implements Line {
    /** Stands for a passkey of the given origin. The previous response must be the options for creating one. */
    private static final Pattern NEW_PASSKEY = Pattern.compile("newPasskey\\((.+)\\)");

    private static final String LOG_OUT = "DELETE /api/v1/people/session";

    private final RestLine line;
    private String cookie;
    private String account;
    private JsonNode previous;

    BrowserLine(final RestDriver rest) {
        line = new RestLine(
                rest,
                request -> account == null
                        ? request
                        : request.with("Cookie", cookie).with("X-Session-Account", account));
    }

    @Override
    public Reply call(final String request, final Pattern last) throws IOException, InterruptedException {
        final String complete = NEW_PASSKEY.matcher(request).replaceFirst(origin -> SoftwarePasskey.make(
                        previous, origin.group(1))
                .replace('\'', '"'));
        final Reply reply = line.call(complete, headers -> headers.firstValue("Set-Cookie")
                .ifPresent(set -> cookie = set.replaceFirst(";.*", "")));

        previous = new ObjectMapper().readTree(reply.text());
        if (previous.has("logged_in") || request.equals(LOG_OUT)) {
            account = previous.path("account").textValue();
        }

        return reply;
    }
}
