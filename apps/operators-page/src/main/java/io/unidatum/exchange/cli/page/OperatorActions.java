package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.AdminRunner;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The actions with which owners invite operators, change their roles and remove them. Thread safe. */
final class OperatorActions {
    private static final String INVITE = "invite";
    private static final String SET_ROLES = "set-roles";
    private static final String REMOVE = "remove-operator";
    private static final String NAME = "NAME";
    private static final String ROLES = "ROLES";
    private static final String LINK = ", by a link that works once, within an hour";
    private static final ActionForm.Field NAME_FIELD =
            new ActionForm.Field(NAME, "2 to 16 lower-case letters, digits, dots, hyphens", List.of());

    static final List<ActionForm> FORMS = List.of(
            new ActionForm(
                    INVITE,
                    List.of(
                            "Invites someone to this page, or replaces a lost password.",
                            "Another owner must approve."),
                    List.of(NAME_FIELD, rolesField(false)),
                    withRoles(new Declaration(OperatorRole.OWNER, Fate.UNAFFECTED, Topic.ACCESS, "Invite an operator")
                            .needsApproval(Declaration.GIVES_ACCESS)
                            .about("Also replaces a lost password or phone. An operator keeps the "
                                    + "present roles unless you choose some. Another owner must "
                                    + "approve it."))),
            new ActionForm(
                    SET_ROLES,
                    List.of(
                            "Changes what an operator may do.",
                            "A removed role ends at once. A new one needs approval."),
                    List.of(NAME_FIELD, rolesField(true)),
                    withRoles(new Declaration(
                            OperatorRole.OWNER, Fate.UNAFFECTED, Topic.ACCESS, "Change an operator’s roles"))),
            new ActionForm(
                    REMOVE,
                    List.of("Ends an operator's sessions, invitations and waiting requests at once."),
                    List.of(NAME_FIELD),
                    new Declaration(OperatorRole.OWNER, Fate.UNAFFECTED, Topic.ACCESS, "Remove an operator").stops()));

    private final PeopleFile people;
    private final OperatorAccess access;
    private final AuditLog audit;
    private final Ed25519Key key;
    private final InstantSource clock;

    OperatorActions(
            final PeopleFile people,
            final OperatorAccess access,
            final AuditLog audit,
            final Ed25519Key key,
            final InstantSource clock) {
        this.people = people;
        this.access = access;
        this.audit = audit;
        this.key = key;
        this.clock = clock;
    }

    static boolean has(final String action) {
        return FORMS.stream().anyMatch(form -> form.name().equals(action));
    }

    /** Returns the operator whose access a request changes, or null. */
    static String subjectOf(final ApprovalService.ActionRequest wish) {
        return has(wish.action()) ? name(wish.values()) : null;
    }

    /** Returns whether a change of roles adds one. Taking roles away needs no approval. */
    boolean addsRoles(final String action, final Map<String, String> values) {
        return action.equals(SET_ROLES) && !people.record(name(values)).roles().containsAll(requiredRoles(values));
    }

    AdminRunner.Plan plan(final String action, final Map<String, String> values, final String by) {
        final String name = name(values);
        final Set<OperatorRole> roles = action.equals(REMOVE) ? Set.of() : roles(values);
        if (name.equals(by) && roles != null && !roles.contains(OperatorRole.OWNER)) {
            throw new UserError("only another owner can take the role owner away from you");
        }
        final AdminRunner.Plan plan =
                switch (action) {
                    case INVITE -> planInvitation(name, roles);
                    case SET_ROLES -> planRoles(name, requiredRoles(values));
                    default -> planRemoval(name);
                };
        if ((action.equals(INVITE) || addsRoles(action, values)) && !people.hasOther(by, OperatorRole.OWNER)) {
            throw new UserError("there is no other owner who could approve this. Run this on the host of this page: "
                    + inviteCommand(name, roles));
        }
        return plan;
    }

    private AdminRunner.Plan planInvitation(final String name, final Set<OperatorRole> roles) {
        if (roles == null && !people.record(name).may(OperatorRole.VIEWER)) {
            throw new UserError(name + " is not an operator yet: choose the roles");
        }
        final String terms =
                roles == null ? " with a new password and the same roles" : " as " + OperatorRole.words(roles);
        return new AdminRunner.Plan(
                inviteCommand(name, roles), "Invite " + name + terms + LINK, name + " can log in" + terms + LINK, null);
    }

    private AdminRunner.Plan planRoles(final String name, final Set<OperatorRole> roles) {
        people.active(name);
        final String command = "set the roles of " + name + " to " + OperatorRole.words(roles);
        final String effect =
                "Set the roles of " + name + " to " + OperatorRole.words(roles) + ". Any other role ends at once";
        return new AdminRunner.Plan(command, effect, effect, null);
    }

    private AdminRunner.Plan planRemoval(final String name) {
        if (people.find(name) == null) {
            throw new UserError("there is no operator named " + name);
        }
        final String effect = "Remove " + name + ", whose sessions, invitations and waiting requests end at once";
        return new AdminRunner.Plan("remove the operator " + name, effect, effect, null);
    }

    /** Takes away the roles that a request leaves out. Only the roles that it adds wait for approval. */
    void awaitApproval(final Map<String, String> values, final String by) {
        final String name = name(values);
        final Set<OperatorRole> kept = roles(values);
        final Set<OperatorRole> before = people.record(name).roles();
        if (kept != null && !kept.containsAll(before)) {
            audit.note(by, "took away all roles of " + name + " except " + OperatorRole.words(kept));
            access.restrict(name, kept);
        }
    }

    /** Executes an action and returns its output. Secrets never appear in the first line. */
    String perform(final String action, final Map<String, String> values, final String by, final String second) {
        final String name = name(values);
        if (action.equals(REMOVE)) {
            access.remove(name);
            return name + " is removed";
        }
        if (action.equals(SET_ROLES)) {
            final Set<OperatorRole> roles = requiredRoles(values);
            if (second == null) {
                access.restrict(name, roles);
            } else {
                access.setRoles(name, roles);
            }
            return "The roles of " + name + " are now "
                    + OperatorRole.words(people.active(name).roles());
        }
        final Invitation invitation = new Invitation(name, roles(values), clock.millis(), List.of(by, second));
        access.invited(invitation);
        return name + " is invited: hand over this link in person or encrypted\n#invitation=" + invitation.sign(key);
    }

    private static String inviteCommand(final String name, final Set<OperatorRole> roles) {
        return "exchange desk --invite " + name
                + (roles == null ? "" : " --roles " + OperatorRole.words(roles).replace(" ", ""));
    }

    private static Declaration withRoles(final Declaration action) {
        return action.field(ROLES, "Roles", "")
                .choice(OperatorRole.VIEWER.word(), "Viewer: sees all but who the customers are")
                .choice(OperatorRole.SUPPORT.word(), "Support: helps, limits and blocks customers")
                .choice(OperatorRole.MARKETS.word(), "Markets: runs markets and fees")
                .choice(OperatorRole.TREASURY.word(), "Treasury: moves money, decides on checks")
                .choice(OperatorRole.OWNER.word(), "Owner: gives access, looks after the cluster");
    }

    private static ActionForm.Field rolesField(final boolean isRequired) {
        final List<String> choices =
                Stream.of(OperatorRole.values()).map(OperatorRole::word).toList();
        return new ActionForm.Field(ROLES, "What this person may do", isRequired, ROLES, null, choices, List.of());
    }

    private static String name(final Map<String, String> values) {
        return PageUser.checkName(values.getOrDefault(NAME, "").strip());
    }

    /** Returns null if no roles are named. */
    private static Set<OperatorRole> roles(final Map<String, String> values) {
        return values.getOrDefault(ROLES, "").isBlank() ? null : requiredRoles(values);
    }

    private static Set<OperatorRole> requiredRoles(final Map<String, String> values) {
        return OperatorRole.parse(values.getOrDefault(ROLES, "").strip());
    }
}
