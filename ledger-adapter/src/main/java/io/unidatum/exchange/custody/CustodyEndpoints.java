package io.unidatum.exchange.custody;

import io.unidatum.exchange.custody.session.DepositRoute;
import io.unidatum.exchange.custody.session.FundsQueries;
import io.unidatum.exchange.custody.session.FundsQueries.WithdrawalFilter;
import io.unidatum.exchange.ledger.CommittedSequence;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Internal HTTP endpoints on the status port: {@code /internal/networks}, {@code /internal/deposit-address},
 * {@code /internal/deposits} and {@code /internal/withdrawals}. Callers may query any account, so the endpoints must be
 * reachable only from the internal network. Thread safe.
 */
final class CustodyEndpoints {
    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1_000;
    private static final Pattern DEPOSIT_ID = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern ASSET = Pattern.compile("[A-Z0-9]{1,16}");
    private static final Pattern NETWORK = Pattern.compile("[a-z0-9-]{1,32}");
    private static final Set<String> STATUSES = Set.of("pending", "sent", "completed", "failed");
    private static final JsonResponse NOT_READY =
            JsonResponse.error(503, "UNAVAILABLE", "the ledger's database is not available yet: try again");
    private static final JsonResponse STANDING_BY =
            JsonResponse.error(503, "UNAVAILABLE", "this ledger adapter is not active: ask the other one");

    private final List<DepositRoute> routes;
    private final CommittedSequence committed;
    private final long readWaitMs;
    private volatile Terms terms = Terms.always();
    private volatile Database database;

    CustodyEndpoints(final List<DepositRoute> routes, final CommittedSequence committed, final long readWaitMs) {
        this.routes = List.copyOf(routes);
        this.committed = committed;
        this.readWaitMs = readWaitMs;
    }

    void terms(final Terms newTerms) {
        terms = newTerms;
    }

    void start(final Database newDatabase) {
        database = newDatabase;
    }

    void serve(final StatusServer server) {
        server.serve("/internal/networks", this::networks);
        server.serve("/internal/deposit-address", this::depositAddress);
        server.serve("/internal/deposits", this::deposits);
        server.serve("/internal/withdrawals", this::withdrawals);
    }

    private JsonResponse networks(final JsonRequest request) {
        return request.path().isEmpty()
                ? JsonResponse.ok(Map.of(
                        "networks",
                        routes.stream().map(CustodyEndpoints::described).toList()))
                : nothing();
    }

    private static Map<String, Object> described(final DepositRoute route) {
        final Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("network", route.network());
        facts.put("asset", route.asset());
        facts.putAll(route.terms());
        return facts;
    }

    private JsonResponse depositAddress(final JsonRequest request) throws SQLException, IOException {
        if (!request.path().isEmpty()) {
            return nothing();
        }
        final int account = (int) request.required("account", ReservedAccounts.FIRST_CUSTOMER, Integer.MAX_VALUE);
        final String named = matching(request, "asset", ASSET, "the name of an asset");
        final String asset = named == null ? "DEC" : named;
        final String network = matching(request, "network", NETWORK, "the name of a network");
        final List<DepositRoute> found = routes.stream()
                .filter(route -> route.asset().equals(asset) && route.takesDeposits())
                .filter(route -> network == null || route.network().equals(network))
                .toList();
        if (found.size() != 1) {
            return found.isEmpty()
                    ? JsonResponse.error(
                            404, "DEPOSITS_DISABLED", asset + " has no deposit address" + on(network) + " here")
                    : JsonResponse.error(
                            400,
                            "MISSING_FIELD",
                            asset + " arrives on several networks, so give one of them: network="
                                    + String.join(
                                            " or ",
                                            found.stream()
                                                    .map(DepositRoute::network)
                                                    .toList()));
        }
        final Database known = database;
        if (known == null) {
            return NOT_READY;
        }
        final Map<String, Object> response = new LinkedHashMap<>();
        response.put("account", String.valueOf(account));
        response.put("asset", asset);
        try {
            response.put("address", known.transact(connection -> address(connection, found.get(0), account)));
        } catch (final UncheckedIOException ex) {
            throw ex.getCause();
        }
        if (response.get("address") == null) {
            return JsonResponse.error(404, "UNKNOWN_ACCOUNT", "there is no account " + account);
        }
        response.putAll(described(found.get(0)));
        return JsonResponse.ok(response);
    }

    /** Returns the deposit address, or null if the account does not exist. */
    private static String address(final Connection connection, final DepositRoute route, final int account)
            throws SQLException {
        if (Sql.number(connection, "SELECT count(*) FROM accounts WHERE account_id = ?", (long) account) == 0) {
            return null;
        }
        try {
            return route.address(connection, account);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private static String on(final String network) {
        return network == null ? "" : " on " + network;
    }

    private JsonResponse deposits(final JsonRequest request) throws SQLException, InterruptedException {
        if (!request.path().isEmpty()) {
            return nothing();
        }
        final long account = request.required("account", 1, Long.MAX_VALUE);
        final int limit = (int) request.number("limit", DEFAULT_LIMIT, 1, MAX_LIMIT);
        final long minSequence = request.number("min_sequence", 0, 0, Long.MAX_VALUE);
        final String before = matching(request, "before", DEPOSIT_ID, "the deposit_id of a deposit");
        final Database known = database;
        if (known == null) {
            return NOT_READY;
        }
        final JsonResponse refusal = refusal(minSequence);
        if (refusal != null) {
            return refusal;
        }
        final List<Map<String, Object>> found =
                known.transact(connection -> FundsQueries.deposits(connection, account, before, limit, routes));
        final Map<String, Object> response = new LinkedHashMap<>();
        response.put("deposits", found);
        if (found.size() == limit) {
            response.put("next_before", found.get(limit - 1).get("deposit_id"));
        }
        return JsonResponse.ok(response);
    }

    private JsonResponse withdrawals(final JsonRequest request) throws SQLException, InterruptedException {
        final boolean one = !request.path().isEmpty();
        final long id = one ? id(request.path()) : 0;
        final long account = request.required("account", 1, Long.MAX_VALUE);
        final long minSequence = request.number("min_sequence", 0, 0, Long.MAX_VALUE);
        final int limit = (int) request.number("limit", DEFAULT_LIMIT, 1, MAX_LIMIT);
        final long before = request.number("before", Long.MAX_VALUE, 1, Long.MAX_VALUE);
        final String asset = matching(request, "asset", ASSET, "the name of an asset");
        final String status = request.text("status");
        if (status != null && !STATUSES.contains(status)) {
            throw new IllegalArgumentException("status must be one of pending, sent, completed, failed");
        }
        final Database known = database;
        if (known == null) {
            return NOT_READY;
        }
        final JsonResponse refusal = refusal(minSequence);
        if (refusal != null) {
            return refusal;
        }
        final WithdrawalFilter filter = one
                ? new WithdrawalFilter(account, id - 1, id == Long.MAX_VALUE ? id : id + 1, null, null, 1)
                : new WithdrawalFilter(account, 0, before, asset, status, limit);
        return known.transact(connection -> {
            final List<Map<String, Object>> found = FundsQueries.withdrawals(connection, filter, routes);
            if (one && found.isEmpty()) {
                return JsonResponse.error(404, "UNKNOWN_WITHDRAWAL", "account " + account + " has no withdrawal " + id);
            }
            return JsonResponse.ok(Map.of("withdrawals", found, "sequence", FundsQueries.sequence(connection)));
        });
    }

    private static long id(final String path) {
        try {
            final long id = Long.parseLong(path);
            if (id > 0) {
                return id;
            }
        } catch (final NumberFormatException ex) {
            // Reported below, like a number that is out of range.
        }
        throw new IllegalArgumentException("a withdrawal's id is a whole number above 0");
    }

    private static String matching(
            final JsonRequest request, final String name, final Pattern form, final String description) {
        final String text = request.text(name);
        if (text != null && !form.matcher(text).matches()) {
            throw new IllegalArgumentException(name + " must be " + description);
        }
        return text;
    }

    /**
     * Waits until the ledger has committed a sequence. Returns null on success, or else an error response. A standby
     * adapter is not notified of commits, so it fails immediately.
     */
    private JsonResponse refusal(final long minSequence) throws SQLException, InterruptedException {
        if (terms.current().isEmpty()) {
            return STANDING_BY;
        }
        return committed.request(database, minSequence, readWaitMs)
                ? null
                : JsonResponse.error(
                        503, "NOT_YET", "the ledger has not reached event " + minSequence + " yet: try again");
    }

    private static JsonResponse nothing() {
        return JsonResponse.error(404, "NOT_FOUND", "there is no such path");
    }
}
