package io.echofield.swarmkit.app.agents;

/**
 * A service of this machine that does not answer the calls of this user.
 *
 * @param user the user that runs it
 * @param group whose members may call it, besides root
 */
public record InaccessibleService(String user, String group) {}
