package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.broker.BrokerAccess;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StoreSyncPeriodTest {
  private static final Account AGENT =
      new Account(Account.Kind.TOOL, BrokerAccess.AGENT_ACCOUNT, "-");

  private final StoreSyncPeriod period = new StoreSyncPeriod();
  private final AtomicInteger changes = new AtomicInteger();

  @Test
  void onlyAPersistentSessionOfTheAgentChangesThePeriod() {
    period.whenCollecting(changes::incrementAndGet);
    period.onLogin(new Account(Account.Kind.TOOL, "reader", "-"), false);
    period.onLogin(new Account(Account.Kind.NODE, "van", "-"), false);
    period.onLogin(AGENT, true);
    assertThat(changes).hasValue(0);

    period.onLogin(AGENT, false);
    period.onLogin(AGENT, false);
    assertThat(changes).hasValue(1);
  }

  @Test
  void aLoginWhileTheBrokerStartsIsRemembered() {
    period.onLogin(AGENT, false);
    period.whenCollecting(changes::incrementAndGet);
    assertThat(changes).hasValue(1);
  }
}
