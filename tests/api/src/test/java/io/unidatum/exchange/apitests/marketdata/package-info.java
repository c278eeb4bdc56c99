/** Tests the level 3 and SBE feeds, also when a gateway, a publisher or the leader fails. */
package io.unidatum.exchange.apitests.marketdata;
