/** Tests API keys: their signatures, their permissions and the addresses that may use them. */
package io.unidatum.exchange.apitests.auth;
