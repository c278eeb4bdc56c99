package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.ExchangeCommand;
import io.unidatum.exchange.cli.settings.SettingSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks that the pages, headings, classes, make targets, commands and options named in the manual exist. */
class ManualTest {
    private static final List<String> CONTRIBUTORS_GUIDE = List.of(
            "CONTRIBUTING.md",
            "docs/contributors/debugging.md",
            "docs/contributors/recipes.md",
            "docs/contributors/releasing.md",
            "docs/contributors/testing.md");
    private static final Pattern CLASS = Pattern.compile("[A-Z][a-z]+(?:[A-Z][a-z]*)+");
    private static final Pattern FILE = Pattern.compile("[\\w./-]+\\.(?:xml|md|yaml|yml|js|ts)");
    private static final Pattern MAKE = Pattern.compile("make -f Makefile\\.exchange((?: [a-z][a-z-]*(?![\\w=-]))+)");
    private static final Pattern COMMAND =
            Pattern.compile("(?:^|[\\s(])(?<!the )(?:deploy/exchange operator|exchange) ([a-z][^|;#<>)]*)");

    @Test
    void shouldLinkToPagesAndHeadingsThatExist() throws IOException {
        final List<String> broken = new ArrayList<>();
        final Set<Path> linked = new HashSet<>();
        final Map<Path, Set<String>> anchors = new HashMap<>();
        final List<ManualPage> pages = ManualPage.all();
        for (final ManualPage page : pages) {
            for (final String link : page.links()) {
                final Path target = page.target(link);
                linked.add(target);
                if (!Files.exists(target)
                        || link.contains("#")
                                && !anchors.computeIfAbsent(target, ManualTest::anchorsOf)
                                        .contains(link.replaceFirst(".*#", ""))) {
                    broken.add(page.file() + ": " + link);
                }
            }
        }

        assertThat(broken).isEmpty();
        assertThat(linked)
                .as("each page is linked from another one")
                .containsAll(pages.stream()
                        .map(ManualPage::file)
                        .filter(file -> file.startsWith("../../docs"))
                        .toList());
    }

    @Test
    void shouldNameOnlyExistingFilesInTheContributorsGuide() throws IOException {
        final Set<String> names = filesOfTheRepository();
        final List<String> named = CONTRIBUTORS_GUIDE.stream()
                .flatMap(page -> ManualPage.read(Path.of("../..", page)).code().stream())
                .filter(code ->
                        CLASS.matcher(code).matches() || FILE.matcher(code).matches())
                .map(code -> CLASS.matcher(code).matches() ? code + ".java" : code.replaceFirst(".*/", ""))
                .toList();

        assertThat(named).hasSizeGreaterThan(40);
        assertThat(names).containsAll(named);
    }

    @Test
    void shouldShowTargetsThatMakeHas() throws IOException {
        final Set<String> targets = Pattern.compile("(?m)^([a-z][a-z -]*):(?!=)")
                .matcher(Files.readString(Path.of("../../Makefile.exchange")))
                .results()
                .flatMap(rule -> Stream.of(rule.group(1).split(" ")))
                .collect(Collectors.toSet());

        for (final ManualPage page : ManualPage.all()) {
            for (final String code : page.code()) {
                MAKE.matcher(code).results().forEach(call -> assertThat(targets)
                        .as(page.file() + ": " + code)
                        .contains(call.group(1).strip().split(" ")));
            }
        }
    }

    @Test
    void shouldShowCommandsAndOptionsThatExist() throws IOException {
        final CommandLine exchange = ExchangeCommand.commandLine(SettingSource.load(Map.of()));
        final List<String> wrong = new ArrayList<>();
        int calls = 0;
        for (final ManualPage page : ManualPage.all()) {
            for (final String code : page.code()) {
                final Matcher call = COMMAND.matcher(code);
                while (call.find()) {
                    calls++;
                    final String problem =
                            problemOf(exchange, call.group(1).strip().split("\\s+"));
                    if (!problem.isEmpty()) {
                        wrong.add(page.file() + ": " + code + ": " + problem);
                    }
                }
            }
        }

        assertThat(wrong).isEmpty();
        assertThat(calls).isGreaterThan(80);
    }

    @Test
    void shouldPrintAPageASectionOrARowAndReportMissingOnes() {
        assertThat(manual()).contains("## Operators", "(errors.md)");
        assertThat(manual("docs/errors.md")).startsWith("# Errors").contains("## FIX");
        assertThat(manual("docs/developers/errors.md")).isEqualTo(manual("errors"));
        assertThat(manual("/docs/rest-api#authentication"))
                .startsWith("## Authentication")
                .contains("X-Signature")
                .doesNotContain("## Orders");
        assertThat(manual("errors#NO_GATEWAY")).hasLineCount(1).contains("503");
        assertThat(manual("../files")).contains("no page '../files'");
        assertThat(manual("errors#")).contains("no section ''");
    }

    @Test
    void shouldHeadlineTheFiguresThatWereMeasured() throws IOException {
        final String measured = Files.readString(Path.of("../../docs/contributors/benchmarks.md"))
                + Files.readString(Path.of("../../docs/contributors/drills.md"));
        final String figures = Files.readString(Path.of("../../README.md"))
                .split("## Figures")[1]
                .split("\n## ")[0];
        final List<String> headlines = figures.lines()
                .filter(line -> line.startsWith("| ") && !line.contains("| result |"))
                .map(line -> line.substring(2, line.indexOf('|', 1) + 1))
                .toList();

        assertThat(headlines).hasSizeGreaterThanOrEqualTo(5);
        for (final String headline : headlines) {
            final String row = headline.startsWith("[recovery time]") ? "`leader-kill`" : headline;
            assertThat(numbersOfRow(measured, row)).as(headline).containsSequence(numbersOfRow(figures, headline));
        }
    }

    private static Set<String> anchorsOf(final Path file) {
        return ManualPage.read(file).anchors();
    }

    /** Finds the first table row that begins with {@code start}, and returns the numbers after its first cell. */
    private static List<String> numbersOfRow(final String text, final String start) {
        final String row = text.lines()
                .filter(line -> line.startsWith("| " + start))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no row begins with: " + start));
        return Pattern.compile("\\d+([.,]\\d+)*")
                .matcher(row.substring(row.indexOf('|', 1)))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static String manual(final String... address) {
        final StringWriter printed = new StringWriter();
        ExchangeCommand.commandLineFor(new String[] {"manual"}, SettingSource.load(Map.of()))
                .setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(printed))
                .execute(Stream.concat(Stream.of("manual"), Stream.of(address)).toArray(String[]::new));
        return printed.toString();
    }

    /** Describes the error in a command line, if there is one. */
    private static String problemOf(final CommandLine exchange, final String... words) {
        CommandLine command = exchange;
        for (final String word : words) {
            final CommandLine subcommand = command.getSubcommands().get(word);
            if (subcommand != null) {
                command = subcommand;
            } else if (word.startsWith("--") && word.length() > 2) {
                if (command.getCommandSpec().findOption(word.replaceFirst("=.*", "")) == null) {
                    return "no option " + word;
                }
            } else if (!command.getSubcommands().isEmpty()
                    && command.getCommandSpec().positionalParameters().isEmpty()
                    && word.matches("[a-z-]+")) {
                return "no command " + word;
            }
        }
        return "";
    }

    private static Set<String> filesOfTheRepository() throws IOException {
        final Set<String> names = new HashSet<>();
        Files.walkFileTree(Path.of("../.."), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(final Path folder, final BasicFileAttributes attributes) {
                // Build output is large, and other tests change it meanwhile.
                return folder.endsWith("target") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) {
                names.add(file.getFileName().toString());
                return FileVisitResult.CONTINUE;
            }
        });
        return names;
    }
}
