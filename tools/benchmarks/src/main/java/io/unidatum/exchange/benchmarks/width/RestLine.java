package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.benchmarks.path.AccountKeys;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.gateway.protocol.rest.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Sends requests of the form {@code METHOD PATH BODY} over HTTP. */
record RestLine(RestDriver rest, UnaryOperator<RestRequest> authentication) implements Line {
    /** Ends the query of a Binance-compatible request that needs a signature. */
    private static final String SIGNED = "$signed";

    private static final int MAX_KEPT_BYTES = 16 << 20;
    private static final int FIRST_FAILURE = 300;

    /** These mark a response that lacks a part of its data, or a batch with a rejected entry. */
    static final Pattern PARTIAL = Pattern.compile("\"warning\":\"(?!development mode)|\"error\":\\{|\"stale\":true");

    /** Returns a client of the native API. Its writes have idempotency keys, as those of the SDKs do. */
    static RestLine signed(final RestDriver rest, final ApiKey key) {
        return new RestLine(rest, request -> {
            final String idempotencyKey =
                    request.method().equals("GET") ? null : UUID.randomUUID().toString();

            return AccountKeys.signed(request.withIdempotencyKey(idempotencyKey), key);
        });
    }

    /** Returns a client of the Binance-compatible API. */
    static RestLine spot(final RestDriver rest, final ApiKey key) {
        return new RestLine(rest, request -> {
            if (!request.path().endsWith(SIGNED)) {
                return request;
            }
            final String path = request.path().replace(SIGNED, "timestamp=" + System.currentTimeMillis());
            final String signature = key.signSpot(path.substring(path.indexOf('?') + 1));

            return RestRequest.of(request.method(), path + "&signature=" + signature, null)
                    .with("X-MBX-APIKEY", key.id());
        });
    }

    @Override
    public Reply call(final String request, final Pattern last) throws IOException, InterruptedException {
        return call(request, headers -> {});
    }

    /** Also passes the response's headers to a consumer. */
    Reply call(final String request, final Consumer<HttpHeaders> headers) throws IOException, InterruptedException {
        final String[] words = request.split(" ", 3);
        final RestRequest authenticated =
                authentication.apply(RestRequest.of(words[0], words[1], words.length == 2 ? null : words[2]));

        final long startNs = System.nanoTime();
        final HttpResponse<InputStream> response = rest.call(authenticated, HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            final byte[] kept = body.readNBytes(MAX_KEPT_BYTES);
            final long bytes = kept.length + body.transferTo(OutputStream.nullOutputStream());
            final long ns = System.nanoTime() - startNs;

            final String text = new String(kept, StandardCharsets.UTF_8);
            if (response.statusCode() >= FIRST_FAILURE || PARTIAL.matcher(text).find()) {
                throw new IOException(response.statusCode() + " " + text);
            }
            headers.accept(response.headers());

            return new Reply(ns, text, bytes);
        }
    }
}
