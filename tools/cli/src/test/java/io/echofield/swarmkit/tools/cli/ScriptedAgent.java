package io.echofield.swarmkit.tools.cli;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.tree.CommandLineRun;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A scripted agent, and a user who types commands to it. */
public class ScriptedAgent implements AgentCalls {
  final List<String> asked = new ArrayList<>();

  /** What the user types; only a terminal asks for it. */
  String typed = "";

  boolean atTerminal;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Map<String, ApiAnswer> answers = new HashMap<>();

  ScriptedAgent answers(String call, String json) throws IOException {
    answers.put(call, new ApiAnswer(Exit.OK, JSON.std.mapFrom(json)));
    return this;
  }

  ScriptedAgent refuses(String call, int exit, String why) {
    answers.put(call, ApiAnswer.error(exit, why, ""));
    return this;
  }

  public int run(String... words) {
    out.reset();
    err.reset();
    InputStream in = new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8));
    Terminal terminal = new Terminal(in, print(out), print(err), atTerminal, false, atTerminal);
    return CommandLineRun.run(words, new Globals(terminal, false, globals -> this));
  }

  private static PrintStream print(ByteArrayOutputStream bytes) {
    return new PrintStream(bytes, true, StandardCharsets.UTF_8);
  }

  public String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  public String err() {
    return err.toString(StandardCharsets.UTF_8);
  }

  @Override
  public ApiAnswer call(String command, Map<String, Object> arguments) {
    asked.add(command + " " + arguments);
    return answers.getOrDefault(
        command, ApiAnswer.error(Exit.USAGE, "no answer for " + command, ""));
  }

  @Override
  public void close() {
    // nothing to close
  }
}
