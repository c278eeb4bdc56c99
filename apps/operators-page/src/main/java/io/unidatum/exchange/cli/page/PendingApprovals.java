package io.unidatum.exchange.cli.page;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.AdminRunner;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Stores the requests that await a second operator's approval. They survive restarts and expire after a day. Thread
 * safe.
 */
final class PendingApprovals {
    private static final int MAX_REQUESTS = 200;
    private static final int MAX_UPLOADS = 5;
    private static final Duration LIFETIME = Duration.ofDays(1);

    private final JsonFile<State> file;
    private final AuditLog audit;
    private final InstantSource clock;
    private State state;

    PendingApprovals(final Path path, final AuditLog audit, final InstantSource clock) {
        this.audit = audit;
        this.clock = clock;
        file = new JsonFile<>(path, State.class);
        state = file.read().orElse(new State(0, List.of()));
    }

    /** {@code ended} marks the report of a payment that can no longer be approved, but can still be rejected. */
    record Request(
            long id,
            String person,
            long time,
            OperatorRole role,
            ApprovalService.ActionRequest wish,
            ApprovalService.Preview shown,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean ended) {
        boolean endsWithdrawal() {
            return wish.action().equals("end-withdrawal");
        }

        String describe() {
            return "approval " + id + " of " + person + ": " + shown.command();
        }

        private boolean reportsPayment() {
            return endsWithdrawal()
                    && !wish.values().getOrDefault("--completed", "").isBlank();
        }

        private Request asEnded() {
            return new Request(id, person, time, role, wish, shown, true);
        }
    }

    /** The persisted state. Ids are never reused, because an operator's page may still show an old request. */
    record State(long lastId, List<Request> requests) {}

    /** Stores a request and returns its id. */
    synchronized long add(
            final String person,
            final OperatorRole role,
            final ApprovalService.ActionRequest wish,
            final ApprovalService.Preview shown) {
        endExpired();
        final List<Request> requests = new ArrayList<>(state.requests);
        if (requests.size() >= MAX_REQUESTS) {
            throw new UserError("too many requests are waiting for approval: approve or reject some first");
        }
        if (hasUpload(wish)
                && requests.stream().filter(request -> hasUpload(request.wish)).count() >= MAX_UPLOADS) {
            throw new UserError(MAX_UPLOADS + " imports are waiting for approval: approve or reject one first");
        }
        final long id = state.lastId + 1;
        requests.add(new Request(id, person, clock.millis(), role, wish, shown, false));
        save(new State(id, requests));
        return id;
    }

    synchronized List<Request> all() {
        return state.requests.stream().filter(request -> !isExpired(request)).toList();
    }

    synchronized Request find(final long id) {
        return all().stream()
                .filter(request -> request.id == id)
                .findFirst()
                .orElseThrow(() -> new RequestRefusal(404, "NOT_FOUND", "this request is no longer waiting"));
    }

    /** Removes a request. If several operators approve or reject it concurrently, only one call succeeds. */
    synchronized void take(final long id) {
        final Request taken = find(id);
        final List<Request> requests = new ArrayList<>(state.requests);
        requests.remove(taken);
        save(new State(state.lastId, requests));
    }

    /**
     * Ends requests that must not be approved any more. The report of a payment stays until an operator rejects it,
     * because the bank may have paid, and the withdrawal must not become payable again by itself.
     */
    synchronized void end(final Predicate<Request> which, final String cause) {
        for (final Request request : all()) {
            if (!request.ended && which.test(request)) {
                replace(request, request.reportsPayment() ? List.of(request.asEnded()) : List.of(), cause);
            }
        }
    }

    synchronized void endExpired() {
        for (final Request request : state.requests) {
            if (isExpired(request)) {
                replace(request, List.of(), "it has expired");
            }
        }
    }

    private void replace(final Request request, final List<Request> replacement, final String cause) {
        final List<Request> requests = state.requests.stream()
                .flatMap(each -> each.id == request.id ? replacement.stream() : Stream.of(each))
                .toList();
        save(new State(state.lastId, requests));
        audit.noteFailure(AuditLog.PAGE, "ended " + request.describe(), request.wish.reason(), cause);
    }

    private boolean isExpired(final Request request) {
        return clock.millis() - request.time > LIFETIME.toMillis();
    }

    private static boolean hasUpload(final ApprovalService.ActionRequest wish) {
        return wish != null && wish.values().containsKey(AdminRunner.UPLOAD);
    }

    private void save(final State next) {
        file.write(next);
        state = next;
    }
}
