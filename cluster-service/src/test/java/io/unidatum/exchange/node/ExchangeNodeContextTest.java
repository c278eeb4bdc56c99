package io.unidatum.exchange.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.protocol.MemberEndpoints;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExchangeNodeContextTest {
    @Test
    void shouldFlushTheLogByDefault() {
        assertThat(new ExchangeNodeContext().fileSyncLevel).isEqualTo(1);
    }

    @Test
    void shouldRefuseALogTermThatCannotHoldAFullGroup(@TempDir final Path directory) {
        final ExchangeNodeContext ctx = new ExchangeNodeContext();
        ctx.members = MemberEndpoints.parse("127.0.0.1", 20_000);
        ctx.dataDir = directory;
        ctx.logTermLength = 128 * 1024;

        assertThatThrownBy(ctx::conclude)
                .hasMessage("logTermLength: 131072 is below 256 KiB, a full group of commands would not fit");
    }
}
