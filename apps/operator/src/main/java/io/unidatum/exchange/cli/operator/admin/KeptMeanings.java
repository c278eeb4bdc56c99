package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.payments.Meanings;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The meanings of columns that operators have stated, by the fingerprint of the header. Not thread safe. */
record KeptMeanings(Connection connection) {
    /** Each earlier version costs one more reading of the file. */
    private static final int MAX_VERSIONS = 10;

    private static final String VERSIONS = """
            SELECT meanings FROM desk.column_meanings WHERE layout = ?
            GROUP BY meanings ORDER BY max(change_id) DESC LIMIT ?""";
    private static final String KEEP = "INSERT INTO desk.column_meanings (layout, meanings, author) VALUES (?, ?, ?)";

    /** Returns the meanings with which a header has been read, the newest first. The last is the headings alone. */
    List<Meanings> versions(final String layout) throws SQLException {
        final List<Meanings> versions = new ArrayList<>(
                Sql.list(connection, VERSIONS, row -> Meanings.parse(row.getString(1)), layout, MAX_VERSIONS));
        versions.add(Meanings.NONE);
        return versions;
    }

    void keep(final String layout, final Meanings meanings, final String author) throws SQLException {
        Sql.change(connection, KEEP, layout, meanings.text(), author);
    }
}
