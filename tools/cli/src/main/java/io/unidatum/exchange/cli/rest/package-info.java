/**
 * What the commands that act as traders add to the driver.
 *
 * <p>Start with {@link io.unidatum.exchange.cli.rest.TestTraders}.
 */
package io.unidatum.exchange.cli.rest;
