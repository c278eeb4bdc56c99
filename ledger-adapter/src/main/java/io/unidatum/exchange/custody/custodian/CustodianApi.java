package io.unidatum.exchange.custody.custodian;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.runtime.Hmac;
import io.unidatum.exchange.runtime.JsonResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP API for an external custodian, such as a bank, on the status port: {@code /custodian/deposits},
 * {@code /custodian/withdrawals} and {@code /custodian/cancels}. Requests are signed with a shared secret. Thread safe.
 */
public final class CustodianApi implements HttpHandler {
    public static final String PATH = "/custodian/";

    private static final Logger LOGGER = LoggerFactory.getLogger(CustodianApi.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int MAX_BODY = 16 * 1024;
    private static final long MAX_AGE_MS = TimeUnit.SECONDS.toMillis(30);
    private static final String DEPOSITS = "deposits";
    private static final String WITHDRAWALS = "withdrawals";

    private final String secret;
    private volatile Terms terms = Terms.always();
    private volatile Books books;

    public CustodianApi(final String secret) {
        this.secret = secret;
    }

    public void terms(final Terms newTerms) {
        terms = newTerms;
    }

    private record Books(CustodianDeposits deposits, CustodianWithdrawals withdrawals) {}

    /** Begins to serve. {@code creditedHere} are the assets whose deposits the exchange detects itself. */
    public void start(
            final CommandGateway cluster,
            final Database database,
            final Set<String> creditedHere,
            final long timeoutMs) {
        books = new Books(
                new CustodianDeposits(cluster, database, creditedHere, timeoutMs),
                new CustodianWithdrawals(cluster, database, timeoutMs));
    }

    @Override
    public void handle(final HttpExchange exchange) throws IOException {
        final byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY + 1);
        final JsonResponse response = respond(exchange, new String(body, StandardCharsets.UTF_8));
        final byte[] bytes = MAPPER.writeValueAsBytes(response.body());
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(response.status(), bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    private JsonResponse respond(final HttpExchange exchange, final String body) {
        final String uri = exchange.getRequestURI().toString();
        if (!isSigned(exchange, uri, body)) {
            LOGGER.warn("event=custodian_not_authenticated from={}", exchange.getRemoteAddress());
            return JsonResponse.error(
                    401,
                    "NOT_AUTHENTICATED",
                    "the signature is missing, wrong or older than 30 s: see "
                            + "'exchange manual networks#your-own-custody'");
        }
        final Books known = books;
        if (known == null || terms.current().isEmpty()) {
            return JsonResponse.error(
                    503, "UNAVAILABLE", "this ledger adapter is not active: ask the other one, or later");
        }
        try {
            return respond(known, exchange.getRequestMethod(), uri.substring(PATH.length()), body);
        } catch (final IllegalArgumentException | ArithmeticException ex) {
            return JsonResponse.error(400, "INVALID_FIELD", String.valueOf(ex.getMessage()));
        } catch (final SQLException | CommandFailedException ex) {
            LOGGER.warn("event=custodian_waits path={} reason={}", uri, ex.toString());
            return JsonResponse.error(503, "UNAVAILABLE", "the outcome is unknown: send it again");
        }
    }

    private JsonResponse respond(final Books books, final String method, final String path, final String body)
            throws SQLException {
        final boolean isChange = "POST".equals(method);
        if (isChange && DEPOSITS.equals(path)) {
            return books.deposits().deposit(object(body));
        }
        if ("GET".equals(method) && path.matches("(withdrawals|cancels)(\\?after=\\d{1,18})?")) {
            final int start = path.indexOf('=') + 1;
            final long after = start == 0 ? 0 : Long.parseLong(path.substring(start));
            return path.startsWith(WITHDRAWALS)
                    ? books.withdrawals().payable(after)
                    : books.withdrawals().stopped(after);
        }
        if (isChange && path.matches("withdrawals/\\d{1,18}")) {
            return books.withdrawals().end(Long.parseLong(path.substring(WITHDRAWALS.length() + 1)), object(body));
        }
        return JsonResponse.error(
                404,
                "NOT_FOUND",
                "there are POST /custodian/deposits, GET /custodian/withdrawals?after=ID,"
                        + " GET /custodian/cancels?after=ID and POST /custodian/withdrawals/ID");
    }

    private static JsonNode object(final String body) {
        try {
            final JsonNode object = MAPPER.readTree(body);
            if (object != null && object.isObject()) {
                return object;
            }
        } catch (final IOException ex) {
            // Reported below, like JSON that is not an object.
        }
        throw new IllegalArgumentException("the body must be a JSON object of at most 16 KiB");
    }

    private boolean isSigned(final HttpExchange exchange, final String uri, final String body) {
        final String timestamp = exchange.getRequestHeaders().getFirst("X-Timestamp");
        final String signature = exchange.getRequestHeaders().getFirst("X-Signature");
        if (signature == null || timestamp == null || !timestamp.matches("\\d{1,15}")) {
            return false;
        }
        final String signed = timestamp + "\n" + exchange.getRequestMethod() + "\n" + uri + "\n" + body;
        return Math.abs(System.currentTimeMillis() - Long.parseLong(timestamp)) <= MAX_AGE_MS
                && MessageDigest.isEqual(
                        signature.getBytes(StandardCharsets.UTF_8),
                        Hmac.sign(secret, signed).getBytes(StandardCharsets.UTF_8));
    }
}
