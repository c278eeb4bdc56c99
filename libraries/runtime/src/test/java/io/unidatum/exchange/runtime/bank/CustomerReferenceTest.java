package io.unidatum.exchange.runtime.bank;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.property.Generators;
import io.unidatum.exchange.testing.property.Property;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CustomerReferenceTest {
    @Test
    void shouldKeepItsDerivation() {
        assertThat(CustomerReference.of(1001)).isEqualTo("RF33141001");
        assertThat(CustomerReference.of(1_000_000_003)).isEqualTo("RF93201000000003");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RF33141001",
                "rf33 1410 01",
                "SVWZ+RF33-1410-01Rent",
                "Invoice 7 RF 33 141\r\n001 2027",
                "ＲＦ３３１４１００１",
                "RF33\u00a01410\u00a001/RF33141001"
            })
    void shouldFindAReferenceAnywhereInAText(final String text) {
        assertThat(CustomerReference.accountsIn(text)).containsExactly(1001L);
    }

    @Test
    void shouldMatchNobodyAfterOneTypingMistake() {
        Property.tries(100).check(Generators.longs(1, Long.MAX_VALUE), account -> {
            final String right = CustomerReference.of(account);
            assertThat(CustomerReference.accountsIn(right)).containsExactly(account);
            final Set<String> mistakes = new HashSet<>();
            for (int i = 2; i < right.length(); i++) {
                final String head = right.substring(0, i);
                mistakes.add(head + right.substring(i + 1));
                if (i + 1 < right.length()) {
                    mistakes.add(head + right.charAt(i + 1) + right.charAt(i) + right.substring(i + 2));
                }
                for (char digit = '0'; digit <= '9'; digit++) {
                    mistakes.add(head + digit + right.substring(i + 1));
                }
            }
            mistakes.add(right + "0");
            mistakes.remove(right);
            assertThat(mistakes)
                    .filteredOn(
                            mistake -> mistake.length() == right.length() || mistake.startsWith(right.substring(0, 6)))
                    .allMatch(mistake -> CustomerReference.accountsIn(mistake).isEmpty());
        });
    }
}
