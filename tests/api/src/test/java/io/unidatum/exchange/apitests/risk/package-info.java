/** Tests the ways to reduce risk, such as kill switches and cancel-on-disconnect, and that they work under overload. */
package io.unidatum.exchange.apitests.risk;
