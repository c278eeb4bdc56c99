package io.unidatum.exchange.apitests.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.testing.Slow;
import java.io.ByteArrayOutputStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a binary client that exceeds its session's rate limit, which also counts cancels. */
@Slow
class BinaryRateLimitTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(24);

    private static final int PER_SECOND = 64;
    private static final int SENT = 1_000;

    @Test
    void shouldRefuseOnlyTheCommandsAboveTheLimit() throws Exception {
        try (EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.binary.port = 0;
            ctx.binary.maxCommandsPerSecond = PER_SECOND;
        })) {
            try (RawBinaryClient client = new RawBinaryClient(gateway.binaryPort())) {
                assertThat(client.write(client.logon(0, null, 24009)).next().templateId())
                        .isEqualTo(LogonAcceptedDecoder.TEMPLATE_ID);
                final ByteArrayOutputStream cancels = new ByteArrayOutputStream();
                for (int i = 0; i < SENT; i++) {
                    final UnsafeBuffer cancel = BinaryTrader.cancel(1_000_000_000L + i);
                    cancels.write(RawBinaryClient.framed(cancel, cancel.capacity()));
                }
                client.write(cancels.toByteArray());

                int refused = 0;
                int outcomes = 0;
                while (refused + outcomes < SENT) {
                    final RawBinaryClient.Message message = client.next();
                    if (message.templateId() == CommandOutcomeDecoder.TEMPLATE_ID) {
                        outcomes++;
                    } else {
                        assertThat(RawBinaryClient.code(message)).isEqualTo(RejectCode.RATE_LIMITED);
                        refused++;
                    }
                }
                assertThat(outcomes).isGreaterThanOrEqualTo(PER_SECOND);
                assertThat(refused).isPositive();
            }
        }
    }
}
