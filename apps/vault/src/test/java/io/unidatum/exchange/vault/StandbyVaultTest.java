package io.unidatum.exchange.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class StandbyVaultTest {
    private static final String SECRET = "the vault's secret";

    private final VaultContext context = new VaultContext();

    @TempDir
    Path folder;

    private Path first;
    private StandbyVault standby;
    private SignedFileReplicator copy;
    private volatile Instant firstSiteEnd;

    @BeforeEach
    void launch() throws IOException {
        first = Files.writeString(folder.resolve("first"), "one\n");
        context.members = MemberEndpoints.parse("127.0.0.1", 9_000);
        context.port = 0;
        context.seed = TestNetwork.SEED;
        context.secret = SECRET;
        context.file = folder.resolve("second/signed");
        standby = new StandbyVault(context, () -> Optional.ofNullable(firstSiteEnd));
        copy = new SignedFileReplicator(first, this, "127.0.0.1:" + standby.port(), SECRET);
        copy.update();
    }

    @AfterEach
    void close() {
        standby.close();
    }

    @Test
    void shouldTakeOverExactlyTheCopiedPayments() throws Exception {
        DurableFiles.replace(first, "written anew\n".getBytes(StandardCharsets.UTF_8));
        copy.update();
        Files.writeString(first, "two\n", StandardOpenOption.APPEND);
        copy.update();

        firstSiteEnd = Files.getLastModifiedTime(first).toInstant();
        standby.released().get();

        Files.writeString(first, "three\n", StandardOpenOption.APPEND);
        assertThatThrownBy(copy::update).hasMessageContaining("the other site has taken over");
        assertThatThrownBy(copy::update).hasMessageContaining("the other site has taken over");
        assertThat(context.file).hasContent("written anew\ntwo\n");
    }

    @Test
    void shouldSendEverythingAgainToAVaultThatHasLostItsCopy() throws Exception {
        final Path kept = folder.resolve("second/signed.copy");
        Files.delete(kept);

        assertThatThrownBy(copy::update).hasMessageContaining("the copy does not end where");
        copy.update();

        assertThat(kept).hasContent("one\n");
    }

    @Test
    void shouldDiscardACopyThatWasReleasedBeforeTheFirstSiteEnded() throws Exception {
        firstSiteEnd = Instant.now().plusSeconds(60);
        standby.released().get();

        assertThat(context.file).doesNotExist();
    }
}
