/** Interactive shells for PostgreSQL and Redis. They use the native clients if installed, otherwise bundled ones. */
package io.unidatum.exchange.cli.operator.shell;
