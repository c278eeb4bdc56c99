package io.unidatum.exchange.gateway.protocol.fix.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;

/**
 * Walks the standard FIX 4.4 dictionary. Each field of each request is refused by name, or listed in the manual as
 * descriptive, or reaches the code that reads it. {@code FixFieldsTest} shows the effects of the last kind.
 */
class StandardFieldsTest {
    private static final String HEADER = "34=2|49=CLIENT|52=20270105-12:00:00|56=SPOT|";
    private static final Set<Integer> READ_IN_HEADER = Set.of(8, 9, 10, 34, 35, 43, 49, 52, 56, 97, 122);
    private static final String ORDER = "11=a|55=DECUSD|54=1|40=2|";
    private static final String READ_IN_ORDER = "1 11 15 18 38 40 44 54 55 59 99 111 126 152 211 835 836 847";

    /** Between them, these are a valid value of each field, and a neutral one of each field that has one. */
    private static final List<String> VALUES =
            List.of("0", "1", "2", "3", "N", "Y", "FUT", "1000", "20270105-12:00:00");

    private static DataDictionary standard;
    private static DataDictionary orders;
    private static DataDictionary marketData;
    private static Set<Integer> listed;

    @BeforeAll
    static void load() throws ConfigError, IOException {
        standard = new DataDictionary("FIX44.xml");
        orders = new DataDictionary(FixPurpose.ORDERS.dictionary());
        marketData = new DataDictionary(FixPurpose.MARKET_DATA.dictionary());
        final String section = Files.readString(Repository.file("docs/developers/fix-api.md"))
                .split("\n## Other fields\n")[1]
                .split("\n## ")[0];
        listed = Pattern.compile("\\(([0-9, ]+)\\)")
                .matcher(section.substring(section.indexOf("\n|")))
                .results()
                .flatMap(tags -> Arrays.stream(tags.group(1).split(", ")))
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "0; 112=a|; 112",
                "1; 112=a|; 112",
                "2; 7=1|16=0|; 7 16",
                "3; 45=1|; 45 58 371 372 373",
                "4; 36=5|; 36 123",
                "5; 58=a|; 58",
                "A; 98=0|108=30|; 95 96 98 108 141 553 554 789",
                "D; " + ORDER + "; " + READ_IN_ORDER,
                "E; 25014=a|1385=1|73=1|" + ORDER + "; 68 73 " + READ_IN_ORDER,
                "F; 11=a|; 1 11 37 41 55 66",
                "G; 11=a|; 1 11 15 18 37 38 40 41 44 54 55 59 99 111 126",
                "H; 11=a|; 1 11 37 54 55 790",
                "AF; 584=a|585=7|; 1 54 55 584 585",
                "q; 11=a|530=7|; 11 54 55 530",
                "V; 262=a|263=1|267=1|269=0|146=1|55=DECUSD|; 55 146 262 263 264 265 266 267 269",
                "x; 320=a|559=4|; 55 320 559",
                "e; 324=a|55=DECUSD|263=0|; 55 263 324"
            })
    void shouldReadOrRefuseEveryFieldThatIsNotListedAsDescriptive(
            final String type, final String body, final String read) throws InvalidMessage {
        final Set<Integer> expected = new TreeSet<>(READ_IN_HEADER);
        Arrays.stream(read.split(" ")).map(Integer::valueOf).forEach(expected::add);
        for (final DataDictionary port : List.of(orders, marketData)) {
            if (port.isMsgType(type)) {
                assertThat(walk(port, type, body)).containsExactlyElementsOf(expected);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "D; 453=2|448=a|447=D|452=122|802=1|523=b|803=1|448=c|447=D|452=3|",
                "D; 354=7|355=a|110=\0|",
                "D; 58=|60=noon|167=FXSPOT|",
                "F; 9999=a|9999=b|44=x|40=K|54=7|110=5|37=NONE|55=[N/A]|"
            })
    void shouldRemoveDescriptiveFieldsWhateverTheirShape(final String type, final String fields) throws InvalidMessage {
        final String body = type.equals("D") ? ORDER : "11=a|41=b|";

        assertThat(parse(orders, type, HEADER + fields + body).toString())
                .isEqualTo(parse(orders, type, HEADER + body).toString());
    }

    @Test
    void shouldNotLetAWrongLengthHideAField() throws InvalidMessage {
        assertThat(parse(orders, "D", HEADER + "354=4|355=a|110=5|" + ORDER).isSetField(110))
                .isTrue();
    }

    @Test
    void shouldKeepAGarbledMessageGarbled() {
        final String damaged = framed("D", HEADER + ORDER + "58=a|").replace("58=a", "58=b");

        assertThatThrownBy(() -> new Message(new FieldFilter(orders).apply(damaged), orders, true))
                .hasMessageContaining("CheckSum");
    }

    /** Adds each standard field to a valid message, and returns the fields that pass the filter and the dictionary. */
    private static Set<Integer> walk(final DataDictionary port, final String type, final String body)
            throws InvalidMessage {
        final String plain = parse(port, type, HEADER + body).toString();
        final Set<Integer> read = new TreeSet<>();
        final Set<Integer> header = fields(standard, DataDictionary.HEADER_ID, standard::isHeaderField);
        final Set<Integer> all =
                fields(standard, type, tag -> standard.isMsgField(type, tag) || standard.isTrailerField(tag));
        all.addAll(header);
        for (final int tag : all) {
            if (("\u0001" + plain).contains("\u0001" + tag + "=")) {
                read.add(tag);
                continue;
            }
            for (final String value : VALUES) {
                final String field = withLength(tag, value);
                final Message message =
                        parse(port, type, header.contains(tag) ? HEADER + field + body : HEADER + body + field);
                if (message.getException() == null && message.toString().equals(plain)) {
                    assertThat(type.equals("F") || type.equals("q") || listed.contains(tag))
                            .as("%s ignores %s, so the manual must list it", type, field)
                            .isTrue();
                } else if (!isRefusedByName(port, type, message, tag)) {
                    read.add(tag);
                }
            }
        }
        return read;
    }

    private static boolean isRefusedByName(
            final DataDictionary port, final String type, final Message message, final int tag) {
        try {
            port.validate(message);
            return false;
        } catch (final FieldException ex) {
            // A data field is refused together with its length.
            assertThat(ex.getField()).isEqualTo(standard.isDataField(tag) ? tag - 1 : tag);
            assertThat(new FieldFilter(port).explain(type, ex.getField(), ex.getSessionRejectReason()))
                    .get()
                    .asString()
                    .startsWith(standard.getFieldName(ex.getField()) + " (" + ex.getField() + "): is not supported");
            return true;
        } catch (final IncorrectTagValue | IncorrectDataFormat | FieldNotFound ex) {
            // This value does not fit the field.
            assertThat(ex).hasMessageContaining(Integer.toString(tag));
            return true;
        }
    }

    /** Returns the fields of a message or a group, including those of its repeating groups. */
    private static Set<Integer> fields(final DataDictionary parent, final String type, final IntPredicate isMember) {
        final Set<Integer> fields = new TreeSet<>();
        IntStream.of(parent.getOrderedFields()).filter(isMember).forEach(tag -> {
            fields.add(tag);
            if (parent.isGroup(type, tag)) {
                fields.addAll(fields(parent.getGroup(type, tag).getDataDictionary(), type, member -> true));
            }
        });
        return fields;
    }

    private static String withLength(final int tag, final String value) {
        final int length = tag == 89 ? 93 : tag - 1;
        return (standard.isDataField(tag) ? length + "=" + value.length() + "|" : "") + tag + "=" + value + "|";
    }

    private static Message parse(final DataDictionary port, final String type, final String fields)
            throws InvalidMessage {
        port.setCheckUnorderedGroupFields(false);
        return new Message(new FieldFilter(port).apply(framed(type, fields)), port, true);
    }

    private static String framed(final String type, final String fields) {
        final String body = "35=" + type + "|" + fields;
        final String text = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', '\u0001');
        return text + String.format(Locale.ROOT, "10=%03d\u0001", text.chars().sum() % 256);
    }
}
