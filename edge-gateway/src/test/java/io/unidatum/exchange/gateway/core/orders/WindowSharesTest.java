package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.core.orders.WindowShares.Slots.Kind;
import org.junit.jupiter.api.Test;

class WindowSharesTest {
    private static final int SIZE = 64;
    private static final long MASTER = 1;
    private static final long SUB_ACCOUNT = 2;
    private static final long OTHER = 3;

    private int inFlight;
    private int lookups;
    private final WindowShares window = new WindowShares(SIZE, () -> 2 * SIZE - inFlight, account -> {
        lookups++;
        return account == SUB_ACCOUNT ? MASTER : account;
    });

    @Test
    void shouldNotCountByFirmUntilTheWindowIsFull() {
        for (; inFlight < SIZE; inFlight++) {
            assertThat(window.refuses(MASTER, 1)).isFalse();
            assertThat(window.tryTake(MASTER, 1, false, false).kind()).isEqualTo(Kind.COMMON);
        }
        assertThat(lookups).isZero();
    }

    @Test
    void shouldKeepRoomForOtherFirmsWhateverOneFirmSends() {
        assertThat(floodWithOrders(MASTER)).isEqualTo(SIZE + SIZE / 8);
        assertThat(floodWithOrders(SUB_ACCOUNT)).isZero();
        assertThat(floodUnchecked(MASTER, false)).as("retries").isEqualTo(SIZE / 4);
        assertThat(floodUnchecked(MASTER, true)).as("cancels").isEqualTo(SIZE / 4);

        assertThat(floodWithOrders(OTHER)).isEqualTo(SIZE / 16);
    }

    @Test
    void shouldKeepTheReserveOfCancelsFromTheOrdersOfAllFirms() {
        for (long firm = 100; firm < 200; firm++) {
            floodUnchecked(firm, false);
        }

        assertThat(inFlight).isEqualTo(SIZE * 3 / 2);
        assertThat(floodUnchecked(OTHER, true)).isEqualTo(SIZE / 4);
    }

    private int floodWithOrders(final long account) {
        final int before = inFlight;
        while (!window.refuses(account, 1)) {
            assertThat(window.tryTake(account, 1, false, false).kind()).isNotEqualTo(Kind.REFUSED);
            inFlight++;
        }
        return inFlight - before;
    }

    /** Sends commands that are exempt from overload. */
    private int floodUnchecked(final long account, final boolean reducesRisk) {
        final int before = inFlight;
        while (window.tryTake(account, 1, reducesRisk, false).kind() != Kind.REFUSED) {
            inFlight++;
        }
        return inFlight - before;
    }
}
