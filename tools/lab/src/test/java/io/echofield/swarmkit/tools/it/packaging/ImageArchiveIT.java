package io.echofield.swarmkit.tools.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The functions that write the container image, on tiny trees and without an engine. */
@Needs.Nothing
class ImageArchiveIT extends InLab {
  @Test
  void theIndexHasTheFullNamesThatContainerdNeeds() throws Exception {
    Lab.Result index =
        shell(
            """
            settle() { :; }
            dpkg() { echo amd64; }
            mkdir system program work
            SOURCE_DATE_EPOCH=0 image_pack image.tar 9.8.7-1.abc system program work
            tar -xOf image.tar index.json
            """);

    assertThat(index.json().docs("manifests"))
        .map(manifest -> manifest.doc("annotations").text("io.containerd.image.name"))
        .containsExactly(
            "docker.io/library/echofield:latest", "docker.io/library/echofield:9.8.7-1.abc");
  }

  @Test
  void aProgramWithSeveralNamesIsCopiedOnce() throws Exception {
    Lab.Result listed =
        shell(
            """
            mkdir from to
            echo all >coreutils && ln coreutils from/cat && ln -s ../coreutils from/ls
            echo other >from/sed
            image_programs to from/*
            stat -c '%n %h' to/*
            """);

    assertThat(listed.out().lines()).containsExactly("to/cat 2", "to/ls 2", "to/sed 1");
    assertThat(Files.readString(folder.resolve("to/ls"))).isEqualTo("all\n");
  }

  private Lab.Result shell(String script) throws Exception {
    String library = lab.home().resolve("../../lib/image.sh").normalize().toString();
    Lab.Result result =
        lab.runProgram(List.of("bash", "-euc", "source \"$0\"\n" + script, library));
    assertThat(result.exit()).as("%s", result).isZero();
    return result;
  }
}
