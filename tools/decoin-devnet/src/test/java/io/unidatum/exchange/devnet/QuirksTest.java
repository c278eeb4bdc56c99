package io.unidatum.exchange.devnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the development node reproduces quirks observed on a real node. */
@Slow
class QuirksTest {
    private static final TestKey ALICE = TestKey.of("11");
    private static final TestKey BOB = TestKey.of("2a");
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final int REWARD = 50;

    private DecoinDevnet node;
    private NodeClient client;

    @BeforeEach
    void launch() throws Exception {
        start(new DecoinDevnetContext());
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void shouldPayItsValidatorInEachBlock() throws Exception {
        fund(ALICE, 1_000);
        final JsonNode block = client.get("/block/1").json();
        final JsonNode reward = block.path("transactions").get(0);
        assertThat(reward.path("sender").asText()).isEqualTo("system");
        assertThat(reward.path("recipient").asText())
                .isEqualTo(block.path("miner").asText());
        assertThat(reward.path("amount").intValue()).isEqualTo(REWARD);
        assertThat(reward.path("metadata").toString()).isEqualTo("{\"type\":\"coinbase\",\"block_height\":1}");
        assertThat(balance(block.path("miner").asText())).isEqualTo(REWARD);
    }

    @Test
    void shouldMineButNeverShowATransferWithATimestampInMilliseconds() throws Exception {
        fund(ALICE, 1_000);
        node.faults().mining(false);
        final String id = postedId(ALICE.sign(
                TestKey.unsigned(ALICE.address(), BOB.address(), 1, 0).put("timestamp", 1_700_000_000_000L)));
        assertThat(client.get("/mempool").status()).isEqualTo(500);

        node.faults().mining(true);
        await().atMost(DEADLINE).until(() -> client.height() == 2);

        assertThat(balance(BOB.address())).isOne();
        assertThat(client.get("/mempool").status()).isEqualTo(200);
        for (final String path : List.of(
                "/block/2",
                "/transaction/" + id,
                "/transactions/" + ALICE.address(),
                "/transactions/" + BOB.address())) {
            assertThat(client.get(path).status()).as(path).isEqualTo(500);
        }
    }

    @Test
    void shouldMakeABlockOnlyWhenThereIsSomethingToPutIntoIt() throws Exception {
        fund(ALICE, 1_000);
        await().during(Duration.ofMillis(200)).atMost(DEADLINE).until(() -> client.height() == 1);
    }

    @Test
    void shouldReportItsBlockCountAsItsHeight() throws Exception {
        assertThat(client.get("/status").json().path("chain_height").intValue()).isEqualTo(1);
        assertThat(client.get("/block/0").status()).isEqualTo(200);
        assertThat(client.get("/block/1").status()).isEqualTo(404);
    }

    @Test
    void shouldMineAMintedTransferAgainUnderTheSameId() throws Exception {
        final ObjectNode minted = TestKey.funding(ALICE.address(), 100, 0);
        final String id = postedId(minted);
        awaitConfirmed(id);
        node.faults().mining(false);
        assertThat(postedId(minted)).isEqualTo(id);
        assertThat(postedId(minted)).isEqualTo(id);
        assertThat(client.get("/mempool").json()).hasSize(2);
        node.faults().mining(true);
        await().atMost(DEADLINE).until(() -> client.height() == 2);
        assertThat(client.get("/block/2").json().path("transactions")).hasSize(3);
        assertThat(balance(ALICE.address())).isEqualTo(300);
        assertThat(client.get("/transaction/" + id).json().path("block_height").intValue())
                .isEqualTo(1);
        final List<Integer> heights = new ArrayList<>();
        client.get("/transactions/" + ALICE.address())
                .json()
                .forEach(entry -> heights.add(entry.path("block_height").intValue()));
        assertThat(heights).containsExactly(1, 2, 2);
    }

    @Test
    void shouldCoverASpendByAnEarlierTransferInTheSameBlock() throws Exception {
        node.faults().mining(false);
        postedId(TestKey.funding(ALICE.address(), 1_000, 0));
        final String id = postedId(ALICE.transfer(BOB.address(), 999, 0));
        node.faults().mining(true);
        awaitConfirmed(id);
        assertThat(client.height()).isEqualTo(1);
    }

    @Test
    void shouldFillABlockUpToItsCapWithTheRewardIncluded() throws Exception {
        fund(ALICE, DecoinDevnetContext.STOCK_BLOCK_CAP - REWARD);
        assertThat(balance(ALICE.address())).isEqualTo(899_950);
    }

    @Test
    void shouldJamOnOneUnitMoreThanTheBlocksCapAndStall() throws Exception {
        client.post(TestKey.funding(ALICE.address(), DecoinDevnetContext.STOCK_BLOCK_CAP - REWARD + 1, 0));
        assertJammed();
        await().atMost(DEADLINE).until(() -> {
            final long askedNs = System.nanoTime();
            client.get("/health");
            return System.nanoTime() - askedNs > Duration.ofMillis(100).toNanos();
        });
    }

    @Test
    void shouldCarryRealisticAmountsOnceTheStakeIsRaised() throws Exception {
        node.close();
        final DecoinDevnetContext ctx = new DecoinDevnetContext();
        ctx.raisedStake = true;
        start(ctx);
        fund(ALICE, 1_250_000_000_000_000L);
        assertThat(balance(ALICE.address())).isEqualTo(1_250_000_000_000_000L);
    }

    @Test
    void shouldJamOnTheSameTransferTwiceWhilePending() throws Exception {
        fund(ALICE, 1_000);
        node.faults().mining(false);
        final ObjectNode transfer = ALICE.transfer(BOB.address(), 1, 0);
        assertThat(client.post(transfer).status()).isEqualTo(200);
        assertThat(client.post(transfer).status()).isEqualTo(200);
        assertJammed();
    }

    @Test
    void shouldJamOnASpendThatIsNotCovered() throws Exception {
        fund(ALICE, 1_000);
        assertThat(client.post(ALICE.transfer(BOB.address(), 1_000, 0)).status())
                .isEqualTo(200);
        assertThat(client.get("/balance/" + ALICE.address()).status()).isEqualTo(500);
        assertJammed();
    }

    @Test
    void shouldJamOnPendingNoncesOutOfOrder() throws Exception {
        fund(ALICE, 1_000);
        node.faults().mining(false);
        client.post(ALICE.transfer(BOB.address(), 1, 5));
        assertThat(client.post(ALICE.transfer(BOB.address(), 1, 4)).status()).isEqualTo(200);
        assertJammed();
    }

    @Test
    void shouldJamOnAFeeThatIsNotAnInteger() throws Exception {
        fund(ALICE, 1_000);
        final ObjectNode transfer = ALICE.transfer(BOB.address(), 1, 0);
        ((ObjectNode) transfer.get("metadata")).put("fee", 1.0);
        assertThat(client.post(ALICE.sign(transfer)).status()).isEqualTo(200);
        assertJammed();
    }

    /** Signed transfers lose their nonce and public key when they are relayed to peers. */
    @Test
    void shouldMineNoSignedTransferBesideOthers() throws Exception {
        fund(ALICE, 1_000);
        node.faults().peers(1);
        assertThat(client.get("/validators").json()).hasSize(2);
        assertThat(client.get("/status").json().path("connected_peers").intValue())
                .isEqualTo(1);
        final String first = postedId(ALICE.transfer(BOB.address(), 1, 0));
        awaitConfirmed(first);
        final String second = postedId(ALICE.transfer(BOB.address(), 1, 1));
        await().during(Duration.ofMillis(200)).atMost(DEADLINE).until(() -> "pending".equals(client.status(second)));
    }

    @Test
    void shouldReportItsStake() throws Exception {
        final JsonNode validator = client.get("/validators").json().get(0);
        assertThat(validator.path("stake").path("stake").longValue()).isEqualTo(10_000);
    }

    @Test
    void shouldReportItsHeightSlowlyOnALongChain() throws Exception {
        final Chain chain = new Chain(DecoinDevnetContext.RAISED_BLOCK_CAP, 50_000, "validator");
        assertThat(NodeCosts.status(chain)).isLessThan(Duration.ofMillis(1).toNanos());
        for (int nonce = 0; nonce < 50_000; nonce++) {
            chain.accept(TransactionParser.read(TestKey.funding("DECbob", 1, nonce)));
        }
        chain.mine(chain.candidate(), 0, true);
        assertThat(NodeCosts.status(chain)).isGreaterThan(Duration.ofMillis(200).toNanos());
    }

    private void start(final DecoinDevnetContext context) throws IOException {
        context.port = 0;
        context.blockIntervalMs = 20;
        context.overCapStallMs = 300;
        node = DecoinDevnet.launch(context);
        client = new NodeClient(node.url());
    }

    private void fund(final TestKey key, final long amount) throws Exception {
        awaitConfirmed(postedId(TestKey.funding(key.address(), amount, 0)));
    }

    private String postedId(final ObjectNode body) throws Exception {
        final var answer = client.post(body);
        assertThat(answer.status()).isEqualTo(200);
        return answer.json().path("data").path("transaction_id").asText();
    }

    private void awaitConfirmed(final String id) {
        await().atMost(DEADLINE).until(() -> "confirmed".equals(client.status(id)));
    }

    /** Checks that later transfers are not mined either. */
    private void assertJammed() throws Exception {
        node.faults().mining(true);
        final int height = client.height();
        final String id = postedId(TestKey.funding(BOB.address(), 1, 77));
        await().during(Duration.ofMillis(200)).atMost(DEADLINE).until(() -> "pending".equals(client.status(id)));
        assertThat(client.height()).isEqualTo(height);
    }

    private long balance(final String address) throws Exception {
        return client.get("/balance/" + address)
                .json()
                .path("balance")
                .decimalValue()
                .longValueExact();
    }
}
