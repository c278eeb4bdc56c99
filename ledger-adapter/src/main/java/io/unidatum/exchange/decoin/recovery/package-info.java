/**
 * Rebuilds settlement's records from the chain when they are out of date, as after a restore. Recovery runs at an
 * operator's request, on the settlement thread, while settlement is stopped. Start with
 * {@link io.unidatum.exchange.decoin.recovery.Adoption}.
 */
package io.unidatum.exchange.decoin.recovery;
