package io.unidatum.exchange.vault;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.RecordIdentity;
import io.unidatum.exchange.network.VaultProtocol;
import io.unidatum.exchange.network.proof.SigningRequest;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.StatusServer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code POST /vault/ACTION} with a JSON body, authenticated by the shared secret. A refusal returns 409 with
 * the reason. Thread safe.
 */
final class VaultEndpoint implements HttpHandler {
    static final String PATH = "/vault/";

    private static final Logger LOGGER = LoggerFactory.getLogger(VaultEndpoint.class);
    private static final ObjectMapper MAPPER =
            new ObjectMapper().setDefaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.SKIP, Nulls.FAIL));
    private static final Map<String, String> NOT_READ = Map.of("message", "the vault has not read the journal yet");
    private static final int MAX_BODY = 256 * 1024;
    private static final long JOURNAL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long COMPACTION_INTERVAL_MS = TimeUnit.HOURS.toMillis(1);

    private final Vault vault;
    private final StatementSigner statements;
    private final String secret;
    private final LongPredicate isReady;
    private final Standbys standbys;
    private volatile String problem = "";
    private volatile long compactedAtMs = System.currentTimeMillis();

    /**
     * Creates the endpoint.
     *
     * @param isReady tests whether the vault has read the journal up to a sequence.
     */
    VaultEndpoint(
            final Vault vault,
            final StatementSigner statements,
            final String secret,
            final LongPredicate isReady,
            final Standbys standbys) {
        this.standbys = standbys;
        this.vault = vault;
        this.statements = statements;
        this.secret = secret;
        this.isReady = isReady;
    }

    /** Returns the I/O error that prevents signing; empty if there is none. */
    String problem() {
        return problem;
    }

    @Override
    public void handle(final HttpExchange exchange) throws IOException {
        final byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY + 1);
        if (!StatusServer.hasSecret(exchange, secret)) {
            LOGGER.warn("event=vault_not_authenticated from={}", exchange.getRemoteAddress());
            respond(exchange, 401, Map.of("message", "the secret is missing or wrong: see VAULT_SECRET_FILE"));
            return;
        }
        final String action = exchange.getRequestURI().getPath().substring(PATH.length());
        try {
            standbys.requireActive();
            exchange.getResponseHeaders()
                    .set(VaultProtocol.RECORD_HEADER, standbys.identity().text());
            if ("statement".equals(action)) {
                signStatement(exchange, read(body, SigningRequest.class));
                return;
            }
            final PaymentRequest request =
                    Objects.requireNonNullElseGet(read(body, PaymentRequest.class), PaymentRequest::new);
            // Catch up first, so that a withdrawal not yet read from the journal is not mistaken for one that has
            // ended.
            if (!awaitJournal(request.sequence)) {
                respond(exchange, 503, NOT_READ);
                return;
            }
            final Object signed = sign(action, request);
            standbys.update();
            exchange.getResponseHeaders().set(VaultProtocol.STANDBYS_HEADER, String.join(",", standbys.endpoints()));
            problem = "";
            respond(exchange, 200, signed);
        } catch (final SigningRefusal ex) {
            LOGGER.warn("event=vault_refused action={} message=\"{}\"", action, ex.getMessage());
            respond(exchange, 409, Map.of("message", ex.getMessage()));
        } catch (final IllegalArgumentException ex) {
            respond(exchange, 400, Map.of("message", String.valueOf(ex.getMessage())));
        } catch (final IOException ex) {
            problem = "nothing can be signed: " + ex.getMessage();
            LOGGER.error("event=vault_failed action={}", action, ex);
            respond(exchange, 503, Map.of("message", problem));
        }
    }

    /** Responds that this process cannot serve a request, so that the caller turns to its next address. */
    static void decline(final HttpExchange exchange, final String reason) throws IOException {
        exchange.getRequestBody().readNBytes(MAX_BODY + 1);
        respond(exchange, 503, Map.of("message", reason));
    }

    /** Responds to a vault that takes this one for its standby, which it may have been until a promotion. */
    JsonResponse refuseCopy(final JsonRequest request) throws IOException {
        request.body().transferTo(OutputStream.nullOutputStream());
        return standbys.identity().supersedes(RecordIdentity.parse(request.text("record")))
                ? JsonResponse.error(409, Standbys.TAKEN_OVER, "the standby has taken over")
                : JsonResponse.error(409, "NOT_A_STANDBY", "this vault is active, and not a standby");
    }

    private void signStatement(final HttpExchange exchange, final SigningRequest request)
            throws SigningRefusal, IOException {
        if (request == null || request.statement() == null || request.holders() == null) {
            throw new IllegalArgumentException("the body needs statement and holders");
        }
        if (awaitJournal(request.statement().sequence())) {
            respond(exchange, 200, List.of(statements.sign(request)));
        } else {
            respond(exchange, 503, NOT_READ);
        }
    }

    private static <T> T read(final byte[] body, final Class<T> type) {
        try {
            return MAPPER.readValue(body, type);
        } catch (final IOException ex) {
            throw new IllegalArgumentException("the body is not a valid request for this version", ex);
        }
    }

    private boolean awaitJournal(final long sequence) {
        final long beganNs = System.nanoTime();
        while (!isReady.test(sequence) && System.nanoTime() - beganNs < JOURNAL_TIMEOUT_NS) {
            LockSupport.parkNanos(POLL_NS);
        }
        return isReady.test(sequence);
    }

    /** Executes an action, and returns its payments or, for a sweep, the raw transaction. */
    private List<?> sign(final String action, final PaymentRequest request) throws SigningRefusal, IOException {
        compact();
        return switch (action) {
            case "pay" -> List.of(vault.pay(request));
            case "move" -> List.of(vault.move(request));
            case "raise" -> List.of(vault.raise(request));
            case "cancel" -> List.of(vault.cancel(request));
            case "fill" -> List.of(vault.fill(request));
            case "sweep" -> List.of(vault.sweep(request));
            case "payments" -> vault.payments(request);
            case "unknown" -> vault.unknown();
            case "release" -> vault.release(request.number).stream().toList();
            default -> throw new IllegalArgumentException("there is no such action");
        };
    }

    private void compact() throws IOException {
        final long nowMs = System.currentTimeMillis();
        if (nowMs - compactedAtMs > COMPACTION_INTERVAL_MS) {
            compactedAtMs = nowMs;
            vault.compact();
        }
    }

    private static void respond(final HttpExchange exchange, final int status, final Object body) throws IOException {
        final byte[] bytes = MAPPER.writeValueAsBytes(body);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }
}
