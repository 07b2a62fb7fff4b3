package io.echofield.swarmkit.app.settings.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.settings.links.BrokerSelection.Candidate;
import io.echofield.swarmkit.app.settings.links.BrokerSelection.NewLink;
import io.echofield.swarmkit.app.settings.links.BrokerSelection.Step;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BrokerSelectionTest {
  private final BrokerSelection brokers = new BrokerSelection(List.of(new LinkName("near-taken")));
  private final List<Candidate> seen = new ArrayList<>();
  private final Set<String> covered = new HashSet<>();
  private final Set<LinkName> links = new HashSet<>();
  private final Set<LinkName> broken = new HashSet<>();
  private Predicate<Candidate> answers = any -> true;
  private long now;

  /** Looks every second, and examines the brokers that are due. */
  private List<String> after(int seconds) {
    List<String> examined = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      now += 1_000;
      Set<LinkName> up = new HashSet<>(links);
      up.removeAll(broken);
      Step step = brokers.poll(seen, covered, up, now);
      step.linksToClose().forEach(links::remove);
      step.linksToOpen().stream().map(NewLink::name).forEach(links::add);
      step.brokerToProbe()
          .ifPresent(one -> {
            examined.add(one.owner().text());
            brokers.onProbeResult(
                one, Optional.of(one.addresses().get(0)).filter(any -> answers.test(one)), now);
          });
      assertThat(links).hasSizeLessThanOrEqualTo(BrokerSelection.LINKS_MAX + 1);
    }
    return examined;
  }

  private List<String> names() {
    return links.stream().map(LinkName::text).sorted().toList();
  }

  private static Candidate member(String id, String owner, String address) {
    return new Candidate(
        id,
        new NodeId(owner),
        false,
        Bytes.EMPTY,
        "mqtts://%s",
        List.of(new HostPort(address, 8_883)));
  }

  private static Candidate stranger(int number) {
    return new Candidate(
        "s" + number,
        new NodeId("host-" + number),
        true,
        Bytes.EMPTY,
        "mqtt://%s",
        List.of(new HostPort("10.0.1." + number, 1_883)));
  }

  @Test
  @Shows("N-4")
  void allNodesPreferTheSameTwoBrokers() {
    seen.add(member("c", "van-3", "10.0.0.3"));
    seen.add(member("b", "van-2", "10.0.0.2"));
    after(5);
    assertThat(names()).containsExactly("near-van-2", "near-van-3");
    seen.add(member("a", "van-1", "10.0.0.1"));
    after(5);
    assertThat(names()).containsExactly("near-van-1", "near-van-2");
  }

  @Test
  void aBetterBrokerIsConnectedBeforeAnotherIsDropped() {
    seen.add(member("c", "van-3", "10.0.0.3"));
    seen.add(member("b", "van-2", "10.0.0.2"));
    after(5);
    seen.add(member("a", "van-1", "10.0.0.1"));
    broken.add(new LinkName("near-van-1"));
    after(10);
    assertThat(names()).contains("near-van-3");
    broken.clear();
    after(2);
    assertThat(names()).doesNotContain("near-van-3");
  }

  @Test
  @Shows("N-5")
  void aLinkIsRemovedWithItsBrokerAndReturnsUnderTheSameName() {
    seen.add(member("a", "van-1", "10.0.0.1"));
    after(5);
    broken.add(new LinkName("near-van-1"));
    answers = any -> false;
    after(20);
    assertThat(names()).containsExactly("near-van-1");
    after(20);
    assertThat(names()).isEmpty();
    assertThat(after(3_600)).hasSizeBetween(50, 70);
    answers = any -> true;
    broken.clear();
    after(62);
    assertThat(names()).containsExactly("near-van-1");
  }

  @Test
  @Shows("N-5")
  void aBrokerThatMovedIsFollowedImmediately() {
    seen.add(member("a", "van-1", "10.0.0.1"));
    after(5);
    seen.set(0, member("a", "van-1", "10.0.0.99"));
    after(3);
    assertThat(names()).as("the link works").containsExactly("near-van-1");
    broken.add(new LinkName("near-van-1"));
    after(1);
    broken.clear();
    now += 1_000;
    Step step = brokers.poll(seen, covered, links, now);
    assertThat(step.linksToOpen())
        .containsExactly(new NewLink(new LinkName("near-van-1"), "mqtts://10.0.0.99:8883"));
  }

  @Test
  @Shows("N-4")
  void noLinkIsAddedForABrokerThatAnotherLinkCovers() {
    seen.add(member("a", "van-1", "10.0.0.1"));
    covered.add("a");
    assertThat(after(5)).isEmpty();
    covered.clear();
    after(5);
    assertThat(names()).containsExactly("near-van-1");
    covered.add("a");
    after(1);
    assertThat(names()).isEmpty();
  }

  @Test
  void twoBrokersNeverGetTheSameName() {
    seen.add(member("a", "taken", "10.0.0.1"));
    seen.add(member("b", "taken", "10.0.0.2"));
    after(5);
    assertThat(names()).containsExactly("near-taken-2", "near-taken-3");
  }

  @Test
  @Shows("N-6")
  void strangersNeverKeepABrokerOfTheSwarmOut() {
    answers = one -> !one.thirdParty();
    IntStream.range(0, 200).mapToObj(BrokerSelectionTest::stranger).forEach(seen::add);
    after(100);
    assertThat(names()).isEmpty();
    seen.add(member("z", "van-1", "10.0.0.1"));
    assertThat(after(2)).contains("van-1");
    assertThat(names()).containsExactly("near-van-1");
  }

  @Test
  @Shows("N-6")
  void aStrangerIsExaminedLessAndLessOften() {
    answers = one -> false;
    seen.add(stranger(1));
    assertThat(after(86_400)).hasSizeBetween(50, 60);
  }
}
