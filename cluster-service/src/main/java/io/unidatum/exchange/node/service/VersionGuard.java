package io.unidatum.exchange.node.service;

import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetEncodingVersionDecoder;
import org.agrona.DirectBuffer;

/**
 * Stops a node that runs an older build when the cluster switches to the next encoding version. The node would
 * otherwise reject the switch, and its journal would diverge from the others. Confined to the service's thread.
 */
final class VersionGuard {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SetEncodingVersionDecoder command = new SetEncodingVersionDecoder();
    private final CommandOutcomeDecoder outcome = new CommandOutcomeDecoder();

    /**
     * Checks a command after it was executed.
     *
     * @param response contains the outcome at offset 0.
     * @param responseLength the length of the outcome; 0 if there is none.
     * @throws IllegalStateException if an operator switched to the version after the last one that this build supports.
     */
    void check(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final DirectBuffer response,
            final int responseLength) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH || responseLength == 0) {
            return;
        }
        header.wrap(buffer, offset);
        if (header.templateId() != SetEncodingVersionDecoder.TEMPLATE_ID) {
            return;
        }
        command.wrapAndApplyHeader(buffer, offset, header);
        if (command.encodingVersion() != EncodingVersions.LAST + 1) {
            return;
        }
        header.wrap(response, 0);
        if (header.templateId() == CommandOutcomeDecoder.TEMPLATE_ID) {
            outcome.wrapAndApplyHeader(response, 0, header);
            if (outcome.rejectReason() == RejectReason.UNSUPPORTED_VERSION) {
                throw new IllegalStateException("the cluster was switched to encoding version "
                        + command.encodingVersion() + ", this build knows 1 to " + EncodingVersions.LAST
                        + ": start this node on a newer build; its data is kept");
            }
        }
    }
}
