package io.unidatum.exchange.network.ethereum;

import java.math.BigInteger;

/**
 * An amount that moved between two addresses, which are in lower case.
 *
 * @param isDoubtful whether it comes from a kind of call that tracers are not known to report correctly.
 */
record AddressMovement(String from, String to, BigInteger units, boolean isDoubtful) {
    AddressMovement(final String from, final String to, final BigInteger units) {
        this(from, to, units, false);
    }
}
