/** Checks that requests and a client program written for the first release still work. */
package io.unidatum.exchange.apitests.released;
