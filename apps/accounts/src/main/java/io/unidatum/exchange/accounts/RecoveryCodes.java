package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;

/**
 * Manages single-use codes that substitute for a lost second factor. Only their hashes are stored. The codes are
 * derived from the request that creates them, so that a client whose response was lost can get them again. Thread safe.
 */
final class RecoveryCodes {
    private static final int COUNT = 10;
    private static final int LENGTH = 10;
    private static final int SALT_BYTES = 16;
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz234567";

    private final Passwords passwords;

    RecoveryCodes(final Passwords passwords) {
        this.passwords = passwords;
    }

    /** Replaces the person's codes, and returns the new ones. */
    List<String> renew(final Connection connection, final Person person, final AccountsRequest request)
            throws SQLException {
        Sql.change(connection, "DELETE FROM recovery_code WHERE person_id = ?", person.id());
        // The codes share one salt, so that a lookup needs only one hash.
        final byte[] salt = Tokens.randomBytes(SALT_BYTES);
        final List<String> codes = derive(request, salt);
        for (final String code : codes) {
            Sql.change(
                    connection,
                    "INSERT INTO recovery_code (person_id, code_hash, salt, repeatable_until)"
                            + " VALUES (?, ?, ?, now() + interval '10 minutes')",
                    person.id(),
                    passwords.hash(code, salt),
                    salt);
        }
        return codes;
    }

    /** Returns the person's codes if the same request has just created them, and otherwise an empty list. */
    List<String> repeat(final Connection connection, final Person person, final AccountsRequest request)
            throws SQLException {
        final byte[] salt = Sql.find(
                connection,
                "SELECT salt FROM recovery_code WHERE person_id = ? AND repeatable_until > now() LIMIT 1",
                row -> row.getBytes(1),
                person.id());
        if (salt == null) {
            return List.of();
        }
        final List<String> codes = derive(request, salt);
        final boolean isSame = Sql.is(
                connection,
                "SELECT EXISTS (SELECT FROM recovery_code WHERE person_id = ? AND code_hash = ?)",
                person.id(),
                passwords.hash(codes.get(0), salt));
        return isSame ? codes : List.of();
    }

    /** Removes codes that have outlived the last second factor, so that they do not work for the next one. */
    static void removeWithoutFactor(final Connection connection, final Person person) throws SQLException {
        if (!Person.find(connection, person.id()).hasSecondFactor()) {
            Sql.change(connection, "DELETE FROM recovery_code WHERE person_id = ?", person.id());
        }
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

    /** Derives codes from the session token, which the database lacks, and the salt, which the client lacks. */
    private static List<String> derive(final AccountsRequest request, final byte[] salt) {
        final HKDFBytesGenerator generator = new HKDFBytesGenerator(new SHA256Digest());
        generator.init(new HKDFParameters(
                request.token().getBytes(StandardCharsets.UTF_8),
                salt,
                request.body().toString().getBytes(StandardCharsets.UTF_8)));
        final List<String> codes = new ArrayList<>();
        final byte[] bytes = new byte[LENGTH];
        while (codes.size() < COUNT) {
            generator.generateBytes(bytes, 0, LENGTH);
            codes.add(OneTimeCodes.base32(bytes).substring(0, LENGTH).toLowerCase(Locale.ROOT));
        }
        return codes;
    }
}
