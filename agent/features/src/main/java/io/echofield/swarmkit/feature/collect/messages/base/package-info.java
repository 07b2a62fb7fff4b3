/** Publishes batches on the base's broker, each message once and in order. */
package io.echofield.swarmkit.feature.collect.messages.base;
