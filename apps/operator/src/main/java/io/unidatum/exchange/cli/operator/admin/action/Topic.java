package io.unidatum.exchange.cli.operator.admin.action;

import com.fasterxml.jackson.annotation.JsonValue;

/** The heading under which the operators' page lists an action. {@code words.js} puts the headings in order. */
public enum Topic {
    MARKETS("Markets"),
    CUSTOMERS("Customers"),
    MONEY("Money"),
    STATUS_PAGE("Status page"),
    ACCESS("Access"),
    CLUSTER("Cluster"),
    /** The action is not listed, because it needs a row of a table. */
    NONE(null);

    @JsonValue
    private final String heading;

    Topic(final String heading) {
        this.heading = heading;
    }
}
