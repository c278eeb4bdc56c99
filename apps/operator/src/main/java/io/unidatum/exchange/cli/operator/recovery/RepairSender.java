package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.recovery.losses.Repair;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Sends the commands of a recovery, reports their effects, and collects what is left for the operator. */
final class RepairSender {
    private static final int MAX_IN_FLIGHT = 32;

    private final OperatorClient client;
    private final boolean dryRun;
    private final PrintWriter out;
    private final List<Repair> left = new ArrayList<>();

    RepairSender(final OperatorClient client, final boolean dryRun, final PrintWriter out) {
        this.client = client;
        this.dryRun = dryRun;
        this.out = out;
    }

    /**
     * Sends commands one after the other, and reports their effect. A command without an outcome ends the recovery.
     *
     * @param byHand the operator's command for that effect, which is left to the operator after a reject.
     * @return false after a reject.
     */
    boolean send(final String effect, final String byHand, final AdminRequest... requests) {
        final Optional<String> reject = attempt(effect, requests);
        reject.ifPresent(reason -> leave(new Repair("Not done: " + effect + ". It was " + reason, byHand)));
        return reject.isEmpty();
    }

    /** Works like {@link #send}, but returns a reject instead of leaving anything to the operator. */
    Optional<String> attempt(final String effect, final AdminRequest... requests) {
        try {
            for (final AdminRequest request : dryRun ? List.<AdminRequest>of() : List.of(requests)) {
                AdminAction.apply(client, request);
            }
        } catch (final UserError ex) {
            if (Stream.of(RejectReason.values()).noneMatch(reason -> Rejects.isCauseOf(reason, ex))) {
                throw ex;
            }
            return Optional.of(ex.getMessage());
        }
        report(effect);
        return Optional.empty();
    }

    /** Sends many commands without waiting for each, and reports their effect. Any failure ends the recovery. */
    void sendAll(final String effect, final List<AdminRequest> requests) {
        final Deque<CompletableFuture<CommandResult>> inFlight = new ArrayDeque<>();
        for (final AdminRequest request : dryRun ? List.<AdminRequest>of() : requests) {
            inFlight.add(client.send(request));
            if (inFlight.size() == MAX_IN_FLIGHT) {
                AdminAction.accepted(inFlight.remove());
            }
        }
        inFlight.forEach(AdminAction::accepted);
        report(effect);
    }

    boolean isDryRun() {
        return dryRun;
    }

    void report(final String effect) {
        out.println((dryRun ? "Without --dry-run: " : "") + effect);
        out.flush();
    }

    void leave(final Repair repair) {
        left.add(repair);
    }

    List<Repair> left() {
        return List.copyOf(left);
    }
}
