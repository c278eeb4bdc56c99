package io.unidatum.exchange.gateway.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Iterator;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The parameter or field names that a request accepts. Unknown names are rejected, because ignoring one can change the
 * meaning of a request: a mistyped filter could cancel all orders instead of one. Immutable.
 */
public final class KnownNames {
    private static final int MAX_SHOWN = 40;

    private final Set<String> names;
    private final String list;

    private KnownNames(final Set<String> names) {
        this.names = names;
        this.list = String.join(", ", new TreeSet<>(names));
    }

    public static KnownNames of(final String... names) {
        return new KnownNames(Set.of(names));
    }

    /** Returns a copy with additional names. */
    public KnownNames and(final String... more) {
        return of(Stream.concat(names.stream(), Stream.of(more)).toArray(String[]::new));
    }

    public boolean contains(final String name) {
        return names.contains(name);
    }

    /** All names, in no particular order. */
    public Set<String> all() {
        return names;
    }

    /**
     * Rejects an object that has an unknown field.
     *
     * @throws ApiException 400 UNKNOWN_FIELD with the field's name.
     */
    public void rejectUnknown(final ObjectNode json) {
        for (final Iterator<String> fields = json.fieldNames(); fields.hasNext(); ) {
            final String field = fields.next();
            if (!names.contains(field)) {
                throw unknown("UNKNOWN_FIELD", field);
            }
        }
    }

    /** Creates the error for an unknown name. */
    public ApiException unknown(final String code, final String name) {
        return ApiError.badRequest(
                code,
                "\"" + shown(name) + "\" is not supported here, and nothing was done: "
                        + (names.isEmpty() ? "leave it out" : "use one of " + list));
    }

    /** Truncates client input for use in an error message. */
    public static String shown(final String word) {
        return word.length() > MAX_SHOWN ? word.substring(0, MAX_SHOWN) + "..." : word;
    }
}
