package io.unidatum.exchange.cli.preflight;

import io.unidatum.exchange.cli.running.Health;
import java.util.List;

/**
 * Checks the health of the exchange's other processes. They may start later, so a missing response is only a warning.
 */
record NeighboursCheck(Findings findings) {
    void run(final String what, final List<String> endpoints) {
        for (final String endpoint : endpoints) {
            final Health.Answer answer = Health.of(endpoint);
            final String problem = answer.text("problem").isEmpty() ? answer.text("message") : answer.text("problem");
            if (answer.code() == 0) {
                findings.advise(what, endpoint + " does not answer: it is not running yet, or a firewall blocks it");
            } else if (!answer.ok() || !problem.isEmpty()) {
                findings.advise(
                        what, endpoint + " is " + answer.text("status") + (problem.isEmpty() ? "" : ": " + problem));
            } else {
                findings.ok(what, endpoint + " is " + answer.text("status"));
            }
        }
    }
}
