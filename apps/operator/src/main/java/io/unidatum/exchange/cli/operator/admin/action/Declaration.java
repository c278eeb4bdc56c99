package io.unidatum.exchange.cli.operator.admin.action;

/**
 * What every action must state about itself, beside its options.
 *
 * @param role the role that it needs on the operators' page; null if the page does not offer it.
 * @param auditedRead how the audit log words the fact that an operator has looked at its output; null if it does not.
 * @param showsReasonToCustomer whether PostgreSQL keeps its reason, where the customer sees it.
 */
public record Declaration(
        OperatorRole role,
        Approval approval,
        Fate fate,
        Words words,
        String auditedRead,
        boolean showsReasonToCustomer) {
    /** Declares an action that the operators' page offers. */
    public Declaration(final OperatorRole role, final Approval approval, final Fate fate, final Words words) {
        this(role, approval, fate, words, null, false);
    }

    /** Declares an action that the operators' page does not offer. */
    public static Declaration commandLineOnly(final Fate fate) {
        return new Declaration(null, null, fate, null);
    }

    public Declaration withAuditedRead(final String wording) {
        return new Declaration(role, approval, fate, words, wording, showsReasonToCustomer);
    }

    public Declaration withReasonForCustomer() {
        return new Declaration(role, approval, fate, words, auditedRead, true);
    }

    boolean isOnPage() {
        return role != null;
    }
}
