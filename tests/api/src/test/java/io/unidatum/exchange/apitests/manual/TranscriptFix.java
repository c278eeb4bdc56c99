package io.unidatum.exchange.apitests.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import java.util.Objects;
import org.agrona.CloseHelper;

/** Sends the manual's FIX messages with the current SendingTime. */
final class TranscriptFix implements Transcript.Peer, AutoCloseable {
    private final int port;
    private RawFixClient client;

    TranscriptFix(final int port) {
        this.port = port;
    }

    @Override
    public void send(final String request) {
        final String fields = request.substring(request.indexOf("35="), request.lastIndexOf("10="));
        assertThat(request).as("BodyLength and CheckSum").isEqualTo(RawFixClient.framed("FIX.4.4", fields));
        if (client == null) {
            client = new RawFixClient(port, RawFixClient.field(request, 49));
        }
        client.send(fields.replaceFirst("\\|52=[^|]+", "|52=" + RawFixClient.now()));
    }

    @Override
    public String receive(final String shown) {
        return Objects.requireNonNull(client.read(), "the gateway closed the session");
    }

    /** Hides times, BodyLength, CheckSum, ExecID, OrderID and TradeID. */
    @Override
    public String mask(final String response) {
        return response.replaceAll("\\|(9|10|17|37|1003)=[^|]+", "|$1=*").replaceAll("=\\d{8}-[\\d:.]+", "=TIME");
    }

    @Override
    public void close() {
        CloseHelper.close(client);
    }
}
