package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that every enum value of an order can be parsed by name and is documented. */
class OrderEnumsTest {
    @Test
    void shouldUnderstandEachValueByItsName() {
        for (final OrderType type : OrderType.values()) {
            if (isValue(type)) {
                assertThat(OrderEnums.type(Json.object().put("type", type.name())))
                        .isEqualTo(type);
            }
        }
        for (final TimeInForce time : TimeInForce.values()) {
            if (isValue(time)) {
                assertThat(OrderEnums.timeInForce(Json.object().put("time_in_force", time.name()), OrderType.LIMIT))
                        .isEqualTo(time);
            }
        }
        for (final SelfTradePrevention prevention : SelfTradePrevention.values()) {
            if (isValue(prevention)) {
                assertThat(OrderEnums.prevention(Json.object().put("self_trade_prevention", prevention.name())))
                        .isEqualTo(prevention);
            }
        }
    }

    @Test
    void shouldNameEachValueInTheManual() throws IOException {
        final List<Pattern> words = Stream.of(OrderType.values(), TimeInForce.values(), SelfTradePrevention.values())
                .flatMap(Stream::of)
                .filter(OrderEnumsTest::isValue)
                .map(value -> Pattern.compile("\\b" + value.name() + "\\b", Pattern.CASE_INSENSITIVE))
                .toList();

        for (final String page :
                List.of("docs/traders/orders.md", "docs/developers/rest-api.md", "docs/openapi.yaml")) {
            final String text = Files.readString(Path.of("..", page));
            assertThat(words).as(page).allMatch(word -> word.matcher(text).find());
        }
    }

    private static boolean isValue(final Enum<?> value) {
        return !value.name().equals("NULL_VAL") && !value.name().equals("SBE_UNKNOWN");
    }
}
