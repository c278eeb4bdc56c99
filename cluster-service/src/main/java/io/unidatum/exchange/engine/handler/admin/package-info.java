/**
 * Handles the commands that configure the whole exchange: assets, instruments, fees, principals, capacity, journal
 * retention and the encoding version. The first command of every exchange goes to
 * {@link io.unidatum.exchange.engine.handler.admin.GenesisHandler}.
 */
package io.unidatum.exchange.engine.handler.admin;
