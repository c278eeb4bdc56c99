package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.event.MakerProtectionChangedEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetMakerProtectionDecoder;
import io.unidatum.exchange.sbe.snapshot.MakerFillStateEncoder;
import io.unidatum.exchange.sbe.snapshot.MakerProtectionStateEncoder;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Models market-maker protection. */
final class ModelMakers {
    private static final long HOUR = 3600 * ModelState.SECOND;

    /**
     * One maker's protection in one instrument. Fills since the last reset are summed in time slots, each one sixteenth
     * of the window long.
     */
    static final class Protection {
        final NavigableMap<Long, Long> fills = new TreeMap<>();
        ModelAccount account;
        ModelInstrument instrument;
        long quantity;
        long window;
        long freeze;
        long frozenUntil;

        long slot(final long time) {
            return time / ((window + 15) / 16);
        }
    }

    private final Set<Protection> due = new LinkedHashSet<>();
    private final ModelExchange exchange;
    private final ModelState state;

    ModelMakers(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    void onSet(final ModelCommand command) {
        final SetMakerProtectionDecoder d = command.read(new SetMakerProtectionDecoder());
        final Protection p = new Protection();
        p.account = exchange.rules.customer(command.account);
        p.instrument = exchange.rules.instrument(d.instrumentId());
        Rejected.when(d.quantity() < 0, RejectReason.INVALID_QUANTITY);
        if (d.quantity() == 0) {
            p.account.protections.remove(p.instrument.id);
        } else {
            Rejected.when(
                    d.windowNs() < 1_000_000 || d.windowNs() > HOUR || d.freezeNs() < 0 || d.freezeNs() > HOUR,
                    RejectReason.INVALID_DURATION);
            exchange.capacity.checkPosition(p.account, p.instrument.id);
            p.quantity = d.quantity();
            p.window = d.windowNs();
            p.freeze = d.freezeNs();
            p.account.protections.put(p.instrument.id, p);
        }
        changed(p);
    }

    void checkNotFrozen(final ModelAccount account, final ModelInstrument instrument) {
        final Protection p = account.protections.get(instrument.id);
        Rejected.when(p != null && state.time < p.frozenUntil, RejectReason.MAKER_PROTECTION);
    }

    void onFill(final ModelOrder maker, final long quantity) {
        final Protection p = maker.account.protections.get(maker.instrument.id);
        if (p != null && maker.isQuote()) {
            p.fills.merge(p.slot(state.time), quantity, Long::sum);
            if (counting(p).values().stream().mapToLong(filled -> filled).sum() >= p.quantity) {
                due.add(p);
            }
        }
    }

    void fire() {
        for (final Protection p : due) {
            p.fills.clear();
            p.frozenUntil = p.freeze == 0 ? Long.MAX_VALUE : state.time + p.freeze;
            final ModelCommand command = exchange.writer.byItself();
            changed(p);
            exchange.writer.end(command);
            exchange.cancels.cancelAll(
                    o -> o.account == p.account && o.instrument == p.instrument && o.isQuote(),
                    CancelReason.MAKER_PROTECTION);
        }
        due.clear();
    }

    Stream<MessageEncoderFlyweight> snapshot() {
        final List<Protection> all = state.accounts.values().stream()
                .flatMap(a -> a.protections.values().stream())
                .toList();
        return Stream.concat(
                all.stream().map(p -> ModelSnapshot.next(new MakerProtectionStateEncoder())
                        .account(p.account.id)
                        .quantity(p.quantity)
                        .windowNs(p.window)
                        .freezeNs(p.freeze)
                        .frozenUntil(p.frozenUntil)
                        .instrumentId(p.instrument.id)),
                all.stream().flatMap(p -> counting(p).entrySet().stream()
                        .map(fill -> ModelSnapshot.next(new MakerFillStateEncoder())
                                .account(p.account.id)
                                .slot(fill.getKey())
                                .quantity(fill.getValue())
                                .instrumentId(p.instrument.id))));
    }

    private Map<Long, Long> counting(final Protection p) {
        return p.fills.tailMap(p.slot(state.time) - 16);
    }

    private void changed(final Protection p) {
        final MakerProtectionChangedEncoder e = exchange.writer.next(new MakerProtectionChangedEncoder());
        exchange.writer.origin(e.origin());
        exchange.writer.addVersion5(e.account(p.account.id)
                .accountSequence(++p.account.sequence)
                .quantity(p.quantity)
                .windowNs(p.window)
                .freezeNs(p.freeze)
                .frozenUntil(p.frozenUntil)
                .instrumentId(p.instrument.id));
    }
}
