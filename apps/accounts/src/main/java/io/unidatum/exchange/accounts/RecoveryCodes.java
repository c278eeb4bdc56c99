package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Manages single-use codes that substitute for a lost second factor. Only their hashes are stored. Thread safe. */
final class RecoveryCodes {
    private static final int COUNT = 10;
    private static final int LENGTH = 10;
    private static final int SALT_BYTES = 16;
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz234567";

    private final SecureRandom random = new SecureRandom();
    private final Passwords passwords;

    RecoveryCodes(final Passwords passwords) {
        this.passwords = passwords;
    }

    /** Replaces the person's codes, and returns the new ones, which are to be shown once. */
    List<String> renew(final Connection connection, final Person person) throws SQLException {
        Sql.change(connection, "DELETE FROM recovery_code WHERE person_id = ?", person.id());
        final List<String> codes = new ArrayList<>();
        // The codes share one salt, so that a lookup needs only one hash.
        final byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        for (int i = 0; i < COUNT; i++) {
            final String code = next();
            codes.add(code);
            Sql.change(
                    connection,
                    "INSERT INTO recovery_code (person_id, code_hash, salt) VALUES (?, ?, ?)",
                    person.id(),
                    passwords.hash(code, salt),
                    salt);
        }
        return codes;
    }

    boolean hasAny(final Connection connection, final Person person) throws SQLException {
        return Sql.is(connection, "SELECT EXISTS (SELECT FROM recovery_code WHERE person_id = ?)", person.id());
    }

    /** Consumes a code. Returns false if it is not one of the user's unused codes. */
    boolean use(final Connection connection, final Person person, final String code) throws SQLException {
        if (!code.matches("[" + LETTERS + "]{" + LENGTH + "}")) {
            return false;
        }
        final byte[] salt = Sql.find(
                connection,
                "SELECT salt FROM recovery_code WHERE person_id = ? LIMIT 1",
                row -> row.getBytes(1),
                person.id());
        return Sql.change(
                        connection,
                        "DELETE FROM recovery_code WHERE person_id = ? AND code_hash = ?",
                        person.id(),
                        salt == null ? Tokens.hash(code) : passwords.hash(code, salt))
                == 1;
    }

    private String next() {
        final StringBuilder code = new StringBuilder();
        for (int i = 0; i < LENGTH; i++) {
            code.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return code.toString();
    }
}
