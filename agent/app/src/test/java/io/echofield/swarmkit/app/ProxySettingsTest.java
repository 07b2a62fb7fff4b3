package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.app.links.LinkModule;
import io.echofield.swarmkit.link.proxy.ProxyException;
import io.echofield.swarmkit.link.proxy.ProxyServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxySettingsTest {
  @TempDir Path folder;
  private SettingsFixture machine;

  @BeforeEach
  void machine() {
    machine = new SettingsFixture(folder);
  }

  @Test
  void theKeysNameAProxyForEverything() throws ProxyException {
    SettingsFixture.write(machine.work.resolve("secret"), "hidden \n");
    ProxySetting setting =
        machine
            .settings(
                """
                proxy: http://van@web.example:3128
                proxy_password_file: secret
                no_proxy: [10.0.0.0/8, "192.0.2.7, .lan"]
                """)
            .proxy();
    ProxyServer proxy = LinkModule.proxies(setting).find("mqtt", "hq.example", 1883).orElseThrow();
    assertThat(proxy).hasToString("http://van@web.example:3128");
    assertThat(proxy.password()).isEqualTo("hidden ");
    for (String direct : new String[] {"10.1.2.3", "192.0.2.7", "hq.lan", "127.0.0.1"}) {
      assertThat(LinkModule.proxies(setting).find("https", direct, 443)).as(direct).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"none", "false", "no", "off"})
  void noneMeansNoProxyWhateverTheEnvironmentSays(String word) throws ProxyException {
    ProxySetting setting = machine.settings("proxy: " + word).proxy();
    assertThat(setting.server()).contains("none");
    assertThat(LinkModule.proxies(setting).find("https", "hq.example", 443)).isEmpty();
  }

  @Test
  void configShowNamesTheSourceAndNoPassword() {
    machine.environment.putAll(
        Map.of("HTTPS_PROXY", "http://me:hidden@web.example:3128", "no_proxy", ".lan"));
    SettingsResult.Loaded loaded = machine.loaded(AgentFlags.none());
    assertThat(shown(loaded, "proxy")).isEqualTo("http://me@web.example:3128 $HTTPS_PROXY");
    assertThat(shown(loaded, "no_proxy")).isEqualTo(".lan $no_proxy");

    loaded = machine.file("proxy: socks5://mast:1080\nno_proxy: hq").loaded(AgentFlags.none());
    assertThat(shown(loaded, "proxy")).startsWith("socks5://mast:1080 ").endsWith("yaml:1:8");
    assertThat(shown(loaded, "no_proxy")).startsWith("hq ").endsWith("yaml:2:11");

    machine.environment.clear();
    loaded = machine.file("").loaded(AgentFlags.none());
    assertThat(shown(loaded, "proxy")).isEqualTo("none default");
  }

  @Test
  void aVariableThatCannotBeUsedIsReported() {
    machine.environment.put("all_proxy", "socks4://me:hidden@old.example:1080");
    SettingsResult.Loaded loaded = machine.loaded(AgentFlags.none());
    assertThat(loaded.notices())
        .singleElement()
        .asString()
        .startsWith("$all_proxy must be an http:// or socks5:// proxy, not socks4://");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          proxy: http://me:hidden@web:1                 | must not hold a password; write it into a file
          proxy: web.example                            | must have the port of the proxy; write it like
          proxy: https://web:443                        | must be an http:// or socks5:// proxy
          proxy: http://me:hidden@                      | must be the address of a proxy; write it like
          proxy: true                                   | must have the port of the proxy
          no_proxy: 10.0.0.0/33                         | must be a host, an address or a network, not
          {proxy: "http://web:1", proxy_password_file: x} | a password needs a user name; write proxy:
          proxy_password_file: x                        | a password needs a user name; write proxy:
          """)
  void aMistakeIsNamedWithoutThePassword(String yaml, String fault) {
    assertThat(machine.file(yaml).faults(AgentFlags.none()))
        .singleElement()
        .asString()
        .contains(fault)
        .doesNotContain("hidden");
  }

  @Test
  void aMissingPasswordFileIsReportedButIsNotAnError() {
    machine.file("{proxy: \"http://me@web:1\", proxy_password_file: gone}");
    SettingsResult.Loaded loaded = machine.loaded(AgentFlags.none());
    assertThatThrownBy(
            () -> LinkModule.proxies(loaded.settings().proxy()).find("mqtts", "hq.example", 8883))
        .isInstanceOf(ProxyException.class)
        .hasMessageStartingWith("cannot read the password file ");
    assertThat(loaded.obstacles())
        .anySatisfy(line ->
            assertThat(line)
                .contains("there is no password file ")
                .endsWith("; the proxy cannot be used until this is fixed"));
  }

  private static String shown(SettingsResult.Loaded loaded, String key) {
    EffectiveSetting setting = loaded.chosen().get(key);
    return setting.value() + " " + setting.origin().text();
  }
}
