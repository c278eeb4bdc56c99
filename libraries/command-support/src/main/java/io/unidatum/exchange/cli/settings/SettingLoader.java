package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.settings.PathText;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Merges the environment, a host's own files and the settings file, in that order of precedence. */
final class SettingLoader {
    /**
     * The variable that lists the colon-separated files from which systemd or a script populated the environment. They
     * are parsed again here, because systemd uses a different syntax and cannot detect unknown settings.
     */
    static final String HOST_FILES = "EXCHANGE_HOST_FILES";

    private static final String REPOSITORY = "BACKUP_REPOSITORY";
    private static final String DATA_DIR_OPTION = "--data-dir";
    private static final Set<String> SIZED_PROCESSES = Set.of("node", "standby", "gateway", "market-data", "ledger");

    private final Map<String, String> environment;
    private final List<SettingFile> hostFiles;
    private final Map<String, SettingSource.Value> values = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private SettingFile file;

    SettingLoader(final Map<String, String> environment) {
        this.environment = environment;
        hostFiles = Stream.of(environment.getOrDefault(HOST_FILES, "").split(":"))
                .map(SettingLoader::path)
                .filter(path -> Files.isRegularFile(path) && Files.isReadable(path))
                .map(path -> new SettingFile(path, environment))
                .toList();
    }

    /** Loads the settings. They are merged twice, because a host's own files may name the settings file. */
    SettingSource load(final List<String> args) {
        merge();
        final Optional<String> named = find(SettingSource.FILE_VARIABLE);
        final Path path = path(named.orElse(SettingSource.DEFAULT_FILE)).toAbsolutePath();
        if (Files.exists(path)) {
            file = new SettingFile(path, environment);
            merge();
        } else if (named.isPresent()) {
            throw new UserError(SettingSource.FILE_VARIABLE + "=" + named.get() + ": there is no such file");
        }
        checkSyntax(dataDir(args));
        checkHeap(args, path);
        checkRepository();
        return new SettingSource(values, path.toString(), dataDir(args), warnings, Map.of());
    }

    static Path path(final String text) {
        try {
            return Path.of(text.strip());
        } catch (final InvalidPathException ex) {
            throw new UserError("a path in the settings has characters that this locale lacks: set LANG=C.UTF-8");
        }
    }

    private void merge() {
        values.clear();
        warnings.clear();
        final Map<String, SettingSource.Value> ofHost = new HashMap<>();
        hostFiles.forEach(each -> put(ofHost, each));
        ofHost.forEach(this::checkExported);
        if (file != null) {
            put(values, file);
        }
        environment.forEach((name, text) -> {
            if (!ofHost.containsKey(name) || hostFiles.stream().noneMatch(each -> each.explains(name, text))) {
                ofHost.put(name, new SettingSource.Value(text, SettingSource.IN_ENVIRONMENT));
            }
        });
        ofHost.values().removeIf(value -> value.text().isBlank());
        values.values().removeIf(value -> value.text().isBlank());
        values.putAll(ofHost);
    }

    private void put(final Map<String, SettingSource.Value> target, final SettingFile from) {
        from.values(warnings::add)
                .forEach((name, text) -> target.put(name, new SettingSource.Value(text, "in " + from.path())));
    }

    private void checkExported(final String name, final SettingSource.Value value) {
        if (SettingNames.isReadByOthers(name) && !value.text().equals(environment.get(name))) {
            warnings.add(name + " " + value.origin() + " takes effect only through the environment, where it differs:"
                    + " write it as " + name + "='value', without export or a comment");
        }
    }

    /** Warns if this process's heap is set in a file that the launcher script does not read. */
    private void checkHeap(final List<String> args, final Path path) {
        if (args.isEmpty() || !SIZED_PROCESSES.contains(args.get(0))) {
            return;
        }
        final String name = HeapSettings.nameFor(args.get(0).replace("standby", "node"));
        if (values.containsKey(name) && values.get(name).origin().equals("in " + path)) {
            warnings.add(name + " in " + path
                    + " has no effect on this process: set it in the environment, or in the host's own.env");
        }
    }

    /** A repository may be a folder, but its setting is a secret, and so is not parsed as a path. */
    private void checkRepository() {
        if (find(REPOSITORY).filter(PathText::isMisread).isPresent()) {
            throw new UserError(REPOSITORY + " " + values.get(REPOSITORY).origin() + " must be " + PathText.ALLOWED);
        }
    }

    private void checkSyntax(final Path dataDir) {
        final Optional<String> syntax = find(SyntaxCheck.SETTING);
        if (syntax.isPresent() && !syntax.get().equalsIgnoreCase(SyntaxCheck.COMPOSE)) {
            throw new UserError(SyntaxCheck.SETTING + " must be " + SyntaxCheck.COMPOSE + ", or not be set");
        }
        if (syntax.isPresent() || Files.exists(dataDir.resolve(SyntaxCheck.MARKER))) {
            return;
        }
        final SyntaxCheck check = new SyntaxCheck(dataDir);
        final List<String> places = new ArrayList<>();
        hostFiles.forEach(each -> places.addAll(each.placesOf(check::changesInHostFile)));
        if (file != null) {
            places.addAll(file.placesOf(check::changesInSettingsFile));
        }
        if (!places.isEmpty()) {
            // The setting covers all lines at once, so the operator must learn of all before adding it.
            throw new UserError(places.stream()
                    .map(place -> place + SyntaxCheck.REFUSAL)
                    .collect(Collectors.joining("\nexchange: ")));
        }
    }

    private Path dataDir(final List<String> args) {
        String folder = find("DATA_DIR").orElse("./data");
        for (int i = 0; i < args.size(); i++) {
            if (args.get(i).startsWith(DATA_DIR_OPTION + "=")) {
                folder = args.get(i).substring(DATA_DIR_OPTION.length() + 1);
            } else if (args.get(i).equals(DATA_DIR_OPTION) && i + 1 < args.size()) {
                folder = args.get(i + 1);
            }
        }
        return path(folder).toAbsolutePath().normalize();
    }

    private Optional<String> find(final String name) {
        return Optional.ofNullable(values.get(name)).map(value -> value.text().strip());
    }
}
