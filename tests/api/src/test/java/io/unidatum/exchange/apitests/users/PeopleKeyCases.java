package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import java.sql.SQLException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Tests the API keys that users create. */
abstract class PeopleKeyCases extends PeopleExchange {
    @Test
    void shouldMakeAndEndKeysForPrograms() {
        final Person eve = signUp("eve@example.com");
        final RestClient.Response wrong =
                eve.here().post("/api/v1/people/keys", "{\"label\":\"bot\",\"addresses\":\"example.com\"}");
        assertThat(wrong.code()).isEqualTo("INVALID_ADDRESSES");
        final Program bot =
                eve.program("{\"label\":\"<b>bot</b>\",\"trade\":true,\"addresses\":\"127.0.0.0/8\",\"days\":7}");
        final Program elsewhere = eve.program("{\"label\":\"away\",\"addresses\":\"203.0.113.7\",\"days\":\"7\"}");
        await().until(() -> bot.ask().status() == 200);
        await().until(() -> elsewhere.ask().code().equals("ADDRESS_NOT_ALLOWED"));

        final JsonNode keys = eve.here().get("/api/v1/people/profile").json().path("keys");
        assertThat(keys.findValuesAsText("label")).contains("<b>bot</b>", "away");
        for (final JsonNode key : keys) {
            if (!key.path("session").asBoolean()) {
                final String path = "/api/v1/people/keys/" + key.path("api_key").asText();
                assertThat(signUp("fay@example.com").here().delete(path).code()).isEqualTo("UNKNOWN_KEY");
                assertThat(eve.here().delete(path).status()).isEqualTo(200);
            }
        }
        await().until(() -> bot.ask().code().equals("INVALID_API_KEY"));
    }

    @Test
    void shouldLimitAKeyAndNotTheNextOneWithItsId() {
        final RestClient ada = signUp("ada.agent@example.com").here();
        final String keys = "/api/v1/people/keys";
        final String limited =
                "{\"label\":\"agent\",\"trade\":true,\"spending_limits\":[{\"asset\":\"%s\",\"amount\":\"50\"}]}";
        final String key = ada.post(keys, limited.formatted("usd")).text("api_key");
        final String limits = "/api/v1/account/spending-limits?api_key=" + key;
        await().until(() ->
                ada.get(limits).json().at("/limits/0/remaining").asText().equals("50"));

        assertThat(ada.delete(keys + "/" + key).status()).isEqualTo(200);
        assertThat(ada.post(keys, "{\"label\":\"mine\"}").text("api_key")).isEqualTo(key);
        await().until(() -> ada.get(limits).text("limited").equals("false"));
        assertThat(ada.post(keys, limited.formatted("DOGE")).code()).isEqualTo("INVALID_SPENDING_LIMITS");
        assertThat(ada.get("/api/v1/people/profile").json().findValuesAsText("label"))
                .doesNotContain("agent");
    }

    @Test
    void shouldTakeAnotherIdIfTheClusterKnowsALaterSecretOfTheFreeOne() {
        final Person rex = signUp("rex.rotated@example.com");
        final String key = rex.program("{\"label\":\"old\"}").key();
        exchange.setApiKey(Long.parseLong(rex.account()), Long.parseLong(key), Integer.MAX_VALUE, false, true);
        assertThat(rex.here().delete("/api/v1/people/keys/" + key).status()).isEqualTo(200);

        final Program next = rex.program("{\"label\":\"new\"}");

        assertThat(next.key()).isNotEqualTo(key);
        await().until(() -> next.ask().status() == 200);
    }

    @Test
    void shouldAnnounceANewKeyAndDisableKeysWithThePassword() {
        final Person lea = signUp("lea@example.com");
        final RestClient.Response key = lea.here().post("/api/v1/people/keys", "{\"label\":\"x\",\"withdraw\":true}");
        assertThat(key.text("message")).contains("An API key", "It can withdraw");
        final Program stolen = new Program(key.text("api_key"), HexFormat.of().parseHex(key.text("secret")));
        await().until(() -> stolen.ask().status() == 200);
        assertThat(stop(key.text("message")).status()).isEqualTo(200);
        await().until(() -> stolen.ask().code().equals("INVALID_API_KEY"));

        final Program other = signUp("lea@example.com").program("{\"label\":\"y\"}");
        await().until(() -> other.ask().status() == 200);
        choosePassword("lea@example.com", "another quiet harbour");
        await().until(() -> other.ask().code().equals("INVALID_API_KEY"));
    }

    @Test
    void shouldLimitNewKeysButNotLoggingIn() throws SQLException {
        final Person lou = signUp("many-keys@example.com");
        execute("INSERT INTO people.attempt SELECT 'keys ' || person_id, 300, now() + interval '1 hour'"
                + " FROM people.person WHERE email = 'many-keys@example.com'");

        assertThat(lou.here().post("/api/v1/people/keys", "{\"label\":\"bot\"}").code())
                .isEqualTo("TOO_MANY_ATTEMPTS");
        assertThat(logIn("many-keys@example.com", PASSWORD).status()).isEqualTo(200);
    }
}
