/** Tests placing, previewing, amending and cancelling orders of every type. */
package io.unidatum.exchange.apitests.orders;
