/** Tests the binary port, its client library and the traders' schema. */
package io.unidatum.exchange.apitests.binary;
