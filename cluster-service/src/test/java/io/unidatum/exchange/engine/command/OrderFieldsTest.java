package io.unidatum.exchange.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.base.KeyedHash;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The engine reads no optional field of a plain order, so it would silently ignore one that {@link OrderFields} does
 * not list. This test takes the fields from the schema's codec, and therefore covers a new one without being changed.
 */
class OrderFieldsTest {
    private static final String OFFSET = "EncodingOffset";
    private static final String LENGTH = "EncodingLength";
    private static final long ACCOUNT = 1;

    private static final Set<String> FIELDS_OF_A_PLAIN_ORDER = Set.of(
            "header",
            "instrumentId",
            "side",
            "orderType",
            "timeInForce",
            "selfTradePrevention",
            "price",
            "quantity",
            "clientOrderId");

    @Test
    void shouldTreatALimitOrderWithoutOptionsAsPlain() {
        final OrderFields fields = read(plainOrder());

        assertThat(fields.hasOptions()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("optionalFields")
    void shouldNoticeEveryByteOfAnOptionalField(final String field) throws ReflectiveOperationException {
        final int offset = layout(field + OFFSET);
        for (int i = 0; i < layout(field + LENGTH); i++) {
            final byte[] order = plainOrder();
            order[offset + i] = 1;

            final OrderFields fields = read(order);

            assertThat(fields.hasOptions())
                    .withFailMessage("OrderFields.readNewOrder overlooks byte %d of %s", i, field)
                    .isTrue();
        }
    }

    static Stream<String> optionalFields() {
        return Arrays.stream(NewOrderDecoder.class.getMethods())
                .map(Method::getName)
                .filter(name -> name.endsWith(OFFSET))
                .map(name -> name.substring(0, name.length() - OFFSET.length()))
                .filter(field -> !FIELDS_OF_A_PLAIN_ORDER.contains(field))
                .sorted();
    }

    private static int layout(final String accessor) throws ReflectiveOperationException {
        return (int) NewOrderDecoder.class.getMethod(accessor).invoke(null);
    }

    private static byte[] plainOrder() {
        final byte[] block = new byte[NewOrderEncoder.BLOCK_LENGTH];
        new NewOrderEncoder()
                .wrap(new UnsafeBuffer(block), 0)
                .instrumentId(1)
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST)
                .price(100)
                .quantity(10)
                .clientOrderId("plain");
        return block;
    }

    private static OrderFields read(final byte[] block) {
        final OrderFields fields = new OrderFields(new KeyedHash(0));
        fields.readNewOrder(block, 0, NewOrderDecoder.SCHEMA_VERSION, ACCOUNT);
        return fields;
    }
}
