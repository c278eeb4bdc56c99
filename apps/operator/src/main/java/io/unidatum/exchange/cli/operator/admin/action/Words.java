package io.unidatum.exchange.cli.operator.admin.action;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How the operators' page words an action. The page gets these fields as JSON, and takes whatever they leave out from
 * the action's help. A field of the form is named by its option, such as {@code --for}, or by its parameter's label.
 */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class Words {
    private final Topic topic;
    private final String title;
    private final Map<String, List<String>> fields = new HashMap<>();
    private final Map<String, String> choices = new HashMap<>();
    private final Map<String, String> none = new HashMap<>();
    private String about;
    private String first;
    private boolean stops;

    public Words(final Topic topic, final String title) {
        this.topic = topic;
        this.title = title;
    }

    /** Replaces the action's description. */
    public Words about(final String text) {
        about = text;
        return this;
    }

    /** Marks an action that stops or ends something, which the page shows as a warning. */
    public Words stops() {
        stops = true;
        return this;
    }

    /** Puts a field at the top of the form. */
    public Words first(final String field) {
        first = field;
        return this;
    }

    public Words field(final String field, final String label) {
        fields.put(field, List.of(label));
        return this;
    }

    /** Also replaces the field's description by a hint, which may be empty. */
    public Words field(final String field, final String label, final String hint) {
        fields.put(field, List.of(label, hint));
        return this;
    }

    /** Also replaces the field's {@linkplain ActionForm.Field#kind kind}, by which the page chooses its control. */
    public Words field(final String field, final String label, final String hint, final String kind) {
        fields.put(field, List.of(label, hint, kind));
        return this;
    }

    /** Leaves out fields that the page fills in itself. */
    public Words hide(final String... hidden) {
        for (final String field : hidden) {
            field(field, "", "", "HIDDEN");
        }
        return this;
    }

    /** Names a value that can be chosen in one of the fields. */
    public Words choice(final String value, final String name) {
        choices.put(value, name);
        return this;
    }

    /** Says what it means to choose nothing in a field. */
    public Words none(final String field, final String meaning) {
        none.put(field, meaning);
        return this;
    }

    Set<String> namedFields() {
        final Set<String> names = new HashSet<>(fields.keySet());
        names.addAll(none.keySet());
        if (first != null) {
            names.add(first);
        }
        return names;
    }
}
