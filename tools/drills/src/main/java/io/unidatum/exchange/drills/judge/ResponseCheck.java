package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.history.Kind;
import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.RecordedRequest;
import io.unidatum.exchange.drills.history.RefusalKind;
import io.unidatum.exchange.drills.history.SeenTrade;
import io.unidatum.exchange.drills.journal.Effect;
import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.journal.JournalEvent;
import io.unidatum.exchange.drills.journal.JournalReplay;
import io.unidatum.exchange.drills.journal.ReplayedOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares the responses to writes with their effects in the journal. */
final class ResponseCheck {
    private final Map<Long, JournalEvent.Traded> trades = new HashMap<>();
    private final Map<String, List<ReplayedOrder>> byClientId = new HashMap<>();
    private final JournalReplay replay;
    private final SequenceBounds bounds;
    private final List<Violation> violations;

    ResponseCheck(
            final Journal journal,
            final JournalReplay replay,
            final SequenceBounds bounds,
            final List<Violation> violations) {
        this.replay = replay;
        this.bounds = bounds;
        this.violations = violations;
        journal.events(JournalEvent.Traded.class).forEach(trade -> trades.putIfAbsent(trade.tradeId(), trade));
        for (final ReplayedOrder order : replay.orders().values()) {
            if (!order.accepted().clientOrderId().isEmpty()) {
                byClientId
                        .computeIfAbsent(
                                key(order.accepted().account(), order.accepted().clientOrderId()),
                                name -> new ArrayList<>())
                        .add(order);
            }
        }
    }

    /** Checks one write; {@code effect} is null if the write is not in the journal. */
    void check(final Operation operation, final Effect effect) {
        if (effect != null && effect.firstSequence() <= bounds.reachedBefore(operation.invokedNs())) {
            add(
                    Violation.Kind.OUT_OF_ORDER,
                    operation,
                    "its first event is " + effect.firstSequence() + ", but an earlier response had already reported "
                            + bounds.reachedBefore(operation.invokedNs()));
        }
        switch (operation.outcome()) {
            case OK -> checkAcknowledged(operation, effect);
            case FAILED -> checkRefused(operation, effect);
            default -> {}
        }
    }

    private void checkAcknowledged(final Operation operation, final Effect effect) {
        if (effect == null) {
            add(Violation.Kind.LOST, operation, "it is missing from the journal");
            return;
        }
        if (effect.order() == null) {
            add(Violation.Kind.LOST, operation, "its command is in the journal, but did not do what was asked for");
            return;
        }
        final List<String> wrong = new ArrayList<>();
        compare(wrong, "sequence", operation.response().sequence(), effect.lastSequence());
        if (operation.response().firstSequence() != 0) {
            compare(wrong, "first sequence", operation.response().firstSequence(), effect.firstSequence());
        }
        compare(wrong, "order", operation.response().order(), effect.order());
        checkRequest(operation, effect, wrong);
        if (!wrong.isEmpty()) {
            add(Violation.Kind.WRONG_ANSWER, operation, String.join("; ", wrong));
        }
        operation.response().trades().forEach(trade -> checkTrade(operation, trade));
    }

    private void checkRequest(final Operation operation, final Effect effect, final List<String> wrong) {
        final RecordedRequest request = operation.request();
        if (request.orderId() != 0) {
            compare(wrong, "order id", request.orderId(), effect.order().orderId());
        }
        for (final JournalEvent event : effect.command().events()) {
            if (event instanceof JournalEvent.Accepted accepted && operation.kind() == Kind.NEW) {
                compare(wrong, "account", operation.account(), accepted.account());
                compare(wrong, "client order id", request.clientOrderId(), accepted.clientOrderId());
                compare(wrong, "side", request.side(), accepted.isBuy() ? "buy" : "sell");
                compare(wrong, "symbol", request.symbol(), replay.symbol(accepted.instrumentId()));
                compare(wrong, "quantity", request.quantity(), accepted.quantity());
                if (request.price() != 0) {
                    compare(wrong, "price", request.price(), accepted.price());
                }
            } else if (event instanceof JournalEvent.Amended amended && operation.kind() == Kind.AMEND) {
                if (request.quantity() != 0) {
                    compare(wrong, "quantity", request.quantity(), amended.quantity());
                }
                if (request.price() != 0) {
                    compare(wrong, "price", request.price(), amended.price());
                }
            }
        }
    }

    private void checkTrade(final Operation operation, final SeenTrade seen) {
        final JournalEvent.Traded trade = trades.get(seen.tradeId());
        final long orderId = operation.response().order().orderId();
        if (trade == null || trade.maker().orderId() != orderId && trade.taker().orderId() != orderId) {
            add(Violation.Kind.LOST, operation, "trade " + seen.tradeId() + " of its order is not in the journal");
        } else if (trade.price() != seen.price() || trade.quantity() != seen.quantity()) {
            add(Violation.Kind.WRONG_ANSWER, operation, "its trade is " + seen + ", in the journal " + trade);
        }
    }

    private void checkRefused(final Operation operation, final Effect effect) {
        if (effect != null) {
            add(
                    Violation.Kind.REFUSED_TOOK_EFFECT,
                    operation,
                    "it is in the journal from sequence " + effect.firstSequence() + " on");
            return;
        }
        final long from = bounds.reachedBefore(operation.invokedNs());
        final long before = bounds.firstAfter(operation.completedNs());
        final RefusalKind refusal = RefusalKind.of(operation.code());
        if (refusal == RefusalKind.ORDER_NOT_OPEN) {
            final boolean wasOpen = targets(operation).stream()
                    .anyMatch(order -> order.accepted().sequence() <= from && order.closedAt() >= before);
            if (wasOpen) {
                add(Violation.Kind.WRONG_REFUSAL, operation, "the order was open from before it was sent to after");
            }
        } else if (refusal == RefusalKind.CLIENT_ORDER_ID_IN_USE) {
            final boolean wasInUse = named(operation).stream()
                    .anyMatch(order -> order.accepted().sequence() < before && order.closedAt() > from);
            if (!wasInUse) {
                add(Violation.Kind.WRONG_REFUSAL, operation, "no order had this client order id then");
            }
        }
    }

    private List<ReplayedOrder> targets(final Operation operation) {
        final long orderId = operation.request().orderId();
        if (orderId == 0) {
            return named(operation);
        }
        final ReplayedOrder order = replay.order(orderId);
        return order == null || order.accepted().account() != operation.account() ? List.of() : List.of(order);
    }

    private List<ReplayedOrder> named(final Operation operation) {
        return byClientId.getOrDefault(
                key(operation.account(), operation.request().clientOrderId()), List.of());
    }

    private void add(final Violation.Kind kind, final Operation operation, final String text) {
        violations.add(new Violation(kind, operation.describe() + ": " + text));
    }

    private static String key(final long account, final String clientOrderId) {
        return account + " " + clientOrderId;
    }

    private static void compare(
            final List<String> wrong, final String what, final Object answered, final Object journal) {
        if (!answered.equals(journal)) {
            wrong.add(what + " is " + answered + ", in the journal " + journal);
        }
    }
}
