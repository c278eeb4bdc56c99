package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.audit.reconciliation.BalanceSource;
import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.node.ExchangeNode;
import io.unidatum.exchange.protocol.StateExtract;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.sbe.snapshot.BalanceStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/** Reads balances from a node in this process, so that a rehearsal needs no operator's key. Thread safe. */
final class NodeBalances implements BalanceSource {
    private static final int ACCOUNTS_PER_PAGE = 256;

    /** Each attempt waits two seconds. The node may be busy with timers that have expired since the backup. */
    private static final int MAX_ATTEMPTS = 60;

    private final ExchangeNode node;

    NodeBalances(final ExchangeNode node) {
        this.node = node;
    }

    @Override
    public synchronized BalancesPage page(final long cursor) {
        final StateExtract extract = query(StateQuery.of(StateQuery.Scope.ALL, cursor, StateQuery.Detail.BALANCES)
                .limitedTo(ACCOUNTS_PER_PAGE));
        final SnapshotHeaderDecoder header = new SnapshotHeaderDecoder();
        final BalanceStateDecoder balance = new BalanceStateDecoder();
        final List<BalancesPage.Entry> entries = new ArrayList<>();
        StatePage.decode(extract, (templateId, buffer, offset, blockLength, version) -> {
            if (templateId == SnapshotHeaderDecoder.TEMPLATE_ID) {
                header.wrap(buffer, offset, blockLength, version);
            } else if (templateId == BalanceStateDecoder.TEMPLATE_ID) {
                balance.wrap(buffer, offset, blockLength, version);
                if (balance.available() != 0 || balance.held() != 0) {
                    entries.add(new BalancesPage.Entry(
                            balance.account(), balance.assetId(), balance.available(), balance.held()));
                }
            }
        });
        return new BalancesPage(
                header.lastSequence(),
                header.time(),
                extract.next() == null ? 0 : extract.next().account(),
                entries);
    }

    private StateExtract query(final StateQuery query) {
        try {
            for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
                final Optional<StateExtract> extract = node.query(query);
                if (extract.isPresent()) {
                    return extract.get();
                }
            }
        } catch (final ExecutionException ex) {
            throw new IllegalStateException(ex.getCause());
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
        throw new IllegalStateException("the restored node does not respond");
    }
}
