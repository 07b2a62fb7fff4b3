/**
 * Swarm membership: invitations, keys and the roster.
 *
 * <ul>
 *   <li>The commands are here: {@code SwarmCreation}, {@code SwarmInvite}, {@code SwarmJoin},
 *       {@code SwarmMembership} (list, remove, replace), {@code SwarmLeave} and {@code
 *       SwarmRecovery}. {@code JoinClient} and {@code JoinResponder} are the two ends of a join.
 *   <li>{@code keys} has the formats and files of keys, invitations and rosters.
 *   <li>{@code roster} writes a new roster and brings the swarm's new key to every member.
 * </ul>
 *
 * <p>Signatures, certificates and private files are in {@code security}, which is independent of
 * membership. The core decides which roster is in force, in {@code core.ledger.RosterState}.
 */
package io.echofield.swarmkit.app.membership;
