package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.AdminRunner;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The actions of the operators' page: those of {@code exchange admin}, and {@link OperatorActions}. Thread safe. */
final class PageActions {
    private final AdminRunner runner;
    private final OperatorActions operators;

    PageActions(final AdminRunner runner, final OperatorActions operators) {
        this.runner = runner;
        this.operators = operators;
    }

    List<ActionForm> forms() {
        return Stream.concat(runner.forms().stream(), OperatorActions.FORMS.stream())
                .toList();
    }

    /**
     * Returns what an action declares.
     *
     * @throws UserError if the page has no such action.
     */
    Declaration declaration(final String action) {
        return find(action).orElseThrow(() -> new UserError("there is no action " + action));
    }

    /** Returns the role that an action needs. Only an owner learns that there is no such action. */
    OperatorRole role(final String action) {
        return find(action).map(Declaration::role).orElse(OperatorRole.OWNER);
    }

    private Optional<Declaration> find(final String action) {
        return forms().stream()
                .filter(form -> form.name().equals(action))
                .map(ActionForm::declaration)
                .findFirst();
    }

    AdminRunner.Plan plan(final String action, final Map<String, String> values, final String by) {
        return OperatorActions.has(action) ? operators.plan(action, values, by) : runner.plan(action, values);
    }

    /** Executes an action and returns its output. Secrets never appear in the first line. */
    String perform(final String action, final Map<String, String> values, final String by, final String second) {
        return OperatorActions.has(action)
                ? operators.perform(action, values, by, second)
                : runner.perform(action, values, by, second);
    }

    void awaitApproval(final String action, final Map<String, String> values, final String by) {
        if (OperatorActions.has(action)) {
            operators.awaitApproval(values, by);
        } else {
            runner.awaitApproval(action, values, by);
        }
    }

    void refuseApproval(final String action, final Map<String, String> values) {
        if (!OperatorActions.has(action)) {
            runner.refuseApproval(action, values);
        }
    }
}
