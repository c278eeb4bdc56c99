package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** Manages authenticator apps (TOTP, RFC 6238) and their recovery codes. Thread safe. */
final class SecondFactors {
    private static final int MAX_ATTEMPTS = 5;
    private static final Duration LIMIT_WINDOW = Duration.ofMinutes(15);

    private final String issuer;
    private final RecoveryCodes recoveryCodes;
    private final PeopleDatabase database;
    private final AttemptLimiter attempts;
    private final SecurityNotifier notifier;

    SecondFactors(
            final String issuer,
            final PeopleDatabase database,
            final AttemptLimiter attempts,
            final Passwords passwords,
            final SecurityNotifier notifier) {
        this.issuer = issuer;
        this.notifier = notifier;
        this.database = database;
        this.attempts = attempts;
        recoveryCodes = new RecoveryCodes(passwords);
    }

    /** Starts enrolment and returns the secret in Base32. The secret stays pending until a code confirms it. */
    String begin(final Person person) {
        final byte[] secret = Tokens.randomBytes(OneTimeCodes.SECRET_BYTES);
        database.change("UPDATE person SET totp_pending = ? WHERE person_id = ?", secret, person.id());
        return OneTimeCodes.base32(secret);
    }

    /** Returns the provisioning URI for an authenticator app. */
    String uri(final Person person, final String secret) {
        return OneTimeCodes.uri(issuer, person.email(), secret);
    }

    /**
     * Completes enrolment with the request's code, and returns new recovery codes.
     *
     * @param presentFactor checks the current second factor. It uses up a code, so the new code is checked first.
     */
    List<String> confirm(final Person person, final AccountsRequest request, final Runnable presentFactor) {
        final String code = request.text("code");
        final Instant now = Instant.now();
        attempts.take(newCodes(person), MAX_ATTEMPTS, LIMIT_WINDOW);
        if (database.run(connection -> matchingStep(connection, person, "totp_pending", code, now)) < 0) {
            throw wrongCode();
        }
        presentFactor.run();
        final List<String> codes = database.run(connection -> {
            // The last used step belongs to the old secret, so it does not restrict the first code of the new one.
            final long step = matchingStep(connection, person, "totp_pending", code, now);
            if (step < 0) {
                throw wrongCode();
            }
            Sql.change(
                    connection,
                    "UPDATE person SET totp_secret = totp_pending, totp_pending = NULL, totp_step = ?"
                            + " WHERE person_id = ?",
                    step,
                    person.id());
            notifier.inform(
                    connection,
                    person,
                    "Authenticator app turned on",
                    "An authenticator app now protects your account. If you have not saved your recovery codes,"
                            + " create new ones under Security and API keys.");
            return recoveryCodes.renew(connection, person, request);
        });
        attempts.reset(newCodes(person));
        return codes;
    }

    /** Creates recovery codes for the user's first second factor, or if none are left. Otherwise returns none. */
    List<String> firstRecoveryCodes(final Person person, final AccountsRequest request) {
        return database.run(connection -> {
            lock(connection, person);
            return person.hasSecondFactor() && recoveryCodes.hasAny(connection, person)
                    ? List.of()
                    : recoveryCodes.renew(connection, person, request);
        });
    }

    /**
     * Makes a change that responds with recovery codes. If the request repeats one whose response was lost, its proof
     * is used up, and it gets the same codes again. Only a refusal that an attempt limit has admitted leads there, so
     * the holder of a stolen session cannot search for the request.
     */
    AccountsResponse repeatable(
            final Person person, final AccountsRequest request, final Supplier<AccountsResponse> change) {
        try {
            return change.get();
        } catch (final RequestRefusal ex) {
            if (ex.status() != 401) {
                throw ex;
            }
            final List<String> codes = database.run(connection -> {
                // The first request may still be hashing its codes.
                lock(connection, person);
                return recoveryCodes.repeat(connection, person, request);
            });
            if (codes.isEmpty()) {
                throw ex;
            }
            attempts.reset(newCodes(person));
            attempts.reset(codes(person, true));
            return AccountsResponse.of(Map.of("recovery_codes", codes));
        }
    }

    /** Replaces all recovery codes. The caller has checked the second factor. */
    List<String> renewRecoveryCodes(final Person person, final AccountsRequest request) {
        if (!person.hasSecondFactor()) {
            throw new RequestRefusal(409, "NO_SECOND_FACTOR", "set up an authenticator app or a passkey first");
        }
        // Each renewal costs ten password hashes.
        attempts.take("recovery codes " + person.id(), MAX_ATTEMPTS, LIMIT_WINDOW);
        return database.run(connection -> {
            // Concurrent renewals would leave two sets with different salts.
            lock(connection, person);
            notifier.inform(connection, person, "New recovery codes", "Your recovery codes were replaced.");
            return recoveryCodes.renew(connection, person, request);
        });
    }

    /** Returns whether the user has an authenticator app enabled. */
    boolean hasApp(final Person person) {
        return database.is("SELECT totp_secret IS NOT NULL FROM person WHERE person_id = ?", person.id());
    }

    /**
     * Requires an unused TOTP or recovery code if the user has a second factor. Attempts from known devices are counted
     * separately.
     */
    void require(final Person person, final String code, final boolean isKnownDevice) {
        if (!person.hasSecondFactor()) {
            return;
        }
        if (code == null || code.isBlank()) {
            throw new RequestRefusal(
                    401, "CODE_NEEDED", "enter a code from your authenticator app, a recovery code, or use a passkey");
        }
        final String subject = codes(person, isKnownDevice);
        attempts.take(subject, MAX_ATTEMPTS, LIMIT_WINDOW);
        final boolean isValid = database.run(
                connection -> consumeTotp(connection, person, code) || useRecoveryCode(connection, person, code));
        if (!isValid) {
            throw wrongCode();
        }
        attempts.reset(subject);
    }

    private boolean useRecoveryCode(final Connection connection, final Person person, final String code)
            throws SQLException {
        final boolean isUsed = recoveryCodes.use(connection, person, normalise(code));
        if (isUsed) {
            notifier.inform(connection, person, "Recovery code used", "One of your recovery codes was used.");
        }
        return isUsed;
    }

    /** Disables the authenticator app. Recovery codes are kept if the user still has a passkey. */
    void disableApp(final Person person) {
        database.run(connection -> {
            final int ended = Sql.change(
                    connection,
                    "UPDATE person SET totp_secret = NULL WHERE person_id = ? AND totp_secret IS NOT NULL",
                    person.id());
            RecoveryCodes.removeWithoutFactor(connection, person);
            if (ended > 0) {
                notifier.inform(
                        connection,
                        person,
                        "Authenticator app turned off",
                        "Your account no longer asks for the app's codes.");
            }
            return ended;
        });
    }

    /** Removes the user's authenticator app, recovery codes and passkeys. */
    void removeAll(final Person person) {
        database.run(connection -> {
            notifier.inform(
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

    /** Consumes a TOTP code. Returns false unless it is within one step of now and newer than the last code used. */
    private boolean consumeTotp(final Connection connection, final Person person, final String code)
            throws SQLException {
        final long step = matchingStep(connection, person, "totp_secret", code, Instant.now());
        return step >= 0
                && Sql.change(
                                connection,
                                "UPDATE person SET totp_step = ? WHERE person_id = ? AND totp_step < ?",
                                step,
                                person.id(),
                                step)
                        == 1;
    }

    /** Locks the user's row, and returns the time step in which the column's secret gives the code, or -1. */
    private static long matchingStep(
            final Connection connection, final Person person, final String column, final String code, final Instant now)
            throws SQLException {
        final byte[] secret = Sql.find(
                connection,
                "SELECT " + column + " FROM person WHERE person_id = ? FOR UPDATE",
                row -> row.getBytes(1),
                person.id());
        return secret == null ? -1 : OneTimeCodes.stepOf(secret, code, now);
    }

    private static void lock(final Connection connection, final Person person) throws SQLException {
        Sql.execute(connection, "SELECT FROM person WHERE person_id = ? FOR UPDATE", person.id());
    }

    /** Names the attempt limit for codes of the current second factor. */
    private static String codes(final Person person, final boolean isKnownDevice) {
        return "code " + person.id() + (isKnownDevice ? " by known device" : "");
    }

    /** Names the attempt limit for codes of an app that is being set up. */
    private static String newCodes(final Person person) {
        return "new code " + person.id();
    }

    /** Normalises a code, which users may enter with spaces, hyphens or capitals. */
    private static String normalise(final String code) {
        return code.replaceAll("[\\s-]", "").toLowerCase(Locale.ROOT);
    }

    private static RequestRefusal wrongCode() {
        return new RequestRefusal(
                401, "WRONG_CODE", "this code is wrong or has already been used: wait for the next one");
    }
}
