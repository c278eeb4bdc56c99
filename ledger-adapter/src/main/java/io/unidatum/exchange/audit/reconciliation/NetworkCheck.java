package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.custody.session.AssetScales;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Compares each asset's records with the balances on its networks, and its total on-chain holdings with customers'
 * balances.
 */
final class NetworkCheck {
    private static final int ATTEMPTS = 3;

    private final List<NetworkSettings> networks;
    private final RunScope scope;
    private final Duration retryDelay;
    private final Map<String, List<Listing>> listings = new LinkedHashMap<>();

    private record Listing(NetworkSettings network, NetworkAsset asset, NetworkHistory history) {}

    NetworkCheck(final List<NetworkSettings> networks, final RunScope scope, final Duration retryDelay) {
        this.networks = networks;
        this.scope = scope;
        this.retryDelay = retryDelay;
        for (final NetworkSettings network : networks) {
            for (final NetworkAsset asset : network.assetsAndCoin()) {
                listings.computeIfAbsent(asset.asset(), name -> new ArrayList<>())
                        .add(new Listing(network, asset, new NetworkHistory(scope, network.name(), asset.asset())));
            }
        }
    }

    /** The scans of a scheduled full run. They correct the stored values, and the next quick run compares them. */
    List<Scan> scans() {
        final List<Scan> scans = new ArrayList<>();
        listings.values().stream().flatMap(List::stream).forEach(listing -> {
            scans.add(listing.history());
            scans.add(new AddressScan(scope, listing.network(), listing.asset(), accounts -> {}));
        });
        return scans;
    }

    void run(final Run run) throws InterruptedException {
        for (final String asset : listings.keySet()) {
            run.report().attempt(() -> check(asset, run));
        }
    }

    private void check(final String asset, final Run run) throws SQLException, InterruptedException {
        final Report report = run.report();
        scope.read(connection -> UndonePaymentCheck.differences(connection, asset))
                .forEach(report::add);
        final List<NetworkAsset> listed =
                listings.get(asset).stream().map(Listing::asset).toList();
        final Optional<String> mismatch = scope.read(connection -> AssetScales.mismatch(connection, listed));
        if (mismatch.isPresent()) {
            report.unfinished(mismatch.get());
            return;
        }
        final Set<Integer> accounts = new HashSet<>();
        for (final Listing listing : listings.get(asset)) {
            listing.history().checkpoint(report::progress);
            if (scope.isFull()) {
                run.scan(new AddressScan(scope, listing.network(), listing.asset(), accounts::addAll));
            }
        }
        final AssetSurvey survey = survey(asset, accounts, report);
        survey.differences().forEach(report::add);
        survey.problems().forEach(report::unfinished);
        survey.coverage().ifPresent(report::assessed);
        for (final NetworkComparison comparison : survey.comparisons()) {
            comparison.notes().forEach(report::note);
            scope.write(connection -> AddressRecord.remember(
                    connection, comparison.books(), comparison.holdings().reported()));
        }
    }

    /**
     * Retries after any mismatch or failure, since a reorg can occur during a survey. The last attempt queries all
     * nodes. After a mismatch no stored value is trusted, so an outdated one can never pause withdrawals.
     */
    private AssetSurvey survey(final String asset, final Set<Integer> accounts, final Report report)
            throws SQLException, InterruptedException {
        boolean hadMismatch = false;
        for (int attempt = 1; ; attempt++) {
            final boolean isExact = scope.isFull() || hadMismatch;
            final boolean isLast = attempt >= ATTEMPTS;
            final AssetSurvey survey = scope.reading()
                    .transact(connection -> new AssetSurvey(connection, scope, asset, networks, accounts, isExact));
            survey.compare(accounts, isLast, report::progress);
            final List<NetworkComparison> lacking = survey.comparisons().stream()
                    .filter(NetworkComparison::lacksFundsAtAddresses)
                    .toList();
            final boolean hasDifferences = !survey.differences().isEmpty();
            if (!hadMismatch && (hasDifferences || !lacking.isEmpty())) {
                hadMismatch = true;
                for (final NetworkComparison comparison : lacking) {
                    findChangedAddresses(comparison.books(), accounts, report);
                }
            } else if (isLast || !hasDifferences && survey.problems().isEmpty()) {
                if (isExact) {
                    discardWrongCheckpoints(survey);
                }
                return survey;
            }
            TimeUnit.MILLISECONDS.sleep(retryDelay.toMillis());
        }
    }

    /** Queries every node, since a stored balance may have come from a faulty one. */
    private void findChangedAddresses(final NetworkBooks books, final Set<Integer> accounts, final Report report)
            throws SQLException {
        final AddressScan scan = new AddressScan(scope, books.network(), books.asset(), accounts::addAll);
        NodeException failure = null;
        boolean isComplete = false;
        for (final URI node : books.network().nodes()) {
            try {
                final ScanProgress progress = new ScanProgress();
                while (!scan.step(progress, node)) {
                    report.progress();
                }
                isComplete = true;
            } catch (final NodeException ex) {
                failure = ex;
            }
        }
        if (!isComplete) {
            throw new IllegalStateException(
                    books.network().name() + " was not compared: " + failure.getMessage(), failure);
        }
    }

    private void discardWrongCheckpoints(final AssetSurvey survey) throws SQLException {
        for (final NetworkComparison comparison : survey.comparisons()) {
            final NetworkBooks books = comparison.books();
            if (books.hasWrongCheckpoint()) {
                new NetworkHistory(scope, books.network().name(), books.asset().asset()).discardAfter(Long.MIN_VALUE);
            }
        }
    }
}
