package io.echofield.swarmkit.tools.cli.ledger;

import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Subcommand;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands that read files which other nodes exported. */
public final class SyncImportCommands {
  private static final String EXIT_CODES =
      "%nExit code 0 if all files exist and are intact, 1 if not, 77 for another swarm's."
          + "%nIn a DIR, the command skips such files; 77 means that there are no others.%n";

  private SyncImportCommands() {}

  @Command(
      customSynopsis = "echofield sync import FILE|DIR [-o json|jsonl]",
      description = {
        "Reads entries from a file that another node of this swarm wrote.",
        "A closed swarm accepts only files that a member signed. If a file is damaged or cut",
        "short, the command imports the intact records of up to 64 KB before the damage; an",
        "intact copy supplies the rest. It also reads any other volumes of the export next to",
        "the first."
      },
      footerHeading = EXIT_CODES + "%nExamples%n",
      footer = {
        "  echofield sync import /media/usb/van-1.bundle",
        "  echofield sync import /media/usb       every file there"
      })
  public static final class Import extends Subcommand {

    @Parameters(paramLabel = "FILE|DIR", description = "a file that sync export or an inbox wrote")
    private Path file;

    @Override
    public Integer call() {
      if (globals.isDryRun()) {
        return DryRun.print(globals, "import the new entries in " + file);
      }
      return FileImport.run(globals, file, true);
    }
  }

  @Command(
      customSynopsis = "echofield sync verify FILE|DIR [-o json|jsonl]",
      description = {
        "Shows which node wrote a file and when, and checks that it is intact.",
        "Imports nothing."
      },
      footerHeading = EXIT_CODES + "%nExamples%n",
      footer = "  echofield sync verify /media/usb/van-1.bundle")
  public static final class Verify extends Subcommand {

    @Parameters(paramLabel = "FILE|DIR", description = "a file that sync export or an inbox wrote")
    private Path file;

    @Override
    public Integer call() {
      return FileImport.run(globals, file, false);
    }
  }
}
