package io.unidatum.exchange.runtime.task;

import java.util.List;

/** A service provider interface that lists the tasks of one kind. */
public interface TaskCatalogue {
    /** The kind of the tasks: {@code benchmark} or {@code drill}. */
    String kind();

    List<Task> tasks();
}
