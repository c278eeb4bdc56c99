package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OpenFileLimitTest {
    @Test
    void shouldLowerTheLimitsOnlyIfTheyExceedTheOpenFiles() {
        final GatewayContext ctx = new GatewayContext();

        OpenFileLimit.apply(ctx, 65_536);
        assertThat(ctx.connections.maxWebSockets).isEqualTo(2_000);

        OpenFileLimit.apply(ctx, 4_096);
        assertThat(ctx.connections.maxWebSockets + ctx.connections.maxRestConnections)
                .isBetween(3_000, 3_500);
    }
}
