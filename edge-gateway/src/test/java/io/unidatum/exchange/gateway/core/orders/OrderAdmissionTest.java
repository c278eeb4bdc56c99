package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.ApiKeyDirectory;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin.Source;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OrderAdmissionTest {
    private static final Caller CALLER = Caller.ofTestAccount(1_001);
    private static final AdmissionResult ADMITTED = AdmissionResult.ADMITTED;
    private static final AdmissionResult OVERLOADED = AdmissionResult.OVERLOADED;

    private long nowNs;
    private boolean isWindowFull;
    private final OrderBacklog backlog = new OrderBacklog(1, () -> nowNs);
    private final OrderRateLimit rateLimit = new OrderRateLimit(100, 0, account -> account, () -> nowNs);
    private final OrderAdmission admission = new OrderAdmission(
            new ApiKeyDirectory(), rateLimit, backlog, (account, orders) -> isWindowFull, () -> nowNs);

    @Test
    void shouldRefuseNewOrdersUnderOverloadWithoutChargingOrRememberingThem() {
        overload();

        assertThat(order(origin("new"))).isEqualTo(OVERLOADED);
        assertThat(order(origin("new"))).isEqualTo(OVERLOADED);
        for (final Source source : List.of(Source.HTTP, Source.TEST)) {
            assertThat(admission.admit(CALLER, Access.TRADE, source, 1, OrderAdmission.NO_FINGERPRINT, null, 0))
                    .isEqualTo(OVERLOADED);
        }
        assertThat(rateLimit.gatewayQuota().used()).isZero();
    }

    @Test
    void shouldLeaveRoomForOthersWhileOneFirmFloodsTheGateway() {
        int flooded = 0;
        for (int tick = 1; tick <= 100; tick++) {
            while (rateLimit.tryAdmit(1_001, 1) == ADMITTED) {
                flooded++;
            }
            if (tick > 10) {
                assertThat(rateLimit.tryAdmit(1_002, 1)).isEqualTo(ADMITTED);
            }
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
        }

        assertThat(flooded).as("the rate that the other firm leaves").isGreaterThan(900);
    }

    @Test
    void shouldAdmitRiskReducingCommandsUnderOverload() {
        overload();
        isWindowFull = true;

        assertThat(verdict(origin("cancel"), Access.CANCEL, 0)).isEqualTo(ADMITTED);
        assertThat(verdict(origin("dead-man-timer"), Access.CANCEL, 1)).isEqualTo(ADMITTED);
        assertThat(verdict(origin("kill-switch"), Access.TRADE, 0)).isEqualTo(ADMITTED);
    }

    @Test
    void shouldNotHideTheOutcomeOfAnEarlierAttempt() {
        order(origin("in-doubt"));
        overload();
        isWindowFull = true;

        for (int retry = 0; retry <= RecentRequests.MAX_FREE_RETRIES; retry++) {
            assertThat(order(origin("in-doubt"))).isEqualTo(ADMITTED);
        }
        assertThat(order(origin("sent-elsewhere").replayOnly())).isEqualTo(ADMITTED);
    }

    @Test
    void shouldCompleteAReplacementThatBeganBeforeTheOverload() {
        overload();

        assertThat(order(new CommandOrigin(CALLER, id("counted"), 0, Source.COUNTED)))
                .isEqualTo(ADMITTED);
    }

    @Test
    void shouldRefuseSessionsOnlyWhenTheWindowIsFull() {
        overload();
        assertThat(order(CommandOrigin.ofSession(CALLER, id("first"), 0))).isEqualTo(ADMITTED);

        isWindowFull = true;
        assertThat(order(CommandOrigin.ofSession(CALLER, id("second"), 0))).isEqualTo(OVERLOADED);
    }

    @Test
    void shouldAdmitOtherFirmsOrdersWhileOneFirmOverloadsTheGateway() {
        final OrderBacklog larger = new OrderBacklog(32, () -> nowNs);
        final OrderAdmission shared =
                new OrderAdmission(new ApiKeyDirectory(), rateLimit, larger, (account, orders) -> false, () -> nowNs);
        overload(larger);

        assertThat(admittedOf100(shared, 2_001)).isEqualTo(4);
        assertThat(admittedOf100(shared, 2_002)).isEqualTo(2);
        assertThat(admittedOf100(shared, 2_003)).isEqualTo(1);

        nowNs += TimeUnit.SECONDS.toNanos(1);
        assertThat(admittedOf100(shared, 2_003)).isEqualTo(4);
    }

    private static int admittedOf100(final OrderAdmission admission, final long account) {
        int admitted = 0;
        for (int i = 0; i < 100; i++) {
            final CommandOrigin origin = new CommandOrigin(Caller.ofTestAccount(account), GatewayRequestId.random(), 0);
            if (verdict(admission, origin, Access.TRADE, 1) == ADMITTED) {
                admitted++;
            }
        }
        return admitted;
    }

    private void overload() {
        overload(backlog);
    }

    private void overload(final OrderBacklog backlog) {
        for (int i = 0; i < backlog.limit(); i++) {
            backlog.onRequest();
        }
        for (int i = 0; i <= OrderBacklog.WARM_UP_RESPONSES; i++) {
            backlog.onRequest();
            nowNs += OrderBacklog.PATIENCE_NS / OrderBacklog.WARM_UP_RESPONSES;
            backlog.onResponse(true);
        }
        assertThat(backlog.refuses()).isTrue();
    }

    private AdmissionResult order(final CommandOrigin origin) {
        return verdict(origin, Access.TRADE, 1);
    }

    private AdmissionResult verdict(final CommandOrigin origin, final Access access, final int orders) {
        return verdict(admission, origin, access, orders);
    }

    private static AdmissionResult verdict(
            final OrderAdmission admission, final CommandOrigin origin, final Access access, final int orders) {
        final long fingerprint = origin.requestId().fingerprint();
        return admission.admit(origin.caller(), access, origin.source(), orders, fingerprint, null, 0);
    }

    private static CommandOrigin origin(final String key) {
        return new CommandOrigin(CALLER, id(key), 0);
    }

    private static GatewayRequestId id(final String key) {
        return GatewayRequestId.of(CALLER, key);
    }
}
