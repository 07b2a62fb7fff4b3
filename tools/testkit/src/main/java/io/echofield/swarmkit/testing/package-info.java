/**
 * Test utilities shared by all modules: tags, sizes, a fuzzer, and waits that do not depend on the
 * speed or load of the machine.
 */
package io.echofield.swarmkit.testing;
