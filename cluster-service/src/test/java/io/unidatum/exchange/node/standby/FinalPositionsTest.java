package io.unidatum.exchange.node.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.node.archive.PositionFile;
import io.unidatum.exchange.runtime.JsonRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FinalPositionsTest {
    private final FinalPositions positions = new FinalPositions(3);

    @Test
    void shouldNeedEveryNodeAndTheFurthestEvent() {
        report(0, 64);
        report(1, 64);
        report(1, 64);
        assertThat(positions.areWithin(128))
                .as("the silent node may have been the leader")
                .isFalse();

        report(2, 128);
        assertThat(positions.areWithin(96)).isFalse();
        assertThat(positions.areWithin(128)).isTrue();
    }

    @Test
    void shouldCountEveryEntryUntilTheNodeHasRecordedAnEvent(@TempDir final Path folder) throws IOException {
        final PositionFile file = PositionFile.create(folder);
        file.onExecuted(64);
        assertThat(file.eventsEnd()).isEqualTo(64);

        file.onEvents();
        file.onExecuted(128);
        assertThat(PositionFile.open(folder).orElseThrow().eventsEnd()).isEqualTo(64);
    }

    private void report(final int member, final long position) {
        positions.accept(new JsonRequest("", Map.of("member", "" + member, "position", "" + position)));
    }
}
