package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.BrokerSetting;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.HubSetting;
import io.echofield.swarmkit.app.LinkSetting;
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
  private final SettingChoices from;
  private final Surroundings surroundings;

  NetworkResolver(SettingChoices from, Surroundings surroundings) {
    this.from = from;
    this.surroundings = surroundings;
  }

  BrokerSetting broker() {
    boolean enabled = from.choose(SettingKey.BROKER_ENABLED);
    String bind = from.choose(SettingKey.BROKER_BIND);
    int port = from.choose(SettingKey.BROKER_PORT);
    Anonymous anonymous = from.choose(SettingKey.BROKER_ANONYMOUS);
    if (from.choose(SettingKey.BROKER_IN_PROCESS)) {
      from.notices.add(
          "broker.in_process has no effect: the broker always runs in a process of its own;"
              + " delete the line");
    }
    boolean insecure = from.choose(SettingKey.BROKER_INSECURE);

    if (enabled && insecure && !HostPort.isLoopback(bind)) {
      from.notices.add(
          "the broker listens on "
              + bind
              + " without TLS: everybody on that network can read passwords and messages");
    }
    return new BrokerSetting(enabled, bind, port, anonymous, insecure, Optional.empty());
  }

  HubSetting hub() {
    HubSetting hub =
        new HubSetting(from.ifGiven(SettingKey.HTTP_LINKS), from.choose(SettingKey.HTTP_INSECURE));
    if (hub.insecure()) {
      hub.address()
          .filter(at -> !HostPort.isLoopback(at.host()))
          .ifPresent(
              at ->
                  from.notices.add(
                      "the hub listens on "
                          + at.text()
                          + " without TLS: everybody on that network can read messages"));
    }
    return hub;
  }

  ProxySetting proxy() {
    Optional<String> server = from.ifGiven(SettingKey.PROXY);
    Optional<Path> password = from.ifGiven(SettingKey.PROXY_PASSWORD);
    if (password.isPresent() && !server.orElse("").contains("@")) {
      from.refuse(
          SettingKey.PROXY_PASSWORD,
          "a password needs a user name; write proxy: http://USER@HOST:PORT");
    }
    if (server.isEmpty()) {
      List<String> names =
          Stream.of("https", "http").flatMap(scheme -> Proxies.names(scheme).stream()).toList();
      noteVariable(SettingKey.PROXY, names, ProxySetting.NONE, this::proxyOfVariable);
    }
    Optional<SourcedValue<String>> exceptions = from.given(SettingKey.NO_PROXY);
    exceptions.ifPresentOrElse(
        hosts -> from.note(SettingKey.NO_PROXY.name(), hosts.value(), hosts.origin()),
        () -> noteVariable(SettingKey.NO_PROXY, Proxies.EXCEPTIONS, "", (name, hosts) -> hosts));
    return new ProxySetting(server, password, exceptions.map(SourcedValue::value));
  }

  /**
   * Records the value of the first of the given environment variables that is set, for a key that
   * is not configured.
   */
  private void noteVariable(
      SettingKey<?> setting,
      List<String> names,
      String usual,
      BiFunction<String, String, String> text) {
    Optional<String> name =
        names.stream().filter(each -> surroundings.variable(each).isPresent()).findFirst();
    from.note(
        setting.name(),
        name.map(each -> text.apply(each, surroundings.variable(each).get())).orElse(usual),
        name.map(Origin::environment).orElse(Origin.DEFAULT));
  }

  private String proxyOfVariable(String name, String text) {
    return ProxyServer.parse(text, name)
        .fold(
            ProxyServer::toString,
            reason -> {
              from.notices.add("$" + name + " " + reason);
              return "unusable";
            });
  }

  List<LinkSetting> links() {
    Optional<SourcedValue<List<SourcedValue<LinkSetting>>>> typed =
        from.flags.get(SettingKey.LINKS);
    Optional<SourcedValue<List<SourcedValue<LinkSetting>>>> written =
        from.file.get(SettingKey.LINKS);
    if (typed.isPresent() && written.isPresent() && !written.get().value().isEmpty()) {
      from.notices.add(
          typed.get().origin().text()
              + ": the links of "
              + written.get().origin().source()
              + " are overridden by options; add them with --link to keep them");
    }
    List<LinkSetting> links = new ArrayList<>();
    for (SourcedValue<LinkSetting> link :
        typed.or(() -> written).map(SourcedValue::value).orElse(List.of())) {
      links.add(link.value());
      from.note("links." + link.value().name(), text(link.value()), link.origin());
      tight(link.value())
          .ifPresent(budget -> from.notices.add(link.origin().text() + ": " + budget));
    }
    return links;
  }

  /** Returns a warning if a link's monthly budget does not cover its keep-alive traffic. */
  private static Optional<String> tight(LinkSetting link) {
    return link.tariff()
        .filter(tariff -> tariff.hasBudget() && tariff.monthBytesMax() < Tariff.ALIVE_MONTH_BYTES)
        .map(
            tariff ->
                ("the link %s has a budget of %s and needs about %s to stay alive, so it will"
                        + " exceed the budget; raise it, or write metered: true for no limit")
                    .formatted(
                        link.name(), tariff.text(), new Tariff(Tariff.ALIVE_MONTH_BYTES).text()));
  }

  private static String text(LinkSetting link) {
    return place(link) + link.tariff().map(tariff -> " metered: " + tariff.text()).orElse("");
  }

  private static String place(LinkSetting link) {
    return link.fold(
        mqtt ->
            mqtt.address()
                + mqtt.userName().map(user -> " user " + user).orElse("")
                + mqtt.passwordFile().map(password -> " password in " + password).orElse("")
                + (mqtt.swarm() ? " swarm's account" : ""),
        LinkSetting::address,
        http ->
            http.address()
                + http.userName().map(user -> " user " + user).orElse("")
                + http.passwordFile().map(password -> " password in " + password).orElse(""),
        radio -> radio.address() + radio.channel().map(name -> " channel " + name).orElse(""));
  }
}
