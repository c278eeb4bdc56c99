package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.snapshot.SenderOutcomeStateEncoder;
import io.unidatum.exchange.sbe.snapshot.SenderStateEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** The senders that number their commands, with the responses in their windows. */
final class ModelSenders {
    private static final long IDLE = 30 * ModelState.SECOND;
    private static final long ABANDONED = 3_600 * ModelState.SECOND;

    static final class Sender {
        final TreeMap<Long, byte[]> responses = new TreeMap<>();
        long epoch;
        PrincipalKey key = PrincipalKey.NONE;
        long account;
        long actor;
        long firm;
        long window = 64;
        long oldest = 1;
        long lastUsed;

        long highest() {
            return responses.isEmpty() ? oldest - 1 : responses.lastKey();
        }

        void discardBelow(final long number) {
            oldest = Math.max(oldest, number);
            responses.headMap(oldest).clear();
        }

        void remember(final long number, final byte[] response) {
            responses.put(number, response);
            discardBelow(number - window + 1);
        }
    }

    final TreeMap<Long, Sender> byEpoch = new TreeMap<>();

    private final ModelExchange exchange;

    ModelSenders(final ModelExchange exchange) {
        this.exchange = exchange;
    }

    void onOpen(final ModelCommand command) {
        final Sender sender = new Sender();
        if (command.account == 0) {
            sender.key = command.principal;
        } else {
            sender.firm = exchange.rules.customer(command.account).master.id;
            sender.account = command.account;
            sender.actor = command.actor;
        }
        final long window = new OpenSenderDecoder()
                .wrap(command.buffer, ModelCommand.BLOCK, command.blockLength, OpenSenderDecoder.SCHEMA_VERSION)
                .window();
        Rejected.when(window < 1 || window > (sender.account == 0 ? 65_536 : 16_384), RejectReason.INVALID_LIMIT);
        while (sender.window < window) {
            sender.window *= 2;
        }
        sender.lastUsed = exchange.state.time;
        sender.epoch = Math.max(exchange.state.time, byEpoch.isEmpty() ? 0 : byEpoch.lastKey() + 1);
        final List<Sender> all = new ArrayList<>(byEpoch.values());
        all.add(sender);
        final boolean hasReserve = sender.account != 0;
        List<Sender> kept = keptWith(sender, all, 16_384, 262_144, hasReserve ? ABANDONED : IDLE);
        if (kept == null && hasReserve) {
            kept = keptWith(sender, all, 1_024, 262_144 + 131_072, IDLE);
        }
        Rejected.when(kept == null, RejectReason.OVERLOADED);
        byEpoch.clear();
        kept.forEach(each -> byEpoch.put(each.epoch, each));
        exchange.outcome.orderId = sender.epoch;
    }

    Stream<MessageEncoderFlyweight> snapshot() {
        return Stream.concat(
                byEpoch.values().stream().map(this::stateOf),
                byEpoch.values().stream()
                        .flatMap(sender -> sender.responses.keySet().stream().map(n -> outcomeOf(sender, n))));
    }

    /** Returns the senders that remain under the given limits, or null if the new one does not fit. */
    private List<Sender> keptWith(
            final Sender sender, final List<Sender> all, final long ofFirm, final long ofPool, final long idle) {
        final List<Sender> kept = new ArrayList<>(all);
        final Predicate<Sender> pool = other -> other.account == 0 == (sender.account == 0);
        final boolean fits = (sender.account == 0 || evict(kept, other -> other.firm == sender.firm, ofFirm, IDLE))
                && evict(kept, pool, Math.max(ofPool, windows(all, pool) - sender.window), idle);
        return fits ? kept : null;
    }

    private boolean evict(final List<Sender> all, final Predicate<Sender> set, final long limit, final long idle) {
        while (windows(all, set) > limit) {
            final Sender oldest = all.stream()
                    .filter(set)
                    .min(Comparator.comparingLong(sender -> sender.lastUsed))
                    .orElseThrow();
            if (exchange.state.time - oldest.lastUsed <= idle) {
                return false;
            }
            all.remove(oldest);
        }
        return true;
    }

    private static long windows(final List<Sender> all, final Predicate<Sender> set) {
        return all.stream().filter(set).mapToLong(sender -> sender.window).sum();
    }

    private MessageEncoderFlyweight stateOf(final Sender sender) {
        final SenderStateEncoder encoder = exchange.writer
                .next(new SenderStateEncoder())
                .epoch(sender.epoch)
                .account(sender.account)
                .actor(sender.actor)
                .oldestNumber(sender.oldest)
                .lastUsed(sender.lastUsed)
                .window(sender.window);
        encoder.publicKey()
                .w0(sender.key.w0())
                .w1(sender.key.w1())
                .w2(sender.key.w2())
                .w3(sender.key.w3());
        return encoder;
    }

    private MessageEncoderFlyweight outcomeOf(final Sender sender, final long number) {
        final CommandOutcomeDecoder outcome = new CommandOutcomeDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(sender.responses.get(number)), 0, new MessageHeaderDecoder());
        return exchange.writer
                .next(new SenderOutcomeStateEncoder())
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
                .rejectReason(outcome.rejectReasonRaw())
                .orderStatus(outcome.orderStatusRaw())
                .cancelReason(outcome.cancelReasonRaw());
    }
}
