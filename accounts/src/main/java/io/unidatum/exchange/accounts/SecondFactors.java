package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Codes of an authenticator app (TOTP, RFC 6238), and recovery codes for who has lost it. Thread safe. */
final class SecondFactors {
    private static final int TRIES = 5;
    private static final Duration SPAN = Duration.ofMinutes(15);

    private final SecureRandom random = new SecureRandom();
    private final RecoveryCodes recoveryCodes;
    private final Database database;
    private final Attempts attempts;
    private final Warnings warnings;

    SecondFactors(
            final Database database, final Attempts attempts, final Passwords passwords, final Warnings warnings) {
        this.warnings = warnings;
        this.database = database;
        this.attempts = attempts;
        recoveryCodes = new RecoveryCodes(passwords);
    }

    /** Begins the set-up, and returns the secret in Base32. The secret counts once a code of it was given. */
    String begin(final Person person) {
        final byte[] secret = new byte[OneTimeCodes.SECRET_BYTES];
        random.nextBytes(secret);
        database.change("UPDATE person SET totp_pending = ? WHERE person_id = ?", secret, person.id());
        return OneTimeCodes.base32(secret);
    }

    /** What an authenticator app takes the secret from. */
    static String uri(final Person person, final String secret) {
        return OneTimeCodes.uri("Exchange", person.email(), secret);
    }

    /** Ends the set-up with a first code, and returns recovery codes, which are shown once. */
    List<String> confirm(final Person person, final String code) {
        attempts.take("code " + person.id(), TRIES, SPAN);
        final List<String> codes = database.run(connection -> {
            if (!isNext(connection, person, "totp_pending", code)) {
                throw wrong();
            }
            Sql.change(
                    connection,
                    "UPDATE person SET totp_secret = totp_pending, totp_pending = NULL WHERE person_id = ?",
                    person.id());
            warnings.inform(
                    connection,
                    person,
                    "Authenticator app turned on",
                    "An authenticator app now protects your account. If you have not saved your recovery codes,"
                            + " create new ones under Security and API keys.");
            return recoveryCodes.renew(connection, person);
        });
        attempts.forget("code " + person.id());
        return codes;
    }

    /** Returns recovery codes for a person who gets a second factor of another kind; none if there were some before. */
    List<String> firstRecoveryCodes(final Person person) {
        return database.run(connection ->
                recoveryCodes.hasSome(connection, person) ? List.of() : recoveryCodes.renew(connection, person));
    }

    /** Replaces all recovery codes. The caller has checked the second factor. */
    List<String> renewRecoveryCodes(final Person person) {
        if (!person.hasSecondFactor()) {
            throw new Refusal(409, "NO_SECOND_FACTOR", "set up an authenticator app or a passkey first");
        }
        // Each renewal costs ten password hashes.
        attempts.take("recovery codes " + person.id(), TRIES, SPAN);
        return database.run(connection -> {
            // Concurrent renewals would leave two sets with different salts.
            Sql.execute(connection, "SELECT FROM person WHERE person_id = ? FOR UPDATE", person.id());
            warnings.inform(connection, person, "New recovery codes", "Your recovery codes were replaced.");
            return recoveryCodes.renew(connection, person);
        });
    }

    /** Whether codes of an authenticator app count. */
    boolean hasApp(final Person person) {
        return database.is("SELECT totp_secret IS NOT NULL FROM person WHERE person_id = ?", person.id());
    }

    /**
     * Refuses who has a second factor and does not give a code of it that was not used before. Tries with a device that
     * the person has logged in with are counted apart.
     */
    void require(final Person person, final String code, final boolean isKnownDevice) {
        if (!person.hasSecondFactor()) {
            return;
        }
        if (code == null || code.isBlank()) {
            throw new Refusal(
                    401, "CODE_NEEDED", "enter a code from your authenticator app, a recovery code, or use a passkey");
        }
        final String subject = "code " + person.id() + (isKnownDevice ? " by known device" : "");
        attempts.take(subject, TRIES, SPAN);
        final boolean isRight = database.run(connection ->
                isNext(connection, person, "totp_secret", code) || useRecoveryCode(connection, person, code));
        if (!isRight) {
            throw wrong();
        }
        attempts.forget(subject);
    }

    private boolean useRecoveryCode(final Connection connection, final Person person, final String code)
            throws SQLException {
        final boolean isUsed = recoveryCodes.use(connection, person, plain(code));
        if (isUsed) {
            warnings.inform(connection, person, "Recovery code used", "One of your recovery codes was used.");
        }
        return isUsed;
    }

    /** Switches the app off. Recovery codes stay for as long as a passkey may get lost. */
    void end(final Person person) {
        database.run(connection -> {
            Sql.change(
                    connection,
                    "DELETE FROM recovery_code r WHERE person_id = ?"
                            + " AND NOT EXISTS (SELECT FROM passkey p WHERE p.person_id = r.person_id)",
                    person.id());
            final int ended = Sql.change(
                    connection,
                    "UPDATE person SET totp_secret = NULL WHERE person_id = ? AND totp_secret IS NOT NULL",
                    person.id());
            if (ended > 0) {
                warnings.inform(
                        connection,
                        person,
                        "Authenticator app turned off",
                        "Your account no longer asks for the app's codes.");
            }
            return ended;
        });
    }

    /** Takes away all that somebody has lost: app, recovery codes and passkeys. */
    void removeAll(final Person person) {
        database.run(connection -> {
            warnings.inform(
                    connection,
                    person,
                    "Second factors removed",
                    "Support removed your authenticator app, recovery codes and passkeys.");
            Sql.change(connection, "DELETE FROM passkey WHERE person_id = ?", person.id());
            Sql.change(connection, "DELETE FROM recovery_code WHERE person_id = ?", person.id());
            return Sql.change(
                    connection,
                    "UPDATE person SET totp_secret = NULL, totp_pending = NULL WHERE person_id = ?",
                    person.id());
        });
    }

    /** Whether it is the code of now, or of the 30 seconds before or after, and later than the last one used. */
    private boolean isNext(final Connection connection, final Person person, final String column, final String code)
            throws SQLException {
        final byte[] secret = Sql.find(
                connection,
                "SELECT " + column + " FROM person WHERE person_id = ? FOR UPDATE",
                row -> row.getBytes(1),
                person.id());
        final long step = secret == null ? -1 : OneTimeCodes.stepOf(secret, code, Instant.now());
        return step >= 0
                && Sql.change(
                                connection,
                                "UPDATE person SET totp_step = ? WHERE person_id = ? AND totp_step < ?",
                                step,
                                person.id(),
                                step)
                        == 1;
    }

    /** As it is compared: people copy codes with spaces and in capitals. */
    private static String plain(final String code) {
        return code.replaceAll("[\\s-]", "").toLowerCase(Locale.ROOT);
    }

    private static Refusal wrong() {
        return new Refusal(401, "WRONG_CODE", "this code is wrong or has already been used: wait for the next one");
    }
}
