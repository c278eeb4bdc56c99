package io.unidatum.exchange.client.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.unidatum.exchange.client.binary.ScriptedGateway.Session;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.session.HeartbeatEncoder;
import io.unidatum.exchange.sbe.session.LogonAcceptedEncoder;
import io.unidatum.exchange.sbe.session.LogoutDecoder;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests how a client keeps, moves and gives up its logical connection. */
class LogicalConnectionTest extends ScriptedFixture {
    private static final long CONNECTION = 4711;

    private final BinaryClientContext ctx = new BinaryClientContext().cancelOnDisconnect(CONNECTION, 0);

    @Test
    void shouldStayOutOnceItIsSuperseded() throws Exception {
        final Session session = logOn(ctx);
        client.submit(massCancel(), TIMEOUT_NS, heard);

        session.logOut(LogoutReason.SUPERSEDED, "");

        heard.expect("IN_DOUBT NULL_VAL", "logged out SUPERSEDED");
        assertThat(client.submit(massCancel(), TIMEOUT_NS, heard)).isFalse();
        assertThat(client.logOut(0, TimeUnit.SECONDS)).isFalse();
        assertThat(client.status().logons()).isEqualTo(1);
    }

    @Test
    void shouldReconnectAfterAnyOtherLogout() throws Exception {
        logOn(ctx).logOut(LogoutReason.GOING_AWAY, "");

        heard.expect("logged out GOING_AWAY");
        assertThat(second.logOn().connectionId).isEqualTo(CONNECTION);
    }

    @Test
    void shouldComeBackOnceIfItsOwnUnansweredLogonMayHaveSupersededIt() throws Exception {
        launch(ctx);
        first.awaitLogon().hangUp();

        second.logOn().logOut(LogoutReason.SUPERSEDED, "");
        final Session again = first.logOn().logOut(LogoutReason.SUPERSEDED, "");

        assertThat(again.fencingToken).isZero();
        heard.expect("logged out SUPERSEDED");
        assertThat(client.status().logons()).isEqualTo(2);
    }

    @Test
    void shouldStayOutIfAGatewayRefusesItsToken() throws Exception {
        logOn(ctx).hangUp();
        second.awaitLogon().hangUp();

        final Session refused = first.awaitLogon().logOut(LogoutReason.SUPERSEDED, "");

        assertThat(refused.fencingToken).isEqualTo(ScriptedGateway.FENCING_TOKEN);
        heard.expect("logged out SUPERSEDED");
        assertThat(client.submit(massCancel(), TIMEOUT_NS, heard)).isFalse();
    }

    @Test
    void shouldLeaveAStaleGatewayOnceAnotherReportsItSuperseded() throws Exception {
        logOn(ctx).send(new HeartbeatEncoder(), beat -> beat.stale(BooleanType.TRUE));

        final Session refused = second.awaitLogon().logOut(LogoutReason.SUPERSEDED, "");

        assertThat(refused.fencingToken).isEqualTo(ScriptedGateway.FENCING_TOKEN);
        heard.expect("stale true", "logged out SUPERSEDED");
        assertThat(client.status().loggedOn()).isFalse();
    }

    @Test
    void shouldGoWithoutEventsOnlyWhileNoGatewayHasThem() throws Exception {
        launch(ctx.eventsAfter(40));
        first.awaitLogon().logOut(LogoutReason.EVENTS_UNAVAILABLE, "");
        second.awaitLogon().reject(0, 0, RejectCode.UNAVAILABLE_YET);

        final Session withoutEvents = first.logOn();

        assertThat(withoutEvents.eventsAfter).isEqualTo(-1);
        heard.expect("logged out EVENTS_UNAVAILABLE", "stale true");
        withoutEvents.send(new HeartbeatEncoder(), beat -> beat.stale(BooleanType.FALSE));
        client.submit(massCancel(), TIMEOUT_NS, heard);
        withoutEvents.expect(new MassCancelDecoder());
        assertThat(first.logOn().eventsAfter).isEqualTo(40);
    }

    @Test
    void shouldKeepAStaleSessionUntilAnotherGatewayTakesTheConnection() throws Exception {
        final Session stale = logOn(ctx).send(new HeartbeatEncoder(), beat -> beat.stale(BooleanType.TRUE));
        heard.expect("stale true");
        second.awaitLogon().reject(0, 0, RejectCode.UNAVAILABLE_YET);
        first.awaitLogon().reject(0, 0, RejectCode.UNAVAILABLE_YET);
        final Session next = second.awaitLogon();

        client.submit(massCancel(), TIMEOUT_NS, heard);
        final long requestId = stale.expect(new MassCancelDecoder()).header().requestIdLow();
        stale.logOut(LogoutReason.SUPERSEDED, "");
        next.accept(LogonAcceptedEncoder.SCHEMA_VERSION);

        assertThat(next.connectionId).isEqualTo(CONNECTION);
        assertThat(next.expect(new MassCancelDecoder()).header().requestIdLow()).isEqualTo(requestId);
        assertThat(client.status().gateway()).isEqualTo(second.address());
    }

    @Test
    void shouldLogOnAgainUntilItsLogoutIsConfirmed() throws Exception {
        logOn(ctx).hangUp();
        final Session refusing = second.awaitLogon();
        final CompletableFuture<Void> closed = CompletableFuture.runAsync(client::close);

        refusing.accept(LogonAcceptedEncoder.SCHEMA_VERSION).expect(new LogoutDecoder());
        refusing.logOut(LogoutReason.CLIENT, "NO_LEADER");
        final Session confirming = first.logOn();
        confirming.expect(new LogoutDecoder());
        assertThat(closed).isNotDone();
        confirming.logOut(LogoutReason.CLIENT, "");

        closed.join();
        assertThat(client.logOut(0, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void shouldNotTakeTheConnectionBackInOrderToLogOut() throws Exception {
        final Session session = logOn(ctx);
        final CompletableFuture<Boolean> isConfirmed =
                CompletableFuture.supplyAsync(() -> client.logOut(1, TimeUnit.MINUTES));

        session.expect(new LogoutDecoder());
        session.logOut(LogoutReason.CLIENT, "CONNECTION_SUPERSEDED");

        assertThat(isConfirmed.get(TIMEOUT_NS, TimeUnit.NANOSECONDS)).isFalse();
        assertThat(client.status().logons()).isEqualTo(1);
    }

    @Test
    void shouldLogOutWhenAListenerClosesIt() throws Exception {
        final Session session = logOn(ctx);
        final BinaryOutcomeListener closing = new BinaryOutcomeListener() {
            @Override
            public void onOutcome(final CommandOutcomeDecoder outcome) {
                heard.onOutcome(outcome);
            }

            @Override
            public void onFailure(final BinaryFailure failure, final RejectCode code) {
                client.close();
                heard.onFailure(failure, code);
            }
        };
        client.submit(massCancel(), TIMEOUT_NS, closing);
        final MassCancelDecoder command = session.expect(new MassCancelDecoder());
        final CommandHeaderDecoder header = command.header();
        session.reject(header.requestIdHigh(), header.requestIdLow(), RejectCode.RATE_LIMITED);

        session.expect(new LogoutDecoder());
        session.logOut(LogoutReason.CLIENT, "");

        heard.expect("NO_EFFECT RATE_LIMITED", "logged out CLIENT");
        assertThat(client.logOut(0, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void shouldNotPretendToHaveCancelled() throws Exception {
        logOn(ctx);

        // The interrupt ends the wait for the confirmation.
        Thread.currentThread().interrupt();
        try {
            assertThatIllegalStateException().isThrownBy(client::close).withMessageContaining("connection 4711");
        } finally {
            Thread.interrupted();
        }
    }

    private static CommandEncoder massCancel() {
        final CommandEncoder command = new CommandEncoder().newRequestId();
        command.massCancel();
        return command;
    }
}
