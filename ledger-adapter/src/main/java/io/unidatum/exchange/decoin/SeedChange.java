package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.ledger.fence.Database;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Migrates the custody and clearing wallets from a retired seed to the current one. Netting windows drain the old
 * wallets through a transit wallet. Each wallet gets its new address once it is empty on chain, and later windows
 * refill it. The migration can therefore be interrupted at any point. Never blocks on the node.
 */
final class SeedChange {
    private static final Logger LOGGER = LoggerFactory.getLogger(SeedChange.class);

    private final SettlementContext context;
    private final Database database;
    private final DecoinNodeClient client;
    private final ChainGuard guard;
    private final WalletBook book;
    private final WalletKeys keys;
    private CompletableFuture<Long> balance;
    private Wallet wallet;
    private long version;
    private long nextMs;

    /** Determines which wallets the netting windows drain. */
    enum Phase {
        /** Drain the wallets of retired seeds. */
        MOVING,
        /** Drain only the transit wallet. */
        REST;

        boolean isToBeEmptied(final Wallet wallet) {
            return this == MOVING ? wallet.isOld() : wallet.id() == WalletLayout.TRANSIT;
        }
    }

    SeedChange(
            final SettlementContext context,
            final Database database,
            final DecoinNodeClient client,
            final ChainGuard guard,
            final WalletBook book,
            final WalletKeys keys) {
        this.context = context;
        this.database = database;
        this.client = client;
        this.guard = guard;
        this.book = book;
        this.keys = keys;
    }

    /**
     * Returns the current phase. Retired wallets are drained only once the transit wallet uses the current seed,
     * because it may still have its address from an earlier migration.
     */
    static Phase phase(final WalletBook book) {
        return book.oldWallets() > 0 && !book.wallet(WalletLayout.TRANSIT).isOld() ? Phase.MOVING : Phase.REST;
    }

    int doWork(final long nowMs) throws SQLException {
        if (balance != null) {
            return balance.isDone() ? collect(nowMs) : 0;
        }
        if (nowMs < nextMs || !guard.isTrusted()) {
            return 0;
        }
        nextMs = nowMs + context.pollMs;
        wallet = book.activeWallets().stream()
                .filter(one -> one.isOld() && one.isQuiet() && one.confirmed() == 0)
                .findFirst()
                .orElse(null);
        if (wallet == null) {
            return 0;
        }
        version = wallet.version();
        balance = client.balance(wallet.address());
        return 1;
    }

    private int collect(final long nowMs) throws SQLException {
        final CompletableFuture<Long> response = balance;
        balance = null;
        if (response.isCompletedExceptionally()) {
            nextMs = nowMs + context.retryMs;
        } else if (wallet.version() == version && response.join() - wallet.unlisted() <= wallet.onChain()) {
            final String address = keys.address(wallet.path());
            database.change(connection -> WalletRecords.move(connection, wallet, address));
            LOGGER.info("wallet={} has moved from {} to {}", wallet.name(), wallet.address(), address);
            book.moved(wallet, address);
            nextMs = nowMs;
        }
        return 1;
    }
}
