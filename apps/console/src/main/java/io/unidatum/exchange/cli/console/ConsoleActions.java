package io.unidatum.exchange.cli.console;

import io.unidatum.exchange.cli.operator.admin.ActionForm;
import io.unidatum.exchange.cli.operator.admin.AdminRunner;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The actions available on the operators' page: those of {@code exchange admin}, and inviting operators. Thread safe.
 */
final class ConsoleActions {
    static final String INVITE = "invite";

    private static final String NAME = "NAME";
    private static final String ROLES = "ROLES";
    private static final ActionForm INVITATION = new ActionForm(
            INVITE,
            List.of(
                    "Invites someone to this page, changes roles, or replaces a lost password.",
                    "Another owner must approve it. While there is none, run 'exchange desk --invite' on its host."),
            List.of(
                    new ActionForm.Field(NAME, "2 to 16 lower-case letters, digits, dots, hyphens", List.of()),
                    new ActionForm.Field(
                            ROLES,
                            "What this person may do",
                            Stream.of(Role.values()).map(Role::word).toList())));

    private final AdminRunner runner;
    private final Ed25519Key key;
    private final InstantSource clock;

    ConsoleActions(final AdminRunner runner, final Ed25519Key key, final InstantSource clock) {
        this.runner = runner;
        this.key = key;
        this.clock = clock;
    }

    List<ActionForm> forms() {
        final List<ActionForm> forms = new ArrayList<>(runner.forms());
        forms.add(INVITATION);
        return forms;
    }

    AdminRunner.Plan plan(final String action, final Map<String, String> values) {
        if (!action.equals(INVITE)) {
            return runner.plan(action, values);
        }
        final String name = name(values);
        final String roles = Role.words(roles(values));
        return new AdminRunner.Plan(
                "exchange desk --invite " + name + " --roles " + roles.replace(" ", ""),
                "Invite " + name + " as " + roles + ", by a link that works once, within an hour",
                name + " can log in as " + roles + ", by a link that works once, within an hour",
                null);
    }

    /** Executes an action and returns its output. Secrets never appear in the first line. */
    String perform(final String action, final Map<String, String> values, final String by, final String second) {
        if (!action.equals(INVITE)) {
            return runner.perform(action, values, by, second);
        }
        final String token = new Invitation(name(values), roles(values), clock.millis()).sign(key);
        return name(values) + " is invited: hand over this link in person or encrypted\n#invitation=" + token;
    }

    void awaitApproval(final String action, final Map<String, String> values, final String by) {
        if (!action.equals(INVITE)) {
            runner.awaitApproval(action, values, by);
        }
    }

    void refuseApproval(final String action, final Map<String, String> values) {
        if (!action.equals(INVITE)) {
            runner.refuseApproval(action, values);
        }
    }

    private static String name(final Map<String, String> values) {
        return ConsoleUser.checkName(values.getOrDefault(NAME, "").strip());
    }

    private static Set<Role> roles(final Map<String, String> values) {
        return Role.parse(values.getOrDefault(ROLES, "").strip());
    }
}
