package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.session.AccountUpdateDecoder;
import io.unidatum.exchange.sbe.session.BalanceUpdateDecoder;
import io.unidatum.exchange.sbe.session.EventsStartDecoder;
import io.unidatum.exchange.sbe.session.EventsThroughDecoder;
import io.unidatum.exchange.sbe.session.FillDecoder;
import io.unidatum.exchange.sbe.session.HeartbeatDecoder;
import io.unidatum.exchange.sbe.session.LogoutDecoder;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.ProtectionUpdateDecoder;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import io.unidatum.exchange.sbe.session.StreamKind;
import io.unidatum.exchange.sbe.session.TransferUpdateDecoder;
import java.io.IOException;
import org.agrona.DirectBuffer;

/** Decodes and dispatches the messages received after logon. Runs on the reader thread. */
final class Inbound {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandOutcomeDecoder outcome = new CommandOutcomeDecoder();
    private final RejectDecoder reject = new RejectDecoder();
    private final HeartbeatDecoder heartbeat = new HeartbeatDecoder();
    private final EventsStartDecoder start = new EventsStartDecoder();
    private final EventsThroughDecoder through = new EventsThroughDecoder();
    private final OrderUpdateDecoder order = new OrderUpdateDecoder();
    private final FillDecoder fill = new FillDecoder();
    private final BalanceUpdateDecoder balance = new BalanceUpdateDecoder();
    private final AccountUpdateDecoder account = new AccountUpdateDecoder();
    private final TransferUpdateDecoder transfer = new TransferUpdateDecoder();
    private final ProtectionUpdateDecoder protection = new ProtectionUpdateDecoder();
    private final BinaryEventListener events;
    private final Target target;

    /** Receives the messages that the client handles internally. */
    interface Target {
        void onOutcome(CommandOutcomeDecoder outcome);

        void onReject(RejectDecoder reject);

        void onHeartbeat(long time, long eventsThrough);

        void onEventsThrough(long sequence);
    }

    Inbound(final BinaryEventListener events, final Target target) {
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
            }
        } else if (header.schemaId() == HeartbeatDecoder.SCHEMA_ID) {
            onSession(buffer);
        }
    }

    private void onSession(final DirectBuffer buffer) throws IOException {
        switch (header.templateId()) {
            case RejectDecoder.TEMPLATE_ID -> target.onReject(reject.wrapAndApplyHeader(buffer, 0, header));
            case HeartbeatDecoder.TEMPLATE_ID -> {
                heartbeat.wrapAndApplyHeader(buffer, 0, header);
                target.onHeartbeat(heartbeat.time(), heartbeat.eventsThrough());
            }
            case LogoutDecoder.TEMPLATE_ID -> {
                final LogoutDecoder logout = new LogoutDecoder().wrapAndApplyHeader(buffer, 0, header);
                throw new IOException("logged out: " + logout.reason() + ": " + logout.text());
            }
            case EventsStartDecoder.TEMPLATE_ID -> {
                start.wrapAndApplyHeader(buffer, 0, header);
                if (start.kind() == StreamKind.SNAPSHOT) {
                    // The listener discards its state now, so the stream cannot resume until the snapshot ends.
                    target.onEventsThrough(0);
                }
                events.onEventsStart(start.kind(), start.sequence());
            }
            case EventsThroughDecoder.TEMPLATE_ID -> {
                through.wrapAndApplyHeader(buffer, 0, header);
                target.onEventsThrough(through.sequence());
                events.onEventsThrough(through.sequence());
            }
            case OrderUpdateDecoder.TEMPLATE_ID -> events.onOrder(order.wrapAndApplyHeader(buffer, 0, header));
            case FillDecoder.TEMPLATE_ID -> events.onFill(fill.wrapAndApplyHeader(buffer, 0, header));
            case BalanceUpdateDecoder.TEMPLATE_ID -> events.onBalance(balance.wrapAndApplyHeader(buffer, 0, header));
            case AccountUpdateDecoder.TEMPLATE_ID -> events.onAccount(account.wrapAndApplyHeader(buffer, 0, header));
            case TransferUpdateDecoder.TEMPLATE_ID -> events.onTransfer(transfer.wrapAndApplyHeader(buffer, 0, header));
            case ProtectionUpdateDecoder.TEMPLATE_ID ->
                events.onProtection(protection.wrapAndApplyHeader(buffer, 0, header));
            default -> {
                // Ignore messages from later protocol versions.
            }
        }
    }
}
