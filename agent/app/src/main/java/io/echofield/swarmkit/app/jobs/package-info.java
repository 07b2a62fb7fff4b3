/** Runs health checks and actions of this machine on their own threads. */
package io.echofield.swarmkit.app.jobs;
