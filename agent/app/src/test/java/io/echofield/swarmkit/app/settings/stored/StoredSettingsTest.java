package io.echofield.swarmkit.app.settings.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.BrokerSetting;
import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.core.id.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What commands keep beside the configuration never stops an agent, however often one joins. */
class StoredSettingsTest {
  private static final String PIN = "?pin=" + "A".repeat(43);
  private static final String OTHER_PIN = "?pin=" + "B".repeat(42) + "A";

  @TempDir Path folder;

  @Test
  void eachJoinAddsALinkAndTheOthersKeepTheirNames() throws Exception {
    StoredSettings kept =
        StoredSettings.NONE
            .withLinks(List.of("mqtts://10.0.0.1:8883" + OTHER_PIN + "&name=base"))
            .withLinks(List.of("mqtts://10.0.0.2:8883" + PIN + "&name=base"));
    assertThat(kept.applyTo(configured()).links())
        .extracting(link -> link.name() + " " + link.address())
        .containsExactly(
            "mine mqtt://hub:1883", "base mqtts://10.0.0.1:8883", "base-2 mqtts://10.0.0.2:8883");
  }

  @Test
  void aLinkThatMovesKeepsItsNameAlsoIfItNeverGotOne() throws Exception {
    StoredSettings kept =
        StoredSettings.NONE
            .withLinks(List.of("mqtts://127.0.0.1:8883" + PIN, "mqtts://127.0.0.1:9" + OTHER_PIN))
            .withNames(configured())
            .withLinks(List.of("mqtts://10.0.0.9:8883" + PIN));
    assertThat(kept.applyTo(configured()).links())
        .extracting(link -> link.name() + " " + link.address())
        .containsExactly(
            "mine mqtt://hub:1883",
            "127-0-0-1 mqtts://10.0.0.9:8883",
            "127-0-0-1-2 mqtts://127.0.0.1:9");
  }

  /** A node has one key for its broker and for callers over HTTP. */
  @Test
  void onlyLinksOfOneKindReplaceEachOther() {
    String web = "https://10.0.0.1:8443" + PIN + "&name=base";
    String proxied = "https://10.0.0.1:8443/van" + PIN + "&name=van";
    String broker = "mqtts://10.0.0.1:8883" + PIN + "&name=base";
    StoredSettings kept =
        StoredSettings.NONE.withLinks(List.of(web, proxied)).withLinks(List.of(broker));
    assertThat(kept.links()).containsExactly(web, proxied, broker);
    String moved = "https://10.0.0.9:8443" + PIN;
    assertThat(kept.withLinks(List.of(moved)).links())
        .containsExactly(moved + "&name=base", proxied, broker);
  }

  @Test
  void aNewKeyOfTheSameBrokerReplacesTheOld() throws Exception {
    StoredSettings kept =
        StoredSettings.NONE
            .withLinks(List.of("mqtts://10.0.0.1:8883" + PIN + "&name=base"))
            .withLinks(List.of("mqtts://10.0.0.1:8883" + OTHER_PIN + "&name=base"));
    assertThat(kept.links()).containsExactly("mqtts://10.0.0.1:8883" + OTHER_PIN + "&name=base");
  }

  @Test
  void aBrokerThatMovedIsListedOnce() {
    String moved = "mqtts://10.0.0.9:8883" + PIN + "&name=base";
    StoredSettings kept =
        StoredSettings.NONE
            .withLinks(List.of("mqtts://10.0.0.1:8883" + PIN + "&name=base"))
            .withLinks(List.of(moved));
    assertThat(kept.links()).containsExactly(moved);
  }

  @Test
  void aKeptLinkCanBeRemovedButAConfiguredOneStays() throws Exception {
    String lost = "mqtts://10.0.0.1:8883" + OTHER_PIN + "&name=base";
    String next = "mqtts://10.0.0.2:8883" + PIN + "&name=base";
    StoredSettings kept = StoredSettings.NONE.withLinks(List.of(lost)).withLinks(List.of(next));
    assertThat(kept.withoutLink(configured(), "base").links())
        .as("the other one keeps its name")
        .containsExactly(next + "-2");
    assertThatThrownBy(() -> kept.withoutLink(configured(), "mine"))
        .hasMessageContaining("comes from the configuration");
    assertThatThrownBy(() -> kept.withoutLink(configured(), "bass"))
        .hasMessageContaining("there is no link bass");
  }

  /** A list of links has it, so that it cannot be said not to exist. */
  @Test
  void theLinkToTheNodesOwnBrokerCannotBeRemoved() throws Exception {
    StoredSettings closed =
        new StoredSettings(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(new HostPort("0.0.0.0", 8883)),
            List.of(),
            List.of());
    assertThatThrownBy(() -> closed.withoutLink(configured(), "local"))
        .hasMessage(
            "the link local leads to this node's own broker, and stays as long as that runs");
    assertThatThrownBy(() -> StoredSettings.NONE.withoutLink(configured(), "local"))
        .hasMessageContaining("there is no link local");
    assertThat(closed.leadsToStoredBroker(configured(), "local")).isTrue();
    assertThat(closed.leadsToStoredBroker(configured(), "mine")).isFalse();
    assertThat(closed.leadsToStoredBroker(closed.applyTo(configured()), "local")).isFalse();
    assertThat(StoredSettings.NONE.leadsToStoredBroker(configured(), "local")).isFalse();
  }

  @Test
  void inboxesForSticksHaveTheirOwnNamesAndCanBeRemoved() throws Exception {
    StoredSettings kept =
        StoredSettings.NONE
            .withInbox(Path.of("/media/a/Mine"))
            .withInbox(Path.of("/media/b"))
            .withInbox(Path.of("/media/b"));
    assertThat(kept.inboxes(configured())).hasToString("{b=/media/b, mine-2=/media/a/Mine}");
    assertThat(kept.withoutLink(configured(), "mine-2").inboxes()).containsExactly("/media/b");
  }

  @Test
  void keptSettingsAreReadBackFromTheFile() throws Exception {
    NodeFolders folders = new NodeFolders(folder);
    StoredSettings kept =
        StoredSettings.NONE
            .withName(new NodeId("van-2"))
            .withTopics("farm", "north")
            .withBroker(BrokerSetting.everywhere(8883))
            .withLinks(List.of("file:/media/it's here"))
            .withInbox(Path.of("/media/stick"));
    kept.write(folders);
    assertThat(StoredSettings.read(folders)).isEqualTo(kept);
    Settings settings = kept.applyTo(configured());
    assertThat(settings.topicRoot() + "/" + settings.cell()).isEqualTo("farm/north");
  }

  @Test
  void effectiveSettingsAreShownWithTheirSource() throws Exception {
    StoredSettings kept =
        StoredSettings.NONE
            .withName(new NodeId("van-2"))
            .withBroker(BrokerSetting.everywhere(8883))
            .withLinks(List.of("mqtts://10.0.0.1:8883" + PIN + "&name=base"));
    Map<String, EffectiveSetting> shown = kept.effectiveSettings(configured(), Map.of());
    assertThat(shown.values()).allMatch(one -> one.origin().text().endsWith("fleet.yaml"));
    assertThat(shown.entrySet())
        .extracting(one -> one.getKey() + " " + one.getValue().value())
        .containsExactly(
            "node_id van-2",
            "broker for members on 0.0.0.0:8883",
            "links.base mqtts://10.0.0.1:8883");
  }

  /** Members need their listener, whatever else was opened beside it. */
  @Test
  void aPlainListenerDoesNotReplaceTheTlsListenerForMembers() throws Exception {
    AgentFlags flags =
        AgentFlags.none().with(Flag.BROKER, "0.0.0.0:1883").with(Flag.INSECURE, "true");
    Settings plain = new SettingsFixture(folder).loaded(flags).settings();
    BrokerSetting both =
        StoredSettings.NONE.withBroker(BrokerSetting.everywhere(8883)).applyTo(plain).broker();
    assertThat(both.plain().text()).isEqualTo("0.0.0.0:1883");
    assertThat(both.tls()).contains(BrokerSetting.everywhere(8883));
  }

  @Test
  void aPlainListenerForOtherMachinesDefaultsToPort1883() {
    Function<String, BrokerSetting> insecure =
        bind ->
            new BrokerSetting(true, bind, 0, BrokerSettings.Anonymous.NONE, true, Optional.empty());
    assertThat(insecure.apply("0.0.0.0").plain().port()).isEqualTo(1883);
    assertThat(insecure.apply("127.0.0.1").plain().port()).isZero();
  }

  private Settings configured() {
    AgentFlags flags = AgentFlags.none().with(Flag.LINK, "mqtt://hub?name=mine");
    return new SettingsFixture(folder).loaded(flags).settings();
  }
}
