package io.unidatum.exchange.cli.operator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Fails for a command or a table whose fate in a restore the manual does not state. */
class LostChangeFatesTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (applied again|reported|lost) \\|.*\\| (`.*`) \\|$");
    private static final Pattern NAME = Pattern.compile("`([\\w.]+)`");
    private static final Pattern MESSAGE = Pattern.compile("<sbe:message name=\"(\\w+)\" id=\"\\d{1,2}\"");
    private static final Pattern TABLE = Pattern.compile("CREATE TABLE ((?:people|desk)\\.\\w+)");
    /** These change nothing, or only carry other commands. */
    private static final Set<String> WITHOUT_EFFECT =
            Set.of("ClusterTimeQuery", "BalancesQuery", "TestOrder", "CommandGroup", "Batch");

    @Test
    void shouldStateAFateForEveryCommandAndForEveryTableOfPeopleAndDesk() throws IOException {
        final Set<String> changes = find(MESSAGE, read("sbe-schemas/src/main/resources/sbe/order-entry.xml"));
        changes.removeAll(WITHOUT_EFFECT);
        changes.addAll(find(TABLE, read("libraries/ledger-schema/schema.sql")));

        final Set<String> stated = new TreeSet<>();
        ROW.matcher(read("docs/operators/backup.md")).results().forEach(row -> stated.addAll(find(NAME, row.group(2))));

        assertThat(stated).contains("SetApiKey", "people.person").containsExactlyElementsOf(changes);
    }

    private static Set<String> find(final Pattern pattern, final String text) {
        return pattern.matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String read(final String file) throws IOException {
        return Files.readString(Repository.file(file));
    }
}
