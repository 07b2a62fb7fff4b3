/**
 * The interface of features. Each package below is one feature, and uses no other;
 * docs/contributing.md shows how to add one.
 */
package io.echofield.swarmkit.feature;
