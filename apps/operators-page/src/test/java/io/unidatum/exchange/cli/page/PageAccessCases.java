package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests operators' enrolment, login and access rights. */
abstract class PageAccessCases extends PageCases {
    @Test
    void shouldAcceptAnInvitationAndThenRequirePasswordAndCode() {
        final String token = exchange.invite("ivy");
        operator = null;
        browser.open(exchange.url("#invitation=" + token));
        browser.awaitText("#view", "You are ivy");
        final byte[] secret = exchange.secretOf(token);
        assertThat(browser.text("#secret")).isEqualTo(OneTimeCodes.base32(secret));
        assertThat(browser.findings()).isEmpty();
        browser.type("#password", PASSWORD);
        browser.type("#code", OneTimeCodes.codeAt(secret, Instant.now()) + Keys.ENTER);
        browser.awaitText("#view", "node-0 leads");

        browser.click("#log-out");
        browser.type("#name", "ivy");
        browser.type("#password", PASSWORD + "?");
        browser.type("#code", "123456" + Keys.ENTER);
        browser.awaitText("#view", "code is wrong");
        browser.type("#password", PASSWORD);
        browser.type("#code", OneTimeCodes.codeAt(secret, Instant.now().plusSeconds(30)) + Keys.ENTER);
        browser.awaitText("#who", "ivy");
        browser.open(exchange.url("#invitation=" + token));
        browser.awaitText("#notices", "has been used or has expired");
        browser.awaitText("#who", "ivy");
    }

    @Test
    void shouldRequireTwoOwnersToInviteAnOperator() {
        enter("dirk", OperatorRole.OWNER);
        visit("people");
        browser.click("#invite");
        browser.type("#field-name", "Cy");
        browser.click("#choice-support");
        browser.click("#choice-markets");
        browser.type("#reason", "joins on Monday" + Keys.ENTER);
        browser.awaitText("dialog [role=alert]", "is not a name");
        browser.type("#field-name", "cy");
        confirm("joins on Monday", "waiting for a second person");

        enter("dora", OperatorRole.OWNER);
        approve("Invite cy as support, markets");
        browser.awaitText("#result", exchange.url("#invitation="));
        operator = null;
        browser.open(browser.text("#result").lines().skip(1).findFirst().orElseThrow());
        browser.awaitText("#view", "You are cy");
    }

    @Test
    void shouldChangeRolesAndRemoveAnOperatorWithAReason() {
        enter("rolf", OperatorRole.SUPPORT, OperatorRole.MARKETS);
        visit("people");
        choose("rolf-as-viewer-support-markets", "change-roles");
        browser.click("#choice-markets");
        review("moves to support");
        browser.saveScreenshot("roles");
        carryOut("The roles of rolf are now support");
        choose("rolf-as-viewer-support", "remove");
        confirm("has left", "rolf is removed");

        visit("audit");
        browser.type("#audit-find", "Removed ROLF" + Keys.ENTER);
        awaitRow("rolf is removed remove the operator rolf has left");
        assertThat(browser.findings()).isEmpty();
        browser.saveScreenshot("audit-search");
    }

    @Test
    void shouldPageThroughTheAuditLogAndDownloadIt() {
        visit("overview");
        browser.run("""
                return Promise.all(Array.from({length: 101}, (_, i) => fetch('api/actions/perform',
                  {method: 'POST', headers: {'X-Operators-Page': 1},
                    body: JSON.stringify({action: 'drill', reason: `=${i}`})})))
                  .then(() => 0)""");
        visit("audit/tried drill");
        browser.click("#older-entries");
        browser.awaitText("#newer-entries", "Newer");
        assertThat(browser.run("return document.querySelectorAll('tbody tr').length"))
                .isEqualTo(1L);

        browser.run(
                "URL.createObjectURL = (file) => { file.text().then((text) => { window.saved = text; }); return '#'; };"
                        + " HTMLAnchorElement.prototype.click = () => {}; window.saved = ''");
        browser.click("[aria-label='Audit log'] .file");
        await().untilAsserted(() -> assertThat(browser.run("return window.saved"))
                .asString()
                .contains(",tried drill,'=100,not done,")
                .hasLineCount(102));

        browser.run("document.querySelector('#audit-through').value = '2020-01-31'");
        browser.click("#search-audit");
        browser.awaitText("#view", "No entry matches");
    }

    @Test
    void shouldNeedApprovalToMakeAnApiKeyAndLiftItsLimits() throws IOException {
        visit("customer/1006/access");
        browser.click("#new-api-key");
        browser.type("#field-spend", "100");
        browser.choose("#field-spend + select", "USD");
        confirm("for a bot", "waiting for a second person");

        enter("eve", OperatorRole.OWNER);
        approve("Create API key of account 1006: read, trade. It may spend USD=100/day");
        browser.awaitText("#result", "secret:");
        final String made = browser.text("#result");
        final String id = made.replaceFirst("(?s).*X-API-Key: (\\d+).*", "$1");
        final String secret = made.replaceFirst("(?s).*secret: +(\\p{XDigit}{64}).*", "$1");
        assertThat(secret).hasSize(64);
        browser.press(Keys.ESCAPE);

        browser.click("#to-actions");
        browser.click("#do-api-key");
        browser.type("#field-account", "1006");
        browser.type("#field-id", id);
        browser.click("#field-spend-freely");
        confirm("the bot has proved itself", "waiting for a second person");

        visit("overview");
        browser.awaitText(".waiting", "of account 1006: read, trade. It may spend without limit");
        approve("exchange admin api-key --id=" + id + " --spend-freely -- 1006");
        browser.awaitText("#result", "It may spend without limit (sequence ");
        assertThat(browser.text("#result")).doesNotContain(secret);
        browser.press(Keys.ESCAPE);
        assertThat(Files.readString(folder.resolve("audit.jsonl")))
                .contains("API key " + id + " of account 1006 is set")
                .doesNotContain(secret);
    }
}
