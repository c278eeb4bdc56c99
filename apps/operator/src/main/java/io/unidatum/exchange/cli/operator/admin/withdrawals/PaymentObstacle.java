package io.unidatum.exchange.cli.operator.admin.withdrawals;

import java.util.Set;
import java.util.stream.Collectors;

/** A reason not to pay an open withdrawal by hand. Most are named after an obstacle in {@code open_withdrawals}. */
public enum PaymentObstacle {
    ADAPTER_PAYS("the ledger adapter pays it"),
    REPORTED_PAID("it has been marked as paid, subject to approval"),
    STOPPED("it has been cancelled or refused"),
    ACCOUNT_BLOCKED("the account is blocked"),
    ASSET_DISABLED("withdrawals of the asset are disabled"),
    ASSET_PAUSED("the asset is paused, or held after a restore"),
    HELD_ITEM("the payment is a held item"),
    CHECK_WAITING("the check is waiting"),
    NOT_CHECKED("the check has not been made yet"),
    NOT_OFFERED("the ledger adapter has not passed it on yet"),
    NOT_OPEN_IN_LEDGER("the ledger has no such open withdrawal"),
    LEDGER_BEHIND("checks and pauses are unknown, because the ledger is behind"),
    NO_DATABASE("checks and pauses are unknown, because PostgreSQL cannot be used");

    /** Begins the line of an action's effect that lists the obstacles. */
    public static final String NOT_PAYABLE = "Not payable: ";

    private final String text;

    PaymentObstacle(final String text) {
        this.text = text;
    }

    /** Returns a clause for operators. It names no customer. */
    public String text() {
        return text;
    }

    static String describe(final Set<PaymentObstacle> obstacles) {
        return obstacles.stream().sorted().map(PaymentObstacle::text).collect(Collectors.joining("; "));
    }
}
