/** Tests the rules that hold for every REST request and response. */
package io.unidatum.exchange.apitests.rest;
