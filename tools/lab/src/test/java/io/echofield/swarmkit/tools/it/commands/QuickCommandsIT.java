package io.echofield.swarmkit.tools.it.commands;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import org.junit.jupiter.api.Test;

/** The real launcher asks a real service, as root and as an operator. */
@Needs.Root
@Needs.Tools
class QuickCommandsIT extends InLab {
  @Test
  void theAgentPrintsWhatJavaPrintsAndDoubtsStartJava() throws Exception {
    runApart("commands/quick.sh", 120);
  }
}
