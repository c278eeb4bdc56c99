package io.unidatum.exchange.cli.operator.deploy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code exchange prepare-classes}: builds the {@link ClassCache} of a container image. */
@Command(name = "prepare-classes", hidden = true, description = "Part of an image's build: makes starts quicker.")
public final class PrepareClassesCommand implements Callable<Integer> {
    @Parameters(index = "0", description = "The distribution's folder.")
    private Path distribution;

    @Parameters(index = "1", description = "The command whose classes are kept: train or train-all.")
    private String training;

    @Override
    public Integer call() throws IOException, InterruptedException {
        new ClassCache(distribution.toAbsolutePath(), training).prepare();
        return 0;
    }
}
