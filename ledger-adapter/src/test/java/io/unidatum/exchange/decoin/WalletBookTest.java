package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.decoin.node.KeyPath;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WalletBookTest {
    private final List<Wallet> wallets = IntStream.range(0, 5)
            .mapToObj(id -> new Wallet(id, new KeyPath(KeyPath.Branch.CUSTODY, id), "address " + id))
            .toList();
    private final WalletBook book = new WalletBook(new WalletLayout(CustodyMode.SEGREGATED, 1), wallets);

    @Test
    void shouldVisitASegregatedWalletOnlyUntilItHoldsItsTarget() {
        final Wallet wallet = wallets.get(3);
        wallet.target(7);
        assertThat(book.activeWallets()).containsExactly(wallet);
        assertThat(book.shortage()).isEqualTo(7);

        wallet.addPending(7, 0);
        assertThat(book.unplannedDifference()).isZero();
        assertThat(book.custodyDifference()).isEqualTo(7);

        final long version = book.version();
        wallet.addPending(-7, 0);
        wallet.confirmed(7);
        assertThat(book.activeWallets()).isEmpty();
        assertThat(book.version()).isGreaterThan(version);
    }

    @Test
    void shouldRotateThroughAllWallets() {
        assertThat(book.rotate(3)).isEqualTo(wallets.subList(0, 3));
        assertThat(book.rotate(3)).isEqualTo(wallets.subList(3, 5));
        assertThat(book.rotate(3)).isEqualTo(wallets.subList(0, 3));
    }
}
