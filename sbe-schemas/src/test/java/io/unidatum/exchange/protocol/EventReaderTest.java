package io.unidatum.exchange.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class EventReaderTest {
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final EventReader reader = new EventReader();
    private final List<String> heard = new ArrayList<>();

    @Test
    void shouldDispatchEveryEventOfTheSchema() throws IOException {
        final Map<Integer, String> events = SchemaMessages.of("events.xml");
        events.remove(JournalFrameDecoder.TEMPLATE_ID);

        events.forEach((id, name) -> assertTrue(reader.read(id, buffer, 0, 0, 0, listener()), name));

        assertEquals(events.values().stream().map(name -> name + "Decoder").toList(), heard);
        assertEquals(
                heard,
                events.keySet().stream()
                        .map(id -> reader.decoder(id).getClass().getSimpleName())
                        .toList());
    }

    @Test
    void shouldDispatchAnEventToItsOwnMethod() {
        buffer.putLong(TradeDecoder.tradeIdEncodingOffset(), 42);
        reader.read(TradeDecoder.TEMPLATE_ID, buffer, 0, TradeDecoder.BLOCK_LENGTH, 0, listener());
        assertEquals(List.of("trade 42"), new ArrayList<>(heard.subList(0, 1)));
    }

    @Test
    void shouldSkipALaterEvent() {
        assertFalse(reader.read(9_999, buffer, 0, 0, 0, listener()));
        assertTrue(heard.isEmpty());
        assertNull(reader.decoder(9_999));
    }

    private EventListener listener() {
        final InvocationHandler handler = (proxy, method, arguments) -> {
            if (arguments[0] instanceof TradeDecoder trade && trade.tradeId() != 0) {
                heard.add("trade " + trade.tradeId());
            }
            heard.add(arguments[0].getClass().getSimpleName());
            return null;
        };
        return (EventListener)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {EventListener.class}, handler);
    }
}
