package io.echofield.swarmkit.tools.cli.link;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.link.tls.PemFile;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.tools.cli.Answers;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AccountFormatter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = "echofield broker certificate [FILE] [-o json]",
    description = {
      "Prints the certificate of this node's broker, for other tools.",
      "It is not secret, and stays valid when the machine's addresses change. Pass it to a tool",
      "as the CA certificate: mosquitto_sub --cafile, \"CA certificate\" in Home Assistant and",
      "Node-RED."
    },
    footer = {
      "  echofield broker certificate base.pem",
      "  echofield broker certificate | ssh hall 'cat > base.pem'"
    })
public final class BrokerCertificateCommand extends Subcommand {
  private static final String PEM_HEADER = "-----BEGIN CERTIFICATE-----";

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "file to write (default: standard output)")
  private Path file;

  @Override
  public Integer call() {
    try (AgentCalls agent = globals.agent()) {
      ApiAnswer answer = agent.call("broker.certificate", Map.of());
      if (answer.isError() || file == null) {
        return print(answer, (doc, colours, now) -> doc.text("pem").strip().lines().toList());
      } else if (globals.isDryRun()) {
        return DryRun.print(globals, "write the certificate to " + file);
      }
      write(answer.text("pem"));
      return print(
          Answers.with(answer, "file", file.toString()),
          (doc, colours, now) -> AccountFormatter.certificate(doc));
    }
  }

  private static boolean isCertificate(Path file) throws IOException {
    try {
      return FileText.read(file, PemFile.BYTES_MAX).stripLeading().startsWith(PEM_HEADER);
    } catch (FileText.NoTextException | FileText.TooLongException e) {
      return false;
    }
  }

  /** Writes the certificate. Replaces an older one, but no other file. */
  private void write(String pem) {
    try {
      if (Files.exists(file) && !isCertificate(file)) {
        throw new Failure(
            Exit.CANNOT_CREATE,
            file + " exists but is not a certificate, so it was not changed",
            "choose another name");
      }
      Files.writeString(file, pem.stripTrailing() + "\n");
    } catch (IOException e) {
      throw Failure.cannotWrite(file, e, "check its folder and owner, or choose another name");
    }
  }
}
