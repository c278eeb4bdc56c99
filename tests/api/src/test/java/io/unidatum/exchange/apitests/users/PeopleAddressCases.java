package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.StandInAdapter;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests the withdrawal address book. */
abstract class PeopleAddressCases extends PeopleExchange {
    private static final String BOOK = "/api/v1/people/addresses";

    @Test
    void shouldKeepAnAddressBookAndUndoUnauthorisedChanges() {
        final Person hal = signUp("hal@example.com");
        final String book = "/api/v1/people/addresses";
        assertThat(hal.here().put(book, "{\"on\":true}").status()).isEqualTo(200);
        final Instant before = Instant.now();
        final RestClient.Response added = hal.here()
                .post(book, "{\"label\":\"<i>cold</i>\",\"asset\":\" dec \",\"address\":\"" + ADDRESS + "\"}");
        assertThat(added.text("message")).contains(ADDRESS, "in 2 hours");
        assertThat(hal.here()
                        .post(book, "{\"label\":\"x\",\"asset\":\"DEC\",\"address\":\"" + ADDRESS + "\"}")
                        .code())
                .isEqualTo("ADDRESS_KNOWN");
        final JsonNode known = hal.here().get(book).json();
        assertThat(known.path("on").asBoolean()).isTrue();
        assertThat(known.at("/addresses/0/asset").asText()).isEqualTo("DEC");
        assertThat(Instant.parse(known.at("/addresses/0/good_from").asText()))
                .isAfter(before.plus(Duration.ofHours(2)).minusSeconds(1));

        // Disabling the allowlist has the same waiting period as adding an address.
        final String off = hal.here().put(book, "{\"on\":false}").text("message");
        assertThat(hal.here().get(book).json().path("on").asBoolean()).isTrue();
        assertThat(stop(off).status()).isEqualTo(200);
        await().until(() -> hal.here().get("/api/v1/account/info").status() == 401);
        assertThat(stop(off).code()).isEqualTo("LINK_EXPIRED");
        final RestClient.Response again = choosePassword("hal@example.com", PASSWORD);
        final Person back =
                new Person(again.text("account"), again.header("Set-Cookie").replaceAll(";.*", ""));
        await().until(() -> back.here().get(book).status() == 200);
        assertThat(back.here().get(book).json().path("ends_at").isNull()).isTrue();
    }

    @Test
    void shouldRefuseAnEntryThatCannotBePaid() {
        final RestClient session = signUp("careless.book@example.com").here();

        assertThat(add(session, "DEC", ADDRESS.substring(0, 41), "").code()).isEqualTo("INVALID_ADDRESS");
        assertThat(add(session, "DEC", StandInAdapter.OWN_ADDRESS, "").code()).isEqualTo("INVALID_ADDRESS");
        assertThat(add(session, "USD", "hello", "Zoe").code()).isEqualTo("INVALID_ADDRESS");
        assertThat(add(session, "USD", "12345678", "Zoe").code()).isEqualTo("INVALID_BANK_CODE");
        assertThat(add(session, "XYZ", ADDRESS, "").code()).isEqualTo("UNKNOWN_ASSET");
        assertThat(add(new RestClient(PORT), "DEC", StandInAdapter.OWN_ADDRESS, "")
                        .status())
                .isEqualTo(401);
        assertThat(session.get(BOOK).json().path("addresses")).isEmpty();
    }

    @Test
    void shouldCompareTheCodeOfTheBank() throws SQLException {
        final Person ann = signUp("sort.code@example.com");
        add(ann.here(), "USD", "12345678", "Ann Lee, sort code 20-00-00");
        add(ann.here(), "USD", "DE89370400440532013000", "Ann Lee");
        add(ann.here(), "BTC", "ByCustodian1", "");
        assertThat(obstacle(ann, "USD", "12345678", "Ann Lee, sort code 11-11-11"))
                .isNull();
        ann.here().put(BOOK, "{\"on\":true}");

        assertThat(obstacle(ann, "USD", "12345678", "A. Lee Sort Code: 200000")).isNull();
        assertThat(obstacle(ann, "USD", "DE89370400440532013000", "Ann, BIC COBADEFF"))
                .isNull();
        assertThat(obstacle(ann, "BTC", "ByCustodian1", "Ann Lee")).isNull();
        assertThat(obstacle(ann, "USD", "87654321", "Ann Lee, sort code 20-00-00"))
                .contains("address is not in");
        for (final String other : List.of(
                "",
                "Ann Lee, sort code 11-11-11",
                "Ann Lee, bank code 200000",
                "Ann Lee, BIC BARCGB22, sort code 20-00-00")) {
            assertThat(obstacle(ann, "USD", "12345678", other)).as(other).contains("code is not the one");
        }
    }

    @Test
    void shouldAskForTheCodeOfAnEntryThatWasSavedWithoutOne() throws SQLException {
        final Person ann = signUp("no.code@example.com");
        ann.here().put(BOOK, "{\"on\":true}");
        add(ann.here(), "USD", "23456789", "Ann Lee, BIC BARCGB22");
        assertThat(ann.here().get(BOOK).json().at("/addresses/0").has("problem"))
                .isFalse();
        execute("UPDATE people.withdrawal_address SET beneficiary = 'Ann Lee' WHERE address = '23456789'");

        final JsonNode problem = ann.here().get(BOOK).json().at("/addresses/0/problem");

        assertThat(problem.path("code").asText()).isEqualTo("INVALID_BANK_CODE");
        assertThat(problem.path("message").asText()).contains("add it again");
        for (final String named : List.of("Ann Lee, BIC BARCGB22", "Ann Lee at Another Bank")) {
            assertThat(obstacle(ann, "USD", "23456789", named)).contains("again, with its bank's code");
        }
    }

    /** Returns why the address book forbids a withdrawal after the waiting period, or null. */
    private static String obstacle(
            final Person owner, final String asset, final String address, final String beneficiary)
            throws SQLException {
        try (Connection connection = database.getConnection()) {
            return Sql.find(
                    connection,
                    "SELECT people.withdrawal_obstacle(?, ?, ?, now() + interval '3 hours', nullif(?, ''))",
                    row -> row.getString(1),
                    Long.parseLong(owner.account()),
                    asset,
                    address,
                    beneficiary);
        }
    }

    private static RestClient.Response add(
            final RestClient session, final String asset, final String address, final String beneficiary) {
        return session.post(
                BOOK,
                RestClient.JSON
                        .createObjectNode()
                        .put("label", "x")
                        .put("asset", asset)
                        .put("address", address)
                        .put("beneficiary", beneficiary)
                        .toString());
    }

    @Test
    void shouldKnowAnAddressOfTheBookHoweverItIsWritten() throws SQLException {
        final Person kim = signUp("kim.book@example.com");
        final String ether = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
        final String bech32 = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
        final String older = "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2";
        kim.here().put("/api/v1/people/addresses", "{\"on\":true}");
        for (final String address : List.of(ether.toLowerCase(Locale.ROOT), bech32.toUpperCase(Locale.ROOT), older)) {
            kim.here()
                    .post(
                            "/api/v1/people/addresses",
                            "{\"label\":\"x\",\"asset\":\"BTC\",\"address\":\"" + address + "\"}");
        }
        final String obstacles =
                "SELECT count(people.withdrawal_obstacle(%s, 'BTC', '%s', now() + interval '3 hours'))";

        for (final String known : List.of(ether, ether + "on42161", bech32, older)) {
            assertThat(number(obstacles.formatted(kim.account(), known)))
                    .as(known)
                    .isZero();
        }
        for (final String other : List.of(ether.replace("5a", "6a"), ether + "0", older.toLowerCase(Locale.ROOT))) {
            assertThat(number(obstacles.formatted(kim.account(), other)))
                    .as(other)
                    .isOne();
        }
    }
}
