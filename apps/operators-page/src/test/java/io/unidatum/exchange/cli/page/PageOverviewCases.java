package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.EdgeGateway;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests alerts, metrics, and the rules common to all forms and views. */
abstract class PageOverviewCases extends PageCases {
    private static final String LAST_DAY = "[aria-label='Last 24 hours']";

    @Test
    void shouldLeadFromAnAlertToItsRunbookAndItsCommand() {
        exchange.fire(Map.of("OrdersRefused", "A gateway refuses orders", "NodeDown", "Node 2 is away"));
        visit("overview");
        browser.awaitText("[aria-label=Alerts]", "Run on its host: systemctl start exchange@node");
        browser.click("[id^=mend-]");
        browser.awaitText("dialog", "Public key");
        assertThat(browser.run("return document.querySelector('#field-role').value"))
                .isEqualTo("gateway");
        browser.press(Keys.ESCAPE);
        assertThat(browser.findings("[aria-label=Alerts]")).isEmpty();
        browser.click("[aria-label='Runbook: NodeDown']");
        browser.nextTab().awaitText(":target", "Losing a second one stops the exchange");
        browser.closeOtherTabs();
        exchange.fire(Map.of());
    }

    @Test
    void shouldShowMeasurementsToOperatorsAndIncidentsToEverybody() throws SQLException {
        // Record an hour of gateway status with a gap of five minutes.
        exchange.execute("""
                SELECT record_status(1, ROW(date_trunc('minute', now()) - ago * interval '1 minute', 0::bit(60),
                  0::bit(60), 0::bit(60), '{"2.0": 570, "50.0": 30}', 1500, 42, '{}', NULL)::status_minutes)
                FROM generate_series(60, 1, -1) ago WHERE ago NOT BETWEEN 31 AND 35""");
        exchange.execute("""
                SELECT record_leader(term, 2, now() - (50 - term) * interval '1 minute')
                FROM generate_series(40, 41) term""");
        visit("overview");
        browser.awaitText(LAST_DAY, "peak 10/s");
        assertThat(browser.text(LAST_DAY)).contains("2 ms / 50 ms", "peak 1 s", "42 %");
        browser.click("#to-status");
        browser.click("[id^=menu-incident]");
        browser.click("[data-action=add-a-message]");
        browser.type("#field-message", "A cable was cut " + MARKUP);
        confirm("customers ask", "is published");

        operator = null;
        try (EdgeGateway gateway = exchange.launchGateway()) {
            browser.open("http://127.0.0.1:" + gateway.restPort() + "/status");
            browser.awaitText("#incidents", "Trading, market data, deposits and withdrawals were down");
            assertThat(browser.text("main"))
                    .contains("Trading: 5 min", "A cable was cut " + MARKUP, "2 ms", "% uptime")
                    .contains("Leader changes", "Node 2 became the leader in term 41")
                    .doesNotContain("customers ask", "node-0");
            browser.run("document.querySelector('#chart-latency-of-orders-by-day').focus()");
            browser.press(Keys.HOME);
            browser.awaitText("#latency", "no orders");
            assertThat(browser.findings()).isEmpty();
            browser.open("about:blank");
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void shouldHaveEveryFormInWords() {
        visit("actions");
        browser.awaitText("#view", "Take a snapshot");
        final List<String> forms = (List<String>) browser.run("""
                return (async () => {
                  const texts = [];
                  for (const button of document.querySelectorAll('.actions button')) {
                    button.click();
                    while (!document.querySelector('dialog[open] form')) await new Promise(requestAnimationFrame);
                    texts.push(document.querySelector('dialog[open]').innerText);
                    document.querySelector('dialog[open]').close();
                  }
                  return texts;
                })()""");
        assertThat(forms).hasSizeGreaterThan(25).allSatisfy(form -> assertThat(form)
                .doesNotContainPattern("(?i)--\\w|exchange admin|ppm|per million|instrument|undefined"));
    }

    @Test
    void shouldBeAccessibleInEveryViewAndFitAPhone() {
        final Map<String, String> views = Map.of(
                "overview", "node-0 leads",
                "customers", "1006",
                "customer/1006", "1,000,000",
                "markets", "DEC/USD",
                "money", "Open withdrawals",
                "revenue", "Fees to collect",
                "status", "Incidents",
                "actions", "Halt a market",
                "audit", "ana",
                "people", "this session");
        final List<String> themes = new ArrayList<>(List.of("light", "dark"));
        browser.size(390, 800);
        views.keySet().stream().sorted().forEach(view -> {
            visit(view);
            browser.awaitText("#view", views.get(view));
            Collections.reverse(themes);
            browser.run("document.documentElement.dataset.theme = '" + themes.get(0) + "'");
            assertThat(browser.findings()).as(view).isEmpty();
            assertThat(browser.run("return document.documentElement.scrollWidth"))
                    .as(view)
                    .isEqualTo(390L);
        });
        browser.size(1300, 900);
    }
}
