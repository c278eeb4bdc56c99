package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.snapshot.SnapshotReader.check;
import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.requests.Sender;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.Hash256Decoder;
import io.unidatum.exchange.sbe.snapshot.SenderOutcomeStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SenderOutcomeStateEncoder;
import io.unidatum.exchange.sbe.snapshot.SenderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SenderStateEncoder;
import java.util.List;

/** Writes and restores the senders and the outcomes in their windows. */
final class SenderSnapshot {
    private final SenderOutcomeStateEncoder outcomeEncoder = new SenderOutcomeStateEncoder();
    private final Outcome outcome = new Outcome();
    private final ExchangeState state;

    SenderSnapshot(final ExchangeState state) {
        this.state = state;
    }

    void write(final SnapshotOutput output) {
        final List<Sender> senders = state.senders.sorted();
        senders.forEach(sender -> writeSender(output, sender));
        senders.forEach(sender -> writeOutcomes(output, sender, new SnapshotKey()));
    }

    /** Writes one sender with its outcomes, and sets the key before each message. */
    void copy(final SnapshotOutput output, final Sender sender, final SnapshotKey key) {
        key.set(sender.epoch, 0);
        writeSender(output, sender);
        writeOutcomes(output, sender, key);
    }

    void read(final SenderStateDecoder decoder) {
        final int account = state.accounts.get(decoder.account());
        check(decoder.account() == 0 || account != NO_ACCOUNT, "a sender has no account");
        final long window = decoder.window();
        check(
                window >= Sender.MIN_WINDOW && window <= CommandRules.MAX_GATEWAY_WINDOW && Long.bitCount(window) == 1,
                "a sender has an invalid window");
        final Hash256Decoder key = decoder.publicKey();
        final Sender.Identity identity = new Sender.Identity(
                new Bytes32(key.w0(), key.w1(), key.w2(), key.w3()),
                decoder.account(),
                decoder.actor(),
                account == NO_ACCOUNT ? 0 : state.accounts.id(state.accounts.master(account)));
        final Sender sender = new Sender(decoder.epoch(), identity, (int) window, decoder.lastUsed());
        sender.discardBelow(decoder.oldestNumber());
        state.senders.add(sender);
    }

    /** Restores an outcome. The last one of a sender also restores its high-water mark. */
    void read(final SenderOutcomeStateDecoder decoder) {
        final Sender sender = state.senders.get(decoder.epoch());
        check(sender != null && sender.isNew(decoder.number()), "an outcome is outside its sender's window");
        outcome.orderId(decoder.orderId());
        outcome.leavesQuantity(decoder.leavesQuantity());
        outcome.fills(decoder.filledQuantity(), decoder.filledNotional(), decoder.fee());
        outcome.firstSequence(decoder.firstSequence());
        outcome.lastSequence(decoder.lastSequence());
        outcome.time(decoder.time());
        outcome.codes(decoder.rejectReason(), decoder.orderStatus(), decoder.cancelReason());
        sender.remember(decoder.number(), outcome);
    }

    private static void writeSender(final SnapshotOutput output, final Sender sender) {
        final Bytes32 key = sender.identity.key();
        new SenderStateEncoder()
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .epoch(sender.epoch)
                .account(sender.identity.account())
                .actor(sender.identity.actor())
                .oldestNumber(sender.oldestNumber())
                .lastUsed(sender.lastUsed())
                .window(sender.window)
                .publicKey()
                .w0(key.w0())
                .w1(key.w1())
                .w2(key.w2())
                .w3(key.w3());
        output.emit(SenderStateEncoder.BLOCK_LENGTH);
    }

    private void writeOutcomes(final SnapshotOutput output, final Sender sender, final SnapshotKey key) {
        for (int i = 0; i < sender.span(); i++) {
            final long number = sender.oldestNumber() + i;
            if (sender.recall(number, outcome)) {
                key.set(sender.epoch, number);
                outcomeEncoder
                        .wrapAndApplyHeader(output.buffer(), 0, output.header())
                        .epoch(sender.epoch)
                        .number(number)
                        .orderId(outcome.orderId())
                        .filledQuantity(outcome.filledQuantity())
                        .leavesQuantity(outcome.leavesQuantity())
                        .filledNotional(outcome.filledNotional())
                        .fee(outcome.fee())
                        .firstSequence(outcome.firstSequence())
                        .lastSequence(outcome.lastSequence())
                        .time(outcome.time())
                        .rejectReason(outcome.rejectReason())
                        .orderStatus(outcome.orderStatus())
                        .cancelReason(outcome.cancelReason());
                output.emit(SenderOutcomeStateEncoder.BLOCK_LENGTH);
            }
        }
    }
}
