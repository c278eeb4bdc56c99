package io.unidatum.exchange.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.RecordIdentity;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignedFileTest {
    /** A header and a payment with two versions, in the format of version 0.3.0. */
    private static final String EARLIER_FORMAT = """
            {"beganMs":1000,"unsigned":[]}
            {"number":2000,"network":"bitcoin","wallet":0,"nonce":0,"coins":[{"id":"c:0","account":0,"units":9000}],\
            "outputs":[{"address":"to","asset":"BTC","units":5000,\
            "withdrawal":{"id":7,"account":1001,"amount":5000,"timeNs":1500000000},"leftOut":false}],\
            "ids":["first","second"],"raw":"02","price":{"gas":141,"maxFee":10,"priorityFee":0},"fee":1410,\
            "signedMs":3000}
            """;

    @Test
    void shouldReadThePaymentsOfAnEarlierVersion(@TempDir final Path folder) throws IOException {
        final Payment.Withdrawal withdrawal = new Payment.Withdrawal(7, 1_001, 5_000, 1_500_000_000);
        final Payment expected = new Payment(
                2_000,
                "bitcoin",
                0,
                0,
                List.of(new Payment.Spent("c:0", 0, 9_000)),
                List.of(new Payment.Output("to", "BTC", BigInteger.valueOf(5_000), withdrawal, false)),
                List.of("first", "second"),
                "02",
                new Price(141, BigInteger.TEN, BigInteger.ZERO),
                BigInteger.valueOf(1_410),
                3_000);

        try (SignedFile file = SignedFile.open(Files.writeString(folder.resolve("signed"), EARLIER_FORMAT), 4_000)) {
            assertThat(file.knows(withdrawal)).isTrue();
            assertThat(file.find(withdrawal)).contains(expected);
            assertThat(file.spending("c:0")).containsExactly(expected);
        }
    }

    @Test
    void shouldKeepItsIdentityWhereEarlierVersionsDoNotRead(@TempDir final Path folder) throws IOException {
        record EarlierHeader(long beganMs, Set<Payment.Withdrawal> unsigned) {}
        final Path path = Files.writeString(folder.resolve("signed"), EARLIER_FORMAT);
        final RecordIdentity identity;
        try (SignedFile file = SignedFile.open(path, 4_000)) {
            identity = file.identity();
        }

        try (SignedFile file = SignedFile.open(path, 5_000)) {
            assertThat(file.identity()).isEqualTo(identity).isNotEqualTo(RecordIdentity.NONE);
        }
        final List<String> lines = Files.readAllLines(path);
        assertThat(new ObjectMapper().readValue(lines.get(0), EarlierHeader.class))
                .isEqualTo(new EarlierHeader(1_000, Set.of()));
        assertThat(lines.subList(1, lines.size()))
                .isEqualTo(EARLIER_FORMAT.lines().skip(1).toList());
    }

    @Test
    void shouldHaveOneWriterUnderAnyName(@TempDir final Path folder) throws IOException {
        final Path path = folder.resolve("signed");
        final SignedFile first = SignedFile.open(path, 1);
        try (first) {
            final Path link = Files.createSymbolicLink(folder.resolve("link"), path);

            assertThatThrownBy(() -> SignedFile.open(path, 2)).hasMessageContaining("another vault uses the file");
            assertThatThrownBy(() -> SignedFile.open(link, 2)).hasMessageContaining("another vault uses the file");
        }
        SignedFile.open(path, 3).close();
    }
}
