package io.unidatum.exchange.cli.console;

import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.cli.base.UserError;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Handles operator login and logout, and lets owners manage access to the page. Thread safe. */
final class PeopleService {
    private final PeopleFile people;
    private final LoginService logins;
    private final LoginSessions sessions;
    private final AuditLog audit;
    private final InstantSource clock;

    PeopleService(
            final PeopleFile people,
            final LoginService logins,
            final LoginSessions sessions,
            final AuditLog audit,
            final InstantSource clock) {
        this.people = people;
        this.logins = logins;
        this.sessions = sessions;
        this.audit = audit;
        this.clock = clock;
    }

    /** A new session. The token is sent to the browser as a cookie. */
    record NewSession(String token, ConsoleUser person) {}

    /** Returns the session for a token, or null if there is none. */
    LoginSessions.Session session(final String token) {
        return token == null ? null : sessions.use(token);
    }

    ConsoleUser person(final LoginSessions.Session session) {
        final ConsoleUser person = people.find(session.name());
        return person != null && person.may(Role.VIEWER) ? person : null;
    }

    Object previewInvitation(final Call call) {
        return logins.previewInvitation(call.text("token", ""));
    }

    Object accept(final Call call) {
        final ConsoleUser person = logins.accept(call.text("token", ""), call.text("password"), call.text("code"));
        // Revoke any existing sessions under this name.
        sessions.end(session -> session.name().equals(person.name()));
        return begin(person, call, "accepted an invitation as " + Role.words(person.roles()));
    }

    Object logIn(final Call call) {
        final String name = call.text("name", "").strip().toLowerCase(java.util.Locale.ROOT);
        return begin(logins.logIn(name, call.text("password", ""), call.text("code", "")), call, "logged in");
    }

    private NewSession begin(final ConsoleUser person, final Call call, final String did) {
        try {
            audit.note(person.name(), did + " from " + call.from());
        } catch (final UserError ex) {
            // Operators must be able to log in when the disk is full. Changes are rejected until they can be audited.
            org.slf4j.LoggerFactory.getLogger(PeopleService.class)
                    .error("event=log_in_not_recorded person={}", person.name());
        }
        return new NewSession(sessions.begin(person.name(), call.from()), person);
    }

    Object currentUser(final Call call) {
        return Map.of("name", call.person().name(), "roles", call.person().roles());
    }

    /** Ends the current session or the one with the given id. Only owners may end other operators' sessions. */
    Object end(final Call call) {
        final long id =
                call.body().has("id") ? call.number("id") : call.session().id();
        final boolean isOwner = call.person().may(Role.OWNER);
        sessions.end(session -> session.id() == id
                && (isOwner || session.name().equals(call.person().name())));
        return Map.of();
    }

    Object list(final Call call) {
        final boolean isOwner = call.person().may(Role.OWNER);
        final Map<String, Object> response = new LinkedHashMap<>();
        response.put(
                "people",
                people.all().stream()
                        .filter(person -> person.may(Role.VIEWER))
                        .map(person -> Map.of("name", person.name(), "roles", person.roles()))
                        .toList());
        final List<LoginSessions.Session> seen = sessions.all().stream()
                .filter(session ->
                        isOwner || session.name().equals(call.person().name()))
                .toList();
        response.put("sessions", seen);
        response.put("current", call.session().id());
        return response;
    }

    Object dismiss(final Call call) {
        requireOwner(call);
        final String name = call.text("name", "");
        if (name.equals(call.person().name())) {
            throw new UserError("another owner must remove you");
        }
        if (people.find(name) == null) {
            throw new UserError("there is no operator named " + name);
        }
        audit.note(call.person().name(), "removed " + name);
        people.put(ConsoleUser.dismissed(name, clock.millis()));
        sessions.end(session -> session.name().equals(name));
        return Map.of();
    }

    private static void requireOwner(final Call call) {
        if (!call.person().may(Role.OWNER)) {
            throw new RequestRefusal(403, "ROLE_NEEDED", "this needs the role " + Role.OWNER.word());
        }
    }
}
