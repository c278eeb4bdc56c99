package io.unidatum.exchange.cli.operator.admin.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Keeps the manual's reference of {@code exchange admin} equal to the commands' own help. */
class AdminReferenceTest {
    private static final String COMMAND = "./mvnw -pl apps/operator -am verify -Dtest=AdminReferenceTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dreference.update=true";

    private static final String EXAMPLE = "Example: ";

    private static final String INTRODUCTION = """
            # Reference of exchange admin

            This page lists every action with its arguments. It is generated from the actions' `--help`.
            [Administration](administration.md) explains the usual tasks. Each action also takes the
            [settings](../configuration.md) that locate the cluster, the operator's key and PostgreSQL.
            An action that is rejected says why, and exits with 1.

            Each action also names the role that it needs on [the operators' page](operators-page.md), and
            the fate of its changes if [a restore loses them](backup.md#lost-changes). On that page, an action that
            moves funds above its operator's daily limit also needs approval.
            """;

    private final CommandLine admin = OperatorCommandLine.of(SettingSource.load(Map.of(), new String[0]), "admin")
            .getSubcommands()
            .get("admin");

    @Test
    void shouldHaveWordsOnlyForFieldsThatExist() {
        assertThat(actions(admin).map(ActionForm::of).filter(ActionForm::isOnPage))
                .isNotEmpty()
                .allSatisfy(form -> assertThat(namedFields(form.declaration().words()))
                        .as(form.name())
                        .isSubsetOf(form.fields().stream()
                                .map(ActionForm.Field::name)
                                .toList()));
    }

    @Test
    void shouldDescribeEveryAction() throws IOException {
        final String reference = actions(admin)
                .sorted(Comparator.comparing(CommandSpec::qualifiedName))
                .map(AdminReferenceTest::section)
                .collect(Collectors.joining("", INTRODUCTION, ""));
        final Path file = Repository.file("docs/operators/admin-reference.md");
        if (Boolean.getBoolean("reference.update")) {
            Files.writeString(file, reference);
        }

        assertThat(file)
                .as("regenerate it with: " + COMMAND)
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(reference);
    }

    private static List<String> namedFields(final Words words) {
        return Stream.of(
                        words.fields().keySet().stream(),
                        words.none().keySet().stream(),
                        Stream.ofNullable(words.first()))
                .flatMap(names -> names)
                .toList();
    }

    private static Stream<CommandSpec> actions(final CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .distinct()
                .flatMap(action -> Stream.concat(Stream.of(action.getCommandSpec()), actions(action)))
                .filter(action -> !action.usageMessage().hidden());
    }

    private static String section(final CommandSpec action) {
        final ActionForm form = ActionForm.of(action);
        final StringBuilder text = new StringBuilder("\n## " + form.name() + "\n");
        text.append(escaped(String.join(" ", form.description()))).append('\n');
        if (form.declaration() != null) {
            text.append('\n')
                    .append(access(form.declaration()))
                    .append(fate(form.declaration().fate()))
                    .append('\n');
        }
        final List<ActionForm.Field> fields = form.fields().stream()
                .filter(field -> !field.name().startsWith("--")
                        || !action.findOption(field.name()).hidden())
                .toList();
        if (!fields.isEmpty()) {
            text.append("\n| argument | meaning |\n|---|---|\n");
            fields.forEach(field -> text.append(row(action, field)));
        }
        final String examples = Stream.of(action.usageMessage().footer())
                .filter(line -> line.startsWith(EXAMPLE))
                .map(line -> line.substring(EXAMPLE.length()).replace("%%", "%") + "\n")
                .collect(Collectors.joining());
        return text + (examples.isEmpty() ? "" : "\n```\n" + examples + "```\n");
    }

    private static String access(final Declaration action) {
        if (!action.isOnPage()) {
            return "Only on the command line.";
        }
        return "Role: " + action.role().word()
                + (action.approvalReason() != null ? ", with a second operator's approval." : ".");
    }

    private static String fate(final Fate fate) {
        return switch (fate) {
            case APPLIED_AGAIN -> " After a restore: applied again, as far as it restricts.";
            case REPORTED -> " After a restore: reported.";
            case LOST -> " After a restore: lost.";
            case UNAFFECTED -> "";
        };
    }

    private static String row(final CommandSpec action, final ActionForm.Field field) {
        final boolean isOption = field.name().startsWith("--");
        final String value = isOption && !field.flag()
                ? " " + action.findOption(field.name()).paramLabel()
                : "";
        final String usage = field.required() ? field.name() + value : "[" + field.name() + value + "]";
        return "| `" + usage.replace("|", "\\|") + "` | " + escaped(field.description()) + " |\n";
    }

    private static String escaped(final String text) {
        return text.replaceAll("[|<*]", "\\\\$0");
    }
}
