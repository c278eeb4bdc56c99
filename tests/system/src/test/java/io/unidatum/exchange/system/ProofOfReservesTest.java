package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.network.proof.Statement;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies genuine and forged proofs with both the customer's program and the web page. */
@UsesSharedExchange
class ProofOfReservesTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    /** Neither the load nor the demo uses this account. */
    private static final long ACCOUNT = 1058;

    private static final long FIRM = 1059;
    private static final String OWN = "/api/v1/account/proof";
    private static final String PUBLIC = "/api/v1/proof";
    private static final String OFF_THE_TREE = "does not lead to the signed root";

    private static RunningExchange exchange;
    private static JsonNode proof;
    private static String key;

    @TempDir
    Path folder;

    private record Forgery(String reason, Consumer<ObjectNode> change) {}

    /** Places an order first, because the proof must include held funds. */
    @BeforeAll
    static void awaitAProof(final RunningExchange shared) {
        exchange = shared;
        final RestResponse order = exchange.trader(ACCOUNT).place(Trader.limit("BTC/USD", "sell", "2", "900000"));
        assertThat(order.status()).as(order.toString()).isEqualTo(201);
        final long sequence = Long.parseLong(order.text("sequence"));
        proof = await(OWN, found -> Long.parseLong(field(found, "sequence")) >= sequence);
        key = field(proof, "key");
    }

    @AfterAll
    static void cancelTheOrder() {
        exchange.trader(ACCOUNT).cancelAllAsync().join();
    }

    @Test
    @Needs(Tool.PYTHON)
    void shouldProveBalancesToTheProgram() throws Exception {
        assertThat(program(0, key, "" + ACCOUNT, "BTC=10000", "USD=100000000"))
                .contains("DEC 1000000.00000000")
                .endsWith("\nPROVEN\n");
        assertThat(program(1, key, "" + ACCOUNT, "BTC=10000.00000001")).contains("your BTC is not counted");
        assertThat(program(1, Ed25519Key.generate().publicKeyHex(), "" + ACCOUNT))
                .contains("the signature is wrong");
        assertThat(program(0, key, "" + ACCOUNT, "--file", save(proof)))
                .contains("not compared with the published statement")
                .doesNotContain("PROVEN");
        assertThat(program(1, key, "1059", "--file", save(proof))).contains(OFF_THE_TREE);
        for (final Forgery forgery : forgeries()) {
            assertThat(program(1, key, "" + ACCOUNT, "--file", save(forged(forgery))))
                    .contains(forgery.reason());
        }
    }

    @Test
    @Needs(Tool.PYTHON)
    @Slow
    void shouldProveAWholeFirmInOneStatement() throws Exception {
        final Trader master = exchange.trader(FIRM);
        final String desk = master.post(
                        "/api/v1/account/sub-accounts",
                        JsonNodeFactory.instance.objectNode().put("name", "Proven"),
                        "proven-desk")
                .text("account");
        final ObjectNode transfer = JsonNodeFactory.instance
                .objectNode()
                .put("from_account", FIRM)
                .put("to_account", desk)
                .put("asset", "BTC")
                .put("amount", 3);
        final long sequence = Long.parseLong(master.post("/api/v1/account/transfers", transfer, "proven-transfer")
                .text("sequence"));
        await(PUBLIC, found -> Long.parseLong(field(found, "sequence")) >= sequence);

        program(0, key, "" + FIRM, "BTC=9997");
        assertThat(program(0, key, "" + FIRM, "BTC=10000", "--firm")).contains("account " + desk + ":\nBTC 3.0");
        program(
                0,
                key,
                desk,
                "BTC=3",
                "--file",
                save(master.get(OWN + "?sub_account=" + desk).body()));
        final JsonNode doubled = master.get(OWN + "?firm=true").body();
        ((ArrayNode) doubled.get("sub_accounts")).add(doubled.at("/sub_accounts/0"));
        assertThat(program(1, key, "" + FIRM, "--firm", "--file", save(doubled)))
                .contains("listed twice");
    }

    @Test
    @Slow
    void shouldProveBalancesOnThePage() throws IOException {
        try (Browser browser = Browser.launch()) {
            browser.open(url() + "/proof?account=" + ACCOUNT);
            browser.awaitText("#verdict", "Your balances are counted in full");
            assertThat(browser.text("#own")).contains("BTC 10,000 10,000", "Account " + ACCOUNT);
            assertThat(browser.findings()).isEmpty();

            browser.type("#key", Ed25519Key.generate().publicKeyHex() + "\n");
            browser.awaitText("#verdict", "signed with another key");
            browser.type("#key", key + "\n");
            browser.awaitText("#totals", "signed with the key that you entered");
            for (final Forgery forgery : forgeries()) {
                browser.type("#file", save(proof));
                browser.awaitText("#verdict", "The proof is valid.");
                browser.type("#file", save(forged(forgery)));
                browser.awaitText("#verdict", forgery.reason());
            }
            assertThat(browser.errors()).isEmpty();

            final ObjectNode renumbered = proof.deepCopy();
            renumbered.put("number", proof.path("number").asLong() + 1);
            await(PUBLIC + "?number=" + renumbered.path("number"), found -> true);
            browser.type("#file", save(renumbered));
            browser.awaitText("#verdict", "The history was replaced");
            browser.type("#file", save(renumbered.put("number", 999_999_999)));
            browser.awaitText("#verdict", "does not publish its statement");
        }
    }

    @Test
    void shouldListReservesWithSignatures() {
        final List<String> assets = exchange.ethereum().isPresent() ? List.of("DEC", "ETH", "USD") : List.of("DEC");
        // A new exchange may publish statements before a network is open, so wait for one that covers all assets.
        final JsonNode newest = await(
                PUBLIC,
                found -> found.path("reserves").findValuesAsText("asset").containsAll(assets));
        final String message = newest.path("reserves_message").asText();

        assertThat(message).endsWith(Statement.hash(newest.path("statement").asText()));
        assertThat(newest.path("reserves").toString()).contains("decoin");
        assertThat(newest.path("reserves")).allSatisfy(reserve -> {
            assertThat(reserve.path("signature").isTextual()).isNotEqualTo(reserve.has("transaction_id"));
            // The development wallets' USD total does not fit in 64 bits.
            assertThat(reserve.path("amount").asText()).matches("[0-9.]+").isNotEqualTo("92233720368.54775807");
            if (reserve.has("public_key")) {
                assertThat(isSignedOnDecoin(reserve, message)).isTrue();
            }
        });
    }

    @Test
    @Slow
    @Needs(Tool.PYTHON)
    void shouldContinueTheHistoryAfterAdaptersAndVaultWereKilled() throws Exception {
        final JsonNode before = await(PUBLIC, found -> true);
        final List<String> names = exchange.processes().all().keySet().stream()
                .filter(name -> name.startsWith("ledger") || name.equals("vault"))
                .toList();
        final List<Long> pids = names.stream().map(exchange.processes()::pid).toList();

        exchange.processes().kill(names);
        for (int i = 0; i < names.size(); i++) {
            exchange.processes().awaitRestart(names.get(i), pids.get(i), SOON);
        }

        // The gateway may still have the earlier statement in its cache.
        final long first = before.path("number").asLong();
        final JsonNode newest = await(PUBLIC, found -> found.path("number").asLong() > first);
        final long last = newest.path("number").asLong();
        JsonNode previous = before;
        for (long number = first + 1; number <= last; number++) {
            final JsonNode next = await(PUBLIC + "?number=" + number, found -> true);
            assertThat(field(next, "previous"))
                    .isEqualTo(Statement.hash(previous.path("statement").asText()));
            previous = next;
        }
        program(0, key, "" + ACCOUNT, "BTC=10000");
        assertThat(exchange.trader(ACCOUNT).get(PUBLIC + "?number=999999999").errorCode())
                .isEqualTo("UNKNOWN_STATEMENT");
        Awaitility.await("the exchange is healthy").atMost(SOON).until(exchange::isHealthy);
    }

    private static List<Forgery> forgeries() {
        final String leaves = "/assets/0/leaves";
        final JsonNode foreign = exchange.trader(1059).get(OWN).body();
        return List.of(
                new Forgery(OFF_THE_TREE, json -> json.withObject(leaves + "/0").put("amount", "20000")),
                new Forgery("negative", json -> json.withObject(leaves + "/0/path/0")
                        .put("sum", "-1")),
                new Forgery(OFF_THE_TREE, json -> json.withObject(leaves + "/0/path/0")
                        .put("sum", "0.00000001")),
                new Forgery("out of range", json -> json.withObject(leaves + "/0/path/0")
                        .put("sum", "9".repeat(12))),
                new Forgery(OFF_THE_TREE, json -> ((ArrayNode) json.at(leaves)).add(json.at(leaves + "/0"))),
                new Forgery(
                        OFF_THE_TREE,
                        json -> json.setAll(((ObjectNode) foreign.deepCopy()).put("account", "" + ACCOUNT))),
                new Forgery(
                        "the signature is wrong",
                        json -> json.put(
                                "statement", json.path("statement").asText().replace("asset BTC ", "asset BTC 1"))));
    }

    private static JsonNode forged(final Forgery forgery) {
        final ObjectNode copy = proof.deepCopy();
        forgery.change().accept(copy);
        return copy;
    }

    private static boolean isSignedOnDecoin(final JsonNode reserve, final String message) {
        final HexFormat hex = HexFormat.of();
        final String publicKey = reserve.path("public_key").asText();
        final ECDomainParameters curve = new ECDomainParameters(CustomNamedCurves.getByName("secp256k1"));
        final DSADigestSigner verifier =
                new DSADigestSigner(new ECDSASigner(), new SHA256Digest(), PlainDSAEncoding.INSTANCE);
        verifier.init(
                false, new ECPublicKeyParameters(curve.getCurve().decodePoint(hex.parseHex("04" + publicKey)), curve));
        verifier.update(message.getBytes(StandardCharsets.US_ASCII), 0, message.length());
        return DecoinAddress.of(hex.parseHex(publicKey))
                        .equals(reserve.path("address").asText())
                && verifier.verifySignature(
                        hex.parseHex(reserve.path("signature").asText()));
    }

    private static JsonNode await(final String path, final Predicate<JsonNode> condition) {
        final AtomicReference<RestResponse> answer = new AtomicReference<>();
        Awaitility.await(path).atMost(SOON).until(() -> {
            answer.set(exchange.trader(ACCOUNT).get(path));
            return answer.get().status() == 200 && condition.test(answer.get().body());
        });
        return answer.get().body();
    }

    private static String field(final JsonNode signed, final String name) {
        return signed.path("statement").asText().replaceFirst("(?s).*\n" + name + " (\\S+).*", "$1");
    }

    private static String url() {
        return "http://" + exchange.host() + ":" + exchange.ports().rest(0);
    }

    private String save(final JsonNode json) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "proof", ".json"), json.toString())
                .toString();
    }

    private static String program(final int expectedExit, final String... arguments) throws Exception {
        final List<String> command = new ArrayList<>(List.of("python3", "../../clients/verify_balance.py"));
        command.addAll(List.of(arguments));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().remove("EXCHANGE_KEY");
        builder.environment().put("EXCHANGE_URL", url());
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(expectedExit);
        return output;
    }
}
