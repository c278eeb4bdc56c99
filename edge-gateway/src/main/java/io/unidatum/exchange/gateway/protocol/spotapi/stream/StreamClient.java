package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.KnownNames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Manages the stream subscriptions of one client. Confined to the event loop. */
final class StreamClient implements Topic.Listener {
    private static final int UNKNOWN_PROPERTY = 0;
    private static final int INVALID_REQUEST = 2;
    private static final int INVALID_JSON = 3;
    private static final int MAX_STREAMS = 1_024;

    private final Streams streams;
    private final Set<String> names = new LinkedHashSet<>();
    private ClientSocket socket;
    private boolean isCombined;
    private boolean hasSentMessage;

    StreamClient(final Streams streams, final boolean isCombined) {
        this.streams = streams;
        this.isCombined = isCombined;
    }

    void socket(final ClientSocket own) {
        socket = own;
    }

    ClientSocket socket() {
        return socket;
    }

    /** Whether the client has neither named a stream nor sent a message. */
    boolean isSilent() {
        return !hasSentMessage && names.isEmpty();
    }

    @Override
    public void send(final StreamBroadcast broadcast) {
        socket.sendFrames(broadcast.frames(isCombined, socket.inMicroseconds()));
    }

    void onClosed() {
        names.forEach(name -> streams.remove(name, this));
        names.clear();
    }

    /** Subscribes to the streams named in the URL. */
    void subscribe(final List<String> wanted) {
        final String problem = problemOf(wanted);
        if (problem != null) {
            refuse(null, INVALID_REQUEST, problem);
        } else {
            add(wanted);
        }
    }

    void onText(final String text) {
        hasSentMessage = true;
        final ObjectNode json;
        try {
            json = Json.parseObject(text.getBytes(StandardCharsets.UTF_8));
        } catch (final ApiException ex) {
            refuse(null, INVALID_JSON, "Invalid JSON: " + ex.error().message());
            return;
        }
        final JsonNode id = json.get("id");
        final List<String> parameters = new ArrayList<>();
        json.path("params").forEach(node -> parameters.add(node.asText()));
        switch (json.path("method").asText()) {
            case "SUBSCRIBE" -> {
                final List<String> wanted =
                        parameters.stream().map(TopicFactory::normal).toList();
                final String problem = problemOf(wanted);
                if (problem != null) {
                    refuse(id, INVALID_REQUEST, problem);
                } else {
                    respond(id, null);
                    add(wanted);
                }
            }
            case "UNSUBSCRIBE" -> {
                parameters.stream()
                        .map(TopicFactory::normal)
                        .filter(names::remove)
                        .forEach(name -> streams.remove(name, this));
                socket.channel().webSocket().setSubscriptions(names.size());
                respond(id, null);
            }
            case "LIST_SUBSCRIPTIONS" -> respond(id, Json.array(names, TextNode::valueOf));
            case "SET_PROPERTY", "GET_PROPERTY" -> property(id, parameters, json.path("params"));
            default ->
                refuse(
                        id,
                        INVALID_REQUEST,
                        "Invalid request: method must be SUBSCRIBE, UNSUBSCRIBE, LIST_SUBSCRIPTIONS, SET_PROPERTY or"
                                + " GET_PROPERTY");
        }
    }

    private void property(final JsonNode id, final List<String> parameters, final JsonNode values) {
        if (parameters.isEmpty() || !parameters.get(0).equals("combined")) {
            refuse(id, UNKNOWN_PROPERTY, "Unknown property");
        } else if (parameters.size() == 1) {
            respond(id, Json.array().booleanNode(isCombined));
        } else if (!values.get(1).isBoolean()) {
            refuse(id, 1, "Invalid value type: expected Boolean");
        } else {
            isCombined = values.get(1).booleanValue();
            respond(id, null);
        }
    }

    /**
     * Returns the reason for rejecting a subscription, or null if it is acceptable. Unknown streams are ignored as long
     * as one requested stream exists.
     */
    private String problemOf(final List<String> wanted) {
        for (final String name : wanted) {
            final String obstacle = streams.obstacle(name);
            if (obstacle != null) {
                return "Invalid request: " + obstacle;
            }
        }
        if (!wanted.isEmpty() && wanted.stream().noneMatch(streams::has)) {
            return "Invalid request: there is no stream " + KnownNames.shown(wanted.get(0)) + ", see /docs/clients";
        }
        final Set<String> together = new LinkedHashSet<>(names);
        together.addAll(wanted);
        if (together.size() > MAX_STREAMS) {
            return "Invalid request: a connection may have " + MAX_STREAMS + " streams";
        }
        return socket.channel().webSocket().setSubscriptions(together.size())
                ? null
                : "Invalid request: this gateway has no room for more streams";
    }

    private void add(final List<String> wanted) {
        for (final String name : wanted) {
            if (streams.has(name) && names.add(name)) {
                streams.add(name, this);
            }
        }
    }

    private void respond(final JsonNode id, final JsonNode result) {
        final ObjectNode json = Json.object();
        json.set("result", result);
        json.set("id", id);
        socket.send(json);
    }

    private void refuse(final JsonNode id, final int code, final String message) {
        final ObjectNode json = Json.object();
        json.putObject("error").put("code", code).put("msg", message);
        json.set("id", id);
        socket.send(json);
    }
}
