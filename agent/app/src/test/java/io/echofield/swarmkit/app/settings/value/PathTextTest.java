package io.echofield.swarmkit.app.settings.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.setting.Wording;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathTextTest {
  private static final Path BASE = Path.of("/base");
  private static final Path HOME = Path.of("/home/ann");

  @ParameterizedTest
  @CsvSource({
    "/srv/x, /srv/x",
    "x/./y, /base/x/y",
    "../x, /x",
    "~, /home/ann",
    "~/x, /home/ann/x",
    "./~bob, /base/~bob",
    "/srv/l’aquila 2/über, /srv/l’aquila 2/über",
    "/srv/100%/$1/a:b, /srv/100%/$1/a:b",
    "notes.txt~, /base/notes.txt~",
    "ann@mast/x!/y, /base/ann@mast/x!/y",
    "/srv/@eaDir/a & b/it's <3!, /srv/@eaDir/a & b/it's <3!",
    "/srv/{4d36e967-e325}/1<2, /srv/{4d36e967-e325}/1<2",
    "./C:sync, /base/C:sync",
    "mast:sync, /base/mast:sync",
    "/srv//x, /srv/x",
    "///srv/x, /srv/x"
  })
  void plainPathsAreTakenAsTheyAre(String text, Path path) {
    assertThat(PathText.read(text, BASE, HOME).<Object>fold(good -> good, reason -> reason))
        .isEqualTo(path);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      ignoreLeadingAndTrailingWhitespace = false,
      quoteCharacter = '^',
      value = {
        "$HOME/x|without variables",
        "/srv/${USER}/x|without variables",
        "$(pwd)/x|without variables",
        "%APPDATA%/x|without variables",
        "~bob/x|without ~NAME",
        "~bob|without ~NAME",
        "“/srv/x”|without quotes",
        "‘/srv/x’|without quotes",
        "«/srv/x»|without quotes",
        "\"/srv/x\"|without quotes",
        "'/srv/x'|without quotes",
        "`pwd`/x|without quotes",
        "C:\\data|a Unix path",
        "C:/data|a Unix path",
        "\\\\server\\share|a Unix path",
        "/srv/my\\ data|a Unix path",
        "file:/srv/x|not an address",
        "smb://server/x|not an address",
        "/srv/x/*|not a pattern",
        "C:sync|a Unix path",
        "//nas/share|of this machine",
        "{{ data }}/tp|without placeholders",
        "{{data}}|without placeholders",
        "{% data %}/x|without placeholders",
        "/srv/{site}/x|without placeholders",
        "/srv/%(site)s/x|without placeholders",
        "@DATA@/x|without placeholders",
        "/srv/@data-dir@|without placeholders",
        "!HOME!/x|without placeholders",
        "<data>|without placeholders",
        "/srv/<node name>/x|without placeholders",
        " /srv/x|without surrounding spaces",
        "/srv/x |without surrounding spaces",
        "/srv/x\u00a0|without surrounding spaces",
        "\u200b/srv/x|without surrounding spaces",
        "/srv/x\r|without surrounding spaces"
      })
  void unexpandedOrForeignPathsAreRefused(String text, String cause) {
    String reason = PathText.read(text, BASE, HOME).fold(Path::toString, why -> why);
    assertThat(reason).startsWith("must be ").contains(cause, Wording.quote(text) + "; ");
  }
}
