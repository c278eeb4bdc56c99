/** Checks that a gateway serves the manual, and that the examples in it run and get the responses that it shows. */
package io.unidatum.exchange.apitests.manual;
