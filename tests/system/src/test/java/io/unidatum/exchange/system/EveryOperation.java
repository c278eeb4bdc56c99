package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.exchange.SoftwarePasskey;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import io.unidatum.exchange.protocol.Decimal8;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/** Calls every operation in docs/openapi.yaml on a running exchange, and validates the requests and responses. */
final class EveryOperation {
    private static final String PAYEE = "DEC4dc74d361ff245706ca27106e0e28e8ef3da2dbd";
    private static final ObjectMapper JSON = new ObjectMapper();
    /** No other test trades for this account. */
    private static final long ACCOUNT = 1005;

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String ORDER = "{'symbol':'DEC/USD','side':'buy','type':'limit','quantity':2,'price':'31',"
            + "'client_order_id':'described'}";

    private final RunningExchange exchange;
    private final ApiDescription description = new ApiDescription();
    private final Set<String> missing = description.operations();
    /** The logged-in user's account, or null. */
    private String session;

    private String cookie;

    EveryOperation(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    /** Calls the operations, and returns any documented ones that were missed. */
    Set<String> ask(final String tradeId) throws IOException, InterruptedException {
        askMarkets();
        askOrders();
        askAccount();
        askFunds(tradeId);
        askFirm();
        askWebhooks();
        askPeople();
        return new TreeSet<>(missing);
    }

    private void askMarkets() throws IOException, InterruptedException {
        ask("GET", "/health", "", null);
        ask("GET", "/api/v1/time", "", null);
        ask("GET", "/api/v1/ping", "", null);
        ask("GET", "/api/v1/status", "", null);
        ask("GET", "/api/v1/candles", "?symbol=DEC-USD&interval=1m", null);
        for (final String what : new String[] {"assets", "symbols", "tickers", "best-prices", "fees"}) {
            ask("GET", "/api/v1/market/" + what, "", null);
        }
        for (final String what : new String[] {"orderbook", "trades", "ticker", "average-price", "auction"}) {
            ask("GET", "/api/v1/market/{symbol}/" + what, "", null, "DEC-USD");
        }
        ask("GET", "/api/v1/market/{symbol}/ticker", "", null, "DOGE-USD");
    }

    private void askOrders() throws IOException, InterruptedException {
        final String orders = "/api/v1/orders";
        ask("POST", orders + "/test", "", ORDER);
        final String id = ask("POST", orders, "", ORDER).path("order_id").asText();
        ask("GET", orders, "?status=open", null);
        ask("GET", orders + "/{id}", "", null, id);
        ask("PUT", orders, "?client_order_id=described", "{'quantity':3}");
        ask("PUT", orders + "/{id}", "", "{'price':30.5}", id);
        ask("DELETE", orders + "/{id}", "", null, id);
        ask("DELETE", orders + "/{id}", "", null, id);
        ask("POST", orders, "", "{'symbol':'DEC/USD','side':'buy','type':'stop','quantity':1,'stop_price':500}");
        ask("POST", orders + "/oco", "", "{'symbol':'DEC/USD','side':'sell','quantity':1,'price':900,'stop_price':20}");
        ask(
                "POST",
                orders + "/batch",
                "",
                "{'orders':[" + ORDER + ",{'op':'cancel','client_order_id':'described'},"
                        + "{'op':'cancel','order_id':'99999999'}]}");
        ask("DELETE", orders, "?symbol=DEC-USD", null);
        final String quotes = "/api/v1/quotes/{symbol}";
        ask("PUT", quotes, "", "{'bids':[[20,1]],'asks':[['800','1']],'post_only':true}", "DEC-USD");
        ask("PUT", quotes, "", "{'bids':[[20,1]],'asks':[['800','1']],'skip_crossing':true}", "DEC-USD");
        ask("GET", quotes, "", null, "DEC-USD");
        ask("DELETE", quotes, "", null, "DEC-USD");
    }

    private void askAccount() throws IOException, InterruptedException {
        final String account = "/api/v1/account/";
        for (final String what : new String[] {
            "balance", "positions", "info", "risk", "limits", "spending-limits", "fills", "ledger", "deposits", "fees"
        }) {
            ask("GET", account + what, "", null);
        }
        for (final String what : new String[] {"statement", "balances", "fills", "deposits", "withdrawals"}) {
            final HttpResponse<String> file = send(ACCOUNT, "GET", account + what + ".csv", null);
            assertThat(file.statusCode()).as(what).isEqualTo(200);
            assertThat(file.headers().firstValue("Content-Type").orElse("")).startsWith("text/csv");
            missing.remove("GET " + account + what + ".csv");
        }
        ask("GET", account + "statement", "?from=2026-01-01&through=2126-12-31&firm=true", null);
        ask("POST", account + "cancel-all-after", "", "{'timeout_ms':60000}");
        ask("GET", account + "risk", "", null);
        ask("POST", account + "cancel-all-after", "", "{'timeout_ms':0}");
        ask(1099, "POST", account + "kill-switch", "", "{'reason':'described'}");
        ask(1099, "GET", account + "info", "", null);
    }

    private void askFunds(final String tradeId) throws IOException, InterruptedException {
        final String withdrawals = "/api/v1/account/withdrawals";
        ask("GET", "/api/v1/account/withdrawal-limit", "?asset=DEC", null);
        ask("GET", "/api/v1/account/deposit-instructions", "?asset=USD", null);
        final String address = ask("GET", "/api/v1/account/deposit-address", "?asset=DEC", null)
                .path("address")
                .asText();
        exchange.decoin().pay(address, Decimal8.ONE);
        final String id = ask(
                        "POST",
                        withdrawals,
                        "",
                        "{'asset':'DEC','amount':'25','address':'" + PAYEE + "','max_fee':'0.01'}")
                .path("withdrawal_id")
                .asText();
        await("the deposit")
                .atMost(SOON)
                .until(() -> exchange.trader(ACCOUNT)
                                .get("/api/v1/account/deposits")
                                .body()
                                .path("deposits")
                                .size()
                        > 0);
        ask("GET", "/api/v1/account/deposits", "", null);
        ask("GET", withdrawals, "", null);
        ask("GET", withdrawals + "/{id}", "", null, id);
        final ClerkWithdrawal unwanted = ClerkWithdrawal.released(exchange, ACCOUNT);
        ask("DELETE", withdrawals + "/{id}", "", null, unwanted.id());
        unwanted.refund();
        ask("DELETE", withdrawals + "/{id}", "", null, unwanted.id());
        ask(1001, "GET", "/api/v1/settlement/trades/{trade_id}", "", null, tradeId);
        await("a statement")
                .atMost(SOON)
                .until(() -> exchange.trader(ACCOUNT).get("/api/v1/proof").status() == 200);
        ask("GET", "/api/v1/proof", "", null);
        ask("GET", "/api/v1/proof", "?number=1", null);
        ask("GET", "/api/v1/account/proof", "", null);
    }

    private void askFirm() throws IOException, InterruptedException {
        final String account = "/api/v1/account/";
        final String id = ask("POST", account + "sub-accounts", "", "{'name':'described'}")
                .path("account")
                .asText();
        ask("PUT", account + "sub-accounts/{id}", "", "{'name':'renamed'}", id);
        ask("PUT", account + "sub-accounts/{id}/limits", "", "{'symbol':'DEC/USD','max_position':5}", id);
        ask(
                "POST",
                account + "transfers",
                "",
                "{'from_account':'" + ACCOUNT + "','to_account':'" + id + "','asset':'USD','amount':1}");
        ask("GET", account + "sub-accounts", "", null);
        ask("GET", account + "transfers", "", null);
        ask("GET", account + "ledger", "?firm=true", null);
        ask("GET", account + "info", "?sub_account=" + id, null);
        ask("PUT", account + "maker-protection", "", "{'symbol':'DEC/USD','quantity':1000,'window_ms':100}");
        ask("GET", account + "maker-protection", "", null);
    }

    /** Calls the webhook operations. No webhook sender is running, so nothing is delivered to the URL. */
    private void askWebhooks() throws IOException, InterruptedException {
        final String webhooks = "/api/v1/account/webhooks";
        final String id = ask("POST", webhooks, "", "{'url':'https://hooks.example.test','events':['fill']}")
                .path("webhook_id")
                .asText();
        for (final String action : new String[] {"test", "pause", "resume"}) {
            ask("POST", webhooks + "/{id}/" + action, "", null, id);
        }
        ask("POST", webhooks + "/{id}/replay", "", "{'from_sequence':0}", id);
        ask("GET", webhooks, "", null);
        ask("DELETE", webhooks + "/{id}", "", null, id);
    }

    /** Signs up and creates an API key, as a browser would. */
    private void askPeople() throws IOException, InterruptedException {
        final String people = "/api/v1/people";
        final String secret = "'password':'a long and quiet sentence'";
        final String email = "'email':'every.operation@example.org'";
        ask("GET", people, "", null);
        final String message =
                ask("POST", people, "", "{" + email + "}").path("message").asText();
        final String token = message.replaceFirst("(?s).*#choose-password=(\\S+).*", "$1");
        session = ask("PUT", people + "/password", "", "{'token':'" + token + "'," + secret + "}")
                .path("account")
                .asText();
        ask("PUT", people + "/session", "", "{}");
        ask("GET", people + "/session", "", null);
        ask("POST", people + "/session/signature", "", "{'connection_id':'" + "0a".repeat(16) + "'}");
        ask("GET", people + "/profile", "", null);
        final String key = ask("POST", people + "/keys", "", "{'label':'bot','trade':true,'days':'30'}")
                .path("api_key")
                .asText();
        ask("DELETE", people + "/keys/{id}", "", null, key);
        ask("POST", people + "/second-factor", "", null);
        ask("PUT", people + "/second-factor", "", "{}");
        final String stop = askAddressBook(people);
        askPasskeys(people, message.replaceFirst("(?s).*?(http\\S+)/#.*", "$1"));
        ask("POST", people + "/email", "", "{'email':'every.other@example.org'}");
        ask("GET", people + "/close", "", null);
        ask("POST", people + "/close", "", "{}");
        ask("DELETE", people + "/session", "", null);
        session = null;
        ask("POST", people + "/session", "", "{" + email + "," + secret + "}");
        ask("POST", people + "/stop", "", "{'token':'" + stop + "'}");
    }

    /** Calls the address book operations, and returns the token with which the user can undo the last change. */
    private String askAddressBook(final String people) throws IOException, InterruptedException {
        final String book = people + "/addresses";
        ask("PUT", book, "", "{'on':true}");
        ask("POST", book, "", "{'label':'cold','asset':'DEC','address':'" + PAYEE + "'}");
        final String id = ask("GET", book, "", null).at("/addresses/0/id").asText();
        ask("DELETE", book + "/{id}", "", null, id);
        return ask("PUT", book, "", "{'on':false}").path("message").asText().replaceFirst("(?s).*#stop=(\\S+).*", "$1");
    }

    private void askPasskeys(final String people, final String origin) throws IOException, InterruptedException {
        final String passkeys = people + "/passkeys";
        ask("POST", passkeys + "/request", "", null);
        final String made = SoftwarePasskey.make(ask("POST", passkeys + "/creation", "", null), origin);
        final JsonNode added = ask("POST", passkeys, "", "{'label':'phone','credential':" + made + "}");
        final String id =
                ask("GET", people + "/profile", "", null).at("/passkeys/0/id").asText();
        final String first = added.at("/recovery_codes/0").asText();
        final String code = ask("POST", people + "/recovery-codes", "", "{'code':'" + first + "'}")
                .at("/recovery_codes/0")
                .asText();
        ask("POST", passkeys + "/end", "", "{'id':'" + id + "','code':'" + code + "'}");
    }

    private JsonNode ask(
            final String method, final String path, final String query, final String body, final String... names)
            throws IOException, InterruptedException {
        return ask(ACCOUNT, method, path, query, body, names);
    }

    private JsonNode ask(
            final long account,
            final String method,
            final String path,
            final String query,
            final String body,
            final String... names)
            throws IOException, InterruptedException {
        final String request = body == null ? null : body.replace('\'', '"');
        if (request != null) {
            assertThat(description.differencesOfRequest(method, path, JSON.readTree(request)))
                    .as(method + " " + path + " " + request)
                    .isEmpty();
        }
        final String named = names.length == 0 ? path : path.replaceFirst("\\{\\w+}", names[0]);
        final HttpResponse<String> response = send(account, method, named + query, request);
        final JsonNode json = JSON.readTree(response.body());
        assertThat(description.differences(method, path, response.statusCode(), json))
                .as(method + " " + path + " " + response.statusCode() + " " + json)
                .isEmpty();
        if (response.statusCode() < 300) {
            missing.remove(method + " " + path);
        }
        return json;
    }

    private HttpResponse<String> send(final long account, final String method, final String path, final String body)
            throws IOException, InterruptedException {
        RestRequest request =
                RestRequest.of(method, path, body == null ? "" : body).as(account);
        if (session != null) {
            request = request.with("X-Session-Account", session).with("Cookie", cookie);
        }
        final int port = exchange.ports().rest(0);
        final HttpResponse<String> response =
                new RestDriver(exchange.http(), exchange.host(), port, SOON).callRaw(request);
        response.headers().firstValue("Set-Cookie").ifPresent(set -> cookie = set.replaceFirst(";.*", ""));
        return response;
    }
}
