package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Movement;
import io.unidatum.exchange.protocol.Decimal8;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;

/** Decides whether an action needs a second operator's approval. Thread safe. */
final class FourEyesRule {
    static final Duration LIMIT_WINDOW = Duration.ofDays(1);

    private final Map<String, Long> limits;
    private final OperatorActions operators;
    private final AuditLog audit;
    private final InstantSource clock;

    /** Creates the rule with each operator's daily limit per asset. The limit for unlisted assets is zero. */
    FourEyesRule(
            final Map<String, Long> limits,
            final OperatorActions operators,
            final AuditLog audit,
            final InstantSource clock) {
        this.limits = limits;
        this.operators = operators;
        this.audit = audit;
        this.clock = clock;
    }

    /** The reason why an action needs a second person; null if it needs none. */
    String approvalReason(
            final String person,
            final ApprovalService.ActionRequest wish,
            final Declaration action,
            final Movement movement) {
        if (action.approvalReason() != null) {
            return action.approvalReason();
        }
        if (operators.addsRoles(wish.action(), wish.values())) {
            return Declaration.GIVES_ACCESS;
        }
        if (movement == null) {
            return null;
        }
        final long limit = limits.getOrDefault(movement.asset(), 0L);
        final long before = movedToday(person, movement.asset());
        if (movement.amount() <= limit - before) {
            return null;
        }
        return limit == 0
                ? "it moves " + movement.asset()
                : "one person may move " + Decimal8.format(limit) + " " + movement.asset() + " a day";
    }

    private long movedToday(final String person, final String asset) {
        final long since = clock.millis() - LIMIT_WINDOW.toMillis();
        long sum = 0;
        for (final AuditLog.Entry entry : audit.newest()) {
            // Count every action that was not definitely rejected, because it may have taken effect.
            final boolean counts =
                    entry.done() || entry.result() == null || !entry.result().startsWith("rejected");
            if (counts
                    && entry.second() == null
                    && person.equals(entry.person())
                    && asset.equals(entry.asset())
                    && entry.time() > since) {
                sum = sum + entry.amount() < 0 ? Long.MAX_VALUE : sum + entry.amount();
            }
        }
        return sum;
    }
}
