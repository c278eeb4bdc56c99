package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests the withdrawal address book. */
abstract class PeopleAddressCases extends PeopleExchange {
    @Test
    void shouldKeepAnAddressBookAndUndoUnauthorisedChanges() {
        final Person hal = signUp("hal@example.com");
        final String book = "/api/v1/people/addresses";
        assertThat(hal.here().put(book, "{\"on\":true}").status()).isEqualTo(200);
        final Instant before = Instant.now();
        final RestClient.Response added =
                hal.here().post(book, "{\"label\":\"<i>cold</i>\",\"asset\":\" dec \",\"address\":\"DEC0a\"}");
        assertThat(added.text("message")).contains("DEC0a", "in 2 hours");
        assertThat(hal.here()
                        .post(book, "{\"label\":\"x\",\"asset\":\"DEC\",\"address\":\"DEC0a\"}")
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
        final RestClient.Response again = logIn("hal@example.com", PASSWORD);
        final Person back =
                new Person(again.text("account"), again.header("Set-Cookie").replaceAll(";.*", ""));
        await().until(() -> back.here().get(book).status() == 200);
        assertThat(back.here().get(book).json().path("ends_at").isNull()).isTrue();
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
                            "{\"label\":\"x\",\"asset\":\"X\",\"address\":\"" + address + "\"}");
        }
        final String obstacles = "SELECT count(people.withdrawal_obstacle(%s, 'X', '%s', now() + interval '3 hours'))";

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
