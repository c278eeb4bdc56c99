package io.unidatum.exchange.cli.page;

import static io.unidatum.exchange.cli.page.PageExchange.ONE;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.USD;
import static io.unidatum.exchange.fixtures.cluster.TestCommands.limitOrder;
import static io.unidatum.exchange.fixtures.cluster.TestCommands.requestWithdrawal;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests customer search and account management. */
abstract class PageCustomerCases extends PageCases {
    @Test
    void shouldFindACustomerAndShowTheirDetails() throws SQLException {
        final List<TestCommands.Command> commands = new ArrayList<>();
        for (int i = 0; i < 51; i++) {
            commands.add(limitOrder(1001, 1, Side.SELL, 100 * ONE, ONE));
        }
        commands.add(limitOrder(1002, 1, Side.BUY, 100 * ONE, ONE));
        commands.add(requestWithdrawal(1001, USD, 5 * ONE, "DE02120300000000202051"));
        exchange.trade(commands);
        final long order = exchange.number("SELECT min(order_id) FROM orders WHERE account_id = 1001");
        // Insert the rows that the accounts service and the custody code would write.
        exchange.execute("""
                INSERT INTO people.person (email, email_key, account)
                VALUES ('Zoe.Lang@example.org', 'zoe.lang@example.org', 1001);
                INSERT INTO people.market_key (key_id, person_id, account, generation, is_session, label, may_trade,
                  may_withdraw) SELECT 7, person_id, 1001, 1, true, 'Firefox on Linux', true, true
                  FROM people.person WHERE account = 1001;
                INSERT INTO network_addresses VALUES ('eth', '0x' || repeat('ab', 20), 1001);
                INSERT INTO network_deposits (deposit_id, network, transaction_id, address, account_id, asset, units,
                  amount, state)
                VALUES (sha256(''), 'eth', '0x' || repeat('cd', 32), '', 1001, 'ETH', 1, 1, 'seen')""");

        visit("customer/1001");
        awaitRow("5.00 USD 1.00 Held DE02120300000000202051");
        browser.type("#note", "Called about " + MARKUP);
        browser.click("[aria-label=Notes] .submit");
        browser.awaitText(".note", "Called about " + MARKUP + "\n" + operator);
        choose("customer", "rename");
        browser.type("#text", "Zoë O'Müller" + Keys.ENTER);
        browser.awaitText("[aria-label=Customer]", "Zoë O'Müller");
        assertThat(browser.findings()).isEmpty();
        assertThat(browser.run("return document.querySelector('td .copy code').getClientRects().length"))
                .as("lines of the IBAN")
                .isEqualTo(1L);
        browser.saveScreenshot("customer");
        browser.click("#tab-fills");
        awaitRow("DEC/USD Sell 100 1 0.10 USD maker " + order);
        browser.click("#tab-access");
        awaitRow("Firefox on Linux 7");
        browser.click("#tab-limits");
        browser.click("#set-risk-limits");
        browser.type("#field-max-position", "1 500");
        confirm("asked for it", "limits of account 1001 are set");
        awaitRow("All no limit no limit 1,500");
        Awaitility.await().until(() -> exchange.number("SELECT count(*) FROM account_limits") == 1);
        browser.click("#tab-checks");
        browser.awaitText("#view", operator + ": asked for it");
        browser.click("#tab-orders");
        // The open orders load separately and move the button, so wait for them.
        awaitRow("Still open");
        browser.click("#older-orders");
        awaitRow("DEC/USD Sell limit 100 1 1 at 100 Filled");

        Map.of(
                        " ZOE.lang@example.org",
                        "E-mail address",
                        "lan",
                        "E-mail address",
                        "muller zo",
                        "Name",
                        "1001",
                        "Account number",
                        "#" + order,
                        "Order " + order,
                        "0x" + "AB".repeat(20),
                        "Deposit address",
                        "de02120300000000202051",
                        "Withdrawal address",
                        "de02 1203 0000 0000 2020 51",
                        "Withdrawal address",
                        "cd".repeat(32),
                        "Deposit")
                .forEach((text, match) -> {
                    find(text);
                    awaitRow("1001 Zoë O'Müller Zoe.Lang@example.org " + match);
                });
        visit("customers");
        awaitRow("1001 Zoë O'Müller Zoe.Lang@example.org Active");
        assertThat(browser.run("return document.querySelector('#show-1, #show-2')"))
                .isNull();
        find("' | !:* \\ " + MARKUP);
        browser.awaitText("#view", "Nothing was found");
        visit("audit");
        browser.awaitText("#view", "looked for customers: muller zo");
        assertThat(browser.text("#view"))
                .contains("wrote a note on account 1001")
                .doesNotContain("Called about");

        enter("lou");
        find("zoe");
        browser.awaitText("#view", "Nothing was found");
        find("1001");
        browser.click("#show-1001");
        browser.awaitText("#view", "DE02120300000000202051");
        assertThat(browser.run("""
                const ask = (path) => fetch(path, {headers: {'X-Operators-Page': 1}}).then((answer) => answer.text());
                return Promise.all(['account/lists?account=1001&lists=person,name,notes,sessions', 'search?find=1001',
                  'audit'].map((path) => ask(`api/${path}`))).then(String)""").toString())
                .contains("\"person\":[]", "\"account\":\"1001\"")
                .doesNotContainIgnoringCase("zoe", "müller", "Called", "Firefox");

        exchange.execute("DELETE FROM people.person WHERE account = 1001");
        for (final String table : List.of("desk.notes", "desk.names")) {
            assertThat(exchange.number("SELECT count(*) FROM " + table + " WHERE account_id = 1001"))
                    .as("erased with their customer")
                    .isZero();
        }
    }

    @Test
    void shouldShowAStopAsItsOwnerSeesItAndCancelOnlyThatOrder() throws SQLException {
        final TestCommands.Command stop = limitOrder(1002, 1, Side.SELL, 0, 3 * ONE);
        new NewOrderEncoder()
                .wrap(stop.buffer(), MessageHeaderEncoder.ENCODED_LENGTH)
                .orderType(OrderType.STOP)
                .stopPrice(23 * ONE);
        exchange.trade(List.of(stop, limitOrder(1002, 1, Side.SELL, 777 * ONE, ONE)));
        final long order =
                exchange.number("SELECT max(order_id) FROM orders WHERE account_id = 1002 AND order_type = 3");

        visit("customer/1002/orders");
        awaitRow("Sell stop market 23 3 3");
        awaitRow("Sell stop market trigger 23 3 0");
        choose("order-" + order, "cancel-order");
        confirm("asked by phone", "Order " + order + " of account 1002 is cancelled");

        Awaitility.await()
                .until(() -> exchange.number(
                                "SELECT count(*) FROM orders_decimal WHERE cancel_reason = 'operator' AND order_id = "
                                        + order)
                        == 1);
        visit("customer/1002/orders");
        awaitRow("Sell limit 777 – 1 1");
    }

    @Test
    void shouldShowATransactionAsItsNetworkWritesIt() throws SQLException {
        exchange.trade(List.of(requestWithdrawal(1002, USD, 7 * ONE, "0x" + "12".repeat(20))));
        exchange.execute(
                "UPDATE withdrawals SET transaction_id = decode(repeat('ef', 32), 'hex') WHERE account_id = 1002");

        visit("customer/1002");

        awaitRow("0x" + "ef".repeat(32));
    }

    @Test
    void shouldBlockAnAccountWithItsOrders() {
        exchange.trade(List.of(limitOrder(1003, 1, Side.SELL, 200 * ONE, ONE)));
        visit("accounts");
        choose("account-1003", "block");
        review("runaway quoting");
        assertThat(browser.text("dialog .effect")).startsWith("Block account 1003 and its sub-accounts");
        carryOut("blocked and 1 order is cancelled");
        awaitRow("1003 – Blocked 0 0");
        choose("account-1003", "unblock");
        confirm("cleared by phone", "Account 1003 is changed");
        awaitRow("1003 – Active 0 0");

        exchange.trade(List.of(limitOrder(1003, 1, Side.SELL, 200 * ONE, ONE)));
        visit("customer/1003");
        choose("account-1003", "change-terms");
        browser.choose("#field-status", "blocked");
        review("under review");
        browser.awaitText("dialog .details", "Its open orders are cancelled");
        carryOut("Account 1003 is changed: blocked");
        choose("account-1003", "unblock");
        confirm("cleared by phone", "Account 1003 is changed: active");
    }

    @Test
    void shouldShowAFirmWithItsAccounts() {
        visit("customer/1002/firm");
        browser.click("#new-sub-account");
        browser.type("#field-name", "Page A");
        confirm("asked for it", "Page A");
        awaitRow("1002 Master account Active");
        choose("member-2000000000", "rename");
        browser.type("#field-name", MARKUP);
        confirm("asked for it", "2000000000");
        awaitRow("2000000000 " + MARKUP + " Active 0");

        browser.click("#view th a[href$='2000000000']");
        browser.awaitText("#account", "Sub-account “" + MARKUP + "” of 1002");
        browser.click("#tab-firm");
        awaitRow("1002 Master account");
        assertThat(browser.findings()).isEmpty();
    }
}
