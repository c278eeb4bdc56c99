package io.unidatum.exchange.apitests.users;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status page, the proof of reserves and the manual, as customers see them. */
@Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
abstract class PeoplePublicPageCases extends PeopleBrowserCases {
    /** Publishes a statement whose only leaf is a sub-account's 5 DEC. Unlike the ledger, it can withhold that leaf. */
    private static final String PUBLISH = """
        const [master, sub] = ['%s', '%s'];
        const hex = (bytes) => [...new Uint8Array(bytes)].map((b) => b.toString(16).padStart(2, '0')).join('');
        const long = (value) => BigInt(value).toString(16).padStart(16, '0');
        const utf8 = (text) => new TextEncoder().encode(text);
        const salt = '07'.repeat(16);
        const leaf = `00${salt}${long(sub)}${long(1)}00${long(5e8)}${hex(utf8('DEC'))}`.match(/../g);
        return (async () => {
          const { subtle } = crypto;
          const root = hex(await subtle.digest('SHA-256', Uint8Array.from(leaf, (pair) => parseInt(pair, 16))));
          const { publicKey, privateKey } = await subtle.generateKey('Ed25519', true, ['sign', 'verify']);
          const statement = ['Proof of liabilities, version 1',
            `key ${hex(await subtle.exportKey('raw', publicKey))}`, 'number 1', `time ${new Date().toISOString()}`,
            'sequence 1', `previous ${root}`, `asset DEC 5 ${root}`, `asset BTC 1200000 ${root}`,
            `asset USD 0 ${root}`, ''].join('\\n');
          const signed = { statement, signature: hex(await subtle.sign('Ed25519', privateKey, utf8(statement))) };
          const assets = [{ asset: 'DEC', leaves: [{ amount: '5', salt, path: [] }] }];
          window.proof = { ...signed, account: master, assets: [], sub_accounts: [{ account: sub, assets }] };
          const responses = { '/api/v1/account/proof?firm=true': proof,
            '/api/v1/proof': { ...signed, reserves: [{ asset: 'DEC', amount: '5.1' }] } };
          const send = fetch;
          window.fetch = async (path, init) => (responses[path] ? Response.json(responses[path]) : send(path, init));
        })();
        """;

    @Test
    void shouldCountSubAccountsAndFlagAShortfallOfReserves() {
        final Person person = signUp("proven@example.com");
        final String sub = person.subAccount("desk");
        person.receive(DEC, 5 * UNIT);
        person.here()
                .post(
                        "/api/v1/account/transfers",
                        "{\"from_account\":\"%s\",\"to_account\":\"%s\",\"asset\":\"DEC\",\"amount\":5}"
                                .formatted(person.account(), sub));
        final Browser browser = visit("/proof", "en", person);
        browser.awaitText("#verdict", "Nothing was checked");
        browser.run(PUBLISH.formatted(person.account(), sub));

        browser.click("#newest");
        browser.awaitText("#verdict", "Your balances are counted in full");
        assertThat(browser.text("#own")).contains(sub + " · desk", "DEC 5 5");
        assertThat(browser.text("#totals")).contains("102.00 %", "None shown", "USD – 0.00");
        assertThat(browser.text("#shortfall")).isEqualTo("The reserves shown do not cover BTC");
        assertThat(browser.findings()).isEmpty();
        browser.run("scrollTo(0, 0)");
        assertInSight("proof", "#verdict, #shortfall");

        browser.run("proof.sub_accounts = []");
        browser.click("#newest");
        browser.awaitText("#verdict", "your balances differ");
        assertThat(browser.text("#own")).contains("DEC 0 5");
    }

    @Test
    void shouldShowTheVerdictOnAFileWithoutScrolling(@TempDir final Path folder) throws IOException {
        final Browser browser = visit("/proof", "en", null).size(390, 500);
        browser.awaitText("#verdict", "Nothing was checked");
        browser.run("document.querySelector('#file').scrollIntoView()");

        browser.attach("#file", Files.writeString(folder.resolve("proof.json"), "<html>"));

        browser.awaitText("#verdict", "Nothing was checked: this file is not a saved proof");
        await().until(() ->
                (Boolean) browser.run("return document.querySelector('#verdict').getBoundingClientRect().top >= 0"));
        browser.saveScreenshot("proof-file");
    }

    @Test
    void shouldShowTheStatusOfLogInInTheChosenLanguage() {
        final Browser browser = visit("/status", "es", null);

        browser.awaitText("#services .chart:last-child .label", "Funciona");

        assertThat(browser.text("#services .chart:last-child h3")).isEqualTo("Inicio de sesión");
        assertInSight("status", "#now");
    }

    @Test
    void shouldBeginTheManualOfDepositsWithThePage() {
        final Browser browser = visit("/docs/withdrawals", "en", null);

        assertThat(browser.text("main h2")).isEqualTo("On the trading page");
        assertInSight("manual", ".home img, #search");
    }
}
