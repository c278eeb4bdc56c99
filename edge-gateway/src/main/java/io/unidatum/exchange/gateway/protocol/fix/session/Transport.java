package io.unidatum.exchange.gateway.protocol.fix.session;

import quickfix.Responder;

/** Lets QuickFIX/J write to a connection. Each message waits until the session's latest write is stored. */
record Transport(FixVerticle port, FixConnection connection, SessionStore store) implements Responder {
    @Override
    public boolean send(final String text) {
        connection.outbox().add(text, store.last());
        return true;
    }

    @Override
    public void disconnect() {
        // QuickFIX/J is in the middle of its own disconnect, and must finish that first.
        port.execute(() -> connection.end(null));
    }

    @Override
    public String getRemoteAddress() {
        return connection.address();
    }
}
