/** The file in which an operator describes the exchange's networks. */
package io.unidatum.exchange.network.file;
