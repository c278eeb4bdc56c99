package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.runtime.OperatorChecks.Decision;
import io.unidatum.exchange.runtime.OperatorChecks.Response;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Screens new customers with the operator's external checks. Each customer is screened once and the decision is stored.
 * Thread safe.
 */
record CustomerChecks(PeopleDatabase database, OperatorChecks checks) {
    /** Throws if the operator has rejected the customer or has not decided yet. */
    void require(final Person person, final String clientAddress) {
        final Response response = storedDecision(person);
        final Response decided = response == null ? screen(person, clientAddress) : response;
        if (decided.decision() == Decision.WAITING) {
            throw new RequestRefusal(
                    403,
                    "WAITING_FOR_OPERATOR",
                    "the exchange is reviewing your application: log in later with the password that you chose");
        }
        if (decided.decision() == Decision.REFUSED) {
            throw new RequestRefusal(
                    403,
                    "CUSTOMER_REFUSED",
                    "the exchange cannot open an account for you"
                            + (decided.reason().isEmpty() ? "" : ": " + decided.reason()));
        }
    }

    private Response storedDecision(final Person person) {
        return database.find(
                "SELECT state, reason FROM customer_check WHERE person_id = ?",
                row -> new Response(Decision.valueOf(row.getString(1).toUpperCase(Locale.ROOT)), row.getString(2)),
                person.id());
    }

    private Response screen(final Person person, final String clientAddress) {
        if (!checks.isOn()) {
            return new Response(Decision.ACCEPTED, "");
        }
        final Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("check", "customer");
        facts.put("customer", Long.toString(person.id()));
        facts.put("email", person.email());
        facts.put("client_address", clientAddress);
        final Response response = checks.submit(facts).join();
        database.change(
                "INSERT INTO customer_check (person_id, state, reason, decided_by) VALUES (?, ?, ?, 'checks')"
                        + " ON CONFLICT DO NOTHING",
                person.id(),
                response.decision().text(),
                response.reason());
        return response;
    }
}
