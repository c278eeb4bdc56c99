package io.unidatum.exchange.apitests.fix;

import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** Generates random messages from a FIX dictionary, with plausible field values. Not thread safe. */
final class RandomFixMessages {
    private static final String[] AMOUNTS = {
        "1", "2", "3", "5", "9", "95", "98", "100", "102", "105", "0.1", "0", "-5", "99999999999", "1e3"
    };
    private static final String[] TEXTS = {"a", "b", "c1", "c2", "c3", "x y", "54001", "7", "padded\0", "\u00fc"};
    /** The symbols to choose from. Most are valid markets of {@link FixRandomMessagesTest}. */
    private static final String[] SYMBOLS = {
        "DEC54USD", "DEC54USD", "DEC54USD", "DEC54/USD", "BTC54USD", "NOTHING", "DEC54USD\0", "LONG-".repeat(9)
    };

    private final Map<String, Element> fields = new HashMap<>();
    private final Map<String, Element> components = new HashMap<>();
    private final List<Element> messages = new ArrayList<>();
    private final Random random;
    private int surplus;

    RandomFixMessages(final String dictionary, final Random random) {
        this.random = random;
        try (InputStream in = RandomFixMessages.class.getResourceAsStream("/" + dictionary)) {
            final Element root = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(in)
                    .getDocumentElement();
            children(root, "fields").forEach(field -> fields.put(field.getAttribute("name"), field));
            children(root, "components").forEach(part -> components.put(part.getAttribute("name"), part));
            for (final Element message : children(root, "messages")) {
                if (message.getAttribute("msgcat").equals("app")) {
                    messages.add(message);
                }
            }
        } catch (final Exception ex) {
            throw new AssertionError(dictionary, ex);
        }
    }

    /** Type and body of the next message. */
    String[] next() {
        Element message = messages.get(random.nextInt(messages.size()));
        // Prefer the message types that clients may send.
        while (!message.getAttribute("name").matches("New.*|.*Request") && random.nextInt(5) > 0) {
            message = messages.get(random.nextInt(messages.size()));
        }
        final StringBuilder body = new StringBuilder();
        // Vary the share of optional fields from message to message.
        surplus = random.nextInt(3) * random.nextInt(40);
        add(message, body);
        return new String[] {"35=" + message.getAttribute("msgtype") + "|", body.toString()};
    }

    private void add(final Element parent, final StringBuilder body) {
        boolean isFirst = true;
        for (final Element part : children(parent)) {
            final boolean isUsual = part.getAttribute("required").equals("Y")
                    || part.getAttribute("name").matches("Price|OrderQty|OrigClOrdID");
            final boolean isWanted = isUsual ? random.nextInt(50) > 0 : random.nextInt(100) < surplus;
            // Always include a group's first field, which delimits its entries.
            if (isWanted || isFirst && parent.getTagName().equals("group")) {
                final String name = part.getAttribute("name");
                switch (part.getTagName()) {
                    case "component" -> add(components.get(name), body);
                    case "group" -> {
                        final int count = 1 + random.nextInt(3);
                        body.append(fields.get(name).getAttribute("number"))
                                .append('=')
                                .append(count)
                                .append('|');
                        for (int i = 0; i < count; i++) {
                            add(part, body);
                        }
                    }
                    default ->
                        body.append(fields.get(name).getAttribute("number"))
                                .append('=')
                                .append(value(fields.get(name)))
                                .append('|');
                }
            }
            isFirst = false;
        }
    }

    private String value(final Element field) {
        if (field.getAttribute("name").equals("OrdType") && random.nextBoolean()) {
            return "2";
        }
        final List<Element> values = children(field);
        if (!values.isEmpty()) {
            return values.get(random.nextInt(values.size())).getAttribute("enum");
        }
        if (field.getAttribute("name").equals("ClOrdID") && random.nextInt(4) > 0) {
            return "id-" + random.nextInt(1_000);
        }
        if (field.getAttribute("name").equals("Symbol")) {
            return SYMBOLS[random.nextInt(SYMBOLS.length)];
        }
        return switch (field.getAttribute("type")) {
            case "INT", "LENGTH", "SEQNUM" -> Integer.toString(random.nextInt(-1, 40));
            case "BOOLEAN" -> random.nextBoolean() ? "Y" : "N";
            case "CHAR" -> Character.toString((char) ('0' + random.nextInt(10)));
            case "UTCTIMESTAMP" -> RawFixClient.time(random.nextInt(-10, 100));
            case "PRICE", "QTY", "AMT", "FLOAT" -> AMOUNTS[random.nextInt(AMOUNTS.length)];
            default -> TEXTS[random.nextInt(TEXTS.length)];
        };
    }

    private static List<Element> children(final Element root, final String list) {
        return children((Element) root.getElementsByTagName(list).item(0));
    }

    private static List<Element> children(final Element parent) {
        final List<Element> found = new ArrayList<>();
        final NodeList nodes = parent.getChildNodes();
        for (int i = 0; i < nodes.getLength(); i++) {
            final Node node = nodes.item(i);
            if (node instanceof Element element) {
                found.add(element);
            }
        }
        return found;
    }
}
