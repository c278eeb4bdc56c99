package io.unidatum.exchange.cli.operator.admin.action;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What every action must state about itself, beside its options. The constructor takes what no action may omit. A
 * field of the form is named by its option, such as {@code --for}, or by its parameter's label.
 */
public final class Declaration {
    /** The reason to approve an action whose access could be used to bypass approvals. */
    public static final String GIVES_ACCESS = "it gives access";

    private final OperatorRole role;
    private final Fate fate;
    private final Topic topic;
    private final String title;
    private final Map<String, List<String>> fields = new HashMap<>();
    private final Map<String, String> choices = new HashMap<>();
    private final Map<String, String> none = new HashMap<>();
    private String about;
    private String first;
    private boolean stops;
    private String approvalReason;
    private String auditedRead;
    private boolean showsReasonToCustomer;

    /**
     * Declares an action that the operators' page offers. It needs the approval of a second operator only if it moves
     * more funds than its operator's daily limit allows. So never, if it moves none.
     */
    public Declaration(final OperatorRole role, final Fate fate, final Topic topic, final String title) {
        this.role = role;
        this.fate = fate;
        this.topic = topic;
        this.title = title;
    }

    /** Declares an action that the operators' page does not offer. */
    public static Declaration commandLineOnly(final Fate fate) {
        return new Declaration(null, fate, null, null);
    }

    /** Makes the action always need a second operator. The reason is a clause such as "it cannot be undone". */
    public Declaration needsApproval(final String reason) {
        approvalReason = reason;
        return this;
    }

    public Declaration withAuditedRead(final String wording) {
        auditedRead = wording;
        return this;
    }

    public Declaration withReasonForCustomer() {
        showsReasonToCustomer = true;
        return this;
    }

    /** Replaces the action's description. */
    public Declaration about(final String text) {
        about = text;
        return this;
    }

    /** Marks an action that stops or ends something, which the page shows as a warning. */
    public Declaration stops() {
        stops = true;
        return this;
    }

    /** Puts a field at the top of the form. */
    public Declaration first(final String field) {
        first = field;
        return this;
    }

    public Declaration field(final String field, final String label) {
        fields.put(field, List.of(label));
        return this;
    }

    /** Also replaces the field's description by a hint, which may be empty. */
    public Declaration field(final String field, final String label, final String hint) {
        fields.put(field, List.of(label, hint));
        return this;
    }

    /** Also replaces the field's {@linkplain ActionForm.Field#kind kind}, by which the page chooses its control. */
    public Declaration field(final String field, final String label, final String hint, final String kind) {
        fields.put(field, List.of(label, hint, kind));
        return this;
    }

    /** Leaves out fields that the page fills in itself. */
    public Declaration hide(final String... hidden) {
        for (final String field : hidden) {
            field(field, "", "", "HIDDEN");
        }
        return this;
    }

    /** Names a value that can be chosen in one of the fields. */
    public Declaration choice(final String value, final String name) {
        choices.put(value, name);
        return this;
    }

    /** Says what it means to choose nothing in a field. */
    public Declaration none(final String field, final String meaning) {
        none.put(field, meaning);
        return this;
    }

    /** The role that the action needs on the operators' page; null if the page does not offer it. */
    public OperatorRole role() {
        return role;
    }

    Fate fate() {
        return fate;
    }

    public Words words() {
        return new Words(topic, title, fields, choices, none, about, first, stops);
    }

    /** Why the action always needs approval; null if it does not. */
    public String approvalReason() {
        return approvalReason;
    }

    /** How the audit log words the fact that an operator has looked at the action's output; null if it does not. */
    public String auditedRead() {
        return auditedRead;
    }

    /** Whether PostgreSQL keeps the action's reason, where the customer sees it. */
    public boolean showsReasonToCustomer() {
        return showsReasonToCustomer;
    }

    boolean isOnPage() {
        return role != null;
    }
}
