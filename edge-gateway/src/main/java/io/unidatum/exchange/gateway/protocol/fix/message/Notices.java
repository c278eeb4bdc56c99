package io.unidatum.exchange.gateway.protocol.fix.message;

import quickfix.Message;
import quickfix.field.Headline;
import quickfix.field.MsgType;

/** The News messages that tell a client what it cannot rely on. Each headline begins with a code for programs. */
public final class Notices {
    private static final String USE_REST = "request the status of your orders, and read your fills over REST";

    private Notices() {}

    public static Message clusterLost() {
        return news("CLUSTER_LOST: reports are delayed and cancels may fail at this gateway: log on to another one");
    }

    public static Message clusterBack() {
        return news("CLUSTER_BACK: this gateway is in contact with the cluster again");
    }

    public static Message expired(final int lastMessage) {
        return news("REPORTS_MISSING: messages up to " + lastMessage + " can no longer be resent: " + USE_REST);
    }

    public static Message archived(final long lastExecId) {
        return news("REPORTS_MISSING: reports up to ExecID " + lastExecId
                + " are archived, and you may have missed some: ask the exchange to restore them");
    }

    public static Message discarded(final long lastExecId) {
        return news("REPORTS_MISSING: reports up to ExecID " + lastExecId
                + " were sent before this reset, and you may have missed some: " + USE_REST);
    }

    public static Message forgotten() {
        return news("REPORTS_MISSING: your firm has so many sessions that unused ones are deleted. If you have used"
                + " this SenderCompID before, " + USE_REST);
    }

    private static Message news(final String headline) {
        final Message news = FixValues.message(MsgType.NEWS);
        news.setString(Headline.FIELD, headline);
        return news;
    }
}
