package io.unidatum.exchange.drills.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.runtime.Hmac;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class WebhookInboxTest {
    private static final byte[] SECRET = {1, 2, 3};

    private final WebhookInbox inbox =
            new WebhookInbox("whsec_" + Base64.getEncoder().encodeToString(SECRET));

    @Test
    void shouldCountAnEventAgainOnlyUnderAnotherId() {
        deliver("evt_9", "a", SECRET);
        deliver("evt_10", "a", SECRET);
        deliver("evt_9", "a", SECRET);

        assertThat(inbox.events()).containsExactly("deposit a", "deposit a");
        assertThat(inbox.violations()).isEmpty();
    }

    @Test
    void shouldFindWrongOrderReusedIdsAndWrongSignatures() {
        deliver("evt_2", "b", SECRET);
        deliver("evt_1", "a", SECRET);
        deliver("evt_2", "c", SECRET);
        deliver("evt_3", "d", new byte[] {4});

        assertThat(inbox.violations())
                .containsExactly(
                        "evt_1 arrived out of order",
                        "evt_2 was used for deposit b and for deposit c",
                        "evt_3 has a wrong signature");
    }

    private void deliver(final String id, final String deposit, final byte[] secret) {
        final String body = "{\"type\":\"deposit\",\"data\":{\"deposit_id\":\"" + deposit + "\"}}";
        final byte[] signature = Hmac.of(secret, (id + ".1." + body).getBytes(StandardCharsets.UTF_8));
        inbox.receive(id, "1", "v1," + Base64.getEncoder().encodeToString(signature), Buffer.buffer(body));
    }
}
