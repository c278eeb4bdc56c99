package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.runtime.Unchecked;
import java.security.InvalidKeyException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.binary.Base32;
import org.junit.jupiter.api.Test;

/** Sessions, passwords and the second factor. */
abstract class PeopleSessionCases extends PeopleExchange {
    @Test
    void shouldEndASessionAtEveryGatewayAndOnOpenSockets() {
        final Person ben = signUp("ben@example.com");
        ben.receive(ExchangeTestCluster.USD, 1_000 * UNIT);
        final RestClient elsewhere = ben.at(other.restPort());
        assertThat(elsewhere.order("buy", "1", "80").status()).isEqualTo(201);
        final WsClient socket = WsClient.connect(other.webSocketPort());
        final String connection = socket.next("welcome").path("connection_id").asText();
        final RestClient.Response greeting =
                ben.here().post("/api/v1/people/session/signature", "{\"connection_id\":\"" + connection + "\"}");
        socket.send("{\"type\":\"auth\"," + greeting.http().body().substring(1));
        assertThat(socket.next("authenticated").path("account").asText()).isEqualTo(ben.account());

        assertThat(ben.here().delete("/api/v1/people/session").status()).isEqualTo(200);

        // The log-out is in the journal before its response, and takes effect as soon as a gateway reads it.
        exchange.awaitSeen(gateway.readModel().journalEnd().join());
        assertThat(elsewhere.get("/api/v1/account/balance").status()).isEqualTo(401);
        assertThat(ben.here().get("/api/v1/account/balance").status()).isEqualTo(401);
        await().until(socket::isClosed);
        assertThat(ben.here().get("/api/v1/account/balance").code()).isEqualTo("SESSION_ENDED");
    }

    @Test
    void shouldRefuseForgedRequests() {
        final Person cid = signUp("cid@example.com");
        cid.receive(ExchangeTestCluster.USD, 1_000 * UNIT);
        final RestClient forged = new RestClient(PORT).with("Cookie", cid.cookie());
        assertThat(forged.order("buy", "1", "80").status()).isEqualTo(401);
        assertThat(forged.with("X-Session-Account", "1001")
                        .order("buy", "1", "80")
                        .code())
                .isEqualTo("OTHER_SESSION");
        assertThat(cid.here()
                        .with("Origin", "https://evil.example")
                        .delete("/api/v1/people/session")
                        .code())
                .isEqualTo("ORIGIN_NOT_ALLOWED");
        assertThat(cid.here().order("buy", "1", "80").status()).isEqualTo(201);
    }

    @Test
    void shouldRefuseWrongPasswordsWithoutRevealingWhichAccountsExist() {
        signUp("bea@example.com");
        final RestClient.Response wrong = logIn("bea@example.com", "not this password");
        final RestClient.Response unknown = logIn("nobody@example.com", "not this password");
        assertThat(wrong.status()).isEqualTo(401);
        assertThat(unknown.text("error").replaceAll("[0-9a-f]{16}", ""))
                .isEqualTo(wrong.text("error").replaceAll("[0-9a-f]{16}", ""));
        assertThat(logIn("BEA@example.com", PASSWORD).status()).isEqualTo(200);
        for (int i = 0; i < 10; i++) {
            logIn("nobody@example.com", "not this password");
        }
        assertThat(logIn("nobody@example.com", "not this password").code()).isEqualTo("TOO_MANY_ATTEMPTS");
    }

    @Test
    void shouldLetATrustedDeviceLogInDuringALockout() {
        final RestClient.Response known = choosePassword("jan@example.com", PASSWORD);
        final String device = known.http().headers().allValues("Set-Cookie").stream()
                .filter(cookie -> cookie.startsWith("exchange-trusted-device="))
                .findFirst()
                .orElseThrow()
                .replaceAll(";.*", "");
        for (int i = 0; i < 11; i++) {
            logIn("jan@example.com", "not this password");
        }
        assertThat(logIn("jan@example.com", PASSWORD).code()).isEqualTo("TOO_MANY_ATTEMPTS");
        final RestClient own = new RestClient(PORT).with("Cookie", device);
        final String right = "{\"email\":\"jan@example.com\",\"password\":\"" + PASSWORD + "\"}";
        assertThat(own.post("/api/v1/people/session", right).status()).isEqualTo(200);
    }

    @Test
    void shouldEndTheOldestSessionOfTooMany() throws SQLException {
        final Person kim = signUp("kim@example.com");
        final Program bot = kim.program("{\"label\":\"bot\"}");
        execute("INSERT INTO people.market_key (key_id, person_id, account, generation, is_session, may_trade,"
                + " may_withdraw, expires_at) SELECT 100 + i, person_id, account, 1, true, true, true, now() + interval"
                + " '1 day' FROM people.person, generate_series(1, 49) i WHERE email = 'kim@example.com'");
        final String attempts = "SELECT attempts FROM people.attempt WHERE subject = 'log-in from 127.0.0.1'";
        final long before = number(attempts);
        assertThat(logIn("kim@example.com", PASSWORD).status()).isEqualTo(200);
        await().until(() -> kim.here().get("/api/v1/account/info").status() == 401);
        assertThat(bot.ask().status()).isEqualTo(200);
        // A correct password does not count as a failed attempt.
        assertThat(number(attempts)).isEqualTo(before);
    }

    @Test
    void shouldAskForASecondFactorAndTakeEachCodeOnce() throws InvalidKeyException {
        final String email = "gus@example.com";
        final Person gus = signUp(email);
        final String secret =
                gus.here().post("/api/v1/people/second-factor", "").text("secret");
        final String code = code(secret);
        final JsonNode recovery = gus.here()
                .put("/api/v1/people/second-factor", "{\"code\":\"" + code + "\"}")
                .json()
                .path("recovery_codes");
        assertThat(recovery).hasSize(10);
        assertThat(logIn(email, PASSWORD).code()).isEqualTo("CODE_NEEDED");
        assertThat(logIn(email, PASSWORD + "\",\"code\":\"" + code).code()).isEqualTo("WRONG_CODE");
        final String spare = recovery.get(0).asText();
        assertThat(logIn(email, PASSWORD + "\",\"code\":\"" + spare).status()).isEqualTo(200);
        assertThat(logIn(email, PASSWORD + "\",\"code\":\"" + spare).code()).isEqualTo("WRONG_CODE");

        // Access to the mailbox alone does not grant a session, but the reset revokes the existing ones.
        assertThat(choosePassword(email, "another quiet harbour")
                        .json()
                        .path("logged_in")
                        .asBoolean())
                .isFalse();
        await().until(() -> gus.here().get("/api/v1/account/info").status() == 401);
    }

    @Test
    void shouldReplaceAnAppWithCodesOfTheSameTimeStep() {
        final String email = "gwen@example.com";
        final String path = "/api/v1/people/second-factor";
        final Person gwen = signUp(email);
        final byte[] oldSecret = gwen.enrol().secret();
        final byte[] newSecret = new Base32().decode(gwen.here().post(path, "").text("secret"));
        // The enrolment has used the current step, so both apps show the code of the next one.
        final Instant next = Instant.now().plusSeconds(30);
        final String oldCode = OneTimeCodes.codeAt(oldSecret, next);
        final String newCode = OneTimeCodes.codeAt(newSecret, next);

        final String body = "{\"present_code\":\"" + oldCode + "\",\"code\":\"%s\"}";
        assertThat(gwen.here().put(path, body.formatted("12345")).code()).isEqualTo("WRONG_CODE");

        final RestClient.Response replaced = gwen.here().put(path, body.formatted(newCode));

        assertThat(replaced.json().path("recovery_codes")).hasSize(10);
        assertThat(logIn(email, PASSWORD + "\",\"code\":\"" + newCode).code()).isEqualTo("WRONG_CODE");
        assertThat(logIn(email, PASSWORD + "\",\"code\":\"" + oldCode).code()).isEqualTo("WRONG_CODE");
    }

    @Test
    void shouldRepeatRecoveryCodesOnlyForTheSameRequestAndSession() throws SQLException {
        final String path = "/api/v1/people/recovery-codes";
        final Person lost = signUp("lost@example.com");
        final Person elsewhere = Person.of(logIn("lost@example.com", PASSWORD));
        final App app = lost.enrol();
        final String body = "{\"code\":\"" + app.nextCode() + "\"}";
        final JsonNode codes = lost.here().post(path, body).json().get("recovery_codes");

        assertThat(lost.here().post(path, body).json().get("recovery_codes"))
                .hasSize(10)
                .isEqualTo(codes);
        assertThat(lost.here().post(path, "{\"code\":\"12345\"}").code()).isEqualTo("WRONG_CODE");
        assertThat(elsewhere.here().post(path, body).code()).isEqualTo("WRONG_CODE");
        execute("UPDATE people.recovery_code SET repeatable_until = repeatable_until - interval '10 minutes'");
        assertThat(lost.here().post(path, body).code()).isEqualTo("WRONG_CODE");
    }

    @Test
    void shouldNameTheExchangeInAuthenticatorsPasskeysAndEmail() {
        final RestClient session = signUp("branded@example.com").here();

        assertThat(session.post("/api/v1/people/second-factor", "").text("uri"))
                .startsWith("otpauth://totp/Harbour%20Exchange:branded%40example.com?")
                .endsWith("&issuer=Harbour%20Exchange");
        assertThat(session.post("/api/v1/people/passkeys/creation", "")
                        .json()
                        .at("/rp/name")
                        .asText())
                .isEqualTo("Harbour Exchange");
        assertThat(session.post("/api/v1/people/keys", "{\"label\":\"x\"}").text("message"))
                .endsWith("\nHarbour Exchange\n");
    }

    @Test
    void shouldKnowASessionAtOnceAlsoWhileTheViewIsLate() {
        signUp("ron@example.com");
        final CompletableFuture<Void> isHeld = new CompletableFuture<>();
        gateway.readModel().query(0, 0, Duration.ofSeconds(10), view -> {
            isHeld.complete(null);
            // The delay is the injected fault. It must end by itself, because the login blocks on the view.
            Unchecked.await(() -> Thread.sleep(500));
            return view;
        });
        await().until(isHeld::isDone);

        final Person ron = Person.of(logIn("ron@example.com", PASSWORD));

        assertThat(ron.here().get("/api/v1/people/session").text("logged_in")).isEqualTo("true");
    }

    /** Computes the current TOTP code, as an authenticator app would. */
    static String code(final String secret) throws InvalidKeyException {
        final TimeBasedOneTimePasswordGenerator app = new TimeBasedOneTimePasswordGenerator();
        return app.generateOneTimePasswordString(
                new SecretKeySpec(new Base32().decode(secret), app.getAlgorithm()), Instant.now(), Locale.ROOT);
    }
}
