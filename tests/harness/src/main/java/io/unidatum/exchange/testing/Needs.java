package io.unidatum.exchange.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Skips a test unless the given tools are installed in a usable version. With {@code REQUIRE_TOOLS=true} in the
 * environment, the test fails instead.
 */
@ExtendWith(NeedsCondition.class)
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Needs {
    /** The tools that the test runs. */
    Tool[] value();
}
