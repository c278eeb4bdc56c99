package io.unidatum.exchange.apitests.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replays the requests that a page of the manual shows, and compares the responses with the page.
 *
 * <p>A transcript is a code block whose language names a {@link Peer}. A line that starts with {@code $} or {@code >}
 * is a request, an indented line continues the previous one, and any other line is a response. Responses must match in
 * full, except for times, ids and secrets. With {@code -Dmanual.update=true}, those that differ are rewritten instead.
 */
final class Transcript {
    static final boolean UPDATE = Boolean.getBoolean("manual.update");

    private static final int WIDTH = 116;
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\n(.*?)\n```$");
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|\\b\\d{13}\\b");

    /**
     * Matches generated values such as ids. Quotes and null are not masked, so a change of JSON type is still detected.
     */
    private static final Pattern GENERATED = Pattern.compile("(\"(?:\\w*sequence|next_before|secret|api_key"
            + "|version|orderId"
            + "|(?:order|trade|request|connection|webhook|deposit|withdrawal|transfer|transaction)_id)\":\"?"
            + "|#[a-z-]+=)(?!null\\b)[\\w+/=.-]+");

    private final Map<String, Peer> peers;
    private int responses;

    /** A client of one protocol. */
    interface Peer {
        void send(String request);

        /** Returns the actual response at the point where the page shows the given one. */
        String receive(String shown);

        /** Hides the values that differ from run to run. */
        default String mask(final String response) {
            return maskJson(response);
        }

        default String comparable(final String response) {
            return mask(unwrap(response));
        }
    }

    /** Creates a transcript runner. {@code peers} maps the language of a code block to the client that replays it. */
    Transcript(final Map<String, Peer> peers) {
        this.peers = peers;
    }

    void replay(final Path page) throws IOException {
        final String replayed =
                BLOCK.matcher(Files.readString(page)).replaceAll(block -> Matcher.quoteReplacement(replayBlock(block)));
        assertThat(responses).as("responses on %s", page).isPositive();
        if (UPDATE) {
            Files.writeString(page, replayed);
        }
    }

    static String maskJson(final String text) {
        return TIME.matcher(GENERATED.matcher(text).replaceAll("$1*")).replaceAll("TIME");
    }

    private String replayBlock(final MatchResult block) {
        final Peer peer = peers.get(block.group(1));
        if (peer == null) {
            return block.group();
        }
        final StringJoiner replayed = new StringJoiner("\n", "```" + block.group(1) + "\n", "\n```");
        for (final String step : block.group(2).split("\n(?! )")) {
            if (step.startsWith("$ ") || step.startsWith("> ")) {
                peer.send(unwrap(step.substring(2)));
                replayed.add(step);
            } else {
                final String prefix = step.startsWith("< ") ? "< " : "";
                replayed.add(prefix + check(peer, step.substring(prefix.length())));
            }
        }
        return replayed.toString();
    }

    private String check(final Peer peer, final String shown) {
        responses++;
        final String actual = peer.receive(unwrap(shown));
        if (UPDATE && !peer.comparable(actual).equals(peer.comparable(shown))) {
            return actual.lines().flatMap(line -> wrap(line).stream()).collect(Collectors.joining("\n  "));
        }
        assertThat(peer.comparable(actual))
                .as("a response in the manual; if the change is intended, run this test with -Dmanual.update=true")
                .isEqualTo(peer.comparable(shown));
        return shown;
    }

    private static String unwrap(final String text) {
        return text.replaceAll("\\\\?\n *", "");
    }

    /** Breaks a line between the fields of JSON or FIX. */
    private static List<String> wrap(final String text) {
        final List<String> lines = new ArrayList<>();
        final StringBuilder line = new StringBuilder();
        for (final String field : text.split("(?<=,)(?=\"\\w+\":|\\{)|(?<=\\|)")) {
            if (!line.isEmpty() && line.length() + field.length() > WIDTH) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(field);
        }
        lines.add(line.toString());
        return lines;
    }
}
