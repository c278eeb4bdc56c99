package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;

/**
 * Rejects the support requests that have not taken effect when their author loses the role. These requests are in
 * PostgreSQL, which may be down, so the authors' names stay in a file until that is done. Thread safe.
 */
final class OrphanedSupportRequests {
    /** The author of the requests that customers make themselves. */
    private static final String CUSTOMER = "owner";

    private static final String REJECT = """
            UPDATE people.support_request SET ended_at = now(), result = 'its author has lost the role', email = NULL
            WHERE ended_at IS NULL AND asked_by = ANY (?)
            RETURNING format('support request %s of %s for account %s', request_id, asked_by, account)""";

    private final Set<String> authors = new TreeSet<>();
    private final JsonFile<String[]> file;
    private final DataSource database;
    private final AuditLog audit;

    OrphanedSupportRequests(final Path path, final DataSource database, final AuditLog audit) {
        this.database = database;
        this.audit = audit;
        file = new JsonFile<>(path, String[].class);
        file.read().ifPresent(names -> authors.addAll(List.of(names)));
    }

    synchronized void add(final String author) {
        if (!author.equals(CUSTOMER)) {
            authors.add(author);
            file.write(authors.toArray(String[]::new));
        }
    }

    /** Holds no lock while it waits for PostgreSQL, so that it never delays the removal of a role. */
    void reject() throws SQLException {
        final Set<String> names = authors();
        if (names.isEmpty()) {
            return;
        }
        try (Connection connection = database.getConnection()) {
            if (Sql.is(connection, NamedQueries.HAS_PEOPLE_SCHEMA)) {
                final Object array = names.toArray(String[]::new);
                Sql.list(connection, REJECT, row -> row.getString(1), array)
                        .forEach(request ->
                                audit.tryNote(AuditLog.PAGE, "ended " + request + ": its author has lost the role"));
            }
        }
        forget(names);
    }

    private synchronized Set<String> authors() {
        return Set.copyOf(authors);
    }

    private synchronized void forget(final Set<String> names) {
        authors.removeAll(names);
        file.write(authors.toArray(String[]::new));
    }
}
