package io.unidatum.exchange.custody.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Change;
import io.unidatum.exchange.network.Doubt;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AgreedBlockTest {
    private static final Change FEE = new Change("t", "wallet", "ETH", BigInteger.valueOf(-1), true);
    private static final Change PAID = change("wallet", -5);

    @Test
    void shouldWaitWhileTheNodesDisagreeAboutAPayment() {
        assertThat(compare(block(List.of(), FEE, PAID), block(List.of(), FEE))).isEmpty();
        assertThat(compare(block(List.of(new Doubt("t", "wallet", false, "no receipt")))))
                .isEmpty();
    }

    @Test
    void shouldFollowAPayoutThoughTheNodesDisagreeAboutTheRecipientsRefund() {
        final AgreedBlock agreed = compare(
                        block(List.of(), FEE, PAID, change("wallet", 1)), block(List.of(), FEE, PAID))
                .orElseThrow();
        assertThat(agreed.changes()).containsExactly(FEE, PAID);
        assertThat(agreed.doubts()).containsOnlyKeys("t");
    }

    @Test
    void shouldIgnoreStrangersAndHowAPaymentIsSplit() {
        final AgreedBlock agreed = compare(
                        block(List.of(), change("wallet", 1), change("stranger", 9), change("wallet", 2)),
                        block(List.of(), change("wallet", 3)))
                .orElseThrow();
        assertThat(agreed.changes()).containsExactly(change("wallet", 3));
        assertThat(agreed.doubts()).isEmpty();
    }

    private static Optional<AgreedBlock> compare(final Block... versions) {
        return AgreedBlock.of(List.of(versions), Map.of(), List.of("wallet"));
    }

    private static Block block(final List<Doubt> doubts, final Change... changes) {
        return new Block(1, "b", "a", List.of(), List.of(changes), List.of(), Map.of(), doubts);
    }

    private static Change change(final String address, final long units) {
        return new Change("t", address, "ETH", BigInteger.valueOf(units), false);
    }
}
