package io.unidatum.exchange.benchmarks.path;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class KernelCountersTest {
    @Test
    void shouldFindSwitchesAndSentDatagrams() {
        final KernelCounters counters = KernelCounters.parse(
                List.of("cpu  1 2 3", "ctxt 5000000000", "btime 7"),
                List.of("Tcp: MaxConn", "Tcp: -1", "Udp: InDatagrams OutDatagrams", "Udp: 11 13", "UdpLite: 0 0"));

        assertThat(counters.since(new KernelCounters(1, 3))).isEqualTo(new KernelCounters(4_999_999_999L, 10));
    }
}
