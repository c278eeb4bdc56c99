package io.unidatum.exchange.gateway.protocol.websocket;

/**
 * Serialises a text once for all the subscribers that receive it in turn. The text itself cannot keep its JSON, because
 * it is retained for reconnecting clients within a limit on memory. Not thread safe.
 */
final class SharedJson {
    private AccountText text;
    private String json;

    String of(final AccountText wanted) {
        if (wanted != text) {
            text = wanted;
            json = wanted.json();
        }
        return json;
    }
}
