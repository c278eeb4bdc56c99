package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.RecordIdentity;
import io.unidatum.exchange.network.VaultProtocol;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.ExclusiveFile;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs in place of a vault until it takes over. It signs nothing, and stores a copy of the active vault's file, which
 * becomes its own file at the takeover. A standby at the same site takes over when an operator promotes it, and one at
 * the second site when that site does. Thread safe.
 */
public final class StandbyVault implements AutoCloseable {
    static final String PATH = "/internal/signed";

    private static final Logger LOGGER = LoggerFactory.getLogger(StandbyVault.class);
    private static final String COMPONENT = "vault";
    private static final int CONFLICT = 409;

    /**
     * The active vault sends a heartbeat every second. After a gap this long, it may have signed without replicating.
     */
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(10);

    private final ExclusiveFile lock;
    private final RecordCopy copy;
    private final String listedAs;
    private final Metrics metrics = new Metrics(COMPONENT);
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final ScheduledExecutorService watch =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("take-over"));
    private final StatusServer server;
    private volatile String refusal = "";

    private StandbyVault(final VaultContext context, final String listedAs) throws IOException {
        context.conclude();
        this.listedAs = listedAs;
        final RecordFiles files = RecordFiles.of(context.file);
        lock = files.lock();
        try {
            copy = new RecordCopy(files);
            server = StatusServer.launch(context.bindHost, context.port, COMPONENT, this::health, metrics);
        } catch (final IOException ex) {
            CloseHelper.quietCloseAll(lock, metrics);
            throw ex;
        }
        server.command(PATH, context.secret, this::receive)
                .command(VaultProtocol.PROMOTE_PATH, context.secret, this::promote)
                .handle(VaultEndpoint.PATH, exchange -> VaultEndpoint.decline(exchange, "this vault is a standby"));
    }

    /**
     * Starts a standby that {@code exchange promote-vault} can promote. {@link VaultContext#standsBy} must hold.
     *
     * @throws IOException if the port cannot be bound, or another vault uses the file.
     */
    public static StandbyVault atSameSite(final VaultContext context) throws IOException {
        context.conclude();
        // After a promotion it would be too late: the old vault is fenced by then.
        context.networks.stream()
                .filter(network -> network.payoutKey() != null)
                .forEach(network -> Vault.checkedKeys(context.seed, network));
        return new StandbyVault(context, context.listedAs().orElseThrow());
    }

    /**
     * Starts the second site's standby.
     *
     * @param takeOver supplies the time at which the first site stopped; empty until this site has taken over.
     * @throws IOException if the port cannot be bound, or another vault uses the file.
     */
    public static StandbyVault atSecondSite(final VaultContext context, final Supplier<Optional<Instant>> takeOver)
            throws IOException {
        final StandbyVault standby = new StandbyVault(context, null);
        standby.watch.scheduleWithFixedDelay(
                () -> takeOver.get().ifPresent(standby::followTakeOver), 0, 1, TimeUnit.SECONDS);
        return standby;
    }

    /** Completes after the takeover. The caller can then close this standby and start the vault. */
    public CompletableFuture<Void> released() {
        return released;
    }

    @Override
    public void close() {
        watch.shutdownNow();
        CloseHelper.quietCloseAll(server, metrics, lock);
    }

    private StandbyVaultHealth health() {
        final String problem = refusal.isEmpty() ? "no vault replicates to this one" : refusal;
        return new StandbyVaultHealth(
                isCurrentAt(Instant.now()) ? Diagnosis.UP : Diagnosis.degraded(problem), VaultProtocol.STANDBY_ROLE);
    }

    private boolean isCurrentAt(final Instant time) {
        return copy.updatedMs() >= time.minus(HEARTBEAT_TIMEOUT).toEpochMilli();
    }

    private JsonResponse receive(final JsonRequest request) throws IOException {
        final byte[] bytes = request.body().readAllBytes();
        final RecordIdentity sender = RecordIdentity.parse(request.text("record"));
        if (sender.equals(RecordIdentity.NONE)) {
            return JsonResponse.error(CONFLICT, "NO_IDENTITY", "the vault is older than 0.6.0: upgrade it");
        }
        return store(sender, request.required("offset", 0, Long.MAX_VALUE), bytes);
    }

    private synchronized JsonResponse store(final RecordIdentity sender, final long offset, final byte[] bytes)
            throws IOException {
        if (released.isDone()) {
            return JsonResponse.error(CONFLICT, Standbys.TAKEN_OVER, "the standby has taken over");
        }
        try {
            if (offset == 0) {
                copy.replace(bytes);
            } else {
                copy.append(sender, offset, bytes);
            }
        } catch (final RecordCopy.Refusal ex) {
            refusal = ex.getMessage();
            return JsonResponse.error(CONFLICT, ex.code(), ex.getMessage());
        }
        refusal = "";
        return JsonResponse.ok(Map.of());
    }

    /**
     * Describes the copy, and takes over if the request names the copy's identity.
     *
     * <p>The request may name the newest transaction that the ledger has stored, which a current copy must have.
     */
    private synchronized JsonResponse promote(final JsonRequest request) throws IOException {
        if (listedAs == null) {
            return refusePromotion("it belongs to the second site, and takes over with 'exchange promote'");
        }
        final RecordContents contents = copy.read().orElse(null);
        if (contents == null) {
            return refusePromotion("it has no usable copy of the vault's file");
        }
        final long number = request.number("payment", -1, -1, Long.MAX_VALUE);
        final Payment payment = contents.payments().get(number);
        if (number >= contents.header().beganMs()
                && (payment == null || !payment.ids().contains(request.text("transaction")))) {
            return refusePromotion("its copy lacks the transaction " + request.text("transaction"));
        }
        if (request.text("record") != null) {
            if (!contents.identity().equals(RecordIdentity.parse(request.text("record")))) {
                return refusePromotion("its copy has changed since it was checked");
            }
            takeOver(Optional.of(contents));
        }
        return JsonResponse.ok(Map.of("record", contents.identity().text(), "listedAs", listedAs));
    }

    private static JsonResponse refusePromotion(final String reason) {
        return JsonResponse.error(CONFLICT, "NOT_PROMOTED", "the standby cannot be promoted, because " + reason);
    }

    private synchronized void followTakeOver(final Instant firstSiteEnd) {
        try {
            takeOver(isCurrentAt(firstSiteEnd) ? copy.read() : Optional.empty());
        } catch (final IOException ex) {
            released.completeExceptionally(ex);
        }
        watch.shutdown();
    }

    private void takeOver(final Optional<RecordContents> contents) throws IOException {
        if (contents.isEmpty()) {
            LOGGER.warn("event=copy_not_used reason=\"it was not kept to the end, and may lack payments: open"
                    + " withdrawals have to be ended by hand\"");
        } else {
            try {
                copy.promote(contents.get());
            } catch (final IOException ex) {
                // The marker may be on disk, so this process must not go on confirming payments as a standby.
                released.completeExceptionally(ex);
                throw ex;
            }
        }
        released.complete(null);
    }
}
