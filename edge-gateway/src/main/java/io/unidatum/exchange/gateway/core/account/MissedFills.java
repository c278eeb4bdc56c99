package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.gateway.core.history.History;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Reads from the ledger the fills that a client has missed. Unlike {@link Executions} it gives up if the ledger does
 * not respond, because a client that is trading must not be kept from its live events. Thread safe.
 */
public final class MissedFills {
    private static final Duration LEDGER_WAIT = Duration.ofSeconds(5);

    private final StoredChanges stored;

    /** Creates a reader. {@code history} is null if PostgreSQL is not configured. */
    public MissedFills(final History history, final InstrumentDirectory instruments) {
        this.stored = history == null ? null : new StoredChanges(history, instruments);
    }

    /**
     * Delivers an account's fills in pages, oldest first.
     *
     * @param after the sequence after which fills are wanted.
     * @param until the last sequence that is wanted.
     * @param listener receives each page, which may be empty. The next is read once its result has completed.
     * @return true if all fills were delivered, or false if some may be missing because the ledger is down, behind or
     *     archived. It fails only if the listener does.
     */
    public CompletableFuture<Boolean> read(
            final long account,
            final long after,
            final long until,
            final Function<List<Execution>, CompletionStage<?>> listener) {
        final CompletableFuture<Boolean> result = new CompletableFuture<>();
        if (stored == null) {
            result.complete(false);
        } else {
            new Reading(Set.of(account), until, listener, result).readPage(new StoredChanges.Cursor(after));
        }
        return result;
    }

    private static List<Execution> fillsOf(final StoredChanges.Page page) {
        return page.changes().stream()
                .filter(change -> change instanceof Execution execution && execution.fill() != null)
                .map(Execution.class::cast)
                .toList();
    }

    private final class Reading {
        private final Set<Long> accounts;
        private final long until;
        private final Function<List<Execution>, CompletionStage<?>> listener;
        private final CompletableFuture<Boolean> result;
        private boolean isComplete = true;

        private Reading(
                final Set<Long> accounts,
                final long until,
                final Function<List<Execution>, CompletionStage<?>> listener,
                final CompletableFuture<Boolean> result) {
            this.accounts = accounts;
            this.until = until;
            this.listener = listener;
            this.result = result;
        }

        private void readPage(final StoredChanges.Cursor cursor) {
            if (cursor.after() >= until) {
                result.complete(isComplete);
                return;
            }
            stored.readOnce(accounts, cursor, until, LEDGER_WAIT).whenComplete((page, failure) -> {
                if (failure == null) {
                    deliver(page);
                } else {
                    result.complete(false);
                }
            });
        }

        private void deliver(final StoredChanges.Page page) {
            isComplete &= !page.isArchived();
            CompletableFuture.completedFuture(fillsOf(page))
                    .thenCompose(fills -> listener.apply(fills).thenApply(delivered -> page.next()))
                    .whenComplete((next, failure) -> {
                        if (failure == null) {
                            readPage(next);
                        } else {
                            result.completeExceptionally(failure);
                        }
                    });
        }
    }
}
