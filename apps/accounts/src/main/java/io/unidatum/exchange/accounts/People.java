package io.unidatum.exchange.accounts;

import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens user accounts, logs users in and authenticates their sessions. Thread safe. */
record People(
        AccountsContext context,
        PeopleDatabase database,
        AttemptLimiter attempts,
        KeyCommands commands,
        UserKeys keys,
        CustomerChecks checks,
        Devices devices,
        Passwords passwords,
        SecurityNotifier notifier) {
    private static final Logger LOGGER = LoggerFactory.getLogger(People.class);
    private static final Duration LIMIT_WINDOW = Duration.ofMinutes(15);
    private static final int MAX_PER_USER_AND_CLIENT = 10;
    private static final int MAX_PER_CLIENT = 100;
    private static final int MAX_PER_USER = 100;

    /** A new session and its bearer token. */
    record NewSession(KeyTerms key, String token) {}

    /**
     * Sets the password for a verified address. A new user gets an account; an existing user's sessions and API keys
     * are revoked.
     */
    Person choosePassword(final VerificationLinks.Link link, final String password, final String address) {
        final String email = link.email();
        final String hash = passwords.hash(password);
        final Person person = database.run(connection -> {
            reportChange(connection, link);
            if (link.person() != 0) {
                SupportRequests.requireFree(connection, email);
                // A link for the old address would otherwise open a new account, even while sign-up is off.
                Sql.change(
                        connection,
                        "DELETE FROM link WHERE email_key = (SELECT email_key FROM person WHERE person_id = ?)",
                        link.person());
                Sql.change(
                        connection,
                        "UPDATE person SET email = ?, email_key = ? WHERE person_id = ?",
                        email,
                        EmailAddresses.keyOf(email),
                        link.person());
            }
            Sql.change(
                    connection,
                    "INSERT INTO person (email, email_key, password_hash) VALUES (?, ?, ?)"
                            + " ON CONFLICT (email_key) DO UPDATE SET password_hash = excluded.password_hash",
                    email,
                    EmailAddresses.keyOf(email),
                    hash);
            return Person.find(connection, email);
        });
        if (person.account() != 0) {
            keys.revokeAll(person);
            return person;
        }
        return openAccount(person, address);
    }

    /** Notifies the owner. This must precede the change, so that the message goes to the old e-mail address. */
    private void reportChange(final Connection connection, final VerificationLinks.Link link) throws SQLException {
        final boolean isMove = link.person() != 0;
        final Person owner = isMove ? Person.find(connection, link.person()) : Person.find(connection, link.email());
        if (owner == null) {
            return;
        }
        if (isMove) {
            notifier.inform(connection, owner, "E-mail address changed", "Your account now uses " + link.email() + ".");
        } else {
            notifier.inform(connection, owner, "Password changed", "The password of your account was changed.");
        }
    }

    /** Opens an account. Numbers are never reused, so a new user cannot inherit another user's funds. */
    private Person openAccount(final Person person, final String address) {
        checks.require(person, address);
        long account;
        do {
            account = database.find("SELECT nextval('account_number')", row -> row.getLong(1));
        } while (!commands.open(account) && !isPlayAccount(account));
        final long opened = account;
        LOGGER.info("event=account_opened account={}", opened);
        return database.run(connection -> {
            Sql.change(
                    connection,
                    "UPDATE person SET account = ? WHERE person_id = ? AND account IS NULL",
                    opened,
                    person.id());
            return Person.find(connection, person.email());
        });
    }

    private boolean isPlayAccount(final long account) {
        return context.isDevelopment() && account < ReservedAccounts.FIRST_PERSON + AccountsContext.PLAY_ACCOUNTS;
    }

    /**
     * Verifies the password and second factor. Failed attempts are limited, but failures from other clients do not
     * count against a device that the user has logged in from before.
     */
    Person logIn(
            final String email,
            final String password,
            final Consumer<Person> secondFactor,
            final AccountsRequest request) {
        final String key = EmailAddresses.keyOf(email);
        final Person person = database.run(connection -> Person.find(connection, email));
        final boolean isKnownDevice = devices.knows(person, request.device());
        final String own = "log-in " + key + (isKnownDevice ? " by known device" : " from " + request.address());
        final Map<String, Integer> shared = isKnownDevice
                ? Map.of()
                : Map.of("log-in from " + request.address(), MAX_PER_CLIENT, "log-in " + key, MAX_PER_USER);
        shared.forEach((subject, maxAttempts) -> attempts.take(subject, maxAttempts, LIMIT_WINDOW));
        attempts.take(own, MAX_PER_USER_AND_CLIENT, LIMIT_WINDOW);
        if (!passwords.verify(password, person == null ? null : person.passwordHash())) {
            throw new RequestRefusal(401, "WRONG_PASSWORD", "wrong e-mail address or password");
        }
        shared.keySet().forEach(attempts::refund);
        attempts.reset(own);
        secondFactor.accept(person);
        // The account is still missing if screening was pending or the cluster was unavailable at sign-up.
        return person.account() == 0 ? openAccount(person, request.address()) : person;
    }

    NewSession begin(final Person person, final String label) {
        final String token = Tokens.random();
        final Instant end = Instant.now().plus(context.sessionLife);
        return new NewSession(
                keys.begin(person, new UserKeys.KeyRequest(person.account(), token, label, true, true, "", end)),
                token);
    }

    /** Returns the user who owns the session token, and throws if there is no valid session. */
    Person of(final String token) {
        final Person person = token == null ? null : database.run(connection -> find(connection, token));
        if (person == null) {
            throw new RequestRefusal(401, "NOT_LOGGED_IN", "log in first");
        }
        return person;
    }

    private static Person find(final Connection connection, final String token) throws SQLException {
        return Sql.find(
                connection,
                Person.COLUMNS + "FROM person JOIN market_key USING (person_id)"
                        + " WHERE token_hash = ? AND ended_at IS NULL AND expires_at > now()",
                Person::read,
                Tokens.hash(token));
    }
}
