package io.echofield.swarmkit.feature.transfer;

import java.nio.file.Path;
import java.util.List;

/** Lists the files with keys and passwords that the settings of links refer to. */
public interface SecretFiles {
  List<Path> all();
}
