package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A registered user. {@code account} is 0 until the trading account has been opened. */
record Person(long id, String email, String passwordHash, long account, boolean hasSecondFactor) {
    static final String COLUMNS =
            "SELECT person.person_id, email, password_hash, person.account, totp_secret IS NOT NULL"
                    + " OR EXISTS (SELECT FROM passkey p WHERE p.person_id = person.person_id) ";

    static Person read(final ResultSet row) throws SQLException {
        return new Person(row.getLong(1), row.getString(2), row.getString(3), row.getLong(4), row.getBoolean(5));
    }

    /** Returns the user with this e-mail address, or null if there is none. */
    static Person find(final Connection connection, final String email) throws SQLException {
        return Sql.find(
                connection, COLUMNS + "FROM person WHERE email_key = ?", Person::read, EmailAddresses.keyOf(email));
    }

    static Person find(final Connection connection, final long id) throws SQLException {
        return Sql.find(connection, COLUMNS + "FROM person WHERE person_id = ?", Person::read, id);
    }
}
