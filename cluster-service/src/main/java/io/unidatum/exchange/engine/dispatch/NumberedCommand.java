package io.unidatum.exchange.engine.dispatch;

import io.unidatum.exchange.engine.command.CommandBytes;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Outcome;
import io.unidatum.exchange.engine.state.RequestCodes;
import io.unidatum.exchange.engine.state.Sender;

/**
 * The command that is taking the {@link ShortCut}. It has a number in the gateway's sender, and may have a second one
 * in a client's sender. Its outcome is stored under both numbers, and is added to the group's response.
 */
final class NumberedCommand {
    private final ExchangeState state;
    private final GroupResponse response;

    private Sender gateway;
    private boolean isResponding;
    private long number;
    private boolean hasClientNumber;
    private Sender client;
    private long requestIdHigh;
    private long requestIdLow;
    private long account;
    private long actor;

    NumberedCommand(final ExchangeState state, final GroupResponse response) {
        this.state = state;
        this.response = response;
    }

    void beginGroup(final Sender sender, final boolean responds) {
        gateway = sender;
        isResponding = responds;
    }

    /**
     * Reads the header of the group's next command.
     *
     * @param isMarked whether the command's request id is a client's epoch and number.
     * @return false if the command needs the request store, or if one of its numbers is not new.
     */
    boolean read(final byte[] in, final long at, final long gatewayNumber, final boolean isMarked) {
        final long high = CommandBytes.requestIdHigh(in, at);
        final long low = CommandBytes.requestIdLow(in, at);
        number = gatewayNumber;
        account = CommandBytes.account(in, at);
        actor = CommandBytes.actor(in, at);
        hasClientNumber = isMarked;
        requestIdHigh = isMarked ? high : gateway.epoch;
        requestIdLow = isMarked ? low : gatewayNumber;
        return gateway.isNew(gatewayNumber) && (isMarked ? isNewOfClient() : (high | low) == 0);
    }

    long requestIdHigh() {
        return requestIdHigh;
    }

    long requestIdLow() {
        return requestIdLow;
    }

    long account() {
        return account;
    }

    long actor() {
        return actor;
    }

    /** Stores and reports an outcome. */
    void answer(final int templateId, final Outcome outcome) {
        if (hasClientNumber) {
            client.lastUsed(state.time());
            client.remember(requestIdLow, outcome);
        }
        gateway.remember(number, outcome);
        if (isResponding) {
            response.add(templateId, account, requestIdHigh, requestIdLow, outcome, false);
        }
    }

    /**
     * Stores and reports the outcome for an order without fills.
     *
     * @param codes the {@link RequestCodes}, without the template id.
     */
    void answer(
            final int templateId,
            final long codes,
            final long orderId,
            final long leavesQuantity,
            final long firstSequence,
            final long lastSequence) {
        final long now = state.time();
        if (hasClientNumber) {
            client.lastUsed(now);
            client.remember(requestIdLow, codes, orderId, leavesQuantity, firstSequence, lastSequence, now);
        }
        gateway.remember(number, codes, orderId, leavesQuantity, firstSequence, lastSequence, now);
        if (isResponding) {
            final long allCodes = RequestCodes.withTemplateId(codes, templateId);
            response.add(allCodes, account, orderId, leavesQuantity, firstSequence, lastSequence);
            if (hasClientNumber) {
                response.addRequestId(requestIdHigh, requestIdLow);
            }
        }
    }

    private boolean isNewOfClient() {
        client = state.senders.ofClient(requestIdHigh, account, actor);
        return client != null && client.isNew(requestIdLow);
    }
}
