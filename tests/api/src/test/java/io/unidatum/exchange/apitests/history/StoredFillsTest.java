package io.unidatum.exchange.apitests.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows fills through the ledger into pages and a file. {@link HistoryOverRestTest} has the other cases. */
@Slow
class StoredFillsTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(40);

    private static final String FILLS = "/api/v1/account/fills";

    @Test
    void shouldPageAndExportAnAccountsFills() {
        final Books books = SANDBOX.books();
        final RestClient buyer = SANDBOX.rest(SANDBOX.gateway(books::configure)).as(SANDBOX.firstAccount());
        final RestClient seller = buyer.as(SANDBOX.firstAccount() + 1);
        seller.order("sell", "1", "10");
        seller.order("sell", "1", "11");
        books.awaitWritten(buyer.order("buy", "2", "11").json().get("sequence").asLong());

        final JsonNode fills = buyer.get(FILLS + "?after=0").json().get("fills");
        assertThat(fills.findValuesAsText("price")).containsExactly("10", "11");
        final List<String> ids = fills.findValuesAsText("trade_id");
        assertThat(buyer.get(FILLS + "?after=" + ids.get(0)).json().findValuesAsText("trade_id"))
                .containsExactly(ids.get(1));
        assertThat(buyer.get(FILLS + ".csv").http().body().lines().skip(1).map(line -> line.split(",")[10]))
                .containsExactlyElementsOf(ids);
    }
}
