package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.accounts.SupportRequests;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.testing.Slow;
import java.security.InvalidKeyException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the API keys and sessions of users' sub-accounts. */
abstract class PeopleFirmCases extends PeopleExchange {
    private static final String KEYS = "/api/v1/people/keys";
    private static final String SESSION = "/api/v1/people/session";
    private static final String WISH = "{\"label\":\"bot\",\"trade\":true,\"account\":\"%s\"%s}";

    @Test
    void shouldMakeKeysAndSessionsForOwnAccountsOnly() {
        final Person una = signUp("una@example.com");
        final Person vic = signUp("vic@example.com");
        final String sub = una.subAccount("bots");
        // The id of a revoked key must not be reused for another account.
        una.here().delete(KEYS + "/" + una.program("{\"label\":\"old\"}").key());

        final Program bot = una.program(WISH.formatted(sub, ""));
        await().until(() -> bot.ask().status() == 200);
        assertThat(bot.ask().text("account")).isEqualTo(sub);
        assertThat(una.here()
                        .post(KEYS, WISH.formatted(sub, ",\"withdraw\":true"))
                        .code())
                .isEqualTo("INVALID_WITHDRAW");
        assertThat(una.here().post(KEYS, WISH.formatted("-1", "")).code()).isEqualTo("INVALID_ACCOUNT");
        for (final String foreign : List.of(sub, una.account(), "1001", "2999999999")) {
            assertThat(vic.here().post(KEYS, WISH.formatted(foreign, "")).code())
                    .isEqualTo("UNKNOWN_SUB_ACCOUNT");
            assertThat(vic.here()
                            .put(SESSION, "{\"account\":\"" + foreign + "\"}")
                            .code())
                    .isEqualTo("UNKNOWN_SUB_ACCOUNT");
        }
        assertThat(vic.here().delete(KEYS + "/" + bot.key()).code()).isEqualTo("UNKNOWN_KEY");
        assertThat(una.here().delete(KEYS + "/" + bot.key()).status()).isEqualTo(200);
        await().until(() -> bot.ask().code().equals("INVALID_API_KEY"));
    }

    @Test
    @Slow
    void shouldAskForTheSecondFactorAndEndAllKeysWithThePassword() throws InvalidKeyException {
        final Person wes = signUp("wes@example.com");
        final String sub = wes.subAccount("bots");
        final String secret =
                wes.here().post("/api/v1/people/second-factor", "").text("secret");
        final JsonNode codes = wes.here()
                .put("/api/v1/people/second-factor", "{\"code\":\"" + PeopleSessionCases.code(secret) + "\"}")
                .json()
                .path("recovery_codes");
        final String end = session(wes).path("expires_at").asText();

        final Person desk = switched(wes, sub);
        await().until(() -> wes.here().get("/api/v1/account/info").status() == 401);
        assertThat(session(desk).path("expires_at").asText()).isEqualTo(end);
        assertThat(session(desk).path("withdraw").asBoolean()).isFalse();
        assertThat(desk.here().post(KEYS, WISH.formatted(sub, "")).code()).isEqualTo("CODE_NEEDED");
        final Program bot = desk.program(WISH.formatted(sub, ",\"code\":" + codes.get(0)));
        await().until(() -> bot.ask().status() == 200);

        choosePassword("wes@example.com", "another quiet harbour");
        await().until(() -> bot.ask().code().equals("INVALID_API_KEY"));
        await().until(() -> desk.here().get("/api/v1/account/info").status() == 401);
    }

    @Test
    @Slow
    void shouldCloseAFirmOnlyIfAllItsAccountsAreEmpty() throws SQLException {
        final SupportRequests support = new SupportRequests(database);
        final Person rich = signUp("xia@example.com");
        final String funded = rich.subAccount("savings");
        exchange.operate(TestCommands.deposit(Long.parseLong(funded), ExchangeTestCluster.USD, 500 * UNIT));
        final Person poor = signUp("yan@example.com");
        final Program bot = poor.program(WISH.formatted(poor.subAccount("bots"), ""));
        await().until(() -> bot.ask().status() == 200);

        rich.here().post("/api/v1/people/close", "{}");
        poor.here().post("/api/v1/people/close", "{}");

        awaitSupportRequestsEnded();
        assertThat(support.list(rich.account()).get(0).result()).contains(funded + " still has money");
        assertThat(support.find("yan@example.com")).isEmpty();
        await().until(() -> bot.ask().code().equals("INVALID_API_KEY"));
    }

    private static Person switched(final Person person, final String account) {
        final RestClient.Response response = person.here().put(SESSION, "{\"account\":\"" + account + "\"}");
        final Person moved = new Person(account, response.header("Set-Cookie").replaceAll(";.*", ""));
        await().until(() -> moved.here().get("/api/v1/account/info").status() == 200);
        return moved;
    }

    private static JsonNode session(final Person person) {
        final JsonNode keys = person.here().get("/api/v1/people/profile").json().path("keys");
        assertThat(keys).hasSize(1);
        return keys.get(0);
    }
}
