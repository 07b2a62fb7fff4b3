// Calls to the node. The reader's key came with the link that "echofield open" prints; a login's
// token, which also permits to act, takes its place.

const STORED = 'echofield.key';
const SESSION = 'echofield.login';
const ANSWER_MILLIS_MAX = 20000;

/** Not "Authorization", which a proxy with a password needs for itself. */
const HEADER = 'X-EchoField-Key';

/** The node's status in place of 401, after which a browser would forget a proxy's password. */
const UNKNOWN_SECRET = 498;

/** What kept the node from answering a question. */
export class Refusal extends Error {
  /**
   * @param {number} status the HTTP status, or 0 if no answer came
   * @param {string} message
   * @param {string} next what to do about it
   */
  constructor(status, message, next = '') {
    super(message);
    this.status = status;
    this.next = next;
  }
}

let key = '';

/** @type {{name: string, token: string} | null} */
let login = storedLogin();

function storedLogin() {
  try {
    return JSON.parse(localStorage.getItem(SESSION));
  } catch {
    return null;
  }
}

/** The login of this browser, or null. */
export const session = () => login;

/** @param {{name: string, token: string} | null} next */
export function setSession(next) {
  login = next;
  try {
    localStorage.setItem(SESSION, JSON.stringify(next));
  } catch {
    // Without storage the login lasts as long as the page.
  }
}

/** @param {string} next */
function setKey(next) {
  key = next;
  try {
    localStorage.setItem(STORED, key);
  } catch {
    // Without storage the key lasts as long as the page.
  }
}

/** Reads the key from the address, where it is seen for a moment only, or from an earlier visit. */
export function takeKey() {
  const given = location.hash.slice(1);
  if (/^[A-Za-z0-9_=-]{16,}$/.test(given) && !given.startsWith('login=')) {
    setKey(given);
    history.replaceState(null, '', location.pathname + location.search);
    return true;
  }
  try {
    key = localStorage.getItem(STORED) || key;
  } catch {
    // as above
  }
  return false;
}

/**
 * Lets the node keep the key and the login in cookies, and takes them back from there if the browser
 * has deleted its storage, as Safari does after some weeks. Such cookies need https.
 *
 * @returns {Promise<void>} waits for the node unless this browser has a login
 */
export async function remember() {
  if (location.protocol !== 'https:') {
    return;
  }
  const secrets = [key, login?.token].filter(Boolean);
  const patience = new AbortController();
  setTimeout(() => patience.abort(), ANSWER_MILLIS_MAX);
  const keep = (secret) =>
    fetch('act/remember', {
      method: 'POST',
      referrerPolicy: 'same-origin',
      headers: { [HEADER]: secret },
      signal: patience.signal,
    })
      .then((response) => response.json())
      .catch(() => ({}));
  if (!login) {
    const kept = await keep(key);
    if (kept.token) {
      setSession({ name: kept.name, token: kept.token });
    }
    if (kept.key) {
      setKey(kept.key);
    }
  } else {
    secrets.forEach(keep);
  }
}

/** Calls back when another tab of this page has got a key, or logged in or out. */
export function onOtherKey(callback) {
  addEventListener('storage', (event) => {
    if (event.key === STORED && event.newValue && event.newValue !== key) {
      key = event.newValue;
      callback();
    } else if (event.key === SESSION) {
      login = storedLogin();
      callback();
    }
  });
}

/**
 * Sends a request with the login's token, or else the reader's key.
 *
 * @param {string} path
 * @param {RequestInit} options
 * @returns {Promise<Response>} an answer that is not a refusal
 */
export async function request(path, options = {}) {
  const used = login;
  if (!key && !used && !options.method) {
    throw new Refusal(401, 'no key');
  }
  let response;
  try {
    response = await fetch(path, {
      ...options,
      cache: 'no-store',
      headers: { ...options.headers, [HEADER]: used ? used.token : key },
    });
  } catch (e) {
    throw new Refusal(0, e.message);
  }
  if (response.status === 401) {
    throw new Refusal(0, 'a proxy requires a password'); // the login is still good
  } else if (response.status === UNKNOWN_SECRET && used) {
    if (login === used) {
      setSession(null); // it was ended
    }
    if (!options.method) {
      return request(path, options);
    }
  } else if (response.status === UNKNOWN_SECRET && !options.method) {
    key = ''; // it will fail the next time too
  }
  if (!response.ok) {
    const said = await response.json().catch(() => ({}));
    const status = response.status === UNKNOWN_SECRET ? 401 : response.status;
    throw new Refusal(status, String(said.error || 'refused'), said.next);
  }
  return response;
}

/**
 * Asks for a document.
 *
 * @param {string} verb such as task.list
 * @param {Record<string, string | number | undefined>} query values that are undefined or '' are left out
 * @returns {Promise<any>}
 */
export function ask(verb, query = {}) {
  const given = Object.entries(query).filter(([, value]) => value !== undefined && value !== '');
  const text = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString();
  return answerTo('page/' + verb + (text && '?' + text), {});
}

/**
 * Makes a call that only a login may make.
 *
 * @param {string} verb such as task.approve
 * @param {Record<string, unknown>} given its arguments
 * @param {string} once the same for a request that is repeated
 * @returns {Promise<any>}
 */
export const post = (verb, given, once = '') =>
  answerTo('act/' + verb, {
    method: 'POST',
    referrerPolicy: 'same-origin', // or some browsers hide the origin
    headers: { 'Content-Type': 'application/json', 'Idempotency-Key': once },
    body: JSON.stringify(given),
  });

async function answerTo(path, options) {
  const patience = new AbortController();
  const timer = setTimeout(() => patience.abort(), ANSWER_MILLIS_MAX);
  try {
    const response = await request(path, { ...options, signal: patience.signal });
    return await response.json();
  } catch (e) {
    throw e instanceof Refusal ? e : new Refusal(0, e.message);
  } finally {
    clearTimeout(timer);
  }
}
