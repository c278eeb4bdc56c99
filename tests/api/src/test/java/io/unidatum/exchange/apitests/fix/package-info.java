/**
 * Tests FIX sessions, orders, drop copies and market data. The tests of firms, fees and market-maker protection in
 * {@link FirmCases} are here too, because they share the exchange of {@link FixFeedsTest}.
 */
package io.unidatum.exchange.apitests.fix;
