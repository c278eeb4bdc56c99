package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.runtime.OperatorChecks.Answer;
import io.unidatum.exchange.runtime.OperatorChecks.Decision;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Screens new customers with the operator's external checks. Each customer is screened once and the decision is stored.
 * Thread safe.
 */
record CustomerChecks(Database database, OperatorChecks checks) {
    /** Throws if the operator has rejected the customer or has not decided yet. */
    void require(final Person person, final String clientAddress) {
        final Answer answer = storedDecision(person);
        final Answer decided = answer == null ? screen(person, clientAddress) : answer;
        if (decided.decision() == Decision.WAITING) {
            throw new Refusal(
                    403,
                    "WAITING_FOR_OPERATOR",
                    "the exchange is reviewing your application: log in later with the password that you chose");
        }
        if (decided.decision() == Decision.REFUSED) {
            throw new Refusal(
                    403,
                    "CUSTOMER_REFUSED",
                    "the exchange cannot open an account for you"
                            + (decided.reason().isEmpty() ? "" : ": " + decided.reason()));
        }
    }

    private Answer storedDecision(final Person person) {
        return database.find(
                "SELECT state, reason FROM customer_check WHERE person_id = ?",
                row -> new Answer(Decision.valueOf(row.getString(1).toUpperCase(Locale.ROOT)), row.getString(2)),
                person.id());
    }

    private Answer screen(final Person person, final String clientAddress) {
        if (!checks.isOn()) {
            return new Answer(Decision.ACCEPTED, "");
        }
        final Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("check", "customer");
        facts.put("customer", Long.toString(person.id()));
        facts.put("email", person.email());
        facts.put("client_address", clientAddress);
        final Answer answer = checks.ask(facts).join();
        database.change(
                "INSERT INTO customer_check (person_id, state, reason, decided_by) VALUES (?, ?, ?, 'checks')"
                        + " ON CONFLICT DO NOTHING",
                person.id(),
                answer.decision().text(),
                answer.reason());
        return answer;
    }
}
