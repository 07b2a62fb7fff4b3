package io.echofield.swarmkit.tools.it.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The dashboard behind the manual's nginx lines, with TLS and a password. */
@Needs.Browser
@Needs.Servers
@Needs.Tools
class PageProxyIT extends InLab {
  private static final String USER = "ada:secret";

  private String address;

  private Lab.Node startBehindNginx() throws Exception {
    int page = FreePort.find();
    Lab.Node base = lab.agent("base", "--http-page", "127.0.0.1:" + page);
    String certify =
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=lab -keyout key.pem -out cert.pem";
    assertThat(lab.runProgram(List.of(certify.split(" "))).exit()).isZero();
    Path passwords = Files.writeString(lab.folder().resolve("htpasswd"), "ada:{PLAIN}secret\n");
    String manual =
        Files.readString(Path.of("../../docs/dashboard.md"))
            .replaceFirst("(?s).*```nginx\n(.*?)```.*", "$1")
            .replace(":8443", ":" + page)
            .replace("/etc/nginx/htpasswd", passwords.toString());
    int port = FreePort.find();
    Path folder = lab.folder();
    String tls =
        Texts.format(
            "listen 127.0.0.1:%d ssl; ssl_certificate %s; ssl_certificate_key %s;\n",
            port, folder.resolve("cert.pem"), folder.resolve("key.pem"));
    LabNginx.start(lab, port, tls + manual);
    address = "https://127.0.0.1:" + port;
    return base;
  }

  private String behindProxy(String link) {
    return address + "/#" + URI.create(link).getFragment();
  }

  @Test
  void keysAndLoginsPassThePasswordAndOutlastTheBrowsersStorage() throws Exception {
    Lab.Node base = startBehindNginx();
    try (PageBrowser browser = new PageBrowser(lab.folder())) {
      browser.visit(address.replace("//", "//" + USER + "@") + "/base.css");
      browser.open(behindProxy(base.ask("page.link", Map.of()).text("link")));
      assertThat(reopenedWithoutStorage(browser)).contains("is read-only");

      browser.open(behindProxy(base.ask("page.login", Map.of("name", "phone")).text("link")));
      browser.awaitText("#login", "Logged in as phone");
      assertThat(reopenedWithoutStorage(browser)).contains("Logged in as phone");
      browser.show("node/base");
      browser.tap("Pause…");
      browser.tap("Pause");
      browser.awaitText("#outcome", "Paused");

      base.ask("page.logout", Map.of("which", "phone"));
      browser.awaitText("#login", "is read-only");
      assertThat(reopenedWithoutStorage(browser)).contains("is read-only");
    }
  }

  /** Does what Safari does after some weeks, and returns what the page then says of its login. */
  private String reopenedWithoutStorage(PageBrowser browser) {
    browser.run("localStorage.clear()");
    browser.open(address);
    assertThat(browser.text("#from")).contains("as base sees it");
    return browser.text("#login");
  }

  /** Safari before 16.4 sends only {@code Origin}. */
  @Test
  void aCookieIsWorthNothingToAnotherSiteOrWithoutThePage() throws Exception {
    String link = startBehindNginx().ask("page.link", Map.of()).text("link");
    String key = URI.create(link).getFragment();
    String own = "Origin: " + address;
    assertThat(curl("/act/remember", "-d", "", "-H", own, "-H", "X-EchoField-Key: " + key))
        .contains("; Secure; HttpOnly; SameSite=Strict");
    assertThat(curl("/act/remember", "-d", "", "-H", own)).contains("\"key\":\"" + key);
    assertThat(curl("/act/remember", "-d", "", "-H", "Origin: https://other.example"))
        .startsWith("HTTP/1.1 403")
        .doesNotContain(key);
    assertThat(curl("/page/overview")).startsWith("HTTP/1.1 401").contains("reader's key");
  }

  /** Returns the headers and the body of an answer. Cookies are kept between calls. */
  private String curl(String path, String... options) throws Exception {
    List<String> command = new ArrayList<>(List.of("curl", "-ski", "--noproxy", "*", "-u", USER));
    command.addAll(List.of("-b", "cookies", "-c", "cookies", address + path));
    command.addAll(List.of(options));
    return lab.runProgram(command).out();
  }
}
