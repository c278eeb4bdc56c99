package io.unidatum.exchange.cli.operator.admin.action;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;

/**
 * How the operators' page words an action, as its {@link Declaration} states it. The page gets these fields as JSON,
 * and takes whatever they leave out from the action's help.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Words(
        Topic topic,
        String title,
        Map<String, List<String>> fields,
        Map<String, String> choices,
        Map<String, String> none,
        String about,
        String first,
        boolean stops) {}
