package io.unidatum.exchange.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.VaultProtocol;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.settings.EndpointList;
import io.unidatum.exchange.testing.Rebinding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests which records a standby accepts, and what it takes over with. */
@Timeout(60)
class StandbyVaultTest {
    private static final String SECRET = "the vault's secret";
    private static final String EARLIER_HEADER = "{\"beganMs\":1,\"unsigned\":[]}\n";
    private static final long WEEK_AGO_MS = System.currentTimeMillis() - Vault.KEEP_MS - 1_000;

    private final VaultContext context = new VaultContext();
    private final JsonClient client = JsonClient.patient();

    @TempDir
    Path folder;

    private Path copy;
    private StandbyVault standby;
    private SignedFile file;
    private Standbys standbys;
    private volatile Instant firstSiteEnd;

    @BeforeEach
    void launch() throws IOException {
        context.members = MemberEndpoints.parse("127.0.0.1", 9_000);
        context.port = FreePorts.basePort(1);
        context.seed = TestNetwork.SEED;
        context.secret = SECRET;
        context.file = folder.resolve("second/signed");
        copy = folder.resolve("second/signed.copy");
        standby = StandbyVault.atSecondSite(context, () -> Optional.ofNullable(firstSiteEnd));
        startVault("first");
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(standby, standbys, file);
    }

    @Test
    void shouldTakeOverExactlyTheCopiedPaymentsAndFenceTheVaultForGood() throws Exception {
        sign(WEEK_AGO_MS);
        sign(WEEK_AGO_MS + 1);
        file.compact(payment -> true, Set.of());
        final Payment last = sign(System.currentTimeMillis());
        firstSiteEnd = Instant.now();
        standby.released().get();

        assertThatThrownBy(() -> sign(last.number() + 1)).hasMessageContaining("the standby has taken over");
        standby.close();
        try (SignedFile continued = SignedFile.open(context.file, 0)) {
            assertThat(continued.from("", 0).map(Payment::number)).containsExactly(WEEK_AGO_MS + 1, last.number());
            assertThat(continued.identity().supersedes(file.identity())).isTrue();
        }
        assertThat(keptCopies()).isEmpty();
        try (Standbys none = new Standbys(file, this, List.of(), SECRET)) {
            assertThatThrownBy(none::requireActive).hasMessageContaining("never signs");
        }
    }

    @Test
    void shouldSendEverythingAgainToAVaultThatHasLostItsCopy() throws Exception {
        sign(1);
        Files.delete(copy);

        assertThatThrownBy(standbys::update).hasMessageContaining("the copy does not end where");
        standbys.update();

        assertThat(copy).hasSameBinaryContentAs(folder.resolve("first"));
    }

    @Test
    void shouldDiscardACopyThatWasReleasedBeforeTheFirstSiteEnded() throws Exception {
        sign(1);
        firstSiteEnd = Instant.now().plusSeconds(60);
        standby.released().get();

        assertThat(context.file).doesNotExist();
    }

    @Test
    void shouldRefuseANewRecordAndARestoredOne() throws Exception {
        sign(WEEK_AGO_MS);
        Files.copy(folder.resolve("first"), folder.resolve("backup"));
        sign(System.currentTimeMillis());
        final byte[] before = Files.readAllBytes(copy);

        startVault("new");
        assertThatThrownBy(standbys::update).hasMessageContaining("it is another record");
        startVault("backup");
        assertThatThrownBy(standbys::update).hasMessageContaining("it lacks payment");

        assertThat(copy).hasBinaryContent(before);
        Files.copy(copy, folder.resolve("recovered"));
        startVault("recovered");
        standbys.update();
    }

    @Test
    void shouldRefuseASenderWithoutIdentity() {
        final byte[] record = EARLIER_HEADER.getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> client.post(endpoint(), StandbyVault.PATH + "?offset=0", SECRET, record))
                .hasMessageContaining("older than 0.6.0");
        assertThat(copy).doesNotExist();
    }

    @Test
    void shouldReplaceTheCopyOfAnEarlierVersionOnlyByItsContinuation() throws Exception {
        final String record = EARLIER_HEADER + RecordContents.line(release(System.currentTimeMillis()));
        Files.writeString(copy, record);
        startVault("new");
        assertThatThrownBy(standbys::update).hasMessageContaining("it lacks payment");

        Files.writeString(folder.resolve("upgraded"), record);
        startVault("upgraded");
        standbys.update();

        assertThat(copy).hasSameBinaryContentAs(folder.resolve("upgraded"));
    }

    @Test
    void shouldKeepADamagedCopyThatItReplaces() throws Exception {
        Files.writeString(copy, "nonsense\n");

        sign(1);

        assertThat(keptCopies()).singleElement().satisfies(kept -> assertThat(kept)
                .hasContent("nonsense"));
    }

    @Test
    void shouldStandByUntilItIsPromotedAndStayPromoted() throws Exception {
        sign(1);
        final String promotion =
                VaultProtocol.PROMOTE_PATH + "?record=" + file.identity().text();
        assertThatThrownBy(() -> client.post(endpoint(), promotion, SECRET, new byte[0]))
                .hasMessageContaining("second site");
        standby.close();
        context.standby = EndpointList.of("localhost:" + context.port);
        Files.writeString(context.file, "the record of an earlier life\n");
        assertThat(context.standsBy()).isTrue();
        assertThat(context.otherStandbys()).isEmpty();
        standby = Rebinding.whenPortIsFree(() -> StandbyVault.atSameSite(context));

        client.post(endpoint(), promotion, SECRET, new byte[0]);

        assertThat(standby.released()).isCompleted();
        assertThat(context.standsBy()).isFalse();
        assertThat(keptCopies()).singleElement().satisfies(kept -> assertThat(kept)
                .hasContent("the record of an earlier life"));
    }

    @Test
    void shouldNotLeaveAnOutdatedFileBesideTheCopy() throws Exception {
        Files.writeString(context.file, "the record of an earlier life\n");
        startVault("first");
        sign(1);

        assertThat(context.hasOnlyACopy()).isTrue();
        assertThat(keptCopies()).hasSize(1);
    }

    private void startVault(final String name) throws IOException {
        CloseHelper.closeAll(standbys, file);
        file = SignedFile.open(folder.resolve(name), 1);
        standbys = new Standbys(file, this, List.of(endpoint()), SECRET);
    }

    private Payment sign(final long timeMs) throws IOException {
        final Payment payment = file.add(release(timeMs));
        standbys.update();
        return payment;
    }

    private static Payment release(final long timeMs) {
        return Payment.none(timeMs, new Payment.Withdrawal(timeMs, 1_001, 1, 0));
    }

    private List<Path> keptCopies() throws IOException {
        try (Stream<Path> files = Files.list(copy.getParent())) {
            return files.filter(each -> each.getFileName().toString().contains(".replaced-"))
                    .toList();
        }
    }

    private String endpoint() {
        return "127.0.0.1:" + context.port;
    }
}
