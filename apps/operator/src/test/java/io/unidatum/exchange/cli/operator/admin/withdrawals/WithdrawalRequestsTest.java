package io.unidatum.exchange.cli.operator.admin.withdrawals;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.bank.PaymentId;
import io.unidatum.exchange.client.view.WithdrawalRulesView;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.EndWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.SetWithdrawalRulesDecoder;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class WithdrawalRequestsTest {
    private static final WithdrawalView WITHDRAWAL =
            new WithdrawalView(17, 1001, 1, 100, 10, "DECx", WithdrawalState.HELD, "", "", 1, 0, 5, "", "");

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    @Test
    void shouldEncodeRules() {
        WithdrawalRequests.rules(new WithdrawalRulesView(1, 2, 3, 4, true), "go")
                .encode(buffer, 1, 2, 3);
        final SetWithdrawalRulesDecoder command = new SetWithdrawalRulesDecoder().wrapAndApplyHeader(buffer, 0, header);
        assertThat(command.assetId()).isEqualTo(1);
        assertThat(command.fee()).isEqualTo(2);
        assertThat(command.minimum()).isEqualTo(3);
        assertThat(command.dailyLimit()).isEqualTo(4);
        assertThat(command.enabled()).isEqualTo(BooleanType.TRUE);
        assertThat(command.reason()).isEqualTo("go");
    }

    @Test
    void shouldEncodeEitherEnd() {
        final String transaction = "0x07" + "00".repeat(31);
        WithdrawalRequests.complete(WITHDRAWAL, new PaymentId(transaction), 4).encode(buffer, 1, 2, 3);
        final EndWithdrawalDecoder command = new EndWithdrawalDecoder().wrapAndApplyHeader(buffer, 0, header);
        assertThat(command.header().account()).isEqualTo(1001);
        assertThat(command.withdrawalId()).isEqualTo(17);
        assertThat(command.state()).isEqualTo(WithdrawalState.COMPLETED);
        assertThat(command.networkFee()).isEqualTo(4);
        assertThat(command.transactionId().w0()).isEqualTo(7);
        assertThat(command.reference()).isEqualTo(transaction);

        WithdrawalRequests.fail(WITHDRAWAL, "closed").encode(buffer, 1, 2, 3);
        command.wrapAndApplyHeader(buffer, 0, header);
        assertThat(command.state()).isEqualTo(WithdrawalState.FAILED);
        assertThat(command.networkFee()).isZero();
        assertThat(command.transactionId().w0()).isZero();
        assertThat(command.reason()).isEqualTo("closed");
    }
}
