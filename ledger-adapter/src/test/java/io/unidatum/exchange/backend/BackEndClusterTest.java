package io.unidatum.exchange.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.backend.BackEndClient.Reply;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.ledger.LedgerContexts;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.Hmac;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the back end's interface with a real node, ledger adapter and PostgreSQL. Each test has its own accounts. */
@Execution(ExecutionMode.SAME_THREAD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class BackEndClusterTest {
    private static final String SECRET = "the secret of the firm's back end";
    private static final String TRADING = "{\"permissions\":[\"read\",\"trade\"]}";
    private static final String FRAUD = "{\"reason\":\"fraud\"}";
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    private final TestPostgres postgres = TestPostgres.shared();
    private ExchangeTestCluster cluster;
    private String database;
    private LedgerAdapter adapter;
    private BackEndClient client;

    @BeforeAll
    void start() {
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(1, EncodingVersions.LAST);
        startAdapter(postgres.createLastingDatabase());
    }

    @AfterAll
    void stop() {
        CloseHelper.closeAll(adapter, cluster);
    }

    @Test
    void shouldOpenOneAccountAndIssueOneKeyForConcurrentRequests() throws Exception {
        final Set<JsonNode> accounts = concurrently(() -> client.call("PUT", "accounts/ann"));
        final Set<JsonNode> keys = concurrently(() -> client.call("PUT", "accounts/ann/keys/app", TRADING));

        assertThat(accounts).containsExactly(client.call("GET", "accounts/ann").body());
        assertThat(keys).hasSize(1);
        final JsonNode key = keys.iterator().next();
        assertThat(key.path("secret").asText())
                .isEqualTo(secretOf(key.path("api_key").asLong(), 1));
        assertThat(key.path("permissions")).hasToString("[\"read\",\"trade\"]");
        assertThat(client.call("GET", "accounts/ann/keys").body().path("keys"))
                .singleElement()
                .satisfies(listed -> assertThat(listed.has("secret")).isFalse());
        assertThat(audit("ann")).containsExactly("OPENED|ann|-1", "KEY_ISSUED|app|-1");
    }

    @Test
    void shouldNeverReturnTheSecretOfARevokedOrChangedKey() throws Exception {
        final long account = open("bea");
        client.call("PUT", "accounts/bea/keys/old", TRADING);
        final long rolled = Long.parseLong(
                client.call("PUT", "accounts/bea/keys/rolled", TRADING).text("api_key"));
        assertThat(client.call("PUT", "accounts/bea/keys/old", "{\"permissions\":[\"read\"]}")
                        .summary())
                .isEqualTo("409 OTHER_KEY");

        assertThat(client.call("DELETE", "accounts/bea/keys/old").text("revoked"))
                .isEqualTo("true");
        assertThat(client.call("DELETE", "accounts/bea/keys/old").text("revoked"))
                .isEqualTo("true");
        operate(TestCommands.encode(account, commands -> commands.setApiKey()
                .apiKeyId(rolled)
                .generation(2)
                .enabled(BooleanType.TRUE)
                .permissions()
                .read(true)
                .trade(true)));

        assertThat(client.call("PUT", "accounts/bea/keys/old", TRADING).summary())
                .isEqualTo("409 API_KEY_REVOKED");
        assertThat(client.call("PUT", "accounts/bea/keys/rolled", TRADING).summary())
                .isEqualTo("409 OTHER_KEY");
        assertThat(client.call("GET", "accounts/bea/keys?after=old").body().findValuesAsText("id"))
                .containsExactly("rolled");
        assertThat(audit("bea"))
                .containsExactly("OPENED|bea|-1", "KEY_ISSUED|old|-1", "KEY_ISSUED|rolled|-1", "KEY_REVOKED|old|-1");
    }

    @Test
    void shouldLiftOnlyTheBlockThatItNames() throws Exception {
        open("cy");
        final String first = block("cy");
        assertThat(block("cy")).isEqualTo(first);
        assertThat(unblock("cy", first).text("status")).isEqualTo("active");
        assertThat(unblock("cy", first).text("status")).isEqualTo("active");

        block("cy");

        assertThat(unblock("cy", first).summary()).isEqualTo("409 OTHER_BLOCK");
        assertThat(client.call("GET", "accounts/cy").text("status")).isEqualTo("blocked");
        assertThat(audit("cy"))
                .containsExactly("OPENED|cy|-1", "BLOCKED|fraud|-1", "UNBLOCKED||-1", "BLOCKED|fraud|-1");
    }

    @Test
    void shouldNotLiftAnOperatorsBlockInEitherOrder() throws Exception {
        final long account = open("dee");
        operate(TestCommands.setAccount(account, AccountStatus.BLOCKED));
        assertThat(unblock("dee", block("dee")).text("status")).isEqualTo("blocked");

        operate(TestCommands.setAccount(account, AccountStatus.ACTIVE));
        final String block = block("dee");
        operate(TestCommands.setAccount(account, AccountStatus.BLOCKED));
        assertThat(unblock("dee", block).text("status")).isEqualTo("blocked");

        block("dee");
        operate(TestCommands.setAccount(account, AccountStatus.ACTIVE));
        assertThat(client.call("GET", "accounts/dee").text("block_id")).isEmpty();
    }

    @Test
    void shouldPassOverAnOperatorsAccountAndNeverReachIt() throws Exception {
        final long taken = Numbers.account("eve", 0);
        operate(TestCommands.createAccount(taken));

        assertThat(open("eve")).isEqualTo(Numbers.account("eve", 1));
        for (final long account : List.of(taken, ExchangeTestCluster.FIRST_ACCOUNT)) {
            final String path = "accounts/" + account;
            assertThat(List.of(
                            client.call("GET", path),
                            client.call("PUT", path + "/keys/app", TRADING),
                            client.call("POST", path + "/blocks", FRAUD),
                            client.call("DELETE", path + "/blocks/1")))
                    .extracting(Reply::summary)
                    .containsOnly("404 UNKNOWN_ACCOUNT");
        }
    }

    @Test
    void shouldNameTheFaultOfARequest() throws Exception {
        open("fay");

        assertThat(new BackEndClient(adapter.statusPort(), "the custodian's secret")
                        .call("GET", "accounts")
                        .summary())
                .isEqualTo("401 NOT_AUTHENTICATED");
        assertThat(client.call("DELETE", "accounts/fay").summary()).isEqualTo("404 NOT_FOUND");
        assertThat(client.call("DELETE", "accounts/fay/keys/none").summary()).isEqualTo("404 UNKNOWN_API_KEY");
        assertInvalid(client.call("PUT", "accounts/a%20b"), "id must be");
        assertInvalid(client.call("PUT", "accounts/" + "a".repeat(65)), "id must be");
        assertInvalid(client.call("PUT", "accounts/gil", "{\"fee_tier\":1}"), "no field fee_tier");
        assertInvalid(client.call("PUT", "accounts/fay/keys/app", "{\"permissions\":[\"trade\"]}"), "permissions must");
        assertInvalid(client.call("POST", "accounts/fay/blocks", "{\"reason\":\"é\"}"), "reason must");
        assertInvalid(client.call("DELETE", "accounts/fay/blocks/0"), "block_id must");
        assertInvalid(client.call("GET", "accounts?limit=5"), "only parameter");
        assertThat(client.call("GET", "accounts?after=fax").body().findValuesAsText("id"))
                .startsWith("fay")
                .doesNotContain("gil");
    }

    /** The new adapter's database is empty: it knows no more than one that crashed right after its command. */
    @Test
    void shouldRepeatItsResponsesFromTheJournalAlone() throws Exception {
        final long account = open("hal");
        final Reply key = client.call("PUT", "accounts/hal/keys/app", TRADING);
        final String block = block("hal");

        adapter.close();
        startAdapter(postgres.createLastingDatabase());

        assertThat(open("hal")).isEqualTo(account);
        assertThat(client.call("PUT", "accounts/hal/keys/app", TRADING)).isEqualTo(key);
        assertThat(block("hal")).isEqualTo(block);
        assertThat(audit("hal")).hasSize(3);
    }

    @Test
    void shouldGiveAKeyThatARestoreHasLostAnotherSecret() throws Exception {
        final Reply opened = client.call("PUT", "accounts/ivy");
        final Account account = new Account("ivy", opened.text("account"), "active", null, opened.text("opened_at"));
        final long lost = Numbers.key(account, "app", 0);

        try (Connection connection = postgres.connect(database)) {
            Sql.change(connection, "INSERT INTO recovery_marks (kind, sequence) VALUES ('gap', 77)");
        }

        assertThat(Long.parseLong(
                        client.call("PUT", "accounts/ivy/keys/app", TRADING).text("api_key")))
                .isEqualTo(Numbers.key(account, "app", 77))
                .isNotEqualTo(lost);
    }

    private void startAdapter(final String name) {
        final BackEndContext backEnd = new BackEndContext();
        backEnd.secret = SECRET;
        backEnd.keySecrets = (id, generation) -> HexFormat.of().parseHex(secretOf(id, generation));
        backEnd.timeout = Duration.ofSeconds(45);
        final LedgerContext ctx = LedgerContexts.of(postgres, name);
        ctx.members = cluster.members();
        ctx.adapterKey = cluster.adapterKey();
        ctx.companions.add(new BackEnd(backEnd));
        database = name;
        adapter = LedgerAdapter.launch(ctx);
        client = new BackEndClient(adapter.statusPort(), SECRET);
        await().atMost(DEADLINE).until(() -> client.call("GET", "accounts").status() == 200);
    }

    private static String secretOf(final long apiKeyId, final int generation) {
        return Hmac.sign("the master secret", apiKeyId + ":" + generation);
    }

    private long open(final String id) throws Exception {
        return Long.parseLong(client.call("PUT", "accounts/" + id).text("account"));
    }

    private String block(final String id) throws Exception {
        return client.call("POST", "accounts/" + id + "/blocks", FRAUD).text("block_id");
    }

    private Reply unblock(final String id, final String block) throws Exception {
        return client.call("DELETE", "accounts/" + id + "/blocks/" + block);
    }

    private void operate(final TestCommands.Command command) {
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            ExchangeTestCluster.accept(operator, command);
        }
    }

    private List<String> audit(final String id) throws SQLException {
        return postgres.query(database, """
                SELECT details ->> 'change', details ->> 'text', actor
                FROM admin_audit JOIN back_end_accounts USING (account_id)
                WHERE event = 'BackEndChanged' AND external_id = '%s' ORDER BY sequence""".formatted(id));
    }

    private static Set<JsonNode> concurrently(final Callable<Reply> request) throws Exception {
        final ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            final Set<JsonNode> bodies = new HashSet<>();
            for (final Future<Reply> reply : threads.invokeAll(Collections.nCopies(8, request))) {
                assertThat(reply.get().summary()).isEqualTo("200");
                bodies.add(reply.get().body());
            }
            return bodies;
        } finally {
            threads.shutdownNow();
        }
    }

    private static void assertInvalid(final Reply reply, final String cause) {
        assertThat(reply.summary()).isEqualTo("400 INVALID_FIELD");
        assertThat(reply.body().at("/error/message").asText()).contains(cause);
    }
}
