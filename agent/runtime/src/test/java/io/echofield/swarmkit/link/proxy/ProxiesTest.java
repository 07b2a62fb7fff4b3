package io.echofield.swarmkit.link.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Decoded;
import java.net.ConnectException;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxiesTest {
  private static Proxies of(Map<String, String> environment) {
    return new Proxies(name -> Optional.ofNullable(environment.get(name)));
  }

  private static String find(Proxies proxies, String target) throws ProxyException {
    URI uri = URI.create(target);
    return proxies
        .find(uri.getScheme(), uri.getHost().replaceAll("[\\[\\]]", ""), uri.getPort())
        .map(ProxyServer::toString)
        .orElse("direct");
  }

  @ParameterizedTest
  @CsvSource({
    "https://hq:8480, http://me@web.example:3128",
    "wss://hq:443, http://me@web.example:3128",
    "mqtts://hq:8883, http://me@web.example:3128",
    "http://hq:80, http://plain.example:1080",
    "ws://hq:80, http://plain.example:1080",
    "mqtt://hq:1883, socks5://any.example:1080",
    "https://hq.lan:1, direct",
    "https://lan:1, direct",
    "https://vlan:1, http://me@web.example:3128",
    "https://192.0.2.7:1, direct",
    "https://[2001:db8::7]:1, direct",
    "https://127.0.0.1:1, direct",
    "https://[::1]:1, direct",
    "https://localhost:1, direct",
  })
  void eachAddressHasTheProxyThatCurlWouldTake(String target, String proxy) throws Exception {
    Proxies proxies =
        of(
            Map.of(
                "HTTPS_PROXY", "http://me:se%40cret@web.example:3128/",
                "http_proxy", "plain.example",
                "all_proxy", "socks5h://any.example:1080",
                "no_proxy", ".lan, 192.0.2.7 [2001:db8::7]"));
    assertThat(find(proxies, target)).isEqualTo(proxy);
  }

  @Test
  void thePasswordOfAVariableIsDecoded() throws Exception {
    Proxies proxies = of(Map.of("https_proxy", "http://me:se%40c+ret@web.example:3128"));
    assertThat(proxies.find("https", "hq", 443).orElseThrow().password()).isEqualTo("se@c+ret");
  }

  @Test
  void aVariableOfTheSchemeItselfWins() throws Exception {
    Map<String, String> environment =
        Map.of("mqtts_proxy", "one:1", "https_proxy", "two:2", "ALL_PROXY", "three:3");
    assertThat(find(of(environment), "mqtts://hq:8883")).isEqualTo("http://one:1");
    assertThat(find(of(environment), "wss://hq:443")).isEqualTo("http://two:2");
    assertThat(find(of(environment), "ws://hq:80")).isEqualTo("http://three:3");
  }

  @Test
  void linksOverHttpUseTheVariablesForThisMachineToo() throws Exception {
    Proxies proxies = of(Map.of("http_proxy", "web.example:3128")).includingLocalhost();
    assertThat(find(proxies, "http://127.0.0.1:8480")).isEqualTo("http://web.example:3128");
    assertThat(
            find(
                proxies.withProxy(server("http://other:1"), () -> new char[0]),
                "http://localhost:1"))
        .isEqualTo("direct");
  }

  @Test
  void theConfiguredProxyServesEverythingAndItsPasswordIsReadEachTime() throws Exception {
    StringBuilder file = new StringBuilder("one");
    Proxies proxies =
        of(Map.of("https_proxy", "web.example:3128", "no_proxy", "hq"))
            .withProxy(server("http://me@office:8080"), () -> file.toString().toCharArray());
    assertThat(find(proxies, "mqtt://mast:1883")).isEqualTo("http://me@office:8080");
    assertThat(find(proxies, "mqtt://hq:1883")).isEqualTo("direct");
    assertThat(find(proxies.withDirectHosts(DirectHosts.of("")), "mqtt://hq:1883"))
        .isEqualTo("http://me@office:8080");
    assertThat(proxies.find("https", "mast", 1).orElseThrow().password()).isEqualTo("one");
    file.replace(0, 3, "two");
    assertThat(proxies.find("https", "mast", 1).orElseThrow().password()).isEqualTo("two");
  }

  @Test
  void theConfiguredProxyDoesNotServeThisMachinesOwnNetworks() throws Exception {
    Proxies proxies = of(Map.of()).withProxy(server("http://office:8080"), () -> new char[0]);
    for (NetworkInterface network : NetworkInterface.networkInterfaces().toList()) {
      for (InterfaceAddress own : network.getInterfaceAddresses()) {
        String address = own.getAddress().getHostAddress().replaceFirst("%.*", "");
        assertThat(proxies.find("mqtts", address, 8883)).as(address).isEmpty();
      }
    }
    assertThat(proxies.find("mqtts", "203.0.113.7", 8883)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "192.168.7.1, 403, if this machine reaches 192.168.7.1 directly",
    "hq, 403, if this machine reaches hq directly",
    "mast.local, 502, check that address",
    "hq.example.org, 403, ask its operator to allow port 8883; many proxies allow only port 443",
  })
  void theNextStepDependsOnWhereTheHostProbablyIs(String host, int status, String next) {
    ProxyServer proxy = server("http://office:8080");
    assertThat(ProxyException.refused(proxy, status, host, 8883).advice()).startsWith(next);
  }

  @ParameterizedTest
  @ValueSource(strings = {"socks4://old:1080", "https://web:443", "ftp://web"})
  void anUnusableKindIsNamedAndNotIgnored(String proxy) {
    assertThatThrownBy(() -> find(of(Map.of("all_proxy", proxy)), "mqtt://hq:1883"))
        .isInstanceOf(ProxyException.class)
        .hasMessageStartingWith("$all_proxy must be an http:// or socks5:// proxy, not ")
        .hasMessageContaining(proxy.substring(0, proxy.indexOf(':')) + "://;");
  }

  @ParameterizedTest
  @CsvSource({
    "http://hq, 502, true",
    "http://hq, 404, false",
    "https://hq, 502, false",
    "https://hq, 407, true",
    "http://hq.lan, 502, false",
  })
  void aStatusCanBeTheAnswerOfAProxy(String target, int status, boolean ofProxy) {
    ClientProxies proxies = new ClientProxies(of(Map.of("all_proxy", "a:1", "no_proxy", "lan")));
    assertThat(proxies.refusalForStatus(URI.create(target), status).isPresent()).isEqualTo(ofProxy);
  }

  @Test
  void anHttpClientCannotUseSocks() {
    ClientProxies proxies = new ClientProxies(of(Map.of("all_proxy", "socks5://any:1080")));
    assertThatThrownBy(() -> proxies.find(URI.create("https://hq")))
        .hasMessage("only MQTT links support the SOCKS proxy set by $all_proxy");
    assertThat(proxies.refusal(URI.create("https://hq"), new ConnectException()).orElseThrow())
        .hasMessageEndingWith("set by $all_proxy; a direct connection also failed");
  }

  private static ProxyServer server(String text) {
    return ((Decoded.Accepted<ProxyServer>) ProxyServer.parse(text, "")).value();
  }
}
