// The values of a read, or of its whole set. The server hands out each one only once, when the user clicks Reveal. After that, it only exists in
// this page's memory, and is only in the DOM while it is shown.
import {get, isProblem, isUnclear, poster} from './api.js';
import {fromBase64, textOf} from './bytes.js';
import {copy} from './clipboard.js';
import {button, h, setText, update} from './dom.js';
import {envLine} from './env_text.js';
import {faultLine, runner} from './forms.js';
import {secretText, valueWarnings} from './request_text.js';
import {reloadData} from './router.js';
import {maxClockError, secondsUntil} from './time.js';
import {download} from './value_files.js';
import {counted, typesWithValueKey, valueKey, visible} from './words.js';

/**
 * @typedef {object} Held
 * @property {Uint8Array} bytes
 * @property {string} text Base64 if the value is binary.
 * @property {boolean} isBinary
 * @property {boolean} [isShown]
 * @property {boolean} [isCopied] True if it is part of what the user copied last.
 * @property {boolean} [isSaved]
 */

/**
 * @typedef {object} RevealCall
 * @property {Wrap[]} wraps
 * @property {ReturnType<typeof poster>} post
 * @property {() => boolean} mayHaveWorked True once any attempt has had an unclear outcome.
 */

/**
 * @param {Wrap[]} wraps
 * @returns {RevealCall}
 */
function revealCall(wraps) {
  let wasUnclear = false;
  return {wraps, post: poster({seeError: (error) => wasUnclear = wasUnclear || isUnclear(error)}), mayHaveWorked: () => wasUnclear};
}

/**
 * @param {string} base64
 * @returns {Held}
 */
function heldFrom(base64) {
  const bytes = fromBase64(base64);
  const text = textOf(bytes);
  return {bytes, text: text ?? base64, isBinary: text === undefined};
}

/**
 * Returns the `requests` field of a reveal.
 * @param {Wrap[]} wraps
 */
const selectionsOf = (wraps) => [...new Set(wraps.map((wrap) => wrap.request_id))]
  .map((id) => ({id, keys: wraps.filter((wrap) => wrap.request_id === id).map((wrap) => wrap.key_name ?? '')}));

/**
 * Returns a value's name in a file. The single values of a set all have the same key, so each is named after the last part of its secret's path.
 * @param {Wrap} wrap
 * @param {AccessRequest} [member] Only for a set.
 */
function variableOf({key_name: key = ''}, member) {
  if (!member || key !== valueKey || !typesWithValueKey.includes(member.location.provider_type)) return key;
  const leaf = member.location.effective_ref.replace(/.*\//, '');
  return /^\w+$/.test(leaf) ? leaf : leaf.replace(/[-.]/g, '_').toUpperCase();
}

/** @param {Held} value */
function stateText({isCopied, isSaved, isBinary, text}) {
  const state = isCopied ? 'Copied.' : isSaved ? 'Download started.' : 'Not copied yet. It will be lost if you reload.';
  return state + (isBinary ? ' The value is not text. Show and Copy use base64, and Save downloads the raw bytes.' : '') +
    (text ? '' : ' The value is empty.');
}

/**
 * @param {string} requestId
 * @param {() => void} wiped
 */
export function revealedValues(requestId, wiped) {
  /** @type {Wrap[]} */
  let wraps = [];
  /** @type {Map<string, AccessRequest>} The members of the request's set, keyed by ID. Empty without a set. */
  let members = new Map();
  /** @type {Map<string, Held>} The revealed values, keyed by wrap ID. */
  const held = new Map();
  /**
   * Reveals whose response hasn't arrived, keyed by wrap ID. Repeating the same call within a minute still returns the values.
   * @type {Map<string, RevealCall>}
   */
  const asked = new Map();
  /** @type {Set<string>} The wrap IDs of all values that have arrived, including those that were cleared since. */
  const received = new Set();
  /** @type {Set<string>} The server stops warning once the values are revealed, but the page still holds them. */
  const warnings = new Set();
  const list = h('ul', {class: 'values'});
  const all = h('div', {class: 'buttons'});
  const fault = faultLine();
  const statusLine = h('p', {class: 'unseen', role: 'status'});
  const note = h('p', {hidden: true});
  const remarks = h('div', {class: 'remarks'});
  const element = h('section', {class: 'card', hidden: true}, h('h2', {}, 'Values'), note, remarks,
    h('p', {class: 'hint'},
      'You can reveal each value once. When you switch to another tab or app, ' +
      'whatever you copied last is cleared from this page and the rest is hidden.'),
    list, fault, statusLine, all);
  const run = runner(fault, element);
  const listening = new AbortController();
  /** False once the user has switched away, so that a value that arrives late stays hidden. */
  let isWatched = false;

  /** @param {Wrap} wrap */
  function nameOf(wrap) {
    const member = members.get(wrap.request_id);
    return visible(wrap.key_name ?? 'Value') + (member ? ` in ${secretText(member)}` : '');
  }

  const variable = (/** @type {Wrap} */ wrap) => variableOf(wrap, members.get(wrap.request_id));
  // Ending access makes the values expire at that moment, which is still in the future if our clock is slow.
  const waits = (/** @type {Wrap} */ wrap) => !held.has(wrap.id) && (asked.has(wrap.id) || !wrap.consumed && secondsUntil(wrap.expires_at) > maxClockError);

  /**
   * Reveals as many of the call's values as fit into a page.
   * @param {RevealCall} call
   */
  async function revealPage(call) {
    const settle = () => call.wraps.forEach((wrap) => asked.delete(wrap.id));
    for (const wrap of call.wraps) asked.set(wrap.id, call);
    /** @type {{values: {wrap_id: string, value: string}[]}} */
    const {values} = await call.post('reveals', {requests: selectionsOf(call.wraps)}).catch((error) => {
      // Keep the call if the server may have handed out the values, because only the same Idempotency-Key can retrieve them.
      if (isProblem(error, 'wrap_consumed', 'wrap_expired') || !call.mayHaveWorked()) settle();
      throw error;
    });
    settle();
    for (const {wrap_id: id, value} of values) {
      held.set(id, {...heldFrom(value), isShown: isWatched});
      received.add(id);
    }
    for (const wrap of wraps) wrap.consumed = wrap.consumed || received.has(wrap.id);
    setText(statusLine, call.wraps.length === 1
      ? `Revealed ${nameOf(call.wraps[0])}. You can copy or save it.`
      : `Revealed ${counted(values.length, 'value')}. You can copy or save them.`);
    draw();
  }

  /** @param {Wrap[]} wanted */
  async function reveal(wanted) {
    isWatched = true;
    for (let left = wanted; left.length > 0; left = left.filter((wrap) => !received.has(wrap.id))) {
      // Stop if the user has left the page, because any value revealed now would be lost.
      if (listening.signal.aborted) return;
      await revealPage(left.map((wrap) => asked.get(wrap.id)).find(Boolean) ?? revealCall(left));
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

  /**
   * @param {string} text
   * @param {string[]} ids The IDs of the values in the text. They are only safe to wipe while the text is on the clipboard.
   */
  async function copyValues(text, ids) {
    const mark = (/** @type {boolean} */ isCopied) => {
      for (const [id, value] of held) value.isCopied = isCopied && ids.includes(id);
      draw();
    };
    await copy(text, () => mark(false));
    mark(true);
  }

  /**
   * @param {string} name
   * @param {Uint8Array} bytes
   * @param {string[]} ids The IDs of the values in the file.
   */
  function save(name, bytes, ids) {
    download(name, bytes);
    for (const [id, value] of held) value.isSaved = value.isSaved || ids.includes(id);
    draw();
  }

  /** @param {'Copied' | 'Saved'} verb */
  async function takeAsEnv(verb) {
    const variables = wraps.map(variable);
    const lines = wraps.map((wrap, at) => {
      const value = held.get(wrap.id);
      // Secrets of a set can share a key. Programs would silently use only one of the lines.
      const isUnique = variables.indexOf(variables[at]) === variables.lastIndexOf(variables[at]);
      return {wrap, isUnique, line: value && !value.isBinary && isUnique && envLine(variables[at], value.text)};
    });
    const exact = lines.filter(({line}) => line);
    const text = exact.map(({line}) => line).join('');
    if (text && verb === 'Copied') await copyValues(text, exact.map(({wrap}) => wrap.id));
    if (text && verb === 'Saved') save('values.env', new TextEncoder().encode(text), exact.map(({wrap}) => wrap.id));
    const result = `${verb} ${exact.length} of ${counted(wraps.length, 'value')}.`;
    if (exact.length === wraps.length) return setText(statusLine, result);
    const skipped = lines.filter(({line}) => !line).map(({wrap, isUnique}) => ({name: nameOf(wrap), why: !held.has(wrap.id) ? 'No longer available'
      : `${isUnique ? 'Programs would misread these' : 'These would have the same name'} in a .env file, so copy or save them individually`}));
    throw new Error([result, ...[...new Set(skipped.map(({why}) => why))]
      .map((why) => `${why}: ${skipped.filter((each) => each.why === why).map(({name}) => name).join(', ')}.`)].join(' '));
  }

  /** @param {Wrap} wrap */
  function row(wrap) {
    const value = held.get(wrap.id);
    const name = h('code', {class: 'name'}, nameOf(wrap));
    const control = (/** @type {string} */ label, /** @type {string} */ role, /** @type {() => unknown} */ action, style = '') =>
      button(label, action, {'class': style, 'aria-label': label.replace(/…?$/, (dots) => ` ${nameOf(wrap)}${dots}`), 'data-key': `${role} ${wrap.id}`});
    if (waits(wrap)) return h('li', {}, name, control('Reveal', 'take', () => run(() => reveal([wrap])), 'primary'));
    if (!value) return h('li', {}, name, h('span', {class: 'hint'}, wrap.consumed ? 'Revealed and cleared' : 'Expired'));
    const copyValue = async (/** @type {Held} */ now) => {
      await copyValues(now.text, [wrap.id]);
      setText(statusLine, `Copied ${nameOf(wrap)}.`);
    };
    return h('li', {}, name,
      control(value.isShown ? 'Hide' : 'Show', 'show', () => withValue(wrap, (now) => now.isShown = !now.isShown)),
      control('Save…', 'save', () => withValue(wrap, (now) => save(variable(wrap) || 'value', now.bytes, [wrap.id]))),
      control('Copy', 'take', () => withValue(wrap, copyValue), 'primary'),
      value.isShown ? h('pre', {translate: 'no'}, value.text) : h('pre', {'aria-hidden': 'true'}, '••••••••••••'),
      h('span', {class: 'hint'}, stateText(value)));
  }

  function draw() {
    element.hidden = wraps.length === 0;
    update(remarks, ...[...warnings].map((text) => h('p', {class: 'remark warning'}, text)));
    update(list, ...wraps.map(row));
    update(all, wraps.filter(waits).length > 1 && button('Reveal all', () => run(() => reveal(wraps.filter(waits)))),
      ...held.size > 1 && !wraps.some(waits)
        ? [button('Save all as .env…', () => run(() => takeAsEnv('Saved'))), button('Copy all as .env', () => run(() => takeAsEnv('Copied')))] : []);
  }

  function hideAll() {
    isWatched = false;
    for (const value of held.values()) value.isShown = false;
    draw();
  }

  document.addEventListener('keydown', (event) => event.key === 'Escape' && hideAll(), {signal: listening.signal});

  return {
    element,
    /** @param {Promise<AccessRequest[]>} loadingMembers The members of the request's set. Empty without a set. */
    async load(loadingMembers) {
      /** @type {[Wrap[], AccessRequest[]]} */
      const [listed, loaded] = await Promise.all([get(`requests/${requestId}/wraps`, {with_set: 'true'}), loadingMembers]);
      // Keep the members that we already know, because the page may still hold their values.
      members = new Map([...members, ...loaded.map((each) => /** @type {const} */ ([each.id, each]))]);
      for (const text of loaded.flatMap(valueWarnings)) warnings.add(text);
      const gone = wraps.filter(({id}) => (held.has(id) || asked.has(id)) && !listed.some((each) => each.id === id));
      wraps = [...listed.filter((wrap) => wrap.request_id === requestId || members.has(wrap.request_id)), ...gone];
      draw();
    },
    /** @param {string} text The note to show above the values. */
    showNote(text) {
      note.hidden = !text;
      setText(note, text);
    },
    hasAny: () => held.size > 0,
    /** @param {string[]} repeatable The IDs of the requests whose values can be revealed again. */
    loss(repeatable) {
      const isUntaken = (/** @type {Held | undefined} */ value) => value && !value.isCopied && !value.isSaved;
      const count = wraps.filter(({id, request_id: owner}) => !repeatable.includes(owner) && (asked.has(id) || isUntaken(held.get(id)))).length;
      return count === 0 ? '' : `You have not copied ${counted(count, 'revealed value')}. ` +
        `You will need a new request to see ${count === 1 ? 'it' : 'them'} again.`;
    },
    /**
     * Wipes the values that are on the clipboard, and hides the others. The hidden ones stay in memory, because we can't ask the user right now. That
     * includes saved values, because the download may have been cancelled.
     */
    conceal() {
      const before = held.size;
      for (const [id, value] of held) {
        if (value.isCopied) held.delete(id);
      }
      hideAll();
      if (held.size < before) wiped();
    },
    close() {
      listening.abort();
      held.clear();
      wraps = [];
      draw();
    },
  };
}
