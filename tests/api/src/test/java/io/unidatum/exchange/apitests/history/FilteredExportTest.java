package io.unidatum.exchange.apitests.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.fixtures.postgres.Checkpoints;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** Checks that a filtered export of several pages, which skips history, has the lines of the unfiltered one. */
@Slow
class FilteredExportTest {
    private static final String ACCOUNT = "/api/v1/account/";
    private static final int BATCH = 50;
    private static final int ROUNDS = 24;
    private static final String SALE = """
            {"symbol":"DEC/USD","side":"sell","type":"limit","quantity":"0.1","price":"100"}""";
    private static final String TRANSFER = """
            {"from_account":"1001","to_account":"%s","asset":"USD","amount":"5"}""";

    @Test
    void shouldHaveTheSameLinesAndBalancesAsTheWholeFile() throws SQLException, IOException, InterruptedException {
        try (Exchange exchange = Exchange.launch(1);
                Books books = new Books(exchange);
                EdgeGateway gateway = books.gateway();
                Connection connection = Books.dataSource(books.postgresUrl()).getConnection()) {
            final RestClient rest = new RestClient(gateway.restPort());
            books.awaitWritten(tradeAndSeldomTransfer(rest.as(1001), rest.as(1002)));
            Checkpoints.add(connection, 20);
            assertThat(Checkpoints.wrong(connection)).isEmpty();

            for (final String options : List.of("", "&balances=true", "&balances=true&firm=true&asset=USD")) {
                for (final String kind : List.of("deposit", "transfer", "trade")) {
                    assertFiltered(rest.as(1001), "statement.csv?zone=UTC" + options, "kind", kind);
                }
            }
            assertFiltered(rest.as(1001), "fills.csv?firm=true", "side", "buy");
            assertFiltered(rest.as(1001), "fills.csv?symbol=DEC-USD", "side", "sell");
            for (final HttpClient.Version version : HttpClient.Version.values()) {
                assertCompressed(gateway, version, "statement.csv?balances=true&kind=transfer");
            }
        }
    }

    /** A selective filter makes the first chunk short, whatever the size of the file. */
    private static void assertCompressed(final EdgeGateway gateway, final HttpClient.Version version, final String file)
            throws IOException, InterruptedException {
        final HttpClient http = HttpClient.newBuilder().version(version).build();
        final HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + gateway.restPort() + ACCOUNT + file))
                .header("X-Test-Account", "1001");

        final HttpResponse<byte[]> plain = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        final HttpResponse<byte[]> zipped =
                http.send(request.header("Accept-Encoding", "gzip").build(), HttpResponse.BodyHandlers.ofByteArray());

        assertThat(zipped.statusCode()).isEqualTo(200);
        assertThat(zipped.headers().firstValue("Content-Encoding"))
                .as(version.name())
                .hasValue("gzip");
        assertThat(new GZIPInputStream(new ByteArrayInputStream(zipped.body()))).hasBinaryContent(plain.body());
    }

    /** Returns the sequence of the last event. */
    private static long tradeAndSeldomTransfer(final RestClient seller, final RestClient buyer) {
        final String sub = seller.post(ACCOUNT + "sub-accounts", "{\"name\":\"desk\"}")
                .json()
                .path("account")
                .asText();
        final String sales = "{\"orders\":[" + String.join(",", Collections.nCopies(BATCH, SALE)) + "]}";
        long sequence = 0;
        for (int round = 0; round < ROUNDS; round++) {
            sequenceOf(seller.post("/api/v1/orders/batch", sales));
            sequence = sequenceOf(buyer.order("buy", "5", "100"));
            if (round % 11 == 0) {
                sequenceOf(seller.post(ACCOUNT + "transfers", TRANSFER.formatted(sub)));
                sequenceOf(buyer.order("sell", "1", "100"));
                sequenceOf(seller.order("buy", "1", "100"));
            }
        }
        return sequence;
    }

    private static long sequenceOf(final RestClient.Response response) {
        assertThat(response.status()).as(response.http().body()).isBetween(200, 201);
        return response.json().path("sequence").asLong();
    }

    private static void assertFiltered(
            final RestClient reader, final String file, final String filter, final String value) {
        final List<String> whole = lines(reader, file);
        final List<String> wanted =
                whole.stream().filter(line -> line.contains("," + value + ",")).toList();

        assertThat(whole).hasSizeGreaterThan(BATCH * ROUNDS);
        assertThat(lines(reader, file + "&" + filter + "=" + value))
                .as(file + " " + value)
                .isNotEmpty()
                .isEqualTo(wanted);
    }

    private static List<String> lines(final RestClient reader, final String file) {
        return reader.get(ACCOUNT + file).http().body().lines().skip(1).toList();
    }
}
