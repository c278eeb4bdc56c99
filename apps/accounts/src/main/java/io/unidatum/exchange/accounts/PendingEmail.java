package io.unidatum.exchange.accounts;

import java.sql.Timestamp;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A change of a user's e-mail address that has not yet taken effect.
 *
 * @param linkAt when the new address will get its link, or null if the link has been sent.
 */
record PendingEmail(String email, Timestamp linkAt) {
    private static final String LIST = """
            SELECT email, effective_at FROM support_request
            WHERE person_id = ? AND kind = 'email' AND ended_at IS NULL AND effective_at IS NOT NULL
            UNION SELECT email, NULL FROM link WHERE person_id = ? AND expires_at > now()
            ORDER BY 2 NULLS FIRST, 1""";

    static List<PendingEmail> list(final PeopleDatabase database, final Person person) {
        return database.list(
                LIST, row -> new PendingEmail(row.getString(1), row.getTimestamp(2)), person.id(), person.id());
    }

    Map<String, Object> toJson() {
        final Map<String, Object> json = new LinkedHashMap<>();
        json.put("email", email);
        json.put("link_at", linkAt == null ? null : linkAt.toInstant().toString());
        return json;
    }
}
