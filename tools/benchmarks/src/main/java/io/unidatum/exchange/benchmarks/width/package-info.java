/**
 * The benchmark {@code width}, which times every operation of every interface at two sizes of an exchange. The
 * operations are in the resource {@code cases.txt}. Start reading at {@code WidthBenchmark}.
 */
package io.unidatum.exchange.benchmarks.width;
