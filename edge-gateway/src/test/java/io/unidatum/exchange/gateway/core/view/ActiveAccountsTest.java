package io.unidatum.exchange.gateway.core.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ActiveAccountsTest {
    private static final int ACCOUNTS = 20_000;

    @Test
    void shouldDropObsoleteValuesOfAccountsThatNeverReturn() {
        final ActiveAccounts<String> accounts = new ActiveAccounts<>("obsolete"::equals);
        accounts.update(0, none -> "needed");
        LongStream.range(1, ACCOUNTS).forEach(account -> accounts.update(account, none -> "obsolete"));

        assertThat(LongStream.range(0, ACCOUNTS).mapToObj(accounts::get).filter(Objects::nonNull))
                .contains("needed")
                .hasSizeLessThanOrEqualTo(ActiveAccounts.MIN_SWEEP_SIZE);
    }

    @Test
    void shouldNotSweepOnEveryUpdateWhileAllValuesAreNeeded() {
        final AtomicInteger checks = new AtomicInteger();
        final ActiveAccounts<String> accounts = new ActiveAccounts<>(value -> {
            checks.incrementAndGet();
            return false;
        });
        LongStream.range(0, ACCOUNTS).forEach(account -> accounts.update(account, none -> "needed"));

        assertThat(checks).hasValueLessThan(2 * ACCOUNTS);
    }
}
