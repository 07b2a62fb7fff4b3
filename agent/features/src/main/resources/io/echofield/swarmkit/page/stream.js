// The node's event stream. It is read with fetch, since an EventSource cannot send a key in a header.
import { Refusal, request } from './api.js';

/** The node writes at least a comment every 15 s. */
const SILENCE_MILLIS_MAX = 40000;
const RETRY_MILLIS = 5000;

/**
 * @typedef {object} Listener
 * @property {() => void} alive called for everything that comes
 * @property {(name: string, data: any) => void} event
 * @property {(refusal: Refusal) => void} ended called before each new attempt
 */

/** Splits a stream of text into events, as the HTML standard says: "Server-sent events". */
export class EventParser {
  #rest = '';
  #name = '';
  #data = [];
  #id = '';

  /**
   * @param {string} text the next part of the stream, cut anywhere
   * @returns {{name: string, data: string, id: string}[]} the events that are complete by it
   */
  add(text) {
    const lines = (this.#rest + text).split(/\r\n|\n|\r(?!$)/);
    this.#rest = lines.pop();
    return lines.map((line) => this.#line(line)).filter(Boolean);
  }

  #line(line) {
    if (line === '') {
      const event = { name: this.#name || 'message', data: this.#data.join('\n'), id: this.#id };
      const complete = this.#data.length > 0;
      this.#name = '';
      this.#data = [];
      return complete ? event : null;
    }
    const [, field, value] = /^([^:]*):? ?(.*)$/.exec(line);
    if (field === 'event') {
      this.#name = value;
    } else if (field === 'data') {
      this.#data.push(value);
    } else if (field === 'id') {
      this.#id = value;
    }
    return null;
  }
}

/**
 * Follows the stream while the page is seen. A browser has only six connections to a node, so a page
 * that is hidden or left must not keep one.
 */
export class Stream {
  /** The newest event that was received: the node sends those after it again. */
  lastId = '';
  #listener;
  #abort = new AbortController();
  #stopped = false;
  #wake = () => {};

  /** @param {Listener} listener */
  constructor(listener) {
    this.#listener = listener;
  }

  /** Never ends. */
  async run() {
    for (;;) {
      while (this.#stopped) {
        await this.#pause(0);
      }
      const started = Date.now();
      const fault = await this.#read().then(
        () => new Refusal(0, 'the stream ended'),
        (e) => (e instanceof Refusal ? e : new Refusal(0, e.message)),
      );
      if (!this.#stopped) {
        this.#listener.ended(fault);
      }
      const lasted = Date.now() - started > RETRY_MILLIS;
      await this.#pause(lasted ? RETRY_MILLIS / 5 : RETRY_MILLIS);
    }
  }

  /** Returns after this time, or once the stream is wanted. */
  async #pause(millis) {
    await new Promise((resolve) => {
      const timer = this.#stopped ? 0 : setTimeout(resolve, millis);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  /** Gives the connection back until the next start. */
  stop() {
    this.#stopped = true;
    this.#abort.abort();
  }

  /** Begins again, and at once if it waits. */
  start() {
    this.#stopped = false;
    this.#wake();
  }

  async #read() {
    this.#abort = new AbortController();
    let watchdog = 0;
    const alive = () => {
      clearTimeout(watchdog);
      watchdog = setTimeout(() => this.#abort.abort(), SILENCE_MILLIS_MAX);
    };
    try {
      alive();
      const headers = this.lastId ? { 'Last-Event-ID': this.lastId } : {};
      const response = await request('page/events', { headers, signal: this.#abort.signal });
      const reader = response.body.getReader();
      const decoder = new TextDecoder();
      const parser = new EventParser();
      this.#listener.event('open', null);
      for (;;) {
        const { done, value } = await reader.read();
        if (done) {
          return;
        }
        alive();
        this.#listener.alive();
        for (const event of parser.add(decoder.decode(value, { stream: true }))) {
          this.lastId = event.id || this.lastId;
          this.#listener.event(event.name, JSON.parse(event.data));
        }
      }
    } finally {
      clearTimeout(watchdog);
    }
  }
}
