package io.unidatum.exchange.gateway.core.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.sbe.common.ConnectionState;
import org.junit.jupiter.api.Test;

class LogicalConnectionTest {
    private final LogicalConnection connection = new LogicalConnection(Caller.ofTestAccount(1001), 4711, 1, 0);

    @Test
    void shouldNeedReportingOncePerClusterSession() {
        assertThat(connection.needsReport(5)).isTrue();
        connection.sending();
        assertThat(connection.needsReport(5)).as("on its way").isFalse();
        connection.accepted(ConnectionState.OPEN, 5, 100);
        assertThat(connection.needsReport(5)).isFalse();
        assertThat(connection.needsReport(6)).as("a new session").isTrue();
        connection.sending();
        // The command was sent through session 6, which session 7 has since replaced.
        connection.accepted(ConnectionState.OPEN, 6, 120);
        assertThat(connection.needsReport(7)).isTrue();
    }

    @Test
    void shouldNeedReportingUntilItsLossIsAcknowledged() {
        connection.sending();
        connection.want(ConnectionState.LOST);
        connection.accepted(ConnectionState.OPEN, 5, 100);
        assertThat(connection.needsReport(5)).isTrue();
        connection.sending();
        connection.failed();
        assertThat(connection.needsReport(5)).isTrue();
        assertThat(connection.isDone()).isFalse();
        connection.sending();
        connection.accepted(ConnectionState.LOST, 5, 101);
        assertThat(connection.needsReport(6)).as("one that is lost").isFalse();
        assertThat(connection.isDone()).isTrue();
    }

    @Test
    void shouldNotLetALossOverrideALogout() {
        connection.want(ConnectionState.CLOSED);
        connection.want(ConnectionState.LOST);
        assertThat(connection.wanted()).isEqualTo(ConnectionState.CLOSED);
    }

    @Test
    void shouldConsiderOnlyEventsAfterItsOpening() {
        assertThat(connection.isBefore(99)).as("not open yet").isFalse();
        connection.sending();
        connection.accepted(ConnectionState.OPEN, 5, 100);
        assertThat(connection.isBefore(100)).as("its own opening").isFalse();
        assertThat(connection.isBefore(101)).isTrue();
        connection.resetReported();
        assertThat(connection.needsReport(5)).isTrue();
    }
}
