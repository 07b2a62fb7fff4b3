// Places the points of the map. Links and the machines that join them are placed by forces, and all other machines stand around their link.
import {
  forceCollide,
  forceLink,
  forceManyBody,
  forceSimulation,
  forceX,
  forceY,
} from './vendor/d3-force.js';

const STEPS = 300;

/** Room on the ring around a link for a sign with its name, or for a sign alone, in pixels. */
const NAME = 58;
const DOT = 24;
const SHORT_NAME = 12;
const NAMED_MAX = 60;
const NAMED_ON_PHONE_MAX = 12;
const PHONE_WIDTH = 500;

/** What stays free at the map's edges, in per cent. */
const EDGE_X = 9;
const EDGE_Y = 7;

/** The height of the row for machines without a line, in per cent. */
const STRIP = 12;

/** Where each point was last, so that it stays near there when others come. */
let kept = new Map();
let keptFor = '';

/**
 * @typedef {object} Body a point that the forces move, with a ring of others around it
 * @property {string} id
 * @property {number} x
 * @property {number} y
 * @property {number} radius of the ring
 * @property {string[]} ring
 */

/** @param {number} width of the map in pixels */
export const isPhone = (width) => width < PHONE_WIDTH;

/**
 * Whether all machines on a map have room for their names.
 *
 * @param {{node?: any}[]} points
 * @param {number} width of the map in pixels
 */
export const hasRoomForNames = (points, width) =>
  points.filter((point) => point.node).length <= (isPhone(width) ? NAMED_ON_PHONE_MAX : NAMED_MAX);

/**
 * The other machines to which no line leads. They stand in a row below all others.
 *
 * @param {{id: string, link?: any, node?: any}[]} points
 * @param {{source: string, target: string}[]} lines
 */
export function loose(points, lines) {
  const ends = new Set(lines.flatMap(({ source, target }) => [source, target]));
  return points.filter(({ id, link, node }) => !link && !node?.self && !ends.has(id));
}

/**
 * Places points so that connected ones are near each other. The steps run unseen; then all rests.
 *
 * @param {{id: string, link?: any}[]} points
 * @param {{source: string, target: string}[]} lines
 * @param {{width: number, height: number}} size of the map in pixels
 * @returns {Map<string, {x: number, y: number}>} in per cent of the map
 */
export function place(points, lines, size) {
  const shape = JSON.stringify([
    points.map((point) => point.id),
    lines.map(({ source, target }) => [source, target]),
    Math.round(size.width / 50),
  ]);
  if (shape !== keptFor) {
    const room = hasRoomForNames(points, size.width) ? NAME : DOT;
    const apart = loose(points, lines);
    const joined = points.filter((point) => !apart.includes(point));
    kept = fitted(
      arranged(joined, lines, room, size.width / size.height),
      apart.length > 0 ? STRIP : 0,
    );
    apart.forEach(({ id }, i) =>
      kept.set(id, { x: (100 * (i + 0.5)) / apart.length, y: 100 - EDGE_Y }),
    );
    keptFor = shape;
  }
  return kept;
}

const named = ({ node }) => (node.length > SHORT_NAME ? 2 * NAME : NAME);

function arranged(points, lines, room, wide) {
  const isLink = new Set(points.filter((point) => point.link).map((point) => point.id));
  const linesOf = new Map(points.map(({ id }) => [id, lines.filter((line) => line.source === id)]));
  const isAround = ({ id, crowd }) => {
    const own = linesOf.get(id);
    return (
      !crowd &&
      own.length === 1 &&
      isLink.has(own[0].target) &&
      !lines.some((line) => line.target === id)
    );
  };
  const around = points.filter(isAround);
  const bodies = points
    .filter((point) => !around.includes(point))
    .map(({ id, crowd }) => {
      const members = around.filter((point) => linesOf.get(point.id)[0].target === id);
      const ring = members.map((point) => point.id);
      const length = members.reduce(
        (sum, { node }) => sum + (node.state === 'ok' && room === DOT ? DOT : named(node)),
        0,
      );
      const before = kept.get(id);
      const start = before && { x: (before.x - 50) * 6, y: (before.y - 50) * 6 };
      const radius =
        ring.length > 0 ? Math.max(1.2 * room, length / (2 * Math.PI)) : crowd ? DOT : 0;
      return { id, ring, radius, ...start };
    });
  const between = lines.filter((line) => !around.some((point) => point.id === line.source));
  const joints = between.map(({ source, target }) => ({ source, target }));
  forceSimulation(bodies)
    .force(
      'lines',
      forceLink(joints)
        .id((body) => body.id)
        .distance(({ source, target }) => source.radius + target.radius + 1.5 * room),
    )
    .force('apart', forceManyBody().strength(-200))
    .force('room', forceCollide((body) => body.radius + 0.7 * room).iterations(4))
    .force('x', forceX(0).strength(0.06 / wide))
    .force('y', forceY(0).strength(0.06 * wide))
    .stop()
    .tick(STEPS);
  return bodies.flatMap((body) => [body, ...ringOf(body, joints)]);
}

/** Spreads machines evenly around their link, with gaps where its lines to others leave. */
function ringOf(body, joints) {
  const others = joints
    .filter(({ source, target }) => source === body || target === body)
    .map(({ source, target }) => (source === body ? target : source))
    .map((other) => Math.atan2(other.y - body.y, other.x - body.x));
  const slots = body.ring.length + others.length;
  const first = others.length > 0 ? others[0] : -Math.PI / 2;
  const angles = Array.from({ length: slots }, (_, i) => first + (i * 2 * Math.PI) / slots);
  for (const taken of others) {
    const distance = (angle) => 1 - Math.cos(angle - taken);
    const nearest = angles.reduce((best, angle) =>
      distance(angle) < distance(best) ? angle : best,
    );
    angles.splice(angles.indexOf(nearest), 1);
  }
  return body.ring.map((id, i) => ({
    id,
    x: body.x + body.radius * Math.cos(angles[i]),
    y: body.y + body.radius * Math.sin(angles[i]),
  }));
}

/** Stretches what was placed over the whole map. */
function fitted(bodies, freeBelow) {
  const spread = (values, edge, free = 0) => {
    const [low, high] = [Math.min(...values), Math.max(...values)];
    return (value) =>
      high - low < 1 ? 50 : edge + ((value - low) / (high - low)) * (100 - 2 * edge - free);
  };
  const x = spread(
    bodies.map((body) => body.x),
    EDGE_X,
  );
  const y = spread(
    bodies.map((body) => body.y),
    EDGE_Y,
    freeBelow,
  );
  return new Map(bodies.map((body) => [body.id, { x: x(body.x), y: y(body.y) }]));
}
