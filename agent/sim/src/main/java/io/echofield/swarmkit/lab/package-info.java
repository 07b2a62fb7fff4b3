/**
 * Load generators and models for tests: input for crash tests, benchmarks and simulations, and the
 * expected results. A running agent uses nothing of this.
 */
package io.echofield.swarmkit.lab;
