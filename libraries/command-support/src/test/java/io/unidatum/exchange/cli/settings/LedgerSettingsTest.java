package io.unidatum.exchange.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.backend.BackEndContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerSettingsTest {
    private static final String SECRET = "the secret of the back end";

    @TempDir
    private Path folder;

    @Test
    void shouldHaveNoBackEndWithoutItsSecret() throws IOException {
        assertThat(backEnd()).isEmpty();

        Files.writeString(folder.resolve("back-end"), SECRET);
        assertThatThrownBy(this::backEnd).hasMessageContaining("API_MASTER_SECRET is not set");

        Files.writeString(folder.resolve("master"), "the master secret of all keys");
        assertThat(backEnd().orElseThrow().secret).isEqualTo(SECRET);
    }

    @Test
    void shouldRefuseAShortSecretOrTheCustodians() throws IOException {
        Files.writeString(folder.resolve("back-end"), "short");
        assertThatThrownBy(this::backEnd).hasMessageContaining("at least 16 characters");

        Files.writeString(folder.resolve("back-end"), SECRET);
        Files.writeString(folder.resolve("custodian"), SECRET);
        assertThatThrownBy(this::backEnd).hasMessageContaining("must differ from the custodian's");
    }

    private Optional<BackEndContext> backEnd() {
        final LedgerSettings ledger = new LedgerSettings();
        ledger.backEnd.secretFile = folder.resolve("back-end");
        ledger.custody.custodianSecretFile = folder.resolve("custodian");
        final ApiKeySettings apiKeys = new ApiKeySettings();
        apiKeys.masterSecretFile = folder.resolve("master");
        return ledger.backEnd(new DataSettings(), apiKeys);
    }
}
