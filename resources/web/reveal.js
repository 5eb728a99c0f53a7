// The values of a read. Each leaves the server once, at a press of Reveal. It is then only in this
// page's memory, and in the document only while it is shown.
import {get, isProblem, poster} from './api.js';
import {fromBase64} from './bytes.js';
import {copy} from './clipboard.js';
import {button, h, say, update} from './dom.js';
import {Cancelled, faultLine, runner} from './forms.js';
import {reloadData} from './router.js';
import {secondsUntil} from './time.js';
import {counted, visible} from './words.js';

/** @typedef {{text: string, isBinary: boolean, isShown: boolean, isCopied: boolean}} Held */

/**
 * @param {string} base64
 * @returns {Held}
 */
function heldFrom(base64) {
  const hidden = {isShown: false, isCopied: false};
  try {
    return {...hidden, isBinary: false, text: new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(fromBase64(base64))};
  } catch {
    return {...hidden, isBinary: true, text: base64};
  }
}

/** @param {string} requestId */
export function revealedValues(requestId) {
  /** @type {Wrap[]} */
  let wraps = [];
  /** @type {Map<string, Held>} By the ID of the wrap. */
  const held = new Map();
  /** @type {Map<string, ReturnType<typeof poster>>} Values whose answer has not arrived. The same call gets them for a minute. */
  const asked = new Map();
  const list = h('ul', {class: 'values'});
  const all = h('div', {class: 'buttons'});
  const fault = faultLine();
  const told = h('p', {class: 'unseen', role: 'status'});
  const element = h('section', {class: 'card', hidden: true}, h('h2', {}, 'Values'),
    h('p', {class: 'hint'}, 'You can reveal each value once. After you have copied it, it is wiped as soon as you switch to another tab or app.'),
    list, fault, told, all);
  const run = runner(fault, element);
  const listening = new AbortController();

  const nameOf = (/** @type {Wrap} */ wrap) => visible(wrap.key_name ?? 'Value');
  const waits = (/** @type {Wrap} */ wrap) => !held.has(wrap.id) && (asked.has(wrap.id) || !wrap.consumed && secondsUntil(wrap.expires_at) > 0);

  /** @param {Wrap[]} wanted */
  async function reveal(wanted) {
    for (const wrap of wanted) {
      // A value would be lost on a page that the person has left.
      if (listening.signal.aborted) return;
      const post = asked.get(wrap.id) ?? poster();
      asked.set(wrap.id, post);
      const {value} = await post(`requests/${requestId}/wraps/${wrap.id}/consume`).catch((error) => {
        // After any other error, the server may have given the value out, and only the same key gets it.
        if (isProblem(error, 'wrap_consumed', 'wrap_expired') || error instanceof Cancelled) asked.delete(wrap.id);
        throw error;
      });
      held.set(wrap.id, heldFrom(value));
      asked.delete(wrap.id);
      wrap.consumed = true;
      say(told, `${nameOf(wrap)} is revealed. You can show or copy it.`);
      draw();
    }
    reloadData();
  }

  /**
   * @param {Wrap} wrap
   * @param {(value: Held) => unknown} change
   */
  function withValue(wrap, change) {
    return run(async () => {
      const value = held.get(wrap.id);
      if (value) await change(value);
      draw();
    });
  }

  /** @param {Wrap} wrap */
  function row(wrap) {
    const value = held.get(wrap.id);
    const name = h('code', {class: 'name'}, nameOf(wrap));
    const control = (/** @type {string} */ label, /** @type {string} */ role, /** @type {() => unknown} */ action, style = '') =>
      button(label, action, {'class': style, 'aria-label': `${label} ${nameOf(wrap)}`, 'data-key': `${role} ${wrap.id}`});
    if (waits(wrap)) return h('li', {}, name, control('Reveal', 'take', () => run(() => reveal([wrap])), 'primary'));
    if (!value) return h('li', {}, name, h('span', {class: 'hint'}, wrap.consumed ? 'Revealed and wiped' : 'Expired'));
    const copyValue = async (/** @type {Held} */ now) => {
      await copy(now.text);
      now.isCopied = true;
      say(told, `${nameOf(wrap)} is copied.`);
    };
    return h('li', {}, name,
      control(value.isShown ? 'Hide' : 'Show', 'show', () => withValue(wrap, (now) => now.isShown = !now.isShown)),
      control('Copy', 'take', () => withValue(wrap, copyValue), 'primary'),
      value.isShown ? h('pre', {translate: 'no'}, value.text) : h('pre', {'aria-hidden': 'true'}, '••••••••••••'),
      h('span', {class: 'hint'}, value.isCopied ? 'Copied.' : 'Not copied yet.', value.isBinary && ' The value is not text, so this is its base64.',
        !value.text && ' The value is empty.'));
  }

  function draw() {
    element.hidden = wraps.length === 0;
    update(list, ...wraps.map(row));
    update(all, wraps.filter(waits).length > 1 && button('Reveal all', () => run(() => reveal(wraps.filter(waits)))));
  }

  function hideAll() {
    for (const value of held.values()) value.isShown = false;
    draw();
  }

  document.addEventListener('keydown', (event) => event.key === 'Escape' && hideAll(), {signal: listening.signal});

  return {
    element,
    async load() {
      wraps = await get(`requests/${requestId}/wraps`);
      draw();
    },
    loss() {
      const count = [...held.values()].filter((value) => !value.isCopied).length + asked.size;
      return count === 0 ? '' : `You have not copied ${counted(count, 'revealed value')}. Seeing ${count === 1 ? 'it' : 'them'} again needs a new request.`;
    },
    /** A value that was never copied stays in memory, because nobody can be asked now. */
    conceal() {
      for (const [id, value] of held) {
        if (value.isCopied) held.delete(id);
      }
      hideAll();
    },
    close() {
      listening.abort();
      held.clear();
      wraps = [];
      draw();
    },
  };
}
