/** Upgrades of EchoField by signed packages: the order, its trial, and the rules of its rolls. */
package io.echofield.swarmkit.feature.upgrade;
