package io.echofield.swarmkit.tools.it.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code tools/package --release} does before it builds. */
@Needs.Tools
class ReleaseNotesIT extends InLab {
  @BeforeEach
  void commitARelease() throws Exception {
    Files.writeString(
        Files.createDirectory(folder.resolve("src")).resolve("CHANGELOG.md"),
        """
        # Changelog

        ## 1.2.3 (2027-01-02)

        ### New

        - A [page](docs/a.md#b) and
          a [site](https://example.org/).
        - More.

        ## 1.2.2 (2027-01-01)

        - Older.
        """);
    Lab.Result made =
        type(
            """
            mkdir tools
            cp -r "$0"/tools/{package,lib} tools/
            echo '<revision>1.2.3</revision>' >pom.xml
            git init -q
            git add .
            git -c user.name=n -c user.email=e@example.org commit -qm c
            """);
    assertThat(made.exit()).as("%s", made).isZero();
  }

  @Test
  void theNotesAreTheNewestEntryWithLinksToItsPages() throws Exception {
    Lab.Result notes =
        type(
            "GITHUB_SERVER_URL=https://example.org GITHUB_REPOSITORY=o/r"
                + " tools/lib/release-notes.sh v1.2.3");

    assertThat(notes.out())
        .isEqualTo(
            """
            ### New

            - A [page](https://example.org/o/r/blob/v1.2.3/docs/a.md#b) and a [site](https://example.org/).
            - More.
            """);
  }

  @ParameterizedTest(name = "{2}")
  @CsvSource(
      delimiter = '|',
      value = {
        "true | v1.2.4 | differs from the version",
        "sed -i s/1.2.3/1.2.3-SNAPSHOT/ pom.xml | v1.2.3 | is not a release",
        "sed -i s/2027-01-02/unreleased/ CHANGELOG.md | v1.2.3 | with the heading",
        "touch new | v1.2.3 | not committed",
        "git clone -q --depth 1 file://$PWD ../part; cd ../part | v1.2.3 | whole history"
      })
  void anythingButTheReleaseIsRefused(String change, String tag, String reason) throws Exception {
    Lab.Result result = type(change + "; tools/package --release " + tag);

    assertThat(result.exit()).as("%s", result).isEqualTo(65);
    assertThat(result.err()).contains(reason);
  }

  private Lab.Result type(String script) throws Exception {
    return lab.runProgram(List.of("bash", "-ec", "cd src\n" + script, Checkout.ROOT.toString()));
  }
}
