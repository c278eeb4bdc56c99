package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.util.Map;
import java.util.UUID;

/**
 * Checks the second factor before a gateway sends a session's withdrawal. A code works only once, so the confirmation
 * is stored under the request's id, and a retry with the same terms needs no new code. One code never pays twice,
 * because the gateways execute a request id once. Thread safe.
 */
record WithdrawalConfirmations(PeopleDatabase database, People people, FactorCheck factors) {
    /**
     * Claims a request id. The claim expires soon after the gateway's timeout, in case this process dies mid-check.
     * It replaces a confirmation of other terms, since the cluster may have refused those. Only version 0.6.0 reads
     * {@code after_id}.
     */
    private static final String CLAIM = """
            INSERT INTO withdrawal_confirmation AS earlier (person_id, request_id, terms, after_id, expires_at)
            VALUES (?, ?, ?, 0, now() + interval '15 seconds')
            ON CONFLICT (person_id, request_id) DO UPDATE
              SET terms = excluded.terms, confirmed = false, expires_at = excluded.expires_at
              WHERE earlier.confirmed AND earlier.terms <> excluded.terms""";

    private static final String WHERE = " WHERE person_id = ? AND request_id = ?";
    private static final String CONFIRM =
            "UPDATE withdrawal_confirmation SET confirmed = true, expires_at = now() + interval '5 minutes'" + WHERE
                    + " AND terms = ?";
    private static final String IS_CONFIRMED =
            "SELECT EXISTS (SELECT FROM withdrawal_confirmation" + WHERE + " AND terms = ? AND confirmed)";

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
            // A gateway of version 0.6.0 does not look for the first attempt, and could pay it again.
            if (!request.body().path("is_looked_up").asBoolean()
                    || !database.is(IS_CONFIRMED, person.id(), id, terms)) {
                throw busy();
            }
            return AccountsResponse.of(Map.of());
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

    private static RequestRefusal busy() {
        return new RequestRefusal(
                503, "OVERLOADED", "this request is still being checked: send it again with the same key");
    }
}
