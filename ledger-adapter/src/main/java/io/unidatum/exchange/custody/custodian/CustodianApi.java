package io.unidatum.exchange.custody.custodian;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.ledger.signed.SignedApi;
import io.unidatum.exchange.runtime.JsonResponse;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Set;

/**
 * The HTTP API for an external custodian, such as a bank, on the status port: {@code /custodian/deposits},
 * {@code /custodian/withdrawals} and {@code /custodian/cancels}. Requests are signed with a shared secret. Thread safe.
 */
public final class CustodianApi implements HttpHandler {
    public static final String PATH = "/custodian/";

    private static final String DEPOSITS = "deposits";
    private static final String WITHDRAWALS = "withdrawals";

    private final SignedApi api;

    public CustodianApi(final String secret) {
        api = new SignedApi("custodian", secret, "networks#your-own-custody");
    }

    public void terms(final Terms newTerms) {
        api.terms(newTerms);
    }

    private record Books(CustodianDeposits deposits, CustodianWithdrawals withdrawals) {}

    /** Begins to serve. {@code creditedHere} are the assets whose deposits the exchange detects itself. */
    public void start(
            final CommandGateway cluster,
            final Database database,
            final Set<String> creditedHere,
            final long timeoutMs) {
        final Books books = new Books(
                new CustodianDeposits(cluster, database, creditedHere, timeoutMs),
                new CustodianWithdrawals(cluster, database, timeoutMs));
        api.start((method, uri, body) -> respond(books, method, uri.substring(PATH.length()), body));
    }

    @Override
    public void handle(final HttpExchange exchange) throws IOException {
        api.handle(exchange);
    }

    private JsonResponse respond(final Books books, final String method, final String path, final String body)
            throws SQLException {
        final boolean isChange = "POST".equals(method);
        if (isChange && DEPOSITS.equals(path)) {
            return books.deposits().deposit(SignedApi.object(body));
        }
        if ("GET".equals(method) && path.matches("(withdrawals|cancels)(\\?after=\\d{1,18})?")) {
            final int start = path.indexOf('=') + 1;
            final long after = start == 0 ? 0 : Long.parseLong(path.substring(start));
            return path.startsWith(WITHDRAWALS)
                    ? books.withdrawals().payable(after)
                    : books.withdrawals().stopped(after);
        }
        if (isChange && path.matches("withdrawals/\\d{1,18}")) {
            final long id = Long.parseLong(path.substring(WITHDRAWALS.length() + 1));
            return books.withdrawals().end(id, SignedApi.object(body));
        }
        return JsonResponse.error(
                404,
                "NOT_FOUND",
                "there are POST /custodian/deposits, GET /custodian/withdrawals?after=ID,"
                        + " GET /custodian/cancels?after=ID and POST /custodian/withdrawals/ID");
    }
}
