package io.unidatum.exchange.accounts;

import com.fasterxml.jackson.databind.JsonNode;
import com.webauthn4j.WebAuthnManager;
import com.webauthn4j.converter.AttestedCredentialDataConverter;
import com.webauthn4j.converter.util.ObjectConverter;
import com.webauthn4j.credential.CredentialRecord;
import com.webauthn4j.credential.CredentialRecordImpl;
import com.webauthn4j.data.AuthenticationData;
import com.webauthn4j.data.AuthenticationParameters;
import com.webauthn4j.data.PublicKeyCredentialParameters;
import com.webauthn4j.data.PublicKeyCredentialType;
import com.webauthn4j.data.RegistrationData;
import com.webauthn4j.data.RegistrationParameters;
import com.webauthn4j.data.attestation.authenticator.AttestedCredentialData;
import com.webauthn4j.data.attestation.statement.COSEAlgorithmIdentifier;
import com.webauthn4j.data.attestation.statement.NoneAttestationStatement;
import com.webauthn4j.data.client.CollectedClientData;
import com.webauthn4j.data.client.Origin;
import com.webauthn4j.server.ServerProperty;
import com.webauthn4j.util.exception.WebAuthnException;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;

/**
 * Registers and verifies WebAuthn passkeys. The device must verify the user by biometrics or PIN before signing, so a
 * passkey counts as both password and second factor. Thread safe.
 */
final class Passkeys {
    static final List<COSEAlgorithmIdentifier> ALGORITHMS =
            List.of(COSEAlgorithmIdentifier.ES256, COSEAlgorithmIdentifier.EdDSA, COSEAlgorithmIdentifier.RS256);
    private static final Duration LIFETIME = Duration.ofMinutes(5);
    private static final int MAX_PASSKEYS = 20;

    private final ObjectConverter converter = new ObjectConverter();
    private final WebAuthnManager manager = WebAuthnManager.createNonStrictWebAuthnManager(converter);
    private final AttestedCredentialDataConverter credentials = new AttestedCredentialDataConverter(converter);
    private final URI page;
    private final PeopleDatabase database;
    private final SecurityNotifier notifier;

    /** A passkey with the details that are shown to its owner. */
    record Listed(long id, byte[] credentialId, String label, Instant createdAt) {}

    private record StoredPasskey(long id, byte[] credential, long signCount, boolean isDoubted, Person person) {}

    Passkeys(final AccountsContext context, final PeopleDatabase database, final SecurityNotifier notifier) {
        this.page = URI.create(context.publicUrl());
        this.database = database;
        this.notifier = notifier;
    }

    /** Returns the relying party id, which is the host of the trading page. */
    String site() {
        return page.getHost();
    }

    /** Issues a single-use challenge that expires after a few minutes. */
    String challenge() {
        final String token = Tokens.random();
        database.run(connection -> {
            Sql.change(connection, "DELETE FROM challenge WHERE expires_at < now()");
            return Sql.change(
                    connection,
                    "INSERT INTO challenge VALUES (?, ?)",
                    Tokens.hash(token),
                    Instant.now().plus(LIFETIME));
        });
        return token;
    }

    List<Listed> list(final Person person) {
        return database.list(
                "SELECT passkey_id, credential_id, label, created_at FROM passkey WHERE person_id = ?"
                        + " ORDER BY passkey_id",
                row -> new Listed(
                        row.getLong(1),
                        row.getBytes(2),
                        row.getString(3),
                        row.getTimestamp(4).toInstant()),
                person.id());
    }

    /** Verifies and stores a new passkey. Returns the e-mail text in development mode, otherwise null. */
    String add(final Person person, final String label, final JsonNode registration) {
        if (list(person).size() >= MAX_PASSKEYS) {
            throw new RequestRefusal(
                    409, "TOO_MANY_PASSKEYS", "you have " + MAX_PASSKEYS + " passkeys: remove one first");
        }
        final RegistrationData data = read(() -> manager.parseRegistrationResponseJSON(registration.toString()));
        try {
            manager.verify(
                    data,
                    new RegistrationParameters(
                            server(data.getCollectedClientData()),
                            ALGORITHMS.stream()
                                    .map(algorithm -> new PublicKeyCredentialParameters(
                                            PublicKeyCredentialType.PUBLIC_KEY, algorithm))
                                    .toList(),
                            true,
                            true));
        } catch (final WebAuthnException ex) {
            throw invalid(ex);
        }
        final AttestedCredentialData credential =
                data.getAttestationObject().getAuthenticatorData().getAttestedCredentialData();
        final long signCount =
                data.getAttestationObject().getAuthenticatorData().getSignCount();
        final String token = Tokens.random();
        return database.run(connection -> {
            final int added = Sql.change(
                    connection,
                    "INSERT INTO passkey (person_id, credential_id, credential, sign_count, label, stop_hash)"
                            + " VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                    person.id(),
                    credential.getCredentialId(),
                    credentials.convert(credential),
                    signCount,
                    label,
                    Tokens.hash(token));
            if (added == 0) {
                throw new RequestRefusal(409, "PASSKEY_KNOWN", "this passkey has already been added");
            }
            return notifier.notifyWithUndo(
                    connection,
                    person,
                    "New passkey",
                    "A passkey for logging in was added to your account: " + SecurityNotifier.quote(label) + ".",
                    token);
        });
    }

    void remove(final Person person, final String id) {
        database.run(connection -> {
            final String label = Sql.find(
                    connection,
                    "DELETE FROM passkey WHERE person_id = ? AND passkey_id::text = ? RETURNING label",
                    row -> row.getString(1),
                    person.id(),
                    id);
            if (label == null) {
                throw new RequestRefusal(404, "UNKNOWN_PASSKEY", "you have no such passkey");
            }
            notifier.inform(
                    connection,
                    person,
                    "Passkey removed",
                    "A passkey was removed: " + SecurityNotifier.quote(label) + ".");
            return null;
        });
    }

    /** Verifies a WebAuthn assertion that is to log in without a password, and returns the owner of the passkey. */
    Person check(final JsonNode signed) {
        final StoredPasskey known = verify(signed);
        // A restore or an undo link locks a log-in by removing its password.
        if (known.person().passwordHash() == null) {
            throw new RequestRefusal(401, "WRONG_PASSKEY", "this log-in is locked: reset your password");
        }
        if (known.isDoubted()) {
            throw new RequestRefusal(
                    401, "WRONG_PASSKEY", "the exchange was restored: log in once with your password and this passkey");
        }
        return known.person();
    }

    /** Verifies the WebAuthn assertion of a user who has a session or has given the password. */
    void requireAsSecondFactor(final Person person, final JsonNode signed) {
        final StoredPasskey known = verify(signed);
        if (known.person().id() != person.id()) {
            throw new RequestRefusal(401, "UNKNOWN_PASSKEY", "this is a passkey of another account");
        }
        if (known.isDoubted()) {
            database.change("UPDATE passkey SET is_doubted = false WHERE passkey_id = ?", known.id());
        }
    }

    private StoredPasskey verify(final JsonNode signed) {
        final AuthenticationData data = read(() -> manager.parseAuthenticationResponseJSON(signed.toString()));
        final StoredPasskey known = find(data.getCredentialId());
        try {
            final CredentialRecord record = new CredentialRecordImpl(
                    new NoneAttestationStatement(),
                    true,
                    null,
                    null,
                    known.signCount(),
                    credentials.convert(known.credential()),
                    null,
                    null,
                    null,
                    null);
            manager.verify(
                    data,
                    new AuthenticationParameters(server(data.getCollectedClientData()), record, null, true, true));
        } catch (final WebAuthnException ex) {
            throw invalid(ex);
        }
        database.change(
                "UPDATE passkey SET sign_count = ? WHERE passkey_id = ?",
                data.getAuthenticatorData().getSignCount(),
                known.id());
        return known;
    }

    private StoredPasskey find(final byte[] credentialId) {
        final StoredPasskey known = database.find(
                Person.COLUMNS + ", passkey_id, credential, sign_count, is_doubted FROM person"
                        + " JOIN passkey USING (person_id) WHERE credential_id = ?",
                row -> new StoredPasskey(
                        row.getLong(6), row.getBytes(7), row.getLong(8), row.getBoolean(9), Person.read(row)),
                credentialId == null ? new byte[0] : credentialId);
        if (known == null) {
            throw new RequestRefusal(
                    401, "UNKNOWN_PASSKEY", "this exchange does not know this passkey: log in with a password");
        }
        return known;
    }

    /** Consumes the challenge and returns the origin, relying party and challenge that the signature must cover. */
    private ServerProperty server(final CollectedClientData data) {
        final byte[] challenge = data == null || data.getChallenge() == null
                ? new byte[0]
                : data.getChallenge().getValue();
        final String token = Base64.getUrlEncoder().withoutPadding().encodeToString(challenge);
        final int used = database.change(
                "DELETE FROM challenge WHERE token_hash = ? AND expires_at > now()", Tokens.hash(token));
        if (used == 0) {
            throw new RequestRefusal(401, "WRONG_PASSKEY", "this took too long: try again");
        }
        return ServerProperty.builder()
                .origin(new Origin(page.toString()))
                .rpId(site())
                .challenge(data.getChallenge())
                .build();
    }

    /** Parses untrusted input. The library propagates arbitrary parser exceptions, so all of them are caught. */
    private static <T> T read(final Supplier<T> parser) {
        try {
            return parser.get();
        } catch (final RuntimeException ex) {
            throw new RequestRefusal(
                    401, "WRONG_PASSKEY", "the passkey's response is incomplete or malformed: try again");
        }
    }

    private static RequestRefusal invalid(final WebAuthnException reason) {
        return new RequestRefusal(
                401,
                "WRONG_PASSKEY",
                "the passkey's response is not valid (" + reason.getClass().getSimpleName() + "): try again");
    }
}
