package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.util.Map;
import java.util.UUID;

/**
 * Checks the second factor before a gateway sends a session's withdrawal. A code works only once, so the confirmation
 * is stored under the request's id: a retry needs no new code, and one code never pays twice. Thread safe.
 */
record WithdrawalConfirmations(PeopleDatabase database, People people, FactorCheck factors, Firms firms) {
    /** Claims a request id. The claim expires soon after the gateway's timeout, in case this process dies mid-check. */
    private static final String CLAIM = """
            INSERT INTO withdrawal_confirmation (person_id, request_id, terms, after_id, expires_at)
            SELECT ?, ?, ?, coalesce(max(withdrawal_id), 0), now() + interval '15 seconds' FROM public.withdrawals
            ON CONFLICT DO NOTHING""";

    private static final String WHERE = " WHERE person_id = ? AND request_id = ?";
    private static final String CONFIRM =
            "UPDATE withdrawal_confirmation SET confirmed = true, expires_at = now() + interval '5 minutes'" + WHERE
                    + " AND terms = ?";
    private static final String EXECUTED = """
            SELECT withdrawal_id, requested_sequence, (extract(epoch FROM requested_at) * 1000000000)::bigint
            FROM public.withdrawals WHERE account_id = ? AND withdrawal_id > ? AND request_id = ?""";

    private record Confirmation(String terms, long afterId) {}

    void addTo(final PeopleEndpoint endpoint) {
        endpoint.with("POST withdrawal", this::confirm);
    }

    private AccountsResponse confirm(final AccountsRequest request) {
        final Person person = people.of(request.token());
        // The cookie's key identifies the account and its token identifies the user, so the two must match.
        if (request.key() == null || request.key().account() != person.account()) {
            throw new RequestRefusal(401, "NOT_LOGGED_IN", "log in first");
        }
        final UUID id = UUID.fromString(request.body().path("request_id").asText());
        final String terms = request.body().path("terms").asText();
        if (!claim(person, id, terms)) {
            return retry(person, id, terms);
        }
        try {
            factors.require(person, request);
        } catch (final RequestRefusal ex) {
            database.change("DELETE FROM withdrawal_confirmation" + WHERE + " AND NOT confirmed", person.id(), id);
            throw ex;
        }
        if (database.change(CONFIRM, person.id(), id, terms) == 0) {
            throw busy();
        }
        return AccountsResponse.of(Map.of());
    }

    /**
     * Claims a request id, and returns false if it is already claimed. This ensures that only one of several concurrent
     * duplicates consumes the one-time code.
     */
    private boolean claim(final Person person, final UUID id, final String terms) {
        return database.run(connection -> {
            Sql.change(connection, "DELETE FROM withdrawal_confirmation WHERE expires_at < now()");
            return Sql.change(connection, CLAIM, person.id(), id, terms) == 1;
        });
    }

    /**
     * Handles the retry of a confirmed request, and returns its withdrawal if it has already been executed. The
     * withdrawal is looked up in the ledger, because the cluster discards a request id long before the confirmation
     * expires.
     */
    private AccountsResponse retry(final Person person, final UUID id, final String terms) {
        final Confirmation first = database.find(
                "SELECT terms, after_id FROM withdrawal_confirmation" + WHERE + " AND confirmed",
                row -> new Confirmation(row.getString(1), row.getLong(2)),
                person.id(),
                id);
        if (first == null) {
            throw busy();
        }
        if (!first.terms().equals(terms)) {
            throw new RequestRefusal(
                    409, "REQUEST_ID_REUSED", "this Idempotency-Key was used for another request: use a new key");
        }
        firms.awaitLedger();
        final Map<String, Long> executed = database.find(
                EXECUTED,
                row -> Map.of("withdrawal_id", row.getLong(1), "sequence", row.getLong(2), "time_ns", row.getLong(3)),
                person.account(),
                first.afterId(),
                id);
        return AccountsResponse.of(executed == null ? Map.of() : executed);
    }

    private static RequestRefusal busy() {
        return new RequestRefusal(
                503, "OVERLOADED", "this request is still being checked: send it again with the same key");
    }
}
