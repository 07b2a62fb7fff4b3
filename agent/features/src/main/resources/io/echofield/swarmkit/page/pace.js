// Decides when the page updates: soon after a change, but not so often that it fills a slow network, and never while a finger or a mouse button is down.

const PAUSE_MILLIS_MIN = 1000;
const HIDDEN_MILLIS_MIN = 15000;

/** So many times as long as an answer took, nothing is asked. */
const PAUSE_PARTS = 4;

export class Pace {
  /** Whether somebody touches the page. */
  held = false;
  #look;
  #timer = 0;
  #dueAt = Infinity;
  #freeAt = 0;
  #looking = false;
  #wanted = false;

  /** @param {() => Promise<number>} look returns after how many milliseconds to look again at the latest */
  constructor(look) {
    this.#look = look;
    const hold = (down) => () => {
      this.held = down;
      if (!down && this.#wanted) {
        this.soon();
      }
    };
    for (const type of ['touchstart', 'mousedown']) {
      addEventListener(type, hold(true), { passive: true });
    }
    for (const type of ['touchend', 'touchcancel', 'mouseup', 'blur', 'dragend']) {
      addEventListener(type, hold(false), { passive: true });
    }
  }

  /** Something else is to be shown: look at once. */
  now() {
    this.#plan(0);
  }

  /** Something changed. */
  soon() {
    this.#plan(Math.max(0, this.#freeAt - performance.now()));
  }

  #plan(millis) {
    if (this.#looking || this.held) {
      this.#wanted = true;
      return;
    }
    const at = performance.now() + millis;
    if (at < this.#dueAt) {
      clearTimeout(this.#timer);
      this.#dueAt = at;
      this.#timer = setTimeout(() => this.#run(), millis);
    }
  }

  async #run() {
    this.#dueAt = Infinity;
    if (this.held) {
      this.#wanted = true;
      return;
    }
    const begun = performance.now();
    this.#looking = true;
    this.#wanted = false;
    let latest = PAUSE_MILLIS_MIN;
    try {
      latest = await this.#look();
    } finally {
      this.#looking = false;
      const ended = performance.now();
      const pause = Math.max(PAUSE_MILLIS_MIN, PAUSE_PARTS * (ended - begun));
      this.#freeAt = ended + (document.hidden ? Math.max(pause, HIDDEN_MILLIS_MIN) : pause);
      if (this.#wanted) {
        this.soon();
      }
      this.#plan(Math.max(latest, this.#freeAt - ended));
    }
  }
}
