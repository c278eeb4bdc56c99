package io.unidatum.exchange.apitests.manual;

import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.WebhookReceiver;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Provides the deliveries that a customer's server receives, with their headers. */
final class TranscriptWebhook implements Transcript.Peer {
    private final WebhookReceiver receiver;
    private final Runnable deposit;

    /** {@code deposit} credits a deposit. It is needed because no customer request can trigger one. */
    TranscriptWebhook(final WebhookReceiver receiver, final Runnable deposit) {
        this.receiver = receiver;
        this.deposit = deposit;
    }

    @Override
    public void send(final String request) {
        throw new AssertionError("a webhook's receiver sends no requests: " + request);
    }

    @Override
    public String receive(final String shown) {
        if (shown.contains("\"type\":\"deposit\"")) {
            deposit.run();
        }
        await("a delivery").until(() -> !receiver.messages.isEmpty());
        final WebhookReceiver.Message message = receiver.messages.remove(0);
        return Stream.of("webhook-id", "webhook-timestamp", "webhook-signature")
                .map(name -> name + ": " + message.headers().get(name).get(0))
                .collect(Collectors.joining("\n", "", "\n" + message.body()));
    }

    @Override
    public String mask(final String response) {
        return Transcript.maskJson(response.replaceAll("(?<=evt_|timestamp: )\\d+|(?<=v1,)[\\w+/]{43}=", "*"));
    }
}
