package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.running.ProcessNames;
import io.unidatum.exchange.gateway.ops.health.GatewayHealth;
import io.unidatum.exchange.ledger.migration.UpgradeReport;
import io.unidatum.exchange.runtime.health.HealthJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Prevents an operator from enabling an encoding version that would stop a reader of the journal. It uses only
 * the processes' status ports.
 *
 * @param gateways the host:port of each gateway that the settings list; a ledger adapter finds the others.
 */
record UpgradeCheck(List<String> gateways, List<String> publishers, List<String> ledgers) {
    /**
     * Checks that every reader knows the version.
     *
     * @param isForced whether to accept what cannot be checked.
     * @return the doubts that were accepted.
     * @throws UserError if an older process runs, or if there is a doubt and the check is not forced.
     */
    List<String> require(final int version, final boolean isForced) {
        final Findings findings = new Findings(version, new ArrayList<>(), new ArrayList<>());
        gateways.forEach(endpoint -> findings.checkProcess(ProcessNames.GATEWAY, endpoint));
        publishers.forEach(endpoint -> findings.checkProcess(ProcessNames.MARKET_DATA, endpoint));
        ledgers.forEach(endpoint -> findings.checkProcess(ProcessNames.LEDGER, endpoint));
        fetchReport()
                .ifPresentOrElse(
                        findings::checkDatabase,
                        () -> findings.doubts.add("no ledger adapter at LEDGER_STATUS=" + String.join(",", ledgers)
                                + " reports on PostgreSQL, so older gateways cannot be ruled out"));
        if (!findings.older.isEmpty()) {
            throw new UserError("these do not know encoding version " + version + ", and would stop: "
                    + String.join("; ", findings.older) + ". Upgrade or stop them first");
        }
        if (!findings.doubts.isEmpty() && !isForced) {
            throw new UserError("the encoding version is unchanged: " + String.join("; ", findings.doubts)
                    + ". Correct this first, or add --force");
        }
        return findings.doubts;
    }

    private Optional<UpgradeReport> fetchReport() {
        return ledgers.stream()
                .map(endpoint -> Health.getPatiently("http://" + endpoint + UpgradeReport.PATH))
                .filter(Health.Response::ok)
                .map(response -> HealthJson.readOrEmpty(response.body(), UpgradeReport.class))
                .filter(report -> report.gateways() != null)
                .findFirst();
    }

    private record Findings(int version, List<String> older, List<String> doubts) {
        void checkProcess(final String name, final String endpoint) {
            final Health.Response health = Health.ofPatiently(endpoint);
            if (health.code() == 0) {
                if (!Health.isRefused(endpoint)) {
                    doubts.add(name + " at " + endpoint + " does not respond");
                }
            } else if (knownVersion(health) < version) {
                older.add(name + " at " + endpoint);
            }
        }

        void checkDatabase(final UpgradeReport report) {
            for (final UpgradeReport.Gateway gateway : report.gateways()) {
                if (gateway.knownEncodingVersion() < version) {
                    older.add("the gateway that has PostgreSQL's session " + gateway.pid()
                            + (gateway.address() == null ? "" : ", from " + gateway.address()));
                }
            }
        }

        /** Returns 0 for a build that does not report it. */
        private static int knownVersion(final Health.Response health) {
            return health.components()
                    .map(GatewayHealth.Components::gateway)
                    .map(GatewayHealth.Gateway::knownEncodingVersion)
                    .orElse(health.body().path("knownEncodingVersion").asInt());
        }
    }
}
