package io.echofield.swarmkit.app.settings.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.HttpLinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting.Security;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.core.id.LinkName;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpUriTest {
  private static final Path HERE = Path.of("/here");

  private static HttpLinkSetting link(String text) {
    LinkDraft draft =
        LinkTexts.uri(text, Origin.flag("--link"), HERE, HERE)
            .fold(
                good -> good,
                reason -> {
                  throw new AssertionError(reason);
                });
    return (HttpLinkSetting) draft.factory().apply(draft.name().orElse(new LinkName("x")));
  }

  @ParameterizedTest
  @CsvSource({
    "http://hq, http://hq:80",
    "https://hq, https://hq:443",
    "https://hq:8480/, https://hq:8480",
    "https://hq/echofield/, https://hq:443/echofield",
    "http://[::1]:8480/a/b, http://[::1]:8480/a/b",
  })
  void portAndSlashMayBeLeftOut(String written, String address) {
    assertThat(link(written).address()).isEqualTo(address);
  }

  @Test
  void optionsSetHowTheNodeIsVerifiedAndTheProxyLogin() {
    HttpLinkSetting link = link("https://me@hq:8480?name=base&password_file=secret");
    assertThat(link.name().text()).isEqualTo("base");
    assertThat(link.userName()).contains("me");
    assertThat(link.passwordFile()).contains(HERE.resolve("secret"));
    assertThat(link.security()).isEqualTo(new Security.Trusted(Optional.empty()));
    assertThat(link("https://hq?pin=aFxJ1kWvJw0cWm3kTq0pZt7oG5uYb2nS9dRlH4eXyQA").security())
        .isInstanceOf(Security.Pinned.class);
  }

  @Test
  void aClientCertificateCombinesWithEachWayToVerifyTheServer() {
    Security.Client client =
        new Security.Client(
            Optional.of(HERE.resolve("van.pem")),
            Optional.of(HERE.resolve("van.key")),
            Optional.empty());
    String options = "client_cert=van.pem&client_key=van.key";
    assertThat(link("https://hq?" + options).security())
        .isEqualTo(new Security.Trusted(Optional.empty(), client));
    assertThat(
            link("https://hq?pin=aFxJ1kWvJw0cWm3kTq0pZt7oG5uYb2nS9dRlH4eXyQA&" + options)
                .security()
                .client())
        .isEqualTo(client);
  }
}
