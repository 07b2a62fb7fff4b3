package io.echofield.swarmkit.app;

import io.echofield.swarmkit.core.id.LinkName;
import java.nio.file.Path;

/**
 * A link through files in a shared folder.
 *
 * @param folder the absolute path of the shared folder
 */
public record DropLinkSetting(LinkName name, Path folder) implements LinkSetting {
  @Override
  public String address() {
    return "file:" + folder;
  }
}
