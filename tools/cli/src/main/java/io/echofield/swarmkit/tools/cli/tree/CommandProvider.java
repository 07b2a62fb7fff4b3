package io.echofield.swarmkit.tools.cli.tree;

import java.util.List;

/**
 * Provides the commands of another jar on the class path. Found by {@link java.util.ServiceLoader}.
 */
public interface CommandProvider {
  List<CommandEntry> commands();
}
