package io.unidatum.exchange.cli.operator.preflight;

import io.unidatum.exchange.cli.running.Health;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

/** The checks before the upgrade of an earlier release's data, which cannot be undone. Not thread safe. */
public final class UpgradePreflight {
    private static final String BACKUP = "backup";

    /** Twice the default interval of backups. A service that has just started still reports an old one as healthy. */
    private static final Duration MAX_BACKUP_AGE = Duration.ofHours(2);

    private final Findings findings;

    /** Creates the checks, which print their findings. */
    public UpgradePreflight(final PrintWriter out) {
        findings = new Findings(out);
    }

    /** Makes the checks of PostgreSQL that {@code preflight ledger} makes. */
    public void ledger(final DataSource server, final String address) {
        new PostgresCheck(findings, true).run(server, address);
        new LedgerLayoutCheck(findings).run(server);
    }

    /** Checks that the backup services at these endpoints have a recent, complete backup. */
    public void backup(final List<String> endpoints) {
        if (endpoints.isEmpty()) {
            findings.fail(BACKUP, "BACKUP_STATUS=none shows none: take one, and add --have-backup");
        }
        endpoints.forEach(this::backup);
    }

    /** Whether no check has failed. */
    public boolean isClean() {
        return findings.failures() == 0;
    }

    private void backup(final String endpoint) {
        final Health.Response service = Health.ofPatiently(endpoint);
        final String newest = service.text("newest");
        if (!service.isFrom("backups")) {
            findings.fail(BACKUP, "'exchange backups' does not answer at " + endpoint + ": start it");
        } else if (newest.equals("none")
                || service.body().path("ageSeconds").asLong(Long.MAX_VALUE) > MAX_BACKUP_AGE.toSeconds()) {
            findings.fail(
                    BACKUP,
                    "no complete one is younger than " + MAX_BACKUP_AGE.toHours()
                            + " hours: wait for the next one, or restart 'exchange backups' after 'backups --once'");
        } else {
            findings.ok(BACKUP, "the newest is of " + newest);
        }
    }
}
