package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Set;

/**
 * Changes operators' roles. A role that is taken away ends at once, together with the invitations and requests that
 * depend on it. Sessions need no update, because each request reads its operator's roles. Thread safe.
 */
final class OperatorAccess {
    private final PeopleFile people;
    private final LoginSessions sessions;
    private final PendingApprovals waiting;
    private final OrphanedSupportRequests supportRequests;
    private final InvitationNotices notices;
    private final AuditLog audit;
    private final InstantSource clock;

    OperatorAccess(
            final PeopleFile people,
            final LoginSessions sessions,
            final PendingApprovals waiting,
            final OrphanedSupportRequests supportRequests,
            final InvitationNotices notices,
            final AuditLog audit,
            final InstantSource clock) {
        this.people = people;
        this.sessions = sessions;
        this.waiting = waiting;
        this.supportRequests = supportRequests;
        this.notices = notices;
        this.audit = audit;
        this.clock = clock;
    }

    /** Applies the invitations of the command line. Call it before anybody's roles are relied on. */
    synchronized void readNotices() {
        notices.drain(invitation -> {
            audit.tryNote(AuditLog.COMMAND_LINE, "invited " + invitation.describe());
            invited(invitation);
        });
    }

    /** Ends the name's earlier invitations, and takes away the roles that a new one leaves out. */
    synchronized void invited(final Invitation invitation) {
        final Set<OperatorRole> kept =
                invitation.roles() == null ? EnumSet.allOf(OperatorRole.class) : invitation.roles();
        store(people.record(invitation.name()).keeping(kept, invitation.made() - 1));
    }

    /** Takes away all roles but the given ones, and grants none. */
    synchronized void restrict(final String name, final Set<OperatorRole> kept) {
        store(people.record(name).keeping(kept, clock.millis()));
    }

    synchronized void setRoles(final String name, final Set<OperatorRole> roles) {
        store(people.active(name).with(roles, clock.millis()));
    }

    synchronized void remove(final String name) {
        store(people.record(name).dismissed(clock.millis()));
        sessions.end(session -> session.name().equals(name), "the operator was removed");
    }

    /** Gives an operator the credentials that were chosen for an invitation, if that is still valid. */
    synchronized PageUser enrol(final Invitation invitation, final String password, final String secret) {
        final PageUser person =
                new PageUser(invitation.name(), invitation.grant(people), password, secret, invitation.made());
        store(person);
        sessions.end(session -> session.name().equals(person.name()), "a new invitation was accepted");
        return person;
    }

    private void store(final PageUser person) {
        final String name = person.name();
        if (people.record(name).may(OperatorRole.SUPPORT) && !person.may(OperatorRole.SUPPORT)) {
            supportRequests.add(name);
        }
        people.put(person);
        // Approving an older request could give back a role that this change has taken away.
        waiting.end(request -> name.equals(OperatorActions.subjectOf(request.wish())), name + "'s access has changed");
        endUnauthorisedRequests();
    }

    /** Ends the waiting requests whose authors lack the role for them. */
    synchronized void endUnauthorisedRequests() {
        waiting.end(request -> !people.record(request.person()).may(request.role()), "its author has lost the role");
    }
}
