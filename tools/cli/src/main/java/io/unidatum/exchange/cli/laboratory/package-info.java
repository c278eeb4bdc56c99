/**
 * The commands that the development distribution adds to the production one: a single-machine exchange with embedded
 * servers, market simulation, benchmarks and drills. The launcher discovers them through the service loader.
 */
package io.unidatum.exchange.cli.laboratory;
