package io.unidatum.exchange.decoin.funds;

import static io.unidatum.exchange.decoin.ChainHarness.DEC;
import static io.unidatum.exchange.decoin.funds.FundsHarness.FIRST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.decoin.CrashPoints.FundsStep;
import io.unidatum.exchange.decoin.CrashPoints.SettlementStep;
import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.decoin.SimulatedCrash;
import io.unidatum.exchange.devnet.DevnetFaults.Fault;
import io.unidatum.exchange.testing.Deadline;
import io.unidatum.exchange.testing.Slow;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Crashes before and after each commit, post and command. Every deposit and withdrawal must take effect exactly once.
 */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class FundsCrashTest {
    private static final long FEE = 100;

    private final List<String> recipients = new ArrayList<>();
    private FundsHarness harness;
    private Fault fault = Fault.NONE;
    private long booked;
    private long deposited;
    private long withdrawn;

    @BeforeEach
    void launch() throws Exception {
        harness = new FundsHarness();
        for (long account = FIRST; account < FIRST + 4; account++) {
            harness.exchange().book(account, 1_000 * DEC);
            booked += 1_000 * DEC;
        }
        harness.start();
        harness.runUntil("at rest", harness::isAtRest);
        harness.crash();
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @ParameterizedTest
    @EnumSource(FundsStep.class)
    void shouldDoEverythingOnceAfterACrashAround(final FundsStep step) throws Exception {
        for (int visit = 1; visit <= 3; visit++) {
            final int[] visits = {0, visit};
            final FundsContext ctx = FundsHarness.fastFunds();
            ctx.crashPoints = reached -> {
                if (reached == step && ++visits[0] == visits[1]) {
                    throw new SimulatedCrash(step);
                }
            };
            harness.start(ctx, FundsHarness.fastSettlement());
            crashAtWork();
        }
        assertEverythingHappenedOnce();
    }

    /** The excluded steps need trades or payments into the wallets, which {@code SettlementCrashTest} makes. */
    @ParameterizedTest
    @EnumSource(
            value = SettlementStep.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {
                "BEFORE_FLOW_COMMIT",
                "AFTER_FLOW_COMMIT",
                "BEFORE_OVERLAP_COMMIT",
                "AFTER_OVERLAP_COMMIT",
                "AHEAD_OF_LEDGER",
                "BETWEEN_CONFIRMATION_COMMITS"
            })
    void shouldDoEverythingOnceAfterACrashInSettlementAt(final SettlementStep step) throws Exception {
        for (int visit = 1; visit <= 3; visit++) {
            final SettlementContext ctx = FundsHarness.fastSettlement();
            ctx.crashPoints = SimulatedCrash.at(step, visit);
            harness.start(FundsHarness.fastFunds(), ctx);
            crashAtWork();
        }
        assertEverythingHappenedOnce();
    }

    @Test
    void shouldCreditOnceAfterACrashThatFollowsTheDepositCommand() throws Exception {
        shouldDoEverythingOnceAfterACrashAround(FundsStep.AFTER_DEPOSIT);
    }

    @Test
    void shouldSurviveRandomCrashesAndFaults() throws Exception {
        final Random random = new Random(20_261_123L);
        final Fault[] faults = {Fault.NONE, Fault.NONE, Fault.LOSE_ANSWER, Fault.ANSWER_500, Fault.REFUSE, Fault.HANG};
        for (int round = 0; round < 25; round++) {
            final SettlementStep step = SettlementStep.values()[random.nextInt(SettlementStep.values().length)];
            final FundsStep own = FundsStep.values()[random.nextInt(FundsStep.values().length)];
            final int[] visits = {0, 1 + random.nextInt(6)};
            final FundsContext ctx = FundsHarness.fastFunds();
            ctx.crashPoints = reached -> {
                if (reached == own && ++visits[0] == visits[1]) {
                    throw new SimulatedCrash(own);
                }
            };
            final SettlementContext settlementContext = FundsHarness.fastSettlement();
            settlementContext.requestTimeoutMs = 100;
            settlementContext.crashPoints = SimulatedCrash.at(step, 1 + random.nextInt(10));
            harness.start(ctx, settlementContext);
            fault = faults[random.nextInt(faults.length)];
            harness.exchange().lagging(random.nextInt(3) == 0);
            harness.exchange().away(random.nextInt(6) == 0);
            try {
                for (int i = 0; i < 8; i++) {
                    move(random);
                    harness.runFor(20);
                }
            } catch (final SimulatedCrash ex) {
                assertThat(ex.getMessage()).isIn(step.name(), own.name());
            }
            harness.crash();
            harness.exchange().lagging(false);
        }
        harness.exchange().away(false);
        fault = Fault.NONE;
        assertEverythingHappenedOnce();
    }

    private void crashAtWork() {
        final Random random = new Random(7);
        assertThatThrownBy(() -> {
                    final Deadline deadline = Deadline.after(Duration.ofSeconds(30));
                    while (!deadline.hasPassed()) {
                        move(random);
                        harness.runFor(50);
                    }
                })
                .isInstanceOf(SimulatedCrash.class);
        harness.crash();
    }

    /** Makes a deposit, a withdrawal and a transfer between accounts. */
    private void move(final Random random) throws SQLException {
        final long account = FIRST + random.nextInt(4);
        final long amount = 1_000 + random.nextInt(1_000_000);
        // Suspend the fault, so that the external payment arrives.
        harness.node().faults().post(Fault.NONE);
        harness.pay(harness.depositAddress(account), amount);
        harness.node().faults().post(fault);
        deposited += amount;
        recipients.add(harness.outsider());
        harness.exchange()
                .requestWithdrawal(
                        FIRST + random.nextInt(4),
                        ScriptedExchange.DEC,
                        amount,
                        FEE,
                        recipients.get(recipients.size() - 1));
        withdrawn += amount;
        harness.exchange().book(FIRST, -amount);
        harness.exchange().book(FIRST + 1, amount);
    }

    private void assertEverythingHappenedOnce() throws Exception {
        harness.node().faults().post(Fault.NONE);
        harness.start();
        harness.runUntil(
                "all done",
                () -> harness.isAtRest()
                        && harness.number("SELECT count(*) FROM chain_deposits WHERE state = 'credited'")
                                == recipients.size()
                        && harness.number("SELECT count(*) FROM withdrawals WHERE state = 2") == recipients.size());
        harness.runUntil(
                "swept",
                () -> harness.isAtRest()
                        && harness.number("SELECT coalesce(sum(confirmed), 0) FROM settlement_wallets"
                                        + " WHERE kind = 'deposit' AND confirmed >= 1000")
                                == 0);
        assertThat(harness.exchange().deposits()).isEqualTo(recipients.size());
        assertThat(harness.exchange().ends()).isEqualTo(recipients.size());
        for (final String recipient : recipients) {
            assertThat(harness.received(recipient)).isEqualTo(1);
        }
        assertThat(harness.number("SELECT sum(available) FROM balances WHERE asset_id = 1"))
                .isEqualTo(booked + deposited - withdrawn);
        assertThat(harness.number("SELECT sum(amount) FROM settlement_transfers WHERE sender_wallet IS NULL"
                        + " AND state = 'confirmed'"))
                .as("nothing is made for what comes from outside")
                .isEqualTo(booked);
        harness.assertChainEqualsLedger();
    }
}
