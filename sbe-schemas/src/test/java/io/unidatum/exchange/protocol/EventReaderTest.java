package io.unidatum.exchange.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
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
    }

    private EventListener listener() {
        return new EventListener() {
            @Override
            public void onOther(final MessageDecoderFlyweight event) {
                heard.add(event.getClass().getSimpleName());
            }

            @Override
            public void onTrade(final TradeDecoder event) {
                if (event.tradeId() != 0) {
                    heard.add("trade " + event.tradeId());
                }
                EventListener.super.onTrade(event);
            }
        };
    }
}
