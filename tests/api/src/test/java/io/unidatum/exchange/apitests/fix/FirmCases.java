package io.unidatum.exchange.apitests.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.FixTrader;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quickfix.Message;

/**
 * Tests firms, fees and market-maker protection. The exchange must have a ledger, and other tests that share it may
 * trade only DEC/USD.
 */
abstract class FirmCases {
    private static final ApiDescription API = new ApiDescription();
    private static final long ONE = BinaryTrader.ONE;
    private static final String ACCOUNT = "/api/v1/account/";
    private static final String SUBS = ACCOUNT + "sub-accounts";
    private static final String TRANSFERS = ACCOUNT + "transfers";
    private static final String ORDERS = "/api/v1/orders";
    private static final long STRANGER = 1013;

    private final Exchange exchange;
    private final EdgeGateway gateway;
    private final EdgeGateway other;
    private final RestClient rest;

    FirmCases(final Exchange exchange, final EdgeGateway gateway, final EdgeGateway other) {
        this.exchange = exchange;
        this.gateway = gateway;
        this.other = other;
        this.rest = new RestClient(gateway.restPort());
    }

    @Test
    void shouldMoveFundsOnceAndHaveOneStatementThatAddsUp() {
        final RestClient master = rest.as(1006);
        final long desk = subAccount(1006, "Desk");
        assertThat(master.post(SUBS, json("{'name':'Desk'}")).code()).isEqualTo("ALREADY_EXISTS");
        assertThat(master.post(SUBS, json("{'name':'a\\tb'}")).code()).isEqualTo("INVALID_NAME");
        assertThat(master.put(SUBS + "/" + desk, json("{'name':'Günlük'}")).text("name"))
                .isEqualTo("Günlük");

        final RestClient repeating = master.with("Idempotency-Key", "once");
        final Response moved = described("POST", TRANSFERS, repeating.post(TRANSFERS, transfer(1006, desk, "500.5")));
        assertThat(repeating.post(TRANSFERS, transfer(1006, desk, "500.5")).json())
                .isEqualTo(moved.json());
        final Response back = master.post(TRANSFERS, transfer(desk, 1006, "0.5"));
        assertThat(master.post(TRANSFERS, transfer(desk, 1006, "501")).code()).isEqualTo("INSUFFICIENT_BALANCE");
        assertThat(master.post(TRANSFERS, transfer(desk, desk, "1")).code()).isEqualTo("INVALID_FIELD");

        final RestClient elsewhere = new RestClient(other.restPort()).as(1006);
        final String after = "?min_sequence=" + back.text("sequence");
        assertThat(described("GET", SUBS, elsewhere.get(SUBS + after))
                        .json()
                        .at("/sub_accounts/0/balances/0/total")
                        .asText())
                .isEqualTo("500");
        assertThat(described("GET", TRANSFERS, elsewhere.get(TRANSFERS + after))
                        .json()
                        .findValuesAsText("transfer_id"))
                .containsExactly(back.text("transfer_id"), moved.text("transfer_id"));
        final JsonNode entries = described(
                        "GET",
                        ACCOUNT + "ledger",
                        elsewhere.get(ACCOUNT + "ledger" + after + "&firm=true&asset=USD&after=0"))
                .json()
                .path("entries");
        assertThat(entries)
                .map(entry -> texts(entry, "account", "kind", "amount"))
                .containsExactly(
                        "1006 deposit 1000000",
                        "1006 transfer -500.5",
                        desk + " transfer 500.5",
                        desk + " transfer -0.5",
                        "1006 transfer 0.5");
        assertThat(master.get(ACCOUNT + "statement.csv?firm=true").http().body())
                .contains(",sequence,account,payment_reference,label\r\n")
                .contains(",transfer,USD,500.5,," + moved.text("transfer_id") + ",," + moved.text("transfer_id") + ","
                        + desk);
        assertThat(master.get(ACCOUNT + "statement.csv").http().body())
                .contains(",to account " + desk + ",", ",from account " + desk + ",")
                .doesNotContain(",USD,500.5,");
        assertThat(entries.findValuesAsText("counter_account")).containsExactly("" + desk, "1006", "1006", "" + desk);
        assertThat(master.get(ACCOUNT + "statement.csv?asset=USD&kind=deposit")
                        .http()
                        .body()
                        .lines()
                        .skip(1))
                .singleElement()
                .asString()
                .contains(",deposit,USD,");
    }

    @Test
    void shouldKeepASubAccountAndStrangersOutOfTheFirm() {
        final long desk = subAccount(1007, "Desk");
        final long sibling = subAccount(1007, "Sibling");
        final long key = key(desk);
        rest.as(1007).post(TRANSFERS, transfer(1007, sibling, "10"));
        for (final Response refused : List.of(
                signed(key, "GET", SUBS, null),
                signed(key, "GET", TRANSFERS, null),
                signed(key, "POST", SUBS, "{'name':'Mine'}"),
                signed(key, "PUT", SUBS + "/" + desk + "/limits", "{}"),
                signed(key, "POST", TRANSFERS, transfer(sibling, desk, "1")),
                signed(key, "GET", ACCOUNT + "balance?sub_account=" + sibling, null),
                signed(key, "DELETE", ORDERS + "?all=true&sub_account=" + sibling, null),
                signed(key, "GET", ACCOUNT + "deposit-address?asset=DEC", null))) {
            assertThat(refused.code()).as(refused.http().uri().toString()).isEqualTo("MASTER_ACCOUNT_ONLY");
        }
        assertThat(signed(key, "GET", ACCOUNT + "ledger?firm=true", null).json().path("entries"))
                .isEmpty();
        assertThat(signed(key, "GET", ACCOUNT + "info", null).text("sub_account_name"))
                .isEqualTo("Desk");

        final RestClient stranger = rest.as(STRANGER);
        for (final Response refused : List.of(
                stranger.get(ORDERS + "?sub_account=" + desk),
                stranger.get(ACCOUNT + "balance?sub_account=1007"),
                stranger.put(SUBS + "/" + desk, json("{'name':'Mine'}")),
                stranger.put(SUBS + "/" + desk + "/limits", "{}"),
                stranger.put(SUBS + "/" + STRANGER + "/limits", "{}"),
                stranger.post(TRANSFERS, transfer(sibling, STRANGER, "1")))) {
            assertThat(refused.code()).as(refused.http().uri().toString()).isEqualTo("UNKNOWN_SUB_ACCOUNT");
        }
        final long reading = exchange.createApiKey(1007, false, true);
        assertThat(signed(reading, "DELETE", ORDERS + "?all=true&sub_account=" + desk, null)
                        .code())
                .isEqualTo("NOT_PERMITTED");
        final long limited = key(1007);
        exchange.limitSpending(1007, limited, SpendingLimit.parse("USD", "5", "total"));
        assertThat(signed(limited, "POST", TRANSFERS, transfer(1007, desk, "6")).code())
                .isEqualTo("SPENDING_LIMIT");
        assertThat(signed(limited, "POST", TRANSFERS, transfer(1007, desk, "5")).status())
                .isEqualTo(201);
        assertThat(signed(limited, "PUT", SUBS + "/" + desk + "/limits", "{}").code())
                .isEqualTo("SPENDING_LIMIT");
    }

    @Test
    void shouldPredictTheEffectOfTheFirmOnASubAccountsOrder() {
        final RestClient master = rest.as(1008);
        final long desk = subAccount(1008, "Desk");
        final long key = key(desk);
        exchange.setAccountLimits(1008, 3, 0, 0, 4 * ONE);
        master.post(TRANSFERS, transfer(1008, desk, "1000"));
        described(
                "PUT",
                SUBS + "/{id}/limits",
                master.put(SUBS + "/" + desk + "/limits", json("{'max_order_quantity':2}")));
        master.put(SUBS + "/" + desk + "/limits", json("{'max_position':1}"));
        assertThat(master.put(SUBS + "/" + desk + "/limits", json("{'max_position':0}"))
                        .json()
                        .at("/limits/max_order_quantity")
                        .asText())
                .as("a limit that is left out stays")
                .isEqualTo("2");
        master.post(ORDERS, order("ETH/USD", "buy", "3", "10", ""));
        master.post(ORDERS, order("ETH/USD", "sell", "1", "20", ""));

        assertThat(previewed(key, order("ETH/USD", "buy", "3", "10", "")).code())
                .isEqualTo("ACCOUNT_QUANTITY_LIMIT");
        assertThat(previewed(key, order("ETH/USD", "buy", "2", "10", "")).code())
                .isEqualTo("POSITION_LIMIT");
        assertThat(previewed(key, order("ETH/USD", "buy", "1", "20", "")).text("cancel_reason"))
                .isEqualTo("self_trade");
        final String id = previewed(key, order("ETH/USD", "buy", "1", "10", "")).text("order_id");
        assertThat(master.get(ORDERS + "?status=open&sub_account=" + desk)
                        .json()
                        .findValuesAsText("order_id"))
                .containsExactly(id);
        assertThat(master.delete(ORDERS + "/" + id + "?sub_account=" + desk).text("status"))
                .isEqualTo("cancelled");

        exchange.operate(1008, command -> command.setAccount()
                .status(AccountStatus.ACTIVE)
                .maxOpenOrders(2)
                .reason("firm"));
        assertThat(previewed(key, order("ETH/USD", "buy", "1", "10", "")).code())
                .isEqualTo("TOO_MANY_OPEN_ORDERS");

        master.post(ACCOUNT + "kill-switch", "{}");
        assertThat(previewed(key, order("ETH/USD", "buy", "1", "10", "")).code())
                .isEqualTo("ACCOUNT_BLOCKED");
        assertThat(signed(key, "GET", ACCOUNT + "info", null).text("status")).isEqualTo("blocked");
    }

    @Test
    @Slow
    void shouldShowARebateInEveryProtocolAndTheWayToTheNextTier() {
        final RestClient maker = rest.as(1009);
        exchange.operate(
                0,
                command -> command.setFeeTier().feeTier((short) 3).makerRate(0).takerRate(500));
        exchange.operate(
                0,
                command -> command.setVolumeTier().feeTier((short) 3).assetId(2).minVolume(1_000 * ONE));
        exchange.operate(
                0,
                command ->
                        command.setFeeTier().feeTier((short) 9).makerRate(100).takerRate(900));
        exchange.operate(0, command -> command.setMarketFees()
                .feeTier((short) 9)
                .instrumentId(2)
                .makerRate(-25)
                .takerRate(700)
                .enabled(BooleanType.TRUE));
        exchange.operate(1009, command -> command.setAccount()
                .status(AccountStatus.ACTIVE)
                .feeTier((short) 9)
                .reason("rebate"));
        final long key = key(1009);
        final SpotApiClient spot = new SpotApiClient(gateway.restPort(), key);
        try (FixTrader copy = new FixTrader("REBATE", key, null, gateway.fixPort(FixPurpose.DROP_COPY))) {
            copy.awaitLogon();
            final String id =
                    previewed(key, order("BTC/USD", "sell", "1", "100.01", "")).text("order_id");
            final String traded = rest.as(STRANGER)
                    .post(ORDERS, order("BTC/USD", "buy", "1", "100.01", ""))
                    .text("sequence");

            assertThat(maker.get(ORDERS + "/" + id + "?min_sequence=" + traded)
                            .json()
                            .findValuesAsText("fee"))
                    .containsExactly("-0.00250025", "-0.00250025");
            assertThat(copy.await(report -> FixTrader.text(report, 150).equals("F"))
                            .toString())
                    .contains("137=-0.00250025");
        }
        assertThat(maker.get(ACCOUNT + "fills.csv").http().body()).contains(",-0.00250025,USD,maker,");
        assertThat(maker.get(ACCOUNT + "statement.csv").http().body()).contains(",fee,USD,0.00250025,BTC/USD,");
        assertThat(spot.send("GET", "myTrades", "symbol=BTCUSD").json().findValuesAsText("commission"))
                .containsExactly("-0.00250025");
        assertThat(texts(
                        spot.send("GET", "account/commission", "symbol=BTCUSD")
                                .json()
                                .path("standardCommission"),
                        "maker",
                        "taker"))
                .isEqualTo("-0.00002500 0.00070000");

        final JsonNode fees =
                described("GET", ACCOUNT + "fees", maker.get(ACCOUNT + "fees")).json();
        assertThat(fees.path("by_symbol"))
                .map(market -> texts(market, "symbol", "maker_rate", "taker_rate"))
                .contains("DEC/USD 0.0001 0.0009", "BTC/USD -0.000025 0.0007");
        assertThat(texts(fees.path("volume"), "asset", "amount", "tier_tomorrow", "next_tier", "missing"))
                .isEqualTo("USD 100.01 null 3 899.99");
        assertThat(described("GET", "/api/v1/market/fees", rest.get("/api/v1/market/fees"))
                        .json()
                        .path("tiers"))
                .map(tier -> texts(tier, "tier", "min_volume", "taker_rate"))
                .containsExactly("0 null 0.002", "3 1000 0.0005");
    }

    @Test
    void shouldInformAMakerOfMakerProtectionAndTransfers() throws Exception {
        final RestClient maker = rest.as(1010);
        final long key = key(1010);
        final String quote = order("BTC/USD", "buy", "1", "50", ",'post_only':true");
        final String protection = ACCOUNT + "maker-protection";
        try (WsClient socket = WsClient.connect(gateway.webSocketPort());
                BinaryTrader binary = new BinaryTrader(
                        new BinaryClientContext().testAccount(1010).eventsAfter(0), gateway.binaryPort())) {
            await().until(() -> binary.heard.contains("start SNAPSHOT"));
            socket.send(json("{'type':'subscribe','channel':'account','account':1010}"))
                    .next("subscribed");
            socket.send(json(
                    "{'type':'set_maker_protection','account':1010,'symbol':'BTC/USD','quantity':0.5,'window_ms':9}"));
            assertThat(socket.next("response").at("/result/window_ms").asInt()).isEqualTo(9);
            final String id = maker.post(ORDERS, quote).text("order_id");
            rest.as(STRANGER).post(ORDERS, order("BTC/USD", "sell", "0.5", "50", ""));
            socket.next(message -> message.at("/maker_protection/frozen").asBoolean());
            assertThat(socket.next().at("/order/cancel_reason").asText()).isEqualTo("maker_protection");
            assertThat(texts(
                            described("GET", protection, maker.get(protection))
                                    .json()
                                    .at("/protections/0"),
                            "quantity",
                            "frozen",
                            "frozen_until"))
                    .isEqualTo("0.5 true null");
            assertThat(previewed(key, quote).code()).isEqualTo("MAKER_PROTECTION");

            final CommandEncoder command = new CommandEncoder();
            BinaryTrader.stamp(command.setMakerProtection()
                    .instrumentId(2)
                    .quantity(ONE)
                    .windowNs(1_000_000)
                    .header());
            assertThat(binary.call(new UnsafeBuffer(command.buffer(), 0, command.length()))
                            .reason())
                    .isEqualTo(RejectReason.NONE);
            assertThat(previewed(key, quote).text("status")).isEqualTo("new");
            maker.delete(ORDERS + "?all=true");
            assertThat(maker.put(protection, json("{'symbol':'BTC/USD','quantity':1}"))
                            .code())
                    .isEqualTo("MISSING_FIELD");
            described("PUT", protection, maker.put(protection, json("{'symbol':'BTC/USD','quantity':0}")));
            assertThat(maker.get(protection).json().path("protections")).isEmpty();

            final String moved = maker.post(TRANSFERS, transfer(1010, subAccount(1010, "Desk"), "2"))
                    .text("transfer_id");
            assertThat(texts(
                            socket.next(message -> message.has("transfer")).path("transfer"),
                            "transfer_id",
                            "asset",
                            "amount"))
                    .isEqualTo(moved + " USD -2");
            await().untilAsserted(() -> assertThat(binary.heard)
                    .containsSubsequence(
                            "protection 50000000",
                            "protection 50000000 frozen",
                            "order " + id + " CANCELLED MAKER_PROTECTION",
                            "protection 100000000",
                            "protection 0",
                            "transfer " + moved + " -200000000"));
        }
    }

    @Test
    void shouldReportAFirmsMissedAndLiveFills(@TempDir final Path folder) {
        final RestClient master = rest.as(1011);
        final long key = key(1011);
        final long old = subAccount(1011, "Old");
        final List<Message> reports = new ArrayList<>();
        final long later;
        try (BackOffice office = BackOffice.ofFirm(folder, gateway.fixPort(FixPurpose.DROP_COPY), key)) {
            office.awaitLogon();
            master.post(TRANSFERS, transfer(1011, old, "30"));
            office.await(report -> BackOffice.text(report, 25205).equals("6"));
            later = subAccount(1011, "Later");
            master.post(TRANSFERS, transfer(old, later, "20"));
            signed(key(later), "POST", ORDERS, order("ETH/USD", "buy", "1", "5", ""));
            office.await(report -> BackOffice.text(report, 150).equals("0"));
            reports.addAll(office.received);
        }
        final long away = subAccount(1011, "Away");
        master.post(TRANSFERS, transfer(later, away, "10"));
        final String last =
                master.delete(ORDERS + "?all=true&sub_account=" + later).text("sequence");
        new RestClient(other.restPort()).as(1011).get(SUBS + "?min_sequence=" + last);
        try (BackOffice office = BackOffice.ofFirm(folder, other.fixPort(FixPurpose.DROP_COPY), key)) {
            office.await(report -> BackOffice.text(report, 150).equals("4"));
            reports.addAll(office.received);
        }
        assertThat(reports)
                .map(report -> BackOffice.text(report, 1) + " " + BackOffice.text(report, 25205)
                        + BackOffice.text(report, 150))
                .containsExactly(
                        "1011 5",
                        old + " 6",
                        old + " 5",
                        later + " 6",
                        later + " 0",
                        later + " 5",
                        away + " 6",
                        later + " 4");
    }

    @Test
    void shouldKeepAnotherKeysOrderIfItsReplacementExceedsTheSpendingLimit() {
        final RestClient owner = rest.as(1012);
        final String id =
                owner.post(ORDERS, order("ETH/USD", "buy", "2", "4", "")).text("order_id");
        final long key = key(1012);
        exchange.limitSpending(1012, key, SpendingLimit.parse("USD", "10", "total"));
        final String own = signed(key, "POST", ORDERS, order("ETH/USD", "buy", "2", "4", ""))
                .text("order_id");
        final SpotApiClient spot = new SpotApiClient(gateway.restPort(), key);
        final String replace = "symbol=ETHUSD&side=BUY&type=LIMIT&timeInForce=GTC&quantity=2&price=3"
                + "&cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=";

        assertThat(SpotApiClient.code(spot.send("POST", "order/cancelReplace", replace + id)))
                .isEqualTo(-2010);
        assertThat(owner.get(ORDERS + "/" + id).text("status")).isEqualTo("new");
        assertThat(spot.send("POST", "order/cancelReplace", replace + own).status())
                .isEqualTo(200);
    }

    @Test
    void shouldExportTheFillsAndDepositsOfAWholeFirm() {
        final long firm = newAccount(7201);
        final long key = key(firm);
        final long desk = fundedDesk(key, firm);
        exchange.operate(desk, command -> command.deposit()
                .assetId(2)
                .amount(ONE)
                .depositId()
                .w0(desk)
                .w1(7201));
        for (final long buyer : List.of(key(desk), key)) {
            rest.as(STRANGER).post(ORDERS, order("ETH/USD", "sell", "1", "15", ""));
            assertThat(signed(buyer, "POST", ORDERS, order("ETH/USD", "buy", "1", "15", ""))
                            .text("status"))
                    .isEqualTo("filled");
        }

        assertThat(described("GET", ACCOUNT + "fills", signed(key, "GET", ACCOUNT + "fills?firm=true", null))
                        .json()
                        .path("fills")
                        .findValuesAsText("account"))
                .containsExactly("" + firm, "" + desk);
        assertThat(lastColumn(key, "fills.csv?firm=true&side=buy&symbol=ETH-USD"))
                .containsExactly("account", "" + desk, "" + firm);
        assertThat(lastColumn(key, "fills.csv?firm=true&side=sell")).containsExactly("account");
        assertThat(lastColumn(key, "fills.csv?firm=true&symbol=BTC-USD")).containsExactly("account");
        assertThat(lastColumn(key, "fills.csv")).startsWith("order_id").hasSize(2);
        assertThat(column(key, "deposits.csv?firm=true", 5)).containsExactly("account", "" + firm, "" + desk);
        assertThat(column(key, "withdrawals.csv?firm=true", 13)).containsExactly("account");
        assertThat(lastColumn(key(desk), "fills.csv?firm=true")).containsExactly("account", "" + desk);
    }

    @Test
    @Slow
    void shouldCancelAFirmsOrdersInEveryProtocol() throws Exception {
        final long firm = 1005;
        final long key = key(firm);
        final long deskKey = key(fundedDesk(key, firm));
        final String bid = order("ETH/USD", "buy", "1", "2", "");

        signed(deskKey, "POST", ORDERS, bid);
        assertThat(rest.as(firm).delete(ORDERS + "?symbol=ETH-USD").text("cancelled_orders"))
                .isEqualTo("0");
        assertThat(rest.as(firm).delete(ORDERS + "?symbol=ETH-USD&firm=true").text("cancelled_orders"))
                .isEqualTo("1");

        signed(deskKey, "POST", ORDERS, bid);
        try (WsClient socket = WsClient.connect(gateway.webSocketPort())) {
            socket.send(json("{'type':'cancel_all','account':" + firm + ",'symbol':'ETH/USD','firm':true}"));
            assertThat(socket.next("response").at("/result/cancelled_orders").asInt())
                    .isOne();
        }

        signed(deskKey, "POST", ORDERS, bid);
        try (FixTrader fix = new FixTrader("FIRM", key, null, gateway.fixPort(FixPurpose.ORDERS))) {
            fix.awaitLogon();
            fix.send("q", "11=all|530=1|55=ETHUSD|25210=Y");
            assertThat(FixTrader.text(fix.await(report -> report.isSetField(533)), 533))
                    .isEqualTo("1");
        }

        final String id = signed(deskKey, "POST", ORDERS, bid).text("order_id");
        try (BinaryTrader binary =
                new BinaryTrader(new BinaryClientContext().testAccount(firm), gateway.binaryPort())) {
            final CommandEncoder command = new CommandEncoder();
            BinaryTrader.stamp(command.firmMassCancel().instrumentId(3).header());
            binary.call(new UnsafeBuffer(command.buffer(), 0, command.length()));
            assertThat(signed(deskKey, "DELETE", ORDERS + "/" + id, null).code())
                    .isEqualTo("ORDER_CLOSED");
        }
    }

    @Test
    void shouldLetAMasterProtectAndStopOneSubAccount() {
        final long firm = newAccount(7202);
        final long key = key(firm);
        final long desk = fundedDesk(key, firm);
        final String ofDesk = "?sub_account=" + desk;
        final String timer = "{'timeout_ms':86400000}";
        final long limited = key(firm);
        exchange.limitSpending(firm, limited, SpendingLimit.parse("USD", "5", "total"));
        signed(key(desk), "POST", ORDERS, order("ETH/USD", "buy", "1", "2", ""));

        signed(key, "POST", ACCOUNT + "cancel-all-after?firm=true", timer);
        assertThat(described("GET", ACCOUNT + "risk", signed(key, "GET", ACCOUNT + "risk", null))
                        .json()
                        .at("/dead_man_timer/firm")
                        .asBoolean())
                .isTrue();
        assertThat(signed(limited, "POST", ACCOUNT + "cancel-all-after" + ofDesk, timer)
                        .code())
                .isEqualTo("SPENDING_LIMIT");
        signed(key, "PUT", ACCOUNT + "maker-protection" + ofDesk, "{'symbol':'ETH/USD','quantity':1,'window_ms':9}");
        assertThat(signed(key, "GET", ACCOUNT + "maker-protection" + ofDesk, null)
                        .json()
                        .path("protections"))
                .hasSize(1);

        assertThat(rest.as(STRANGER)
                        .post(ACCOUNT + "kill-switch" + ofDesk, "{}")
                        .code())
                .isEqualTo("UNKNOWN_SUB_ACCOUNT");
        assertThat(texts(
                        signed(key, "POST", ACCOUNT + "kill-switch" + ofDesk, "{}")
                                .json(),
                        "account",
                        "status",
                        "open_orders"))
                .isEqualTo(desk + " blocked 0");
        assertThat(signed(key, "GET", ACCOUNT + "info", null).text("status")).isEqualTo("active");
        for (final String transfer : List.of(transfer(firm, desk, "1"), transfer(desk, firm, "1"))) {
            assertThat(texts(signed(key, "POST", TRANSFERS, transfer).json().path("error"), "code", "message"))
                    .startsWith("ACCOUNT_BLOCKED account " + desk + " is blocked");
        }
    }

    private long newAccount(final long account) {
        exchange.operate(account, CommandEncoder::createAccount);
        exchange.operate(account, command -> command.deposit()
                .assetId(2)
                .amount(1_000 * ONE)
                .depositId()
                .w0(account)
                .w1(account));
        return account;
    }

    private long fundedDesk(final long key, final long master) {
        final long desk =
                Long.parseLong(signed(key, "POST", SUBS, "{'name':'Desk'}").text("account"));
        described("POST", TRANSFERS, signed(key, "POST", TRANSFERS, transfer(master, desk, "100")));
        return desk;
    }

    private List<String> column(final long key, final String file, final int index) {
        return signed(key, "GET", ACCOUNT + file, null)
                .http()
                .body()
                .lines()
                .map(line -> line.split(",")[index])
                .toList();
    }

    private List<String> lastColumn(final long key, final String file) {
        return signed(key, "GET", ACCOUNT + file, null)
                .http()
                .body()
                .lines()
                .map(line -> line.substring(line.lastIndexOf(',') + 1))
                .toList();
    }

    /** Places an order and checks that the result matches its preview. */
    private Response previewed(final long key, final String order) {
        // Make a round trip through the cluster, so that the gateway has seen all earlier events.
        final String now = rest.as(STRANGER)
                .post(ACCOUNT + "cancel-all-after", json("{'timeout_ms':86400000}"))
                .text("sequence");
        rest.get("/api/v1/market/fees?min_sequence=" + now);
        final Response trial = signed(key, "POST", ORDERS + "/test", order);
        final Response placed = signed(key, "POST", ORDERS, order);
        assertThat(trial.code() + texts(trial.json(), "status", "fee"))
                .isEqualTo(placed.code() + texts(placed.json(), "status", "fee"));
        return placed;
    }

    private long subAccount(final long master, final String name) {
        return Long.parseLong(described("POST", SUBS, rest.as(master).post(SUBS, json("{'name':'" + name + "'}")))
                .text("account"));
    }

    private long key(final long account) {
        return exchange.createApiKey(account, true, true);
    }

    private Response signed(final long key, final String method, final String path, final String body) {
        return rest.signed(
                key,
                method,
                path,
                body == null ? null : json(body),
                UUID.randomUUID().toString());
    }

    private static Response described(final String method, final String path, final Response response) {
        assertThat(response.status()).as(response.json().toString()).isLessThan(300);
        assertThat(API.differences(method, path, response.status(), response.json()))
                .isEmpty();
        return response;
    }

    private static String transfer(final long from, final long to, final String amount) {
        return json("{'from_account':" + from + ",'to_account':'" + to + "','asset':'usd','amount':" + amount + "}");
    }

    private static String order(
            final String symbol, final String side, final String quantity, final String price, final String more) {
        return json("{'symbol':'%s','side':'%s','type':'limit','quantity':%s,'price':%s%s}"
                .formatted(symbol, side, quantity, price, more));
    }

    private static String texts(final JsonNode json, final String... fields) {
        return Stream.of(fields).map(field -> json.path(field).asText()).collect(Collectors.joining(" "));
    }

    private static String json(final String text) {
        return text.replace('\'', '"');
    }
}
