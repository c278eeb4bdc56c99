package io.unidatum.exchange.system;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Makes a tier run a class while no other tests are running. Every class that starts a whole exchange needs this.
 *
 * <p>Each of the exchange's dozen processes has a session of its own, and Linux divides CPU time between sessions
 * first. While they start, a test JVM beside them would get a twentieth of a core, and one garbage collection would
 * last longer than its cluster's timeouts.
 */
@Tag("alone")
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface RunsAlone {}
