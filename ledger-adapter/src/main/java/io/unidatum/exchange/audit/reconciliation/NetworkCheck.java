package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Compares each asset's records with its networks, and what all of them hold with what customers own. */
final class NetworkCheck {
    private static final int ATTEMPTS = 3;
    private static final String ACCOUNTS = "SELECT account_id FROM accounts WHERE account_id BETWEEN ? AND 2147483647";

    private final List<NetworkSettings> networks;
    private final Database database;
    private final Duration retryDelay;

    NetworkCheck(final List<NetworkSettings> networks, final Database database, final Duration retryDelay) {
        this.networks = networks;
        this.database = database;
        this.retryDelay = retryDelay;
    }

    /**
     * A complete run queries every account's address, and a quick run only those that have changed.
     *
     * @param remember whether to store the balances for later quick runs.
     */
    void run(final Report report, final boolean remember) throws SQLException, InterruptedException {
        final Set<Integer> accounts = new HashSet<>();
        if (report.completeHistory() && !networks.isEmpty()) {
            database.change(connection -> Sql.each(
                    connection, ACCOUNTS, row -> accounts.add(row.getInt(1)), ReservedAccounts.FIRST_CUSTOMER));
        }
        final List<String> assets = networks.stream()
                .flatMap(network -> network.assetsAndCoin().stream())
                .map(NetworkAsset::asset)
                .distinct()
                .toList();
        for (final String asset : assets) {
            final AssetSurvey survey = survey(asset, accounts, report);
            survey.differences().forEach(report::add);
            survey.problems().forEach(report::unfinished);
            survey.coverage().ifPresent(report::assessed);
            for (final NetworkComparison comparison : survey.comparisons()) {
                comparison.notes().forEach(report::note);
                if (remember) {
                    database.change(connection -> AddressRecord.remember(
                            connection,
                            comparison.books(),
                            comparison.holdings().reported()));
                }
            }
        }
    }

    /**
     * Retries after any mismatch or failure, since a reorg can occur during a survey. The last attempt queries all
     * nodes.
     */
    private AssetSurvey survey(final String asset, final Set<Integer> accounts, final Report report)
            throws SQLException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            final AssetSurvey survey = database.transact(connection -> new AssetSurvey(connection, asset, networks));
            final boolean isLast = attempt == ATTEMPTS;
            survey.compare(accounts, isLast, report::progress);
            if (isLast || survey.differences().isEmpty() && survey.problems().isEmpty()) {
                return survey;
            }
            TimeUnit.MILLISECONDS.sleep(retryDelay.toMillis());
        }
    }
}
