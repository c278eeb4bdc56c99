package io.unidatum.exchange.apitests.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests what a gateway that has lost the cluster tells the clients of its binary port. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class BinaryStaleGatewayTest {
    private static final long ACCOUNT = 1001;

    @AutoClose
    private final Exchange exchange = Exchange.launch(1);

    @Test
    void shouldFlagAHeartbeatAtOnceAndRefuseLogons() throws IOException {
        final EdgeGateway gateway = exchange.gateway(ctx -> ctx.binary.port = 0);
        try (RawMaker maker = new RawMaker(gateway, ACCOUNT, RawMaker.NO_EVENTS)) {
            exchange.stopPublisher();
            exchange.cluster().stopAll();

            assertThat(maker.heartbeat().stale()).isEqualTo(BooleanType.TRUE);
            try (RawBinaryClient late = new RawBinaryClient(gateway.binaryPort())) {
                assertThat(late.write(late.logon(0, null, ACCOUNT)).fatalReject())
                        .isEqualTo(RejectCode.UNAVAILABLE_YET);
            }
        }
    }
}
