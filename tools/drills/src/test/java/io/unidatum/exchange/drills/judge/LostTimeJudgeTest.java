package io.unidatum.exchange.drills.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares the requests acknowledged before the loss of all nodes with the state restored from a backup. */
class LostTimeJudgeTest {
    private static final String LIST =
            "  order_id=1 status=cancelled\n  order_id=3 status=filled\n  trade_id=2 price=1\n";

    private final HandmadeRun run = new HandmadeRun();
    private final Verdict verdict = new Verdict();
    private Journal backup;

    @BeforeEach
    void loseWhatCameAfterTheBackup() {
        run.place(0, 1, 1001, "sell", 5, 0);
        run.place(2, 3, 1002, "buy", 2, 1);
        backup = new Journal(List.copyOf(run.journal()), "");
        run.place(4, 5, 1002, "buy", 2, 1);
        run.cancel(6, 7, 1001, 1);
    }

    @Test
    void shouldPassWhenEveryWriteIsKeptOrListedAsLost() {
        // The cancel's response also lists the trade from before the backup.
        run.spoilTradeId(4, 1);

        final LostTimeJudge.Result result = judge(run.lastSequence(), LIST);

        assertThat(result).isEqualTo(new LostTimeJudge.Result(2, 2, 0));
        assertThat(verdict.isClean()).isTrue();
    }

    @Test
    void shouldNotBlameTheListForWritesThatPostgresNeverHad() {
        assertThat(judge(backup.lastSequence(), "")).isEqualTo(new LostTimeJudge.Result(2, 0, 2));
        assertThat(verdict.isClean()).isTrue();
    }

    @Test
    void shouldFindAnOrderThatIsNotNamed() {
        judge(run.lastSequence(), LIST.replace("order_id=1 ", "order_id=7 "));

        verdict.counted();
        assertThat(verdict.lost()).hasValue(1);
    }

    @Test
    void shouldFindATradeThatIsNotNamed() {
        judge(run.lastSequence(), LIST.replace("trade_id=2 ", "trade_id=7 "));

        verdict.counted();
        assertThat(verdict.lost()).hasValue(1);
    }

    @Test
    void shouldFindAWriteThatTheBackupLacks() {
        backup = new Journal(List.of(backup.commands().get(0), backup.commands().get(2)), "");

        judge(run.lastSequence(), LIST);

        verdict.counted();
        assertThat(verdict.lost()).hasValue(1);
    }

    private LostTimeJudge.Result judge(final long stored, final String list) {
        return LostTimeJudge.judge(run.operations(), backup, stored, list, verdict);
    }
}
