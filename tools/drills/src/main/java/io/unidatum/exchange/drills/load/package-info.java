/** Load generators that simulate traders and record the exchange's responses. */
package io.unidatum.exchange.drills.load;
