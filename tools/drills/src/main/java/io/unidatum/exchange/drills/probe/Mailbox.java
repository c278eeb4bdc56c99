package io.unidatum.exchange.drills.probe;

import io.unidatum.exchange.drills.exchange.Await;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.parsetools.RecordParser;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Accepts every e-mail over SMTP, so that the probe can follow its sign-up link. Thread safe. */
final class Mailbox {
    private final List<String> messages = new CopyOnWriteArrayList<>();

    Mailbox(final Vertx vertx, final SocketAddress address) {
        vertx.createNetServer().connectHandler(this::serve).listen(address).await();
    }

    /** Waits for the first message to a recipient. */
    String awaitMessage(final String recipient) {
        Await.until("an e-mail to " + recipient, Activity.COMPLETION_TIMEOUT, () -> find(recipient)
                .isPresent());
        return find(recipient).orElseThrow();
    }

    private Optional<String> find(final String recipient) {
        return messages.stream().filter(message -> message.contains(recipient)).findFirst();
    }

    private void serve(final NetSocket client) {
        final RecordParser parser = RecordParser.newDelimited("\r\n", client);
        parser.handler(record -> {
            final String text = record.toString();
            if (text.equals("DATA")) {
                parser.delimitedMode("\r\n.\r\n");
                client.write("354 continue\r\n");
                return;
            }
            // Only a message has several lines.
            if (text.contains("\r\n")) {
                messages.add(text);
                parser.delimitedMode("\r\n");
            }
            client.write(text.equals("QUIT") ? "221 closing\r\n" : "250 ok\r\n");
        });
        client.write("220 probe\r\n");
    }
}
