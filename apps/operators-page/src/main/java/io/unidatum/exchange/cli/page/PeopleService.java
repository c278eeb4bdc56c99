package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Handles operator login and logout, and lists the operators and their sessions. Thread safe. */
final class PeopleService {
    private final PeopleFile people;
    private final LoginService logins;
    private final LoginSessions sessions;
    private final AuditLog audit;
    private final OperatorAccess access;

    PeopleService(
            final PeopleFile people,
            final LoginService logins,
            final LoginSessions sessions,
            final AuditLog audit,
            final OperatorAccess access) {
        this.people = people;
        this.logins = logins;
        this.sessions = sessions;
        this.audit = audit;
        this.access = access;
    }

    /** A new session. The token is sent to the browser as a cookie. */
    record NewSession(String token, PageUser person) {}

    /** Applies the invitations of the command line, which may have taken roles away. */
    void readInvitations() {
        access.readNotices();
    }

    /** Returns the session for a token, or null if there is none. */
    LoginSessions.Session session(final String token) {
        return token == null ? null : sessions.use(token);
    }

    PageUser person(final LoginSessions.Session session) {
        final PageUser person = people.find(session.name());
        return person != null && person.may(OperatorRole.VIEWER) ? person : null;
    }

    Object previewInvitation(final Call call) {
        return logins.previewInvitation(call.text("token", ""), call.address());
    }

    Object accept(final Call call) {
        final PageUser person =
                logins.accept(call.text("token", ""), call.text("password"), call.text("code"), call.address());
        return begin(person, call, "accepted an invitation as " + OperatorRole.words(person.roles()));
    }

    Object logIn(final Call call) {
        final String name = call.text("name", "").strip().toLowerCase(java.util.Locale.ROOT);
        final PageUser person = logins.logIn(name, call.text("password", ""), call.text("code", ""), call.address());
        return begin(person, call, "logged in");
    }

    private NewSession begin(final PageUser person, final Call call, final String did) {
        // Operators must be able to log in when the disk is full. Changes are rejected until they can be audited.
        audit.tryNote(person.name(), did + " from " + call.from());
        return new NewSession(sessions.begin(person.name(), call.from()), person);
    }

    Object currentUser(final Call call) {
        return Map.of("name", call.person().name(), "roles", call.person().roles());
    }

    /** Ends the current session or the one with the given id. Only owners may end other operators' sessions. */
    Object end(final Call call) {
        final long id =
                call.body().has("id") ? call.number("id") : call.session().id();
        final boolean isOwner = call.person().may(OperatorRole.OWNER);
        final String name = call.person().name();
        sessions.take(session ->
                        session.id() == id && (isOwner || session.name().equals(name)))
                .forEach(session ->
                        audit.tryNote(name, id == call.session().id() ? "logged out" : "ended " + session.describe()));
        return Map.of();
    }

    Object list(final Call call) {
        final boolean isOwner = call.person().may(OperatorRole.OWNER);
        final Map<String, Object> response = new LinkedHashMap<>();
        response.put(
                "people",
                people.all().stream()
                        .filter(person -> person.may(OperatorRole.VIEWER))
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
}
