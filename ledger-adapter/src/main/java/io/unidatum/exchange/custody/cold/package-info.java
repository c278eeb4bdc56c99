/** Prepares the return of funds from a cold wallet. Start with {@code ColdReturn}. */
package io.unidatum.exchange.custody.cold;
