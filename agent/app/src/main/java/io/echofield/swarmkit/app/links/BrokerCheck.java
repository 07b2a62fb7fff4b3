package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.settings.links.LinkDraft;
import io.echofield.swarmkit.app.settings.links.LinkTexts;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.link.mqtt.BrokerProbe;
import io.echofield.swarmkit.link.mqtt.BrokerProbe.Finding;
import io.echofield.swarmkit.link.mqtt.BrokerProbe.Verdict;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Connects to a broker from this process and reports whether a swarm can use it. */
public final class BrokerCheck {
  private static final LinkName LINK = new LinkName("test");

  private static final Pattern SCHEME_PREFIX = Pattern.compile("[a-z]+:/");

  private BrokerCheck() {}

  /**
   * Tests a broker, which takes seconds.
   *
   * @param input the name of a configured link, {@code HOST[:PORT]}, or an address as given to
   *     {@code --link}
   * @return the answer of {@code broker.test}; see {@link #withExitCode}
   * @throws AgentException if this is not the address of a broker
   */
  public static Map<String, Object> run(String input, Settings settings)
      throws AgentException, InterruptedException {
    MqttLinkSetting setting = setting(input, settings);
    if (setting.swarm()) {
      throw new AgentException(
          Exit.USAGE,
          setting.address() + " belongs to the swarm and only admits its members",
          "echofield link show reports this node's connection to it");
    }
    NodeId guest = new NodeId("test-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt()));
    List<Finding> findings =
        BrokerProbe.run(LinkModule.externalClientSettings(setting, settings), guest);

    boolean usable = findings.stream().noneMatch(finding -> finding.verdict() == Verdict.BAD);

    List<Object> rows = new ArrayList<>();
    for (Finding finding : findings) {
      rows.add(
          new Row()
              .with("what", finding.subject())
              .with("found", finding.found())
              .with("verdict", finding.verdict().name().toLowerCase(Locale.ROOT))
              .with("next", finding.next()));
    }
    return Documents.of("broker.test")
        .with("broker", setting.address())
        .with("link", settings.links().contains(setting) ? "" : address(input))
        .with("usable", usable)
        .with("findings", rows);
  }

  /**
   * Returns the same answer with exit code 0 if nodes can use the broker, 69 if nothing answered or
   * the login failed, otherwise 1.
   */
  public static ApiAnswer withExitCode(ApiAnswer answer) {
    if (answer.isError()) {
      return answer;
    }
    boolean usable = Boolean.TRUE.equals(answer.document().get("usable"));
    boolean loggedIn = answer.rows("findings").size() > 1;
    if (usable) {
      return new ApiAnswer(Exit.OK, answer.document());
    }
    return new ApiAnswer(loggedIn ? Exit.FAILED : Exit.UNAVAILABLE, answer.document());
  }

  /** Returns the address as a URL that {@code --link} accepts. */
  private static String address(String input) {
    return SCHEME_PREFIX.matcher(input).lookingAt() ? input : "mqtt://" + input;
  }

  private static LinkDraft draft(String address) throws AgentException {
    Surroundings here = Surroundings.ofThisProcess();
    return Decoding.orThrow(
        LinkTexts.uri(address, Origin.flag("broker"), here.workingFolder(), here.homeFolder()),
        why ->
            new AgentException(
                Exit.USAGE, why.startsWith("must ") ? "the broker " + why : why, ""));
  }

  private static MqttLinkSetting setting(String input, Settings settings) throws AgentException {
    Optional<LinkSetting> configured =
        settings.links().stream().filter(link -> link.name().text().equals(input)).findFirst();
    LinkSetting link =
        configured.isPresent() ? configured.get() : draft(address(input)).factory().apply(LINK);
    if (link instanceof MqttLinkSetting mqtt) {
      return mqtt;
    }
    throw new AgentException(
        Exit.USAGE,
        link.address() + " is not an MQTT broker",
        "specify a broker, such as 192.0.2.7:1883");
  }
}
