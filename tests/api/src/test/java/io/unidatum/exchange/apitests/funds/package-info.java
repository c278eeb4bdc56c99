/** Tests deposits, withdrawals, networks and proofs of reserves over the public APIs. */
package io.unidatum.exchange.apitests.funds;
