package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.custody.vault.VaultPromotion;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.settings.EndpointList;
import io.unidatum.exchange.runtime.settings.UrlList;
import io.unidatum.exchange.testing.Rebinding;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.vault.StandbyVault;
import io.unidatum.exchange.vault.TestVault;
import io.unidatum.exchange.vault.VaultContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loses a vault that has a standby at its own site and one at a second site, and counts the payments on the chain. */
@Slow
class VaultFailoverTest extends PayingHarness {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final int oldPort = FreePorts.basePort(1);
    private final int nearPort = FreePorts.basePort(1);
    private final int farPort = FreePorts.basePort(1);
    private final String near = "127.0.0.1:" + nearPort;
    private final String far = "127.0.0.1:" + farPort;
    private final List<String> printed = new ArrayList<>();
    private StandbyVault nearStandby;
    private StandbyVault farStandby;
    private CompletableFuture<TestVault> promoted;
    private TestVault old;

    @BeforeEach
    void startVaults() throws Exception {
        startNearStandby();
        farStandby = StandbyVault.atSecondSite(context("far", farPort), Optional::empty);
        vaultUrls = UrlList.of(URI.create("http://127.0.0.1:" + oldPort), URI.create("http://" + near));
        // The harness has used a vault of its own, which has another record.
        execute("DELETE FROM vault_record");
        // The second site comes first, so that it can have a payment that the promoted standby lacks.
        startOldVault(far, near);
    }

    @AfterEach
    void stopVaults() {
        CloseHelper.closeAll(old, nearStandby, farStandby, promoted.getNow(null));
    }

    @ParameterizedTest(name = "the vault dies in {0}, after {1} copies")
    @CsvSource({"pay,-1", "pay,0", "pay,1", "pay,2", "raise,-1", "raise,0", "raise,1", "raise,2"})
    void shouldPayOnceWhereverTheVaultDies(final String action, final int copies) throws Exception {
        restart("\"replace_after_s\": 0,");
        anvil.call("evm_setAutomine", false);
        old.dieAt(action, copies);
        withdraw(ETH, ONE, OUTSIDE);
        runUntil(old::isDown, true);

        assertPaidOnceAfterAPromotion("2", 1);
    }

    @ParameterizedTest(name = "mined: {0}")
    @ValueSource(booleans = {false, true})
    void shouldPayOnceIfTheVaultDiesAfterItsResponse(final boolean isMined) throws Exception {
        anvil.call("evm_setAutomine", isMined);
        withdraw(ETH, ONE, OUTSIDE);
        runUntil("SELECT sent_version FROM network_payouts", "1");
        anvil.call("anvil_dropAllTransactions");

        assertPaidOnceAfterAPromotion("2", 1);
    }

    @ParameterizedTest(name = "after {0} copies")
    @ValueSource(ints = {0, 1, 2})
    void shouldRefundOnceIfTheVaultDiesDuringARelease(final int copies) throws Exception {
        old.dieAt("release", copies);
        decide(withdraw(ETH, ONE, OUTSIDE), "refused");
        runUntil(old::isDown, true);

        assertPaidOnceAfterAPromotion("3", 0);
    }

    @Test
    void shouldNotUseAnOldVaultThatReturnsWithoutItsStandbys() throws Exception {
        old.close();
        promote();
        withdraw(ETH, ONE, OUTSIDE);
        runUntil(SENT, "1");
        promoted.join().down(true);

        old = vault.another(folder.resolve("old/signed"), oldPort, List.of());
        execute("DELETE FROM network_payouts");
        restart();
        runUntilItSays("has been replaced by its standby");
        runFor(30);

        assertThat(text(SENT)).isEqualTo("0");
        promoted.join().down(false);
        mineUntil(STATES, "2");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ETHER);
    }

    @Test
    void shouldUseAVaultWithAnotherRecordOnlyIfItIsTheOnlyOneListed() throws Exception {
        nearStandby.close();
        old.close();
        startOldVault(far);
        final String record = text("SELECT record_id FROM vault_record");
        try (TestVault stranger = vault.another(folder.resolve("rebuilt/signed"), nearPort, List.of())) {
            old.down(true);
            withdraw(ETH, ONE, OUTSIDE);
            runUntilItSays("has another record");
            restart();
            runUntilItSays("has another record");
            assertThat(text(SENT)).isEqualTo("0");

            old.down(false);
            mineUntil(STATES, "2");
            assertThat(text("SELECT record_id FROM vault_record")).isEqualTo(record);

            vaultUrls = UrlList.of(stranger.url());
            restart();
            runUntil("SELECT count(*) FROM vault_record WHERE record_id = '" + record + "'", "0");
        }
    }

    @Test
    void shouldNotPromoteAStandbyThatTheVaultHasRunWithoutUntilItIsUsedAgain() throws Exception {
        old.close();
        nearStandby.close();
        startOldVault(far);
        old.close();
        startNearStandby();

        assertThatThrownBy(this::promote).hasMessageContaining("the vault has last signed without it");

        startOldVault(far, near);
        promote();
        withdraw(ETH, ONE, OUTSIDE);
        mineUntil(STATES, "2");
    }

    @Test
    void shouldNotPromoteAStandbyWhoseCopyWasRestored() throws Exception {
        final Path copy = folder.resolve("near/signed.copy");
        final byte[] backup = Files.readAllBytes(copy);
        withdraw(ETH, ONE, OUTSIDE);
        runUntil(SENT, "1");
        old.close();
        Files.write(copy, backup);

        assertThatThrownBy(this::promote).hasMessageContaining("its copy lacks the transaction");
    }

    @Test
    void shouldNotStartAStandbyWithAnotherSeed() throws Exception {
        final VaultContext context = context("other", FreePorts.basePort(1));
        context.standby = EndpointList.of("127.0.0.1:" + context.port);
        context.networks = List.of(vault.network());
        context.seed = MasterSeed.loadOrCreate(folder.resolve("other.seed"));

        assertThatThrownBy(() -> StandbyVault.atSameSite(context)).hasMessageContaining("the seed is not that of");
    }

    @Test
    void shouldChangeNothingInASecondRun() throws Exception {
        promote();
        promote();

        assertThat(printed).anyMatch(line -> line.contains("has taken over before"));
        assertThat(text("SELECT epoch FROM vault_record")).isEqualTo("1");
    }

    /** Promotes the standby, brings the old vault back, and has the adapter ask the old one first. */
    private void assertPaidOnceAfterAPromotion(final String state, final long wholeEther) throws Exception {
        old.close();
        promote();
        old = vault.another(folder.resolve("old/signed"), oldPort, List.of(far, near));
        restart();
        withdraw(ETH, 2 * ONE, OUTSIDE);

        mineUntil(STATES, state + " 2");
        mineUntil("SELECT count(*) FROM network_transactions WHERE closed_at IS NULL", "0");

        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ether(wholeEther + 2));
        assertThat(folder.resolve("old/signed.fenced")).exists();
        assertThat(folder.resolve("far/signed.copy")).hasSameBinaryContentAs(folder.resolve("near/signed"));
        assertReconciled();
    }

    private void promote() throws Exception {
        new VaultPromotion(vaultUrls, TestVault.SECRET, dataSource, printed::add).run(TIMEOUT);
    }

    private void startOldVault(final String... standbys) throws Exception {
        old = vault.another(folder.resolve("old/signed"), oldPort, List.of(standbys));
        restart();
        runUntil("SELECT array_to_string(standbys, ',') FROM vault_record", String.join(",", standbys));
    }

    private void startNearStandby() throws IOException {
        final VaultContext context = context("near", nearPort);
        context.standby = EndpointList.of(far + "," + near);
        nearStandby = Rebinding.whenPortIsFree(() -> StandbyVault.atSameSite(context));
        promoted = nearStandby.released().thenApplyAsync(released -> {
            nearStandby.close();
            try {
                return vault.another(context.file, nearPort, List.of(far));
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        });
    }

    private VaultContext context(final String name, final int port) {
        final VaultContext context = new VaultContext();
        context.members = MemberEndpoints.parse("127.0.0.1", 9_000);
        context.port = port;
        context.seed = TestNetwork.SEED;
        context.secret = TestVault.SECRET;
        context.file = folder.resolve(name).resolve("signed");
        return context;
    }
}
