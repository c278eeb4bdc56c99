package io.unidatum.exchange.gateway.core.webhook;

import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives each endpoint's secret from the API master secret, and signs as Standard Webhooks specifies. Thread safe. */
public final class WebhookSecrets {
    private static final Base64.Encoder BASE64 = Base64.getEncoder();

    private final List<byte[]> masters;

    /** The old master secret is empty except during a rotation, when messages carry both signatures. */
    public WebhookSecrets(final byte[] master, final byte[] oldMaster) {
        masters = Stream.of(master, oldMaster).filter(bytes -> bytes.length > 0).toList();
    }

    String text(final Webhook webhook) {
        return "whsec_" + BASE64.encodeToString(secret(masters.get(0), webhook));
    }

    String signature(final Webhook webhook, final String id, final String timestamp, final String body) {
        final byte[] signed = (id + "." + timestamp + "." + body).getBytes(StandardCharsets.UTF_8);
        return masters.stream()
                .map(master -> "v1," + BASE64.encodeToString(Hmac.of(secret(master, webhook), signed)))
                .collect(Collectors.joining(" "));
    }

    /** Derives the secret from more than the id, because a database restored from a backup reuses ids. */
    private static byte[] secret(final byte[] master, final Webhook webhook) {
        final String name = "webhook:" + webhook.account() + ":" + webhook.id() + ":" + webhook.requestId();
        return Hmac.of(master, name.getBytes(StandardCharsets.US_ASCII));
    }
}
