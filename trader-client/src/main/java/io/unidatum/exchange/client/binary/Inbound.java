package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.QuoteResultsDecoder;
import io.unidatum.exchange.sbe.session.AssetDefinitionDecoder;
import io.unidatum.exchange.sbe.session.HeartbeatDecoder;
import io.unidatum.exchange.sbe.session.LogoutDecoder;
import io.unidatum.exchange.sbe.session.MarketDefinitionDecoder;
import io.unidatum.exchange.sbe.session.QueryResultDecoder;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import java.io.IOException;
import org.agrona.DirectBuffer;

/** Decodes and dispatches the messages received after logon. Runs on the reader thread. */
final class Inbound {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandOutcomeDecoder outcome = new CommandOutcomeDecoder();
    private final QuoteResultsDecoder quoteResults = new QuoteResultsDecoder();
    private final RejectDecoder reject = new RejectDecoder();
    private final HeartbeatDecoder heartbeat = new HeartbeatDecoder();
    private final QueryResultDecoder result = new QueryResultDecoder();
    private final QueryResultReader results;
    private final EventStream events;
    private final Target target;

    /** Receives the messages that the client handles internally. */
    interface Target {
        void onOutcome(CommandOutcomeDecoder outcome);

        void onQuoteResults(QuoteResultsDecoder results);

        void onReject(RejectDecoder reject);

        void onHeartbeat(long time, boolean isStale);

        /** Returns the listener of the query whose result begins; null if there is none. */
        BinaryQueryListener onQueryResult(InFlightCommand.Key key);
    }

    Inbound(final BinaryEventListener listener, final EventStream events, final Target target) {
        this.results = new QueryResultReader(listener);
        this.events = events;
        this.target = target;
    }

    /** Dispatches a message. Unknown messages from later protocol versions are ignored. */
    void onMessage(final DirectBuffer buffer, final int length) throws IOException {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            throw new IOException("received a frame too short for a message");
        }
        header.wrap(buffer, 0);
        if (length < MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength()) {
            throw new IOException("received a frame shorter than its message");
        }
        if (header.schemaId() == CommandOutcomeDecoder.SCHEMA_ID) {
            if (header.templateId() == CommandOutcomeDecoder.TEMPLATE_ID) {
                target.onOutcome(outcome.wrapAndApplyHeader(buffer, 0, header));
            } else if (header.templateId() == QuoteResultsDecoder.TEMPLATE_ID) {
                target.onQuoteResults(quoteResults.wrapAndApplyHeader(buffer, 0, header));
            }
        } else if (header.schemaId() == HeartbeatDecoder.SCHEMA_ID) {
            onSession(buffer, length);
        }
    }

    void onDisconnected() {
        results.onDisconnected();
    }

    private void onSession(final DirectBuffer buffer, final int length) throws IOException {
        // A gateway that ends the session of a slow reader drops its output, even in the middle of a result.
        if (header.templateId() == LogoutDecoder.TEMPLATE_ID) {
            throw new LoggedOutException(new LogoutDecoder().wrapAndApplyHeader(buffer, 0, header));
        }
        if (results.isReading()) {
            results.onItem(buffer, header);
            return;
        }
        switch (header.templateId()) {
            case RejectDecoder.TEMPLATE_ID -> target.onReject(reject.wrapAndApplyHeader(buffer, 0, header));
            case HeartbeatDecoder.TEMPLATE_ID -> {
                heartbeat.wrapAndApplyHeader(buffer, 0, header);
                events.onHeartbeat(heartbeat.eventsThrough());
                target.onHeartbeat(heartbeat.time(), heartbeat.stale() == BooleanType.TRUE);
            }
            case QueryResultDecoder.TEMPLATE_ID -> {
                result.wrapAndApplyHeader(buffer, 0, header);
                final InFlightCommand.Key key = new InFlightCommand.Key(result.requestIdHigh(), result.requestIdLow());
                results.begin(result, target.onQueryResult(key));
            }
            case AssetDefinitionDecoder.TEMPLATE_ID, MarketDefinitionDecoder.TEMPLATE_ID ->
                results.onDefinition(buffer, header);
            default -> events.onMessage(buffer, length);
        }
    }
}
