package io.unidatum.exchange.gateway.ops.health;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.health.InstanceHealth;
import io.unidatum.exchange.runtime.health.LedgerHealth;
import io.unidatum.exchange.runtime.health.SettlementHealth;

/**
 * A ledger adapter's health response, with its settlement section.
 *
 * @param settlement null if the adapter does not settle on DeCoin.
 * @param settlementJson the section as it was received. It must not be modified.
 */
record LedgerReport(LedgerHealth adapter, SettlementHealth settlement, JsonNode settlementJson)
        implements InstanceHealth {
    static LedgerReport of(final JsonNode body) {
        final JsonNode section = body.path(SettlementHealth.SECTION);
        return new LedgerReport(
                HealthJson.readOrEmpty(body, LedgerHealth.class),
                section.isObject() ? HealthJson.readOrEmpty(section, SettlementHealth.class) : null,
                section);
    }

    @Override
    public String role() {
        return adapter.role();
    }

    @Override
    public Long sequence() {
        return adapter.sequence();
    }

    /**
     * Returns the adapter's PostgreSQL problem if it has one, otherwise its journal problem, or null if it has neither.
     */
    String dependencyProblem() {
        final String postgres = adapter.writer().postgresProblem();
        return postgres != null ? postgres : adapter.reader().journalProblem();
    }
}
