package io.unidatum.exchange.cli.operator.admin.action;

/**
 * When an action on the operators' page needs the approval of a second operator.
 *
 * @param reason why it always does, as a clause such as "it cannot be undone"; null for {@link #FOR_FUNDS}.
 */
public record Approval(String reason) {
    /** Only if it moves more funds than its operator's daily limit allows. So never, if it moves none. */
    public static final Approval FOR_FUNDS = new Approval(null);

    /** Always, because the access could be used to bypass approvals. */
    public static final Approval GIVES_ACCESS = always("it gives access");

    public static Approval always(final String reason) {
        return new Approval(reason);
    }

    public boolean isAlwaysNeeded() {
        return reason != null;
    }
}
