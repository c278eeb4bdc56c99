package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.net.IDN;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Pattern;

/** A registered user. {@code account} is 0 until the trading account has been opened. */
record Person(long id, String email, String passwordHash, long account, boolean hasSecondFactor) {
    static final String COLUMNS =
            "SELECT person.person_id, email, password_hash, person.account, totp_secret IS NOT NULL"
                    + " OR EXISTS (SELECT FROM passkey p WHERE p.person_id = person.person_id) ";

    private static final int MAX_EMAIL_LENGTH = 254;
    private static final String LETTERS = "[!-~&&[^@<>\",;:()\\[\\]\\\\]]";
    private static final Pattern EMAIL = Pattern.compile(LETTERS + "{1,64}@" + LETTERS + "+\\.[A-Za-z0-9-]{2,}");

    static Person read(final ResultSet row) throws SQLException {
        return new Person(row.getLong(1), row.getString(2), row.getString(3), row.getLong(4), row.getBoolean(5));
    }

    /** Returns the user with this e-mail address, or null if there is none. */
    static Person find(final Connection connection, final String email) throws SQLException {
        return Sql.find(connection, COLUMNS + "FROM person WHERE email_key = ?", Person::read, keyOf(email));
    }

    static Person find(final Connection connection, final long id) throws SQLException {
        return Sql.find(connection, COLUMNS + "FROM person WHERE person_id = ?", Person::read, id);
    }

    /** Normalises an e-mail address into its lookup key. */
    static String keyOf(final String email) {
        return ascii(email.strip()).toLowerCase(Locale.ROOT);
    }

    /**
     * Validates an e-mail address and returns its ASCII form. Non-ASCII characters are allowed only in the domain: the
     * local part has no ASCII encoding, and servers could deliver to a different mailbox.
     */
    static String checkEmail(final String text) {
        final String email = ascii(text.strip());
        if (email.length() > MAX_EMAIL_LENGTH || !EMAIL.matcher(email).matches()) {
            throw RequestRefusal.invalid(
                    "email",
                    "this is not an e-mail address that the exchange can write to: enter one such as name@example.com,"
                            + " without accents before the @");
        }
        return email;
    }

    private static String ascii(final String email) {
        final int domain = email.lastIndexOf('@') + 1;
        try {
            return email.substring(0, domain) + IDN.toASCII(email.substring(domain));
        } catch (final IllegalArgumentException ex) {
            return email;
        }
    }
}
