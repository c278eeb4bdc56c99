/**
 * Tests FIX sessions, orders, drop copies and market data. The tests of firms, fees and market-maker protection in
 * {@link io.unidatum.exchange.apitests.fix.FirmCases} are here too, because they share the exchange of
 * {@code FixFeedsTest}.
 */
package io.unidatum.exchange.apitests.fix;
