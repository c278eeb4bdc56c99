package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.accounts.Passwords;
import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Map;

/** Authenticates operators by password and TOTP code, or by a single-use invitation. Thread safe. */
final class LoginService {
    private final PeopleFile people;
    private final OperatorAccess access;
    private final LoginGuard guard;
    private final FailedLogIns failures;
    private final AuditLog audit;
    private final Settings settings;
    private final InstantSource clock;

    LoginService(
            final Settings settings,
            final PeopleFile people,
            final OperatorAccess access,
            final LoginGuard guard,
            final FailedLogIns failures,
            final AuditLog audit,
            final InstantSource clock) {
        this.settings = settings;
        this.people = people;
        this.access = access;
        this.guard = guard;
        this.failures = failures;
        this.audit = audit;
        this.clock = clock;
    }

    /** {@code key} signs the invitations. In development, an invitation alone is enough to log in. */
    record Settings(String brandName, Passwords passwords, Ed25519Key key, boolean isDevelopment) {}

    PageUser logIn(final String name, final String password, final String code, final String address) {
        final PageUser person = people.find(name);
        final String who = person == null ? FailedLogIns.UNKNOWN : name;
        if (!guard.admit(name)) {
            failures.add(who, address, "the name is locked");
            throw new RequestRefusal(
                    429, "TOO_MANY_ATTEMPTS", "too many attempts: wait 15 minutes, or ask for an invitation");
        }
        if (!settings.passwords.verify(password, person == null ? null : person.password())) {
            failures.add(who, address, "wrong name or password");
            throw wrongLogIn();
        }
        if (!guard.consumeCode(name, HexFormat.of().parseHex(person.secret()), code)) {
            // Somebody knows the password. Strangers' attempts must not crowd this out, and the lock-out bounds it.
            audit.noteFailure(name, "tried to log in from " + address, "", "right password, but a wrong or used code");
            throw wrongLogIn();
        }
        return person;
    }

    private static RequestRefusal wrongLogIn() {
        return new RequestRefusal(
                401, "WRONG_LOG_IN", "name, password or code is wrong; each code works only once: wait for the next");
    }

    /** Returns the details that the invitee sees before accepting. */
    Map<String, Object> previewInvitation(final String token, final String address) {
        final Invitation invitation = open(token, address);
        final String secret = OneTimeCodes.base32(Invitation.secretOf(token, settings.key));
        return Map.of(
                "name", invitation.name(),
                "roles", invitation.grant(people),
                "secret", secret,
                "uri", OneTimeCodes.uri(settings.brandName + " operators", invitation.name(), secret),
                "development", settings.isDevelopment);
    }

    /** Accepts an invitation and stores the operator's credentials. The password is optional in development mode. */
    PageUser accept(final String token, final String password, final String code, final String address) {
        final Invitation invitation = open(token, address);
        if (settings.isDevelopment && password == null) {
            return access.enrol(invitation, null, null);
        }
        final byte[] secret = Invitation.secretOf(token, settings.key);
        Passwords.check(password == null ? "" : password, invitation.name() + "@");
        if (!guard.consumeCode(invitation.name(), secret, code)) {
            failures.add(invitation.name(), address, "wrong code for an invitation");
            throw new RequestRefusal(401, "WRONG_CODE", "this code is wrong: enter the one that your app shows now");
        }
        return access.enrol(
                invitation, settings.passwords.hash(password), HexFormat.of().formatHex(secret));
    }

    private Invitation open(final String token, final String address) {
        String who = FailedLogIns.UNKNOWN;
        try {
            final Invitation invitation = Invitation.read(token, settings.key, clock.instant());
            who = invitation.name();
            invitation.grant(people);
            return invitation;
        } catch (final RequestRefusal ex) {
            failures.add(who, address, "the invitation is not valid");
            throw ex;
        }
    }
}
