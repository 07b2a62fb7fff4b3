// Keeps the labels of the map apart. A name for which there is no room is left out: its sign stays.

/** Free pixels between two labels. */
const GAP = 2;

/** So many pixels from other signs, a name clearly belongs to its own. */
const CLEAR = 14;

/** How far a link's box may move from its point, in its own heights. */
const BOX_STEPS = [0, -1, 1, -2, 2, -3, 3];

/**
 * Moves each label to the first free place near its point, the most important ones first.
 *
 * @param {HTMLElement} map just rendered, so that no label is moved or hidden yet
 */
export function separate(map) {
  const frame = rectangle(map);
  const measured = (selector) =>
    [...map.querySelectorAll(selector)].map((element) => ({ element, at: rectangle(element) }));
  const boxes = measured('b, .crowd');
  const names = measured(':scope > a .name').map((label) => ({
    ...label,
    sign: signOf(label.element),
  }));
  names.sort((a, b) => a.element.dataset.rank - b.element.dataset.rank);
  const signs = names.map((name) => name.sign);
  const taken = [];
  const free = (places, obstacles) =>
    places
      .map((place) => inside(place, frame))
      .find((place) => obstacles.every((other) => distance(place, other) >= GAP));
  const put = ({ element, at }, place) => {
    taken.push(place);
    element.style.transform = `translate(-50%, -50%) translate(${place.x - at.x}px, ${place.y - at.y}px)`;
  };
  for (const box of boxes) {
    const places = BOX_STEPS.map((step) => ({
      ...box.at,
      y: box.at.y + step * (box.at.height + GAP + 1),
    }));
    put(box, free(places.slice(0, 3), [...taken, ...signs]) || free(places, taken) || box.at);
  }
  for (const name of names) {
    const place =
      !name.element.matches('.quiet *') && free(clearestFirst(name, signs), [...taken, ...signs]);
    if (place) {
      put(name, place);
    } else {
      name.element.classList.add('unseen');
    }
  }
}

function rectangle(element) {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x, y, width, height };
}

/** The sign is in the middle of its machine's element, and half as wide. */
function signOf(name) {
  const { x, y, width, height } = rectangle(name.parentElement);
  return { x: x + width / 4, y: y + height / 4, width: width / 2, height: height / 2 };
}

/** A name close to another machine's sign could be taken for that one's. */
function clearestFirst({ sign, at }, signs) {
  const others = signs.filter((other) => other !== sign);
  const clearance = (place) => Math.min(CLEAR, ...others.map((other) => distance(place, other)));
  return around(sign, at).sort((a, b) => clearance(b) - clearance(a));
}

/** Below a sign, above it, beside it, and then at its corners. */
function around(sign, { width, height }) {
  const [below, above] = [sign.y + sign.height + GAP + 1, sign.y - height - GAP - 1];
  const [right, left] = [sign.x + sign.width + GAP + 1, sign.x - width - GAP - 1];
  const [centre, middle] = [sign.x + (sign.width - width) / 2, sign.y + (sign.height - height) / 2];
  const [from, to] = [sign.x, sign.x + sign.width - width];
  return [
    [centre, below],
    [centre, above],
    [right, middle],
    [left, middle],
    [from, below],
    [to, below],
    [from, above],
    [to, above],
  ].map(([x, y]) => ({ x, y, width, height }));
}

function inside(place, frame) {
  const within = (value, low, room) => Math.max(low + GAP, Math.min(value, low + room - GAP));
  return {
    ...place,
    x: within(place.x, frame.x, frame.width - place.width),
    y: within(place.y, frame.y, frame.height - place.height),
  };
}

const distance = (a, b) =>
  Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);
