package io.unidatum.exchange.cli.console;

import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.accounts.Passwords;
import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/** Authenticates operators by password and TOTP code, or by a single-use invitation. Thread safe. */
final class LoginService {
    private static final int MAX_ATTEMPTS = 5;
    private static final Duration LIMIT_WINDOW = Duration.ofMinutes(15);
    /** Attempts are counted in hash buckets, which bounds memory use and does not reveal which names exist. */
    private static final int BUCKETS = 4_096;

    private final Map<Integer, Attempts> attempts = new HashMap<>();
    /** The last used time step of each TOTP secret. A new invitation gives a name a new secret with unused codes. */
    private final Map<String, Long> lastSteps = new HashMap<>();

    private final PeopleFile people;
    private final String issuer;
    private final Passwords passwords;
    private final Ed25519Key key;
    private final boolean isDevelopment;
    private final InstantSource clock;

    LoginService(
            final String brandName,
            final PeopleFile people,
            final Passwords passwords,
            final Ed25519Key key,
            final boolean isDevelopment,
            final InstantSource clock) {
        issuer = brandName + " operators";
        this.people = people;
        this.passwords = passwords;
        this.key = key;
        this.isDevelopment = isDevelopment;
        this.clock = clock;
    }

    private record Attempts(int number, long until) {}

    ConsoleUser logIn(final String name, final String password, final String code) {
        countAttempt(name);
        final ConsoleUser person = people.find(name);
        final boolean isValid = passwords.verify(password, person == null ? null : person.password());
        if (!isValid || !consumeTotp(HexFormat.of().parseHex(person.secret()), code)) {
            throw new RequestRefusal(
                    401,
                    "WRONG_LOG_IN",
                    "name, password or code is wrong; each code works only once: wait for the next");
        }
        resetAttempts(name);
        return person;
    }

    /** Returns the details that the invitee sees before accepting. */
    Map<String, Object> previewInvitation(final String token) {
        final Invitation invitation = open(token);
        final String secret = OneTimeCodes.base32(Invitation.secretOf(token, key));
        return Map.of(
                "name", invitation.name(),
                "roles", invitation.roles(),
                "secret", secret,
                "uri", OneTimeCodes.uri(issuer, invitation.name(), secret),
                "development", isDevelopment);
    }

    /** Accepts an invitation and stores the operator's credentials. The password is optional in development mode. */
    ConsoleUser accept(final String token, final String password, final String code) {
        final Invitation invitation = open(token);
        final ConsoleUser person;
        if (isDevelopment && password == null) {
            person = new ConsoleUser(invitation.name(), invitation.roles(), null, null, invitation.made());
        } else {
            final byte[] secret = Invitation.secretOf(token, key);
            Passwords.check(password == null ? "" : password, invitation.name() + "@");
            if (!consumeTotp(secret, code)) {
                throw new RequestRefusal(
                        401, "WRONG_CODE", "this code is wrong: enter the one that your app shows now");
            }
            person = new ConsoleUser(
                    invitation.name(),
                    invitation.roles(),
                    passwords.hash(password),
                    HexFormat.of().formatHex(secret),
                    invitation.made());
        }
        people.put(person);
        resetAttempts(person.name());
        return person;
    }

    private Invitation open(final String token) {
        final Invitation invitation = Invitation.read(token, key, clock.instant());
        final ConsoleUser before = people.find(invitation.name());
        if (before != null && before.invited() >= invitation.made()) {
            throw Invitation.invalid();
        }
        return invitation;
    }

    private synchronized boolean consumeTotp(final byte[] secret, final String code) {
        final String hexSecret = HexFormat.of().formatHex(secret);
        final long step = OneTimeCodes.stepOf(secret, code == null ? "" : code, clock.instant());
        if (step < 0 || step <= lastSteps.getOrDefault(hexSecret, -1L)) {
            return false;
        }
        lastSteps.put(hexSecret, step);
        return true;
    }

    /** Counts an attempt before the password is checked, so that concurrent attempts cannot exceed the limit. */
    private synchronized void countAttempt(final String name) {
        final long now = clock.millis();
        attempts.values().removeIf(old -> old.until < now);
        final Attempts before = attempts.getOrDefault(bucketOf(name), new Attempts(0, now + LIMIT_WINDOW.toMillis()));
        if (before.number >= MAX_ATTEMPTS) {
            throw new RequestRefusal(
                    429, "TOO_MANY_ATTEMPTS", "too many attempts: wait 15 minutes, or ask for an invitation");
        }
        attempts.put(bucketOf(name), new Attempts(before.number + 1, before.until));
    }

    private synchronized void resetAttempts(final String name) {
        attempts.remove(bucketOf(name));
    }

    private static int bucketOf(final String name) {
        return Math.floorMod(name.hashCode(), BUCKETS);
    }
}
