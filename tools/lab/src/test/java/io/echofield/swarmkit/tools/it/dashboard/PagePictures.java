package io.echofield.swarmkit.tools.it.dashboard;

import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the pictures of the manual: a {@link PageScene} of twelve machines on the dashboard. No
 * build runs it; {@code -Dechofield.pictures=DIR} says where the files go.
 */
class PagePictures {
  @Test
  void picturesForTheManual(@TempDir Path folder) throws Exception {
    Path pictures = Path.of(System.getProperty("echofield.pictures", "target/pictures"));
    try (Lab lab = new Lab(folder);
        PageBrowser browser = new PageBrowser(folder)) {
      PageScene scene = new PageScene(lab, 12, true);
      scene.settle(true);
      browser.look(1_320, 740, "light");
      browser.open(scene.base().ask("page.link", Map.of()).text("link"));
      browser.picture(pictures.resolve("page-fleet.png"));
      browser.look(900, 752, "dark");
      browser.show("map");
      browser.picture(pictures.resolve("page-map.png"));
      browser.look(390, 844, "light");
      browser.show("fleet");
      browser.picture(pictures.resolve("page-fleet-phone.png"));
    }
  }
}
