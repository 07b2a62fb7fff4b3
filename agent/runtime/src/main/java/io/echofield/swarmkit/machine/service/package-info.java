/** Finds and restarts systemd units, init scripts and containers. */
package io.echofield.swarmkit.machine.service;
