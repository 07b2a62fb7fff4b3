package io.echofield.swarmkit.tools.cli.ledger;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.ledger.CaptureDecoder;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.PassphraseOption;
import io.echofield.swarmkit.tools.cli.PathArgument;
import io.echofield.swarmkit.tools.cli.Subcommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = {
      "echofield ledger decode FILE|- [--recovery FILE [--passphrase-file FILE]]",
      "                        [-o json]"
    },
    description = {
      "Prints a captured frame, or the entries of a snapshot or export, as text.",
      "It decrypts with this member's keys. A frame may also be hex-encoded."
    },
    footer = {
      "  mosquitto_sub -t swarm/beacon/van-1 -C 1 -F %%x | echofield ledger decode -",
      "  echofield ledger decode /srv/swarm_sync/swarm/van-1/tail-15",
      "  echofield ledger decode base.snapshot --recovery north-sea.recovery"
    })
public final class DecodeCommand extends Subcommand {
  @Parameters(paramLabel = "FILE|-", description = "the file, or - for standard input")
  private String file;

  @Option(
      names = "--recovery",
      paramLabel = "FILE",
      description = "decrypt a snapshot with a recovery file from swarm backup; needs no node")
  private String recoveryFile;

  @Mixin private PassphraseOption passphrase = new PassphraseOption();

  @Override
  public Integer call() {
    Optional<String> fault;
    try (InputStream in =
        file.equals("-")
            ? globals.terminal().in()
            : Files.newInputStream(PathArgument.parse(file))) {
      fault = decoder().decode(in, this::show);
    } catch (IOException e) {
      throw new Failure(
          Exit.USAGE, "cannot read " + file + ": " + FileErrors.of(e), "check its name", e);
    }
    if (fault.isPresent()) {
      throw new Failure(Exit.FAILED, "cannot decode " + file + ": " + fault.get(), "");
    }
    return Exit.OK;
  }

  private CaptureDecoder decoder() {
    if (recoveryFile == null) {
      return LedgerOpener.read(globals, (ledger, line) -> ledger.decoder(line::update));
    }
    try {
      return CaptureDecoder.ofRecovery(passphrase.readRecoveryFile(globals, recoveryFile));
    } catch (KeyException e) {
      throw new Failure(Exit.USAGE, e.getMessage(), "use a file written by swarm backup", e);
    }
  }

  /** Prints one frame or entry; as JSON, one document for each. */
  private void show(String text) {
    ApiAnswer answer = Documents.of("ledger.decode").with("text", text).ok();
    var _ = print(answer, (doc, colours, now) -> (text + "\n").lines().toList());
  }
}
