package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A market maker's commands for the binary port, as two alternating batches of 20: nine new orders, nine cancels of the
 * other batch's orders, one amendment and one crossing order. They are encoded once and get a new request id for each
 * send. Not thread safe.
 */
final class MakerOrders {
    static final int BATCH = 20;
    private static final int RESTING = 9;
    private static final int BATCHES = 2;
    private static final int MAX_COMMAND_LENGTH = 256;
    private static final long MIDDLE = 100 * Decimal8.ONE;
    private static final long STEP = Decimal8.ONE / 100;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BATCHES * BATCH * MAX_COMMAND_LENGTH]);
    private final int[] offsets = new int[BATCHES * BATCH + 1];
    private final CommandEncoder commands = new CommandEncoder(buffer, 0);
    private final SplittableRandom random = new SplittableRandom();
    private int count;
    private int next;

    MakerOrders() {
        for (int batch = 0; batch < BATCHES; batch++) {
            for (int i = 0; i < RESTING; i++) {
                order(i % 2 == 0, TimeInForce.GTC, MIDDLE + (i % 2 == 0 ? -1 : 1) * STEP * (1 + i), 10, name(batch, i));
                cancel(name(1 - batch, i));
            }
            amend(name(batch, 0));
            order(batch == 0, TimeInForce.IOC, MIDDLE + (batch == 0 ? 1 : -1) * STEP * BATCH, 1, "");
        }
    }

    UnsafeBuffer buffer() {
        return buffer;
    }

    /** Assigns new request ids to the next commands and returns the index of the first. */
    int next(final int commands) {
        final int first = next + commands > count ? 0 : next;
        for (int i = first; i < first + commands; i++) {
            final int id = offsets[i] + MessageHeaderEncoder.ENCODED_LENGTH;
            buffer.putLong(id + CommandHeaderEncoder.requestIdHighEncodingOffset(), random.nextLong());
            buffer.putLong(id + CommandHeaderEncoder.requestIdLowEncodingOffset(), random.nextLong());
        }
        next = (first + commands) % count;
        return first;
    }

    int offset(final int index) {
        return offsets[index];
    }

    private static String name(final int batch, final int order) {
        return "maker-" + batch + "-" + order;
    }

    private void order(
            final boolean buys,
            final TimeInForce timeInForce,
            final long price,
            final long quantity,
            final String name) {
        commands.wrap(buffer, offsets[count])
                .newOrder()
                .instrumentId(1)
                .side(buys ? Side.BUY : Side.SELL)
                .orderType(OrderType.LIMIT)
                .timeInForce(timeInForce)
                .price(price)
                .quantity(quantity * Decimal8.ONE)
                .clientOrderId(name);
        added();
    }

    private void cancel(final String name) {
        commands.wrap(buffer, offsets[count]).cancelOrder().clientOrderId(name);
        added();
    }

    /** Encodes an amendment that reduces the quantity and keeps the order's priority. */
    private void amend(final String name) {
        commands.wrap(buffer, offsets[count]).amendOrder().clientOrderId(name).newQuantity(9 * Decimal8.ONE);
        added();
    }

    private void added() {
        offsets[count + 1] = offsets[count] + commands.length();
        count++;
    }
}
