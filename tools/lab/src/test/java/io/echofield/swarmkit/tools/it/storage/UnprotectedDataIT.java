package io.echofield.swarmkit.tools.it.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A data folder on a file system without Unix rights: a real NTFS, mounted for the test. */
@Needs.Root
@Needs.Tools
class UnprotectedDataIT extends InLab {
  private static final long IMAGE_BYTES = 32 << 20;

  private Path disk;

  @BeforeEach
  void mount() throws Exception {
    disk = Files.createDirectory(folder.resolve("ntfs"));
    String image = folder.resolve("ntfs.img").toString();
    try (RandomAccessFile file = new RandomAccessFile(image, "rw")) {
      file.setLength(IMAGE_BYTES);
    }
    asRoot("mkfs.ntfs", "-q", "-F", "-f", image);
    asRoot("ntfs-3g", image, disk.toString());
  }

  @AfterEach
  void unmount() throws Exception {
    lab.close();
    asRoot("umount", "-l", disk.toString());
  }

  @Test
  void anUnprotectedDataFolderIsRefusedWithTheReasonUnlessAllowed() throws Exception {
    Path data = disk.resolve("data");
    Lab.Result refused = lab.run("agent", "run", "-n", "usb", "--data-dir", data.toString());
    assertThat(refused.exit()).as(refused.toString()).isEqualTo(73);
    assertThat(refused.err())
        .contains("has no Unix permissions", data.toString(), "--unprotected-data")
        .doesNotContain("chmod");
    assertThat(data).doesNotExist();

    Path config = folder.resolve("usb.yaml");
    Files.writeString(config, "data_dir: " + data + "\n");
    Lab.Result noted = lab.run("config", "check", config.toString());
    assertThat(noted.exit()).as(noted.toString()).isZero();
    assertThat(noted.out()).contains("has no Unix permissions", "usb.yaml is valid");
    assertThat(data).doesNotExist();

    Files.writeString(config, "unprotected_data: true\n");
    Lab.Node node = lab.agentIn(data, "usb", "-c", config.toString());
    String task = node.addNotify("from the stick");
    node.stop();
    Lab.Result list = lab.run("task", "list", "--data-dir", data.toString(), "-o", "jsonl");
    assertThat(list.out()).as(list.toString()).contains(task);

    // The first release needed no setting for such a folder.
    Lab.Result once =
        lab.run("agent", "once", "-n", "usb", "--data-dir", data.toString(), "-o", "json");
    assertThat(once.out()).as(once.toString()).contains("data-unprotected");
  }

  private void asRoot(String... command) throws Exception {
    Lab.Result result = lab.runProgram(List.of(command));
    assertThat(result.exit()).as(result.toString()).isZero();
  }
}
