/** Declarative settings: annotated fields from which command-line options and documentation are generated. */
package io.unidatum.exchange.runtime.settings;
