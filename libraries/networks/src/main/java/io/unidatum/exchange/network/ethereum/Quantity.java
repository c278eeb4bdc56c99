package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.NodeException.Kind;
import java.math.BigInteger;
import java.util.regex.Pattern;

/** Encodes and parses the hex quantities of Ethereum's JSON-RPC. */
final class Quantity {
    private static final int HEX = 16;
    private static final int PREFIX = 2;
    private static final Pattern FORM = Pattern.compile("0[xX][0-9a-fA-F]+");

    private Quantity() {}

    static String of(final long number) {
        return "0x" + Long.toHexString(number);
    }

    static BigInteger read(final JsonNode quantity) throws NodeException {
        return read(quantity.asText());
    }

    static BigInteger read(final String text) throws NodeException {
        if (text == null || !FORM.matcher(text).matches()) {
            throw new NodeException("the node returned an invalid number", Kind.MALFORMED);
        }
        return new BigInteger(text.substring(PREFIX), HEX);
    }

    static long readLong(final String text) throws NodeException {
        final BigInteger number = read(text);
        if (number.bitLength() >= Long.SIZE) {
            throw new NodeException("the node returned a number that is too large", Kind.MALFORMED);
        }
        return number.longValue();
    }
}
