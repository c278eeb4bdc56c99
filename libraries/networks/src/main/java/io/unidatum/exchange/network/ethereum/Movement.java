package io.unidatum.exchange.network.ethereum;

import java.math.BigInteger;

/** An amount that moved between two addresses, which are in lower case. */
record Movement(String from, String to, BigInteger units, boolean isSelfDestruct) {
    Movement(final String from, final String to, final BigInteger units) {
        this(from, to, units, false);
    }
}
