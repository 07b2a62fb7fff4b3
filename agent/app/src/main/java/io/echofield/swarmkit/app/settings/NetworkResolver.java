package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.BrokerSetting;
import io.echofield.swarmkit.app.DropLinkSetting;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.HttpLinkSetting;
import io.echofield.swarmkit.app.HubSetting;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.MeshtasticLinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.ProxySetting;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.broker.BrokerSettings.Anonymous;
import io.echofield.swarmkit.link.Tariff;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.proxy.ProxyServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Resolves how a node reaches others and is reached: its links, broker, hub and proxy. */
final class NetworkResolver {
  private final SettingChoices choices;
  private final Surroundings surroundings;

  NetworkResolver(SettingChoices choices, Surroundings surroundings) {
    this.choices = choices;
    this.surroundings = surroundings;
  }

  BrokerSetting broker() {
    boolean enabled = choices.choose(SettingKey.BROKER_ENABLED);
    String bind = choices.choose(SettingKey.BROKER_BIND);
    int port = choices.choose(SettingKey.BROKER_PORT);
    Anonymous anonymous = choices.choose(SettingKey.BROKER_ANONYMOUS);
    if (choices.choose(SettingKey.BROKER_IN_PROCESS)) {
      choices.warnings.add(
          "broker.in_process has no effect: the broker always runs in a process of its own;"
              + " delete the line");
    }
    boolean insecure = choices.choose(SettingKey.BROKER_INSECURE);

    if (enabled && insecure && !HostPort.isLoopback(bind)) {
      choices.warnings.add(
          "the broker listens on "
              + bind
              + " without TLS: everybody on that network can read passwords and messages");
    }
    return new BrokerSetting(enabled, bind, port, anonymous, insecure, Optional.empty());
  }

  HubSetting hub() {
    HubSetting hub =
        new HubSetting(
            choices.chooseOptional(SettingKey.HTTP_LINKS),
            choices.choose(SettingKey.HTTP_INSECURE));
    if (hub.insecure()) {
      hub.address()
          .filter(at -> !HostPort.isLoopback(at.host()))
          .ifPresent(at ->
              choices.warnings.add(
                  "the hub listens on "
                      + at.text()
                      + " without TLS: everybody on that network can read messages"));
    }
    return hub;
  }

  ProxySetting proxy() {
    Optional<String> server = choices.chooseOptional(SettingKey.PROXY);
    Optional<Path> password = choices.chooseOptional(SettingKey.PROXY_PASSWORD);
    if (password.isPresent() && !server.orElse("").contains("@")) {
      choices.refuse(
          SettingKey.PROXY_PASSWORD,
          "a password needs a user name; write proxy: http://USER@HOST:PORT");
    }
    if (server.isEmpty()) {
      List<String> names =
          Stream.of("https", "http")
              .flatMap(scheme -> Proxies.variableNames(scheme).stream())
              .toList();
      recordEnvironmentValue(SettingKey.PROXY, names, ProxySetting.NONE, this::proxyOfVariable);
    }
    Optional<SourcedValue<String>> exceptions = choices.find(SettingKey.NO_PROXY);
    exceptions.ifPresentOrElse(
        hosts -> choices.recordValue(SettingKey.NO_PROXY.name(), hosts.value(), hosts.origin()),
        () ->
            recordEnvironmentValue(
                SettingKey.NO_PROXY, Proxies.NO_PROXY_VARIABLES, "", (name, hosts) -> hosts));
    return new ProxySetting(server, password, exceptions.map(SourcedValue::value));
  }

  /**
   * Records the value of the first of the given environment variables that is set, for a key that
   * is not configured.
   */
  private void recordEnvironmentValue(
      SettingKey<?> setting,
      List<String> names,
      String defaultValue,
      BiFunction<String, String, String> text) {
    Optional<String> name =
        names.stream().filter(each -> surroundings.variable(each).isPresent()).findFirst();
    choices.recordValue(
        setting.name(),
        name.map(each -> text.apply(each, surroundings.variable(each).get())).orElse(defaultValue),
        name.map(Origin::environment).orElse(Origin.DEFAULT));
  }

  private String proxyOfVariable(String name, String text) {
    return ProxyServer.parse(text, name)
        .fold(
            ProxyServer::toString,
            reason -> {
              choices.warnings.add("$" + name + " " + reason);
              return "unusable";
            });
  }

  List<LinkSetting> links() {
    Optional<SourcedValue<List<SourcedValue<LinkSetting>>>> fromOptions =
        choices.flags.get(SettingKey.LINKS);
    Optional<SourcedValue<List<SourcedValue<LinkSetting>>>> fromFile =
        choices.file.get(SettingKey.LINKS);
    if (fromOptions.isPresent() && fromFile.isPresent() && !fromFile.get().value().isEmpty()) {
      choices.warnings.add(
          fromOptions.get().origin().text()
              + ": the links of "
              + fromFile.get().origin().source()
              + " are overridden by options; add them with --link to keep them");
    }
    List<LinkSetting> links = new ArrayList<>();
    for (SourcedValue<LinkSetting> link :
        fromOptions.or(() -> fromFile).map(SourcedValue::value).orElse(List.of())) {
      links.add(link.value());
      choices.recordValue("links." + link.value().name(), text(link.value()), link.origin());
      budgetWarning(link.value())
          .ifPresent(budget -> choices.warnings.add(link.origin().text() + ": " + budget));
    }
    return links;
  }

  /** Returns a warning if a link's monthly budget does not cover its keep-alive traffic. */
  private static Optional<String> budgetWarning(LinkSetting link) {
    return link.tariff()
        .filter(tariff -> tariff.hasBudget() && tariff.monthBytesMax() < Tariff.ALIVE_MONTH_BYTES)
        .map(tariff ->
            ("the link %s has a budget of %s and needs about %s to stay alive, so it will"
                    + " exceed the budget; raise it, or write metered: true for no limit")
                .formatted(
                    link.name(), tariff.text(), new Tariff(Tariff.ALIVE_MONTH_BYTES).text()));
  }

  private static String text(LinkSetting link) {
    return describeTarget(link)
        + link.tariff().map(tariff -> " metered: " + tariff.text()).orElse("");
  }

  private static String describeTarget(LinkSetting link) {
    return switch (link) {
      case MqttLinkSetting mqtt ->
          mqtt.address()
              + mqtt.userName().map(user -> " user " + user).orElse("")
              + mqtt.passwordFile().map(password -> " password in " + password).orElse("")
              + (mqtt.swarm() ? " swarm's account" : "");
      case DropLinkSetting folder -> folder.address();
      case HttpLinkSetting http ->
          http.address()
              + http.userName().map(user -> " user " + user).orElse("")
              + http.passwordFile().map(password -> " password in " + password).orElse("");
      case MeshtasticLinkSetting radio ->
          radio.address() + radio.channel().map(name -> " channel " + name).orElse("");
    };
  }
}
