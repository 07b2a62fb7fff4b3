package io.echofield.swarmkit.api.problem;

/** A problem in an answer, with commands for the user to type. */
public interface HasCommands {
  /** Returns a copy with these command-line options added to the commands that run on this node. */
  HasCommands withOptions(String options);
}
