package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.Plural;
import java.util.ArrayList;
import java.util.List;

/** Tracks whether this process can send e-mail, and how many messages it has given up. Thread safe. */
final class MailStatus {
    private boolean hasAccepted;
    private boolean isRetrying;
    private boolean hasOutage;
    private long givenUp;

    synchronized void onAccepted() {
        hasAccepted = true;
        isRetrying = false;
        hasOutage = false;
    }

    /**
     * Records a failed attempt, and returns whether to try the message again. A server that relays nothing may call
     * every recipient unknown, as Postfix does when it is set up for local mail only. A refused recipient therefore
     * counts as an outage unless the server has accepted a message since the last outage.
     */
    synchronized boolean onFailure(final MailFailure failure, final boolean hasTimeLeft) {
        final boolean isOutage = failure.kind() == MailFailure.Kind.OUTAGE || !hasAccepted;
        if (isOutage) {
            hasAccepted = false;
            isRetrying = hasTimeLeft;
            hasOutage = true;
        }
        return hasTimeLeft && (isOutage || failure.kind() != MailFailure.Kind.UNKNOWN_RECIPIENT);
    }

    synchronized void onGivenUp() {
        givenUp++;
    }

    /** Whether the message that showed the current outage was left in the queue. */
    synchronized boolean isRetrying() {
        return isRetrying;
    }

    /** Ends the outage, because another instance has taken the refused messages, and reports their outcome. */
    synchronized void onRetriedElsewhere() {
        if (isRetrying) {
            isRetrying = false;
            hasOutage = false;
        }
    }

    synchronized boolean hasOutage() {
        return hasOutage;
    }

    synchronized long givenUp() {
        return givenUp;
    }

    /** Describes the problems for {@code /health}, or returns null if there are none. */
    synchronized String describe() {
        final List<String> problems = new ArrayList<>();
        if (hasOutage) {
            // The answer can name a customer's address, so it is only in the log.
            problems.add("the mail server refuses messages: see event=mail_not_sent in the log");
        }
        if (givenUp > 0) {
            problems.add(Plural.of(givenUp, "message") + " given up since the start: see event=mail_given_up");
        }
        return problems.isEmpty() ? null : String.join("; ", problems);
    }
}
