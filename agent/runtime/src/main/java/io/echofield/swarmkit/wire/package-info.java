/**
 * Encodes and decodes the core's records: entries, frames and stored state as protobuf, and health
 * as JSON for standard tools.
 *
 * <p>Only this package imports the generated classes. Invalid input is rejected with a reason,
 * never with an exception.
 */
package io.echofield.swarmkit.wire;
