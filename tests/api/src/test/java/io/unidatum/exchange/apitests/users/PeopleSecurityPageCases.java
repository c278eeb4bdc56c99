package io.unidatum.exchange.apitests.users;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Tool;
import java.time.Instant;
import org.apache.commons.codec.binary.Base32;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The header, log-in, second factor and withdrawals on the trading page, also when responses are lost. */
@Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
abstract class PeopleSecurityPageCases extends PeopleBrowserCases {
    /** The exchange executes these requests, but the page gets no response, and its clock moves on by 11 s. */
    private static final String LOSE_RESPONSES = """
        const [send, now] = [fetch, Date.now];
        let lost = 0;
        Date.now = () => now() + 11000 * lost;
        window.fetch = async (path, request) => {
          const response = await send(path, request);
          if (`${request.method} ${path}` !== '%s') return response;
          lost++;
          throw new TypeError('Failed to fetch');
        };
        """;

    /** The exchange executes the first PUT, but the gateway has stopped waiting for it. */
    private static final String TIME_OUT_ONCE = """
        const send = fetch;
        window.fetch = async (path, request) => {
          const response = await send(path, request);
          if (request.method !== 'PUT') return response;
          window.fetch = send;
          return Response.json({ error: { code: 'PEOPLE_UNAVAILABLE' } }, { status: 503 });
        };
        """;

    private static final String SHORTEN_PAUSES = """
        const later = setTimeout;
        window.setTimeout = (task, ms) => later(task, [1000, 3000, 9000].includes(ms) ? 10 : ms);
        """;

    @Test
    void shouldOfferSignUpWithTheTermsInTheHeader() {
        final Browser browser = visit("/", "en", null);
        browser.awaitText(".state", "Live");
        assertInSight("visitor", "#header-log-in, #header-sign-up");
        assertThat(browser.text("footer a[href=status]")).isEqualTo("System status");

        browser.click("#header-sign-up");
        browser.type("#link-email", "undecided@example.com");
        assertThat(browser.text("dialog .links")).isEqualTo("Terms");
        assertThat(browser.run("return document.querySelector('dialog form').checkValidity()"))
                .isEqualTo(false);
        assertInSight("sign-up", "dialog .submit");
        browser.click("#accept-terms");
        browser.type("#link-email", "ann@groß.example" + Keys.ENTER);
        browser.awaitText("dialog .error", "begins with xn--");
        browser.press(Keys.ESCAPE);

        browser.click("#header-log-in");
        browser.click("#no-password");
        browser.type("#link-email", "undecided@example.com" + Keys.ENTER);
        browser.awaitText("dialog[open]", "Check your e-mail");
        assertThat(browser.run("return document.querySelector('#message-link')"))
                .as("a reset opens no account")
                .isNull();
    }

    @Test
    void shouldShowTheDustAndAskBeforeClosingTheAccount() {
        final Person person = signUp("leaving@example.com");
        person.receive(DEC, 7);
        final Browser browser = visit("/", "en", person);
        browser.awaitText("account-menu", "leaving@example.com");
        browser.click("account-menu button");
        browser.click("#profile");
        browser.click("#closing summary");
        browser.click("#closing .submit");
        browser.awaitText("dialog:last-of-type", "0.00000007 DEC");
        browser.click("dialog:last-of-type .submit");
        browser.awaitText("#notices", "You give up 0.00000007 DEC");
    }

    @Test
    void shouldAskForTheCodeAsANormalStepAndTranslateErrors() {
        final App app = signUp("deniz@example.com").enrol();
        final Browser browser = visit("/", "tr", null);
        browser.click("#header-log-in");
        browser.type("#log-in-email", "deniz@example.com");
        browser.type("#log-in-password", PASSWORD + Keys.ENTER);

        browser.type("#log-in-code", "wrong");
        assertThat(browser.text("#log-in .error")).isEmpty();
        browser.press(Keys.ENTER);
        browser.awaitText("#log-in .error", "Bu kod yanlış");
        assertInSight("log-in", "#log-in .dialog > form .submit");
        assertThat(browser.findings("dialog")).isEmpty();
        browser.type("#log-in-code", app.nextCode() + Keys.ENTER);

        browser.awaitText("#header-deposit", "Yatır");
        assertInSight("customer", "#header-deposit");
    }

    @Test
    void shouldWithdrawWithACodeAndFindTheWithdrawalWhenResponsesAreLost() {
        final Person person = signUp("unanswered@example.com");
        person.receive(DEC, 10 * UNIT);
        final App app = person.enrol();
        final Browser browser = visit("/", "en", person).size(390, 664);
        browser.click("#views [data-view=funds]");
        assertInSight("funds", "[aria-label=\"Withdraw DEC\"]");
        browser.click("[aria-label='Withdraw DEC']");
        browser.type("#withdraw-amount", "2");
        browser.type("#withdraw-address", ADDRESS + Keys.ENTER);
        browser.awaitText("dialog .error", "Enter the code");
        assertInSight("withdraw", "#withdraw-code, dialog .submit");

        browser.run(LOSE_RESPONSES.formatted("POST /api/v1/account/withdrawals"));
        browser.type("#withdraw-code", app.recoveryCodes().get(0) + Keys.ENTER);
        browser.click("dialog + dialog .submit");

        browser.awaitText("#withdrawal-outcome", "2 DEC to " + ADDRESS + " was accepted as number");
        assertThat(browser.run("return document.querySelector('dialog[open] .submit')"))
                .isNull();
        assertThat(person.here()
                        .get("/api/v1/account/balance")
                        .json()
                        .at("/balances/0/held")
                        .asDouble())
                .isEqualTo(2);
    }

    @Test
    void shouldReplaceTheAppDespiteALostResponseAndWarnBeforeTurningItOff() {
        final Person person = signUp("new-phone@example.com");
        final App old = person.enrol();
        final Browser browser = openProfile(person, "new-phone@example.com");
        browser.click("#second-factor");
        final byte[] secret = new Base32().decode(browser.text("#totp-secret"));
        browser.type("#present-code", old.recoveryCodes().get(0));
        browser.type("#first-code", "12345" + Keys.ENTER);
        browser.awaitText(".profile", "This code is wrong");
        assertInSight("replace-app", "dialog");
        browser.run(TIME_OUT_ONCE);
        browser.type("#first-code", OneTimeCodes.codeAt(secret, Instant.now()) + Keys.ENTER);
        final String code = browser.text("#recovery-codes").lines().findFirst().orElseThrow();
        browser.click("dialog + dialog .submit");

        browser.click("#turn-off");
        browser.awaitText("dialog + dialog", "all your recovery codes will stop working");
        assertInSight("turn-off", "dialog + dialog .caution, dialog + dialog .submit");
        browser.type("#off-code", code + Keys.ENTER);
        browser.awaitText("#second-factor", "Set up an authenticator app");
    }

    @Test
    void shouldLeadFromAnUndoLinkToANewPassword() {
        final Person person = signUp("warned@example.com");
        final String key = person.program("{\"label\":\"bot\"}").key();
        final String token = undoToken(person.here()
                .post("/api/v1/people/email", "{\"email\":\"intruder@example.com\"}")
                .text("message"));
        final Browser browser = openProfile(person, "warned@example.com");
        browser.awaitText(".profile", "API key " + key);
        assertInSight("pending-email", ".pending-email");

        browser.run("location.hash = '#stop=" + token + "'");
        browser.awaitText("dialog + dialog", "Your password stops working");
        assertInSight("undo", "dialog + dialog .submit");
        browser.click("dialog + dialog .submit");
        browser.type("#new-password", "another quiet harbour");
        assertInSight("undone", "#new-password, dialog .submit");
        browser.click("dialog .submit");
        browser.awaitText("#notices", "You are logged in");

        browser.run("location.hash = '#choose-password=" + token + "'");
        browser.awaitText("dialog", "This link has been used");
        assertInSight("used-link", "dialog .buttons button");
        browser.click("dialog .buttons button");
        browser.awaitText("dialog[open]", "Send me a link");
    }

    private static Browser openProfile(final Person person, final String email) {
        final Browser browser = visit("/", "en", person);
        browser.awaitText("account-menu", email);
        browser.click("account-menu button");
        browser.click("#profile");
        return browser;
    }

    @Test
    void shouldOfferNewRecoveryCodesWhenTheFirstOnesAreLost() {
        final Browser browser = openProfile(signUp("codeless@example.com"), "codeless@example.com");
        browser.click("#second-factor");
        final byte[] secret = new Base32().decode(browser.text("#totp-secret"));
        browser.run(SHORTEN_PAUSES);
        browser.run(LOSE_RESPONSES.formatted("PUT /api/v1/people/second-factor"));
        browser.type("#first-code", OneTimeCodes.codeAt(secret, Instant.now()) + Keys.ENTER);

        browser.awaitText("dialog + dialog", "create new ones now");
        browser.click("dialog + dialog .title button");
        browser.click("#renew-codes summary");
        browser.type("#renew-code", OneTimeCodes.codeAt(secret, Instant.now().plusSeconds(30)) + Keys.ENTER);
        final String codes = browser.text("#recovery-codes");
        assertThat(codes.lines()).hasSize(10);
        browser.press(Keys.ESCAPE);

        assertInSight("recovery-codes", "#recovery-codes, dialog [download], dialog + dialog .submit");
        assertThat(browser.text("#recovery-codes")).isEqualTo(codes);
        assertThat(browser.findings("dialog + dialog")).isEmpty();
        browser.click("dialog + dialog .submit");
        await().until(() -> browser.run("return document.querySelector('#recovery-codes')") == null);
    }
}
