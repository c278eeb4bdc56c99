package io.unidatum.exchange.cli.operator.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.runtime.RedisAddress;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import redis.embedded.RedisServer;

class RedisShellTest {
    private static final String HOST = "127.0.0.1";

    @Test
    void shouldShowEveryKindOfAnswer() throws Exception {
        final int port = FreePorts.basePort(1);
        final RedisServer server = RedisServer.newRedisServer()
                .port(port)
                .bind(HOST)
                .setting("save \"\"")
                .build();
        server.start();
        try {
            final StringWriter text = new StringWriter();
            try (RedisShell shell = RedisShell.connect(RedisAddress.of(HOST, port))) {
                final boolean good = shell.run(new BufferedReader(new StringReader("""
                                SET greeting "hello there"
                                GET greeting
                                GET nothing
                                STRLEN greeting
                                RPUSH list a b
                                LRANGE list 0 -1
                                LRANGE nothing 0 -1
                                HSET hash field value
                                HGETALL hash
                                GET list
                                PING
                                """)), new PrintWriter(text), false);
                assertThat(good).as("one command failed").isFalse();
            }
            assertThat(text.toString().lines())
                    .containsExactly(
                            "OK",
                            "hello there",
                            "(nil)",
                            "11",
                            "2",
                            "1) a",
                            "2) b",
                            "(empty)",
                            "1",
                            "field = value",
                            "(error) WRONGTYPE Operation against a key holding the wrong kind of value",
                            "PONG");
        } finally {
            server.stop();
        }
    }
}
