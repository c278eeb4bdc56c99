package io.unidatum.exchange.cli.operator.shell;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.ObjectOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.ProtocolKeyword;
import io.unidatum.exchange.runtime.RedisAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A minimal Redis shell that reads one command per line and prints each reply. Not thread safe. */
final class RedisShell implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");

    private final RedisClient client;
    private final StatefulRedisConnection<String, String> connection;

    private RedisShell(final RedisClient client, final StatefulRedisConnection<String, String> connection) {
        this.client = client;
        this.connection = connection;
    }

    static RedisShell connect(final RedisAddress address) {
        final RedisClient client = RedisClient.create(RedisAddress.resources().build(), address.uri(TIMEOUT));
        client.setOptions(address.options().build());
        try {
            return new RedisShell(client, client.connect());
        } catch (final RuntimeException ex) {
            shutDown(client);
            throw ex;
        }
    }

    private static void shutDown(final RedisClient client) {
        client.shutdown();
        client.getResources().shutdown();
    }

    /**
     * Executes commands until the end of input, "exit" or "quit".
     *
     * @param in the input, with one command per line.
     * @return false if any command failed.
     */
    boolean run(final BufferedReader in, final PrintWriter out, final boolean prompt) throws IOException {
        boolean good = true;
        while (true) {
            if (prompt) {
                out.print("redis> ");
                out.flush();
            }
            final String line = in.readLine();
            if (line == null) {
                return good;
            }
            final List<String> words = words(line);
            if (words.isEmpty()) {
                continue;
            }
            if (List.of("exit", "quit").contains(words.get(0).toLowerCase(Locale.ROOT))) {
                return good;
            }
            try {
                print(out, execute(words), "");
            } catch (final RedisCommandExecutionException ex) {
                out.println("(error) " + ex.getMessage());
                good = false;
            }
            out.flush();
        }
    }

    @Override
    public void close() {
        connection.close();
        shutDown(client);
    }

    static List<String> words(final String line) {
        final List<String> words = new ArrayList<>();
        final Matcher matcher = WORD.matcher(line);
        while (matcher.find()) {
            for (int group = 1; group <= matcher.groupCount(); group++) {
                if (matcher.group(group) != null) {
                    words.add(matcher.group(group));
                }
            }
        }
        return words;
    }

    private Object execute(final List<String> words) {
        final CommandArgs<String, String> arguments = new CommandArgs<>(StringCodec.UTF8);
        words.subList(1, words.size()).forEach(arguments::add);
        return connection.sync().dispatch(new Keyword(words.get(0)), new AnyReply(), arguments);
    }

    private static void print(final PrintWriter out, final Object reply, final String indent) {
        if (reply instanceof List<?> list) {
            if (list.isEmpty()) {
                out.println(indent + "(empty)");
            }
            for (int i = 0; i < list.size(); i++) {
                out.print(indent + (i + 1) + ") ");
                if (list.get(i) instanceof List<?> || list.get(i) instanceof Map<?, ?>) {
                    out.println();
                    print(out, list.get(i), indent + "   ");
                } else {
                    out.println(list.get(i));
                }
            }
        } else if (reply instanceof Map<?, ?> map) {
            map.forEach((key, value) -> out.println(indent + key + " = " + value));
        } else {
            out.println(indent + (reply == null ? "(nil)" : reply));
        }
    }

    /** Preserves scalar replies. The library's default output treats every reply as a list. */
    private static final class AnyReply extends ObjectOutput<String, String> {
        private AnyReply() {
            super(StringCodec.UTF8);
            output = null;
        }

        @Override
        public void set(final long integer) {
            if (output == null) {
                output = integer;
            } else {
                super.set(integer);
            }
        }
    }

    private record Keyword(String text) implements ProtocolKeyword {
        @Override
        public byte[] getBytes() {
            return text.getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
