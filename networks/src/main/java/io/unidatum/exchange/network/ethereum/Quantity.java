package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.NodeException;
import java.math.BigInteger;

/** Numbers as nodes write them. */
final class Quantity {
    private static final int HEX = 16;
    private static final int PREFIX = 2;

    private Quantity() {}

    static String of(final long number) {
        return "0x" + Long.toHexString(number);
    }

    static BigInteger read(final JsonNode quantity) throws NodeException {
        return read(quantity.asText());
    }

    static BigInteger read(final String text) throws NodeException {
        try {
            return new BigInteger(text.substring(PREFIX), HEX);
        } catch (final NumberFormatException | StringIndexOutOfBoundsException ex) {
            throw new NodeException("the node answers with something that is no number");
        }
    }
}
