package io.echofield.swarmkit.tools.it.harness;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.remote.http.ClientConfig;

/** Debian's Chromium without a window. It reaches this machine alone. */
public final class PageBrowser implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int PICTURE_HEIGHT_MAX = 5_000;

  private static final String LAYOUT_FAULTS =
      """
      const all = selector => [...document.querySelectorAll(selector)];
      const box = element => element.getBoundingClientRect();
      const faults = [];
      if (document.documentElement.scrollWidth > innerWidth) faults.push('wider than the window');
      for (const name of all('.name:not(.unseen)').filter(each => each.checkVisibility())) {
        if (name.getClientRects().length > 1) faults.push('broken: ' + name.textContent);
        if (name.scrollWidth > name.clientWidth) faults.push('too long: ' + name.textContent);
      }
      const labels = all('.map b, .map .crowd, .map .name:not(.unseen), figure > .small');
      labels.forEach((one, i) => labels.slice(0, i).forEach(other => {
        const [a, b] = [box(one), box(other)];
        if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) {
          faults.push(one.innerText + ' covers ' + other.innerText);
        }
      }));
      return faults;
      """;

  private final ChromeDriver driver;
  private final String axe;
  private String colours = "light";

  /** A browser whose files lie in this folder. */
  public PageBrowser(Path folder) throws IOException {
    ChromeOptions options = new ChromeOptions();
    options.setBinary(program("chromium").toFile());
    options.addArguments(
        "--headless=new",
        "--no-sandbox", // root has no other way
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
        "--user-data-dir=" + folder.resolve("browser"));
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(program("chromedriver").toFile())
            .withLogFile(folder.resolve("chromedriver.log").toFile())
            .withTimeout(Waits.ampleTimeout())
            .build();
    options.setAcceptInsecureCerts(true); // a test's proxy has made its own
    options.setScriptTimeout(Waits.ampleTimeout());
    options.setPageLoadTimeout(Waits.ampleTimeout());
    driver =
        new ChromeDriver(
            service, options, ClientConfig.defaultConfig().readTimeout(Waits.ampleTimeout()));
    try (InputStream in = PageBrowser.class.getResourceAsStream("/axe.min.js")) {
      axe = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Found on the PATH, so that Selenium looks for none elsewhere. */
  private static Path program(String name) {
    return Stream.of(System.getenv("PATH").split(":"))
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(
            () -> new AssertionError(name + " is not installed; tools/check --system does it"));
  }

  /** Loads any address. The browser remembers a password in it. */
  public void visit(String address) {
    driver.get(address);
  }

  /** Shows the page by the link of {@code echofield open}. */
  public void open(String link) {
    driver.get("about:blank"); // else a link that differs in its key alone loads nothing
    driver.get(link);
    await("the node has answered", TIMEOUT).until(() -> isShown("#view[data-shown]"));
  }

  /**
   * Chromium drops its queued requests when an address of this machine changes, as it does when
   * another test starts a container. Only if that has hit a script is the page loaded again.
   */
  private boolean isShown(String selector) {
    if (count(selector) == 1) {
      return true;
    } else if (driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .anyMatch(line -> line.getMessage().matches(".*\\.js .*ERR_NETWORK_CHANGED"))) {
      driver.navigate().refresh();
    }
    return false;
  }

  /** The width in pixels, and the colours: {@code light} or {@code dark}. */
  public void look(int width, String colours) {
    look(width, 900, colours);
  }

  public void look(int width, int height, String colours) {
    this.colours = colours;
    driver.executeCdpCommand("Emulation.setScrollbarsHidden", Map.of("hidden", true));
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colours))));
  }

  /** Changes the window's width, and returns when the page has adapted. */
  public void resize(int width) {
    look(width, colours);
    driver.executeAsyncScript("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
  }

  /** Goes to a view, such as {@code tasks}, and returns when it stands. */
  public void show(String view) {
    run("location.hash = arguments[0]", view);
    await(view + " is shown", TIMEOUT)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> isShown("#view[data-shown=\"" + view + "\"]"));
  }

  public Object run(String script, Object... arguments) {
    return driver.executeScript(script, arguments);
  }

  public long count(String selector) {
    return (Long) run("return document.querySelectorAll(arguments[0]).length", selector);
  }

  public String text(String selector) {
    return String.valueOf(run("return document.querySelector(arguments[0])?.innerText", selector));
  }

  /** The texts of all elements of this kind; of a shortened name, the whole one. */
  public List<String> texts(String selector) {
    String script =
        "return [...document.querySelectorAll(arguments[0])].map(e => e.title || e.textContent.trim())";
    return ((List<?>) run(script, selector)).stream().map(String::valueOf).toList();
  }

  /** Clicks as a mouse does, which fails if something covers the element. */
  public void click(String selector) {
    driver.findElement(By.cssSelector(selector)).click();
  }

  /** Waits until the first element of this kind has the text in it. */
  public void awaitText(String selector, String part) {
    await(selector + " has \"" + part + "\"", TIMEOUT)
        .until(() -> text(selector), text -> text.contains(part));
  }

  /** Presses a key, or several at once, where the focus is. */
  public void press(CharSequence key) {
    driver.switchTo().activeElement().sendKeys(key);
  }

  /** What a reader without eyes or with weak ones would stumble over, one line each. */
  public List<String> stumblingBlocks() {
    run("if (!window.axe) {" + axe + "}");
    Object found =
        driver.executeAsyncScript(
            "const done = arguments[arguments.length - 1];"
                + "axe.run({resultTypes: ['violations']}).then(r => done(r.violations.flatMap("
                + "v => v.nodes.map(n => v.id + ': ' + n.html))))");
    return ((List<?>) found).stream().map(String::valueOf).toList();
  }

  /** What does not fit or cannot be read on the open view, one line each. */
  public List<String> layoutFaults() {
    return ((List<?>) run(LAYOUT_FAULTS)).stream().map(String::valueOf).toList();
  }

  /** Keeps the whole page, or the first screens of a very long one. */
  public void wholePicture(Path file, int width) throws IOException {
    long height = (Long) run("return document.documentElement.scrollHeight");
    look(width, (int) Math.min(height, PICTURE_HEIGHT_MAX), colours);
    picture(file);
    resize(width);
  }

  /** Keeps what is seen now. */
  public void picture(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    assertThat(file).isNotEmptyFile();
  }

  @Override
  public void close() {
    driver.quit();
  }

  /** Taps the first visible button or link with this text, once there is one and it reacts. */
  public void tap(String label) {
    By labelled = By.xpath("//*[self::button or self::a][normalize-space()='" + label + "']");
    await(label + " can be tapped", TIMEOUT)
        .ignoreExceptionsInstanceOf(WebDriverException.class)
        .untilAsserted(() -> driver.findElement(labelled).click());
  }
}
