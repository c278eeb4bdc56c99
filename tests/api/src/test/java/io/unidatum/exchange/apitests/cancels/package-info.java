/** Tests which orders a cancel ends, in every protocol, when it is delayed or its client's clock is wrong. */
package io.unidatum.exchange.apitests.cancels;
