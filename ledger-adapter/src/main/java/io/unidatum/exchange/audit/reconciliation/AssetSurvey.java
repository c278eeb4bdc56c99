package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import java.math.BigDecimal;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** One attempt to compare an asset on all its networks, from one snapshot of the records. Not thread safe. */
final class AssetSurvey {
    /** The extra blocks to wait after a reorg, since its transactions are usually mined again soon. */
    private static final int BLOCKS_FOR_LOST_DEPOSITS = 3;
    /** Balances that are older than this say too little about today's. The fastest chains need minutes for as many. */
    private static final int MAX_UNREAD_BLOCKS = 1_000;

    private final String asset;
    private final OwnedAmounts owned;
    private final List<NetworkBooks> allBooks = new ArrayList<>();
    private final List<NetworkComparison> comparisons = new ArrayList<>();
    private final Map<String, Coverage.Scan> scans = new HashMap<>();
    private final List<String> problems = new ArrayList<>();
    private boolean isAllOnNetworks = true;
    private boolean areNodesReliable = true;
    private boolean hasUncheckedAddresses;

    /** Reads the records; see {@link NetworkBooks#read}. */
    AssetSurvey(
            final Connection connection,
            final RunScope scope,
            final String asset,
            final List<NetworkSettings> networks,
            final Set<Integer> accounts,
            final boolean isExact)
            throws SQLException {
        this.asset = asset;
        owned = OwnedAmounts.read(connection, asset);
        for (final NetworkSettings network : networks) {
            for (final NetworkAsset listed : network.assetsAndCoin()) {
                if (listed.asset().equals(asset)) {
                    final long height = NetworkBooks.scannedHeight(connection, network.name());
                    isAllOnNetworks &= height >= 0 && !listed.isElsewhere() && network.asset(asset) != null;
                    if (height >= 0) {
                        allBooks.add(NetworkBooks.read(connection, scope, network, listed, accounts, isExact));
                    }
                }
            }
        }
    }

    /**
     * Queries the nodes and compares their balances with the records.
     *
     * @param accounts accounts whose addresses are queried even if unchanged.
     * @param queryAllNodes false to stop at the first node that responds. Otherwise the best coverage counts,
     *     so that one faulty node cannot pause withdrawals.
     */
    void compare(final Set<Integer> accounts, final boolean queryAllNodes, final Runnable onProgress) {
        for (final NetworkBooks books : allBooks) {
            final List<NetworkComparison> responses = new ArrayList<>();
            String failure = "";
            for (final URI node : books.network().nodes()) {
                try {
                    if (queryAllNodes || responses.isEmpty()) {
                        responses.add(
                                new NetworkComparison(books, NetworkHoldings.read(books, node, accounts, onProgress)));
                    }
                } catch (final NodeException ex) {
                    failure = ex.getMessage();
                    areNodesReliable = false;
                }
            }
            if (responses.isEmpty()) {
                problems.add(books.network().name() + " was not compared: " + failure);
            } else {
                accept(books, responses);
            }
        }
    }

    List<NetworkComparison> comparisons() {
        return comparisons;
    }

    List<String> problems() {
        return problems;
    }

    List<Difference> differences() {
        final List<Difference> differences = new ArrayList<>();
        comparisons.forEach(comparison -> differences.addAll(comparison.differences()));
        final BigDecimal backing = sum(NetworkComparison::backing);
        if (isAllOnNetworks && comparisons.size() == allBooks.size() && backing.compareTo(owned.total()) < 0) {
            differences.add(new Difference(
                    NetworkComparison.CHECK,
                    asset,
                    owned.total(),
                    backing,
                    "all networks together have less than customers own"));
        }
        return differences;
    }

    /**
     * Returns the coverage; empty if some of the asset is held off chain or by a custodian, if a node failed or is
     * stale, or if it depends on an address that could not be checked.
     */
    Optional<Coverage> coverage() {
        // Without a payout key, a custodian moves the funds to wallets that the exchange does not know.
        final boolean hasCustodian =
                allBooks.stream().anyMatch(books -> books.network().payoutKey() == null);
        if (!isAllOnNetworks || hasCustodian || !areNodesReliable) {
            return Optional.empty();
        }
        final BigDecimal deficit = owned.byCustomers().subtract(sum(NetworkComparison::backing));
        final BigDecimal fees = sum(each -> each.books().scaled(each.books().costs()));
        final BigDecimal loss = sum(NetworkComparison::loss);
        // Tolerate a deficit caused by network fees, because a low fee reserve has its own alert. A deficit caused by
        // lost funds always counts.
        final BigDecimal shortfall = deficit.subtract(fees).max(deficit.min(loss));
        if (shortfall.signum() <= 0 && hasUncheckedAddresses) {
            return Optional.empty();
        }
        final Map<String, BigDecimal> frozen = new HashMap<>();
        comparisons.forEach(comparison -> frozen.putAll(comparison.frozenFunds()));
        return Optional.of(new Coverage(asset, shortfall, loss, frozen, scans));
    }

    private void accept(final NetworkBooks books, final List<NetworkComparison> responses) {
        final NetworkComparison best = Collections.max(
                responses,
                Comparator.comparing(NetworkComparison::backing)
                        .thenComparing(each -> each.holdings().unchecked().isEmpty()));
        comparisons.add(best);
        final List<String> unchecked = best.holdings().unchecked();
        if (!unchecked.isEmpty()) {
            hasUncheckedAddresses = true;
            problems.add(asset + " on " + books.network().name() + " was not checked for a freeze at "
                    + unchecked.get(0) + " (such addresses: " + unchecked.size() + ")");
        }
        final Head newest = responses.stream()
                .map(response -> response.holdings().head())
                .max(Comparator.comparingLong(Head::height))
                .orElseThrow();
        if (newest.height() - books.height() > MAX_UNREAD_BLOCKS) {
            problems.add(books.network().name() + " was compared only at block " + books.height()
                    + ", because the ledger adapter has not read the blocks up to " + newest.height());
        }
        final long staleAfterS = books.network().staleAfterS();
        areNodesReliable &= staleAfterS == 0 || Instant.now().getEpochSecond() - newest.timeS() <= staleAfterS;
        final long target = newest.height() + (books.lost().signum() > 0 ? BLOCKS_FOR_LOST_DEPOSITS : 0);
        scans.put(books.network().name(), new Coverage.Scan(books.height(), target));
    }

    private BigDecimal sum(final Function<NetworkComparison, BigDecimal> amount) {
        return comparisons.stream().map(amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
