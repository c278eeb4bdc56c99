package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.cli.bank.ImportPreview;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.AdminRunner;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Movement;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Words;
import io.unidatum.exchange.cli.operator.admin.withdrawals.PaymentObstacle;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Previews, approves and executes operator actions, and records them in the audit log.
 *
 * <p>A dry run first determines an action's effect and whether {@link FourEyesRule} requires a second operator. The dry
 * run is repeated on approval, and the request is rejected if its effect has changed in the meantime. Thread safe.
 */
final class ApprovalService {
    private static final Logger LOGGER = LoggerFactory.getLogger(ApprovalService.class);
    private static final int MAX_REASON_LENGTH = 300;
    private static final int MAX_PROBLEM_LENGTH = 1_000;
    private static final int MAX_JOURNAL_REASON_LENGTH = 64;

    /** The form value with which an operator confirms the effect's line that calls a withdrawal not payable. */
    private static final String CONFIRMED = "confirmed";

    private final Object movementLock = new Object();
    private final PageActions actions;
    private final AuditLog audit;
    private final FourEyesRule fourEyes;
    private final PendingApprovals waiting;
    private final PeopleFile people;
    private boolean areWaitingAnnounced;

    ApprovalService(
            final PageActions actions,
            final AuditLog audit,
            final FourEyesRule fourEyes,
            final PendingApprovals waiting,
            final PeopleFile people) {
        this.actions = actions;
        this.audit = audit;
        this.fourEyes = fourEyes;
        this.waiting = waiting;
        this.people = people;
    }

    /** An operator's request to execute an action. */
    record ActionRequest(String action, Map<String, String> values, String reason) {}

    /** The preview of an action. {@code second} is the reason why it needs approval, or null if it needs none. */
    record Preview(String command, String effect, String second) {}

    /** A preview with the table of an import, which is null for other actions. Only the preview may be stored. */
    record Review(Preview preview, ImportPreview.Review table) {}

    /** Either the output of an executed action or the id of the request that awaits approval. */
    record Outcome(String result, Long waiting) {}

    /**
     * An action that the operator may execute. {@code reason} indicates whether the operator must enter a reason, which
     * read-only actions do not require.
     */
    record AvailableAction(
            String name, List<String> description, List<ActionForm.Field> fields, Words words, boolean reason) {
        AvailableAction(final ActionForm form) {
            this(
                    form.name(),
                    form.description(),
                    form.fields(),
                    form.declaration().words(),
                    form.declaration().role() != OperatorRole.VIEWER);
        }
    }

    List<AvailableAction> offered(final PageUser person) {
        return actions.forms().stream()
                .filter(form -> person.may(form.declaration().role()))
                .map(AvailableAction::new)
                .toList();
    }

    Review show(final PageUser person, final ActionRequest wish) {
        require(person, actions.role(wish.action()));
        final AdminRunner.Plan plan = plan(person.name(), wish);
        final String read = actions.declaration(wish.action()).auditedRead();
        if (read != null) {
            audit.noteAccess(person.name(), read + ": " + plan.command());
        }
        final Preview shown = shown(person.name(), wish, plan);
        final OperatorRole role = actions.role(wish.action());
        if (shown.second() == null || people.hasOther(person.name(), role)) {
            return new Review(shown, plan.review());
        }
        final String second = shown.second() + ". Nobody else has the role " + role.word() + " yet: invite somebody";
        return new Review(new Preview(shown.command(), shown.effect(), second), plan.review());
    }

    Outcome perform(final PageUser person, final ActionRequest wish) {
        final AdminRunner.Plan plan = recordingRefusal(person, "tried " + wish.action(), wish.reason(), () -> {
            require(person, actions.role(wish.action()));
            checkReason(wish);
            final AdminRunner.Plan checked = plan(person.name(), wish);
            requireConfirmation(person.name(), wish, checked);
            return checked;
        });
        if (plan.movement() == null) {
            return decide(person.name(), wish, plan);
        }
        // Serialise fund movements, so that concurrent requests cannot exceed the daily limit.
        synchronized (movementLock) {
            return decide(person.name(), wish, plan);
        }
    }

    /** Runs the steps that precede an action's own entry in the audit log, and records their failure. */
    private <T> T recordingRefusal(
            final PageUser person, final String did, final String reason, final Supplier<T> steps) {
        try {
            return steps.get();
        } catch (final RuntimeException ex) {
            // Later lines may list the rows of an import.
            final String problem = firstLine(String.valueOf(ex.getMessage()));
            audit.noteFailure(person.name(), did, reason, prefix(problem, MAX_PROBLEM_LENGTH));
            throw ex;
        }
    }

    /** A confirmation repeats the obstacles, so it does not cover one that has arisen since the operator's review. */
    private void requireConfirmation(final String person, final ActionRequest wish, final AdminRunner.Plan plan) {
        final String obstacles = plan.effect()
                .lines()
                .filter(line -> wish.action().equals("end-withdrawal") && line.startsWith(PaymentObstacle.NOT_PAYABLE))
                .findFirst()
                .orElse(null);
        if (obstacles == null) {
            return;
        }
        if (!obstacles.equals(wish.values().get(CONFIRMED))) {
            throw new RequestRefusal(409, "CONFIRMATION_NEEDED", obstacles + ". Review it again, and confirm this");
        }
        audit.note(
                person, "confirmed the payment of withdrawal " + wish.values().get("ID") + ". " + obstacles);
    }

    private Outcome decide(final String person, final ActionRequest wish, final AdminRunner.Plan plan) {
        final Preview shown = shown(person, wish, plan);
        return shown.second() == null
                ? new Outcome(execute(person, null, wish, plan), null)
                : new Outcome(null, await(person, wish, shown));
    }

    private synchronized long await(final String person, final ActionRequest wish, final Preview shown) {
        final AuditLog.Entry entry =
                audit.begin(person, null, "asked for approval: " + shown.command(), wish.reason(), null, 0);
        try {
            actions.awaitApproval(wish.action(), values(person, wish), person);
            final long id = waiting.add(person, actions.role(wish.action()), wish, shown);
            audit.end(entry, "Asked for approval " + id + ": " + firstLine(shown.effect()), true);
            return id;
        } catch (final RuntimeException ex) {
            audit.end(entry, String.valueOf(ex.getMessage()), false);
            throw ex;
        }
    }

    /** Tells the waiting actions once more that they wait, since PostgreSQL may have been upgraded or restored. */
    synchronized void announceWaiting() {
        if (areWaitingAnnounced) {
            return;
        }
        try {
            waiting.all().stream()
                    .filter(PendingApprovals.Request::endsWithdrawal)
                    .forEach(this::announce);
            areWaitingAnnounced = true;
        } catch (final UserError ex) {
            // Nothing is payable while PostgreSQL cannot be used, and the next call tries again.
            LOGGER.warn("event=approvals_not_announced reason=\"{}\"", ex.getMessage());
        }
    }

    private void announce(final PendingApprovals.Request request) {
        actions.awaitApproval(request.wish().action(), values(request.person(), request.wish()), request.person());
    }

    List<PendingApprovals.Request> waiting() {
        return waiting.all();
    }

    /** Repeats the preview of a waiting request for an operator who could approve it, because tables are not stored. */
    Review showWaiting(final PageUser person, final long id) {
        final PendingApprovals.Request request = waiting.find(id);
        require(person, request.role());
        final AdminRunner.Plan plan = plan(request.person(), request.wish());
        return new Review(
                new Preview(plan.command(), plan.effect(), request.shown().second()), plan.review());
    }

    Outcome approve(final PageUser person, final long id) {
        final PendingApprovals.Request request = waiting.find(id);
        final AdminRunner.Plan plan = recordingRefusal(
                person, "tried to give " + request.describe(), request.wish().reason(), () -> take(person, request));
        return new Outcome(execute(request.person(), person.name(), request.wish(), plan), null);
    }

    /** Checks that an operator may approve a request as it was shown, and removes the request. */
    private AdminRunner.Plan take(final PageUser person, final PendingApprovals.Request request) {
        require(person, request.role());
        if (request.person().equals(person.name())) {
            throw new RequestRefusal(403, "SECOND_PERSON", "another person must approve your request");
        }
        if (request.ended() || !people.record(request.person()).may(request.role())) {
            throw new UserError(request.person() + " has lost the role for this request, so it cannot be approved");
        }
        final AdminRunner.Plan plan = plan(request.person(), request.wish());
        // Requests stored by earlier versions hold the outcome text instead of the effect text.
        final boolean hasChanged =
                !List.of(plan.effect(), plan.outcome()).contains(request.shown().effect());
        // A report of a payment lasts until its request is rejected, so that request must stay.
        if (!hasChanged || !request.endsWithdrawal()) {
            waiting.take(request.id());
        }
        if (hasChanged) {
            throw new UserError("its effect has changed: " + plan.effect() + ". Request it again");
        }
        return plan;
    }

    /** Rejects a pending request. Its author and any operator who could approve it may do so. */
    synchronized void refuse(final PageUser person, final long id) {
        final PendingApprovals.Request request = waiting.find(id);
        if (!request.person().equals(person.name())) {
            recordingRefusal(person, "tried to reject " + request.describe(), "", () -> {
                require(person, request.role());
                return null;
            });
        }
        audit.note(person.name(), "rejected " + request.describe());
        waiting.take(id);
        // A second click may have left a twin of the request, which still waits.
        if (request.endsWithdrawal() && waiting.all().stream().noneMatch(other -> isSamePayment(request, other))) {
            actions.refuseApproval(request.wish().action(), values(request.person(), request.wish()));
        }
    }

    private static boolean isSamePayment(final PendingApprovals.Request one, final PendingApprovals.Request other) {
        return other.endsWithdrawal()
                && Stream.of("ID", "--completed").allMatch(field -> one.wish()
                        .values()
                        .getOrDefault(field, "")
                        .strip()
                        .equals(other.wish().values().getOrDefault(field, "").strip()));
    }

    private AdminRunner.Plan plan(final String person, final ActionRequest wish) {
        final AdminRunner.Plan plan = actions.plan(wish.action(), values(person, wish), person);
        return isAlreadyCounted(wish, plan.movement())
                ? new AdminRunner.Plan(plan.command(), plan.effect(), plan.outcome(), null)
                : plan;
    }

    /** Returns whether this completes a withdrawal that already counted towards a daily limit when it was accepted. */
    private boolean isAlreadyCounted(final ActionRequest wish, final Movement movement) {
        return movement != null
                && wish.action().equals("end-withdrawal")
                && !wish.values().getOrDefault("--completed", "").isBlank()
                && audit.newest().stream()
                        .anyMatch(entry -> entry.done()
                                && entry.amount() == movement.amount()
                                && movement.asset().equals(entry.asset())
                                && entry.did().startsWith("exchange admin checks ")
                                && entry.did()
                                        .endsWith(" withdrawal " + wish.values().get("ID")));
    }

    private Preview shown(final String person, final ActionRequest wish, final AdminRunner.Plan plan) {
        final Declaration action = actions.declaration(wish.action());
        return new Preview(
                plan.command(), plan.effect(), fourEyes.approvalReason(person, wish, action, plan.movement()));
    }

    private String execute(
            final String person, final String second, final ActionRequest wish, final AdminRunner.Plan plan) {
        final Movement movement = plan.movement();
        final AuditLog.Entry entry = audit.begin(
                person,
                second,
                plan.command(),
                wish.reason(),
                movement == null ? null : movement.asset(),
                movement == null ? 0 : movement.amount());
        try {
            final Map<String, String> values = values(person, wish);
            values.put(AdminRunner.PLANNED_AMOUNT, Long.toString(movement == null ? 0 : movement.amount()));
            final String result = actions.perform(wish.action(), values, person, second);
            // Record only the first line, because later lines may contain secrets.
            audit.end(entry, firstLine(result), true);
            return result;
        } catch (final RuntimeException ex) {
            audit.end(entry, String.valueOf(ex.getMessage()), false);
            throw ex;
        }
    }

    /** Adds the reason. For the journal, it gets the operator's name and is truncated; the audit log keeps it whole. */
    private Map<String, String> values(final String person, final ActionRequest wish) {
        final Map<String, String> values = new HashMap<>(wish.values());
        if (actions.declaration(wish.action()).showsReasonToCustomer()) {
            values.put(ActionForm.REASON, wish.reason().replaceAll("\\p{Cc}+", " "));
            return values;
        }
        final String plain = Normalizer.normalize(person + ": " + wish.reason(), Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .replaceAll("[^ -~]", "?");
        values.put(ActionForm.REASON, prefix(plain, MAX_JOURNAL_REASON_LENGTH));
        return values;
    }

    private static String prefix(final String text, final int maxLength) {
        return text.substring(0, Math.min(text.length(), maxLength));
    }

    private static String firstLine(final String text) {
        return text.lines().findFirst().orElse("");
    }

    private void checkReason(final ActionRequest wish) {
        if (actions.role(wish.action()) != OperatorRole.VIEWER && wish.reason().isBlank()) {
            throw new UserError("give a reason: it goes into the audit log");
        }
        if (wish.reason().length() > MAX_REASON_LENGTH) {
            throw new UserError("a reason can have at most " + MAX_REASON_LENGTH + " characters");
        }
    }

    private static void require(final PageUser person, final OperatorRole role) {
        if (!person.may(role)) {
            throw new RequestRefusal(403, "ROLE_NEEDED", "this needs the role " + role.word());
        }
    }
}
