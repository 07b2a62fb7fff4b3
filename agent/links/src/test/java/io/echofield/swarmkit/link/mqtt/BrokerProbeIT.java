package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.fixtures.LimitingProxy.DISCONNECT;
import static io.echofield.swarmkit.fixtures.LimitingProxy.QUOTA_EXCEEDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.fixtures.LimitingProxy;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.link.mqtt.BrokerProbe.Finding;
import io.echofield.swarmkit.link.mqtt.BrokerProbe.Verdict;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the checks of {@code broker test} with brokers that limit or deny something. */
@Needs.Mosquitto
class BrokerProbeIT {
  private static final int NOT_AUTHORIZED = 0x87;

  private Mosquitto broker;
  private LimitingProxy proxy;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    broker = Mosquitto.start(folder);
    proxy = new LimitingProxy(broker.port());
  }

  @AfterEach
  void stop() throws IOException {
    proxy.close();
    broker.close();
  }

  @Test
  void itTriesTransfersAndAsManySubscriptionsAsANodeNeeds() throws InterruptedException {
    List<Finding> findings = probe();
    assertThat(flaws(findings)).isEmpty();
    assertThat(findings.get(1).found()).startsWith("every topic works");
    assertThat(proxy.forwardedTopics()).contains("swarm/ledger/file/test-1/test-1");
    assertThat(proxy.subscriptions()).hasSize(Topics.SUBSCRIPTIONS_MAX);
  }

  @ParameterizedTest
  @ValueSource(ints = {QUOTA_EXCEEDED, DISCONNECT + 0x96})
  void aRateLimitIsNamedAndChangesNoOtherFinding(int code) throws InterruptedException {
    proxy.onPublish(
        topic -> proxy.forwardedTopics().size() == 2 && proxy.refusedTopics().isEmpty() ? code : 0);
    assertThat(flaws(probe())).containsExactly("rate limit LIMITED");
  }

  @Test
  void aQuotaThatIsUsedUpIsNotBlamedOnRights() throws InterruptedException {
    proxy.onPublish(topic -> QUOTA_EXCEEDED);
    assertThat(flaws(probe())).containsExactly("rate limit BAD");
  }

  @ParameterizedTest
  @CsvSource({"0x87, 0", "0, 0x87", "0x187, 0"})
  void deniedTransfersAreNamed(int publish, int subscribe) throws InterruptedException {
    proxy.onPublish(topic -> topic.contains("/file/") ? publish : 0);
    proxy.onSubscribe(filter -> filter.contains("/file/") ? subscribe : 0);
    List<Finding> findings = probe();
    assertThat(flaws(findings)).containsExactly("file transfers LIMITED");
    assertThat(findings).noneMatch(finding -> finding.found().contains("every topic"));
  }

  @Test
  void aDisconnectAtATopicOfTasksIsBlamedOnRights() throws InterruptedException {
    proxy.onPublish(topic -> topic.contains("/head/") ? DISCONNECT + NOT_AUTHORIZED : 0);
    assertThat(flaws(probe())).containsExactly("rights BAD");
  }

  @ParameterizedTest
  @CsvSource({"4, BAD", "9, LIMITED"})
  void tooFewSubscriptionsAreNamed(int allowed, Verdict verdict) throws InterruptedException {
    proxy.onSubscribe(filter -> proxy.subscriptions().size() < allowed ? 0 : QUOTA_EXCEEDED);
    assertThat(flaws(probe())).containsExactly("subscriptions " + verdict);
  }

  private List<Finding> probe() throws InterruptedException {
    return BrokerProbe.run(
        MqttLinkSettings.of(new LinkName("test"), "127.0.0.1", proxy.port(), "swarm"),
        new NodeId("test-1"));
  }

  private static Stream<String> flaws(List<Finding> findings) {
    return findings.stream()
        .filter(finding -> finding.verdict() != Verdict.GOOD)
        .map(finding -> finding.subject() + " " + finding.verdict());
  }
}
