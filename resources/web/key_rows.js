// The keys of a new request, each with a value that is typed, pasted, loaded, or left to an agent or another person.
import {button, fill, h, setText, update} from './dom.js';
import {readEnv} from './env_text.js';
import {Slip, ask, faultLine, field, newId, verbatim} from './forms.js';
import {keyState, keySummary} from './key_changes.js';
import {hiddenText, valueField} from './value_field.js';
import {fileButton, fileText} from './value_files.js';
import {alphabetText, isDefaultAlphabet, valueKey, visible} from './words.js';

export const maxKeys = 100;
/** The most keys to offer as buttons. The key field's suggestions include all of them. */
const maxKeyButtons = 12;

const kinds = {type: 'Enter', random: 'Random', ask: 'Ask', remove: 'Remove'};

/** @param {DraftKey} draft */
function kindOf({random, ask: asked, isRemoved}) {
  return isRemoved ? 'remove' : random !== undefined ? 'random' : asked ? 'ask' : 'type';
}

/**
 * @param {DraftKey} first
 * @param {HTMLDataListElement} known The secret's existing keys.
 * @param {() => string} impliedKey Returns the key to use if the key field is empty.
 * @param {() => void} drop Removes the row from the form.
 */
function keyRow(first, known, impliedKey, drop) {
  const key = h('input', {...verbatim, name: 'key', class: 'secret', list: known.id, value: first.key, placeholder: 'Key'});
  const state = h('span');
  // Don't trim a name that matches an existing key, because a key may really end with a space.
  const keyName = () => [...known.options].some((each) => each.value === key.value) ? key.value : key.value.trim() || impliedKey();
  const kind = h('select', {name: 'kind'}, ...Object.entries(kinds).map(([value, label]) => h('option', {value, selected: value === kindOf(first)}, label)));
  const value = valueField({...first, mayBeEmpty: true});
  const isKept = () => Boolean(first.isKept) && !first.ask && key.value === first.key;
  const followKey = () => value.input.placeholder = isKept() ? 'Unchanged' : 'Value';
  followKey();
  key.addEventListener('input', followKey);
  const length = h('input', {type: 'number', name: 'length', min: 8, max: 1024, value: first.random ?? 32});
  const email = h('input', {...verbatim, name: 'email', inputmode: 'email', value: first.ask?.email, placeholder: 'Colleague\'s email'});
  const note = h('input', {name: 'note', maxlength: 500, autocomplete: 'off', value: first.ask?.note, placeholder: 'Note: what to enter (optional)'});
  const parts = {
    type: h('div', {}, value.element, value.tools),
    random: h('div', {}, field('Length', length), h('p', {class: 'hint beside'},
      `${isDefaultAlphabet(first.alphabet) ? '' : 'characters from '}${alphabetText(first.alphabet)}. No one sees the value.`)),
    ask: h('div', {}, field('Colleague', email),
      field('Note', note, 'Leave the email empty to get a link that works without an account. The recipient will not see your reason.')),
    remove: h('div', {}, h('p', {class: 'hint beside'}, 'This key and its value will be removed from the secret.')),
  };
  const followKind = () => Object.entries(parts).forEach(([name, element]) => element.hidden = name !== kind.value);
  followKind();
  kind.addEventListener('change', followKind);

  /**
   * @param {string} name
   * @returns {DraftKey}
   */
  function readValue(name) {
    if (kind.value === 'remove') return {key: name, isRemoved: true};
    if (kind.value === 'random' && !(length.value && length.validity.valid)) {
      throw new Slip(length, 'A random value must be 8 to 1,024 characters long.');
    }
    if (kind.value === 'random') return {key: name, random: length.valueAsNumber, alphabet: first.alphabet};
    // If the request for this value is unchanged, send “keep”, so that the server keeps any value that arrived while the form was open.
    const isSameAsk = first.isKept && first.ask && [key, email, note].every((input) => input.value === input.defaultValue);
    if (kind.value === 'ask') return isSameAsk ? {key: first.key, isKept: true} : {key: name, ask: {email: email.value.trim(), note: note.value.trim()}};
    const isImported = first.isImported && value.read().value === first.value;
    if (!value.isEmpty()) return {key: name, ...value.read(), isImported, input: value.input};
    if (isKept() && !value.isFromFile()) return {key: first.key, isKept: true};
    if (value.hasFault()) throw new Slip(value.input, `The key “${visible(name)}” has no value. Enter one, or leave the key out.`);
    return {key: name, value: '', isImported};
  }

  return {
    key,
    keyName,
    state,
    isRemoved: () => kind.value === 'remove',
    isTyped: () => kind.value === 'type',
    isAsked: () => kind.value === 'ask',
    hide: value.hide,
    /** Never focus a key that is already filled in: the user would type the value next, and it would become part of the name. */
    focusValue: () => value.input.focus(),
    hasValue: () => !value.isEmpty(),
    element: h('li', {}, h('div', {class: 'key-line'}, field('Key', key, state),
      button('×', drop, {'class': 'quiet drop', 'aria-label': 'Leave this key out', 'title': 'Leave this key out'})),
      h('div', {class: 'for-values'}, field('Value source', kind), ...Object.values(parts))),
    /**
     * @param {boolean} withValue
     * @returns {DraftKey | undefined} Undefined for an empty row.
     */
    read(withValue) {
      const name = keyName();
      if (!name && withValue && (!value.isEmpty() || kind.value !== 'type')) throw new Slip(key, 'Enter a key name for this value.');
      if (!name) return undefined;
      return withValue ? readValue(name) : {key: name};
    },
  };
}

/**
 * Asks the user to confirm empty values. They are valid, but usually mean that the value was forgotten.
 * @param {{name?: string, keys: DraftKey[]}[]} secrets They have names if the form is for several secrets.
 * @returns {Promise<boolean>} Whether the keys may be sent.
 */
export async function confirmEmpty(secrets) {
  const found = secrets.map(({name, keys}) => ({name, empty: keys.filter((each) => each.value === '').map((each) => `“${visible(each.key)}”`)}))
    .filter(({empty}) => empty.length > 0);
  if (found.length === 0) return true;
  const isOne = found.length === 1 && found[0].empty.length === 1;
  const [title, submit] = isOne ? ['Write an empty value?', 'Write empty value'] : ['Write empty values?', 'Write empty values'];
  const lines = found.map(({name, empty}) => empty.join(', ') + (name ? ` in ${name}` : ''));
  const which = lines.length > 1 ? 'these keys' : lines[0];
  const fields = [h('p', {}, `You did not enter a value for ${which}. Any existing value will be replaced with an empty one.`),
    lines.length > 1 && h('ul', {class: 'remarks'}, ...lines.map((line) => h('li', {class: 'remark warning'}, line)))];
  return ask({title, submit, fields, isDangerous: true});
}

/**
 * @param {DraftKey[]} first
 * @param {() => void} changed Runs when keys are added or removed other than by typing.
 */
export function keyRows(first, changed) {
  /** @type {ReturnType<typeof keyRow>[]} */
  let rows = [];
  /** @type {KeyMode} */
  let mode = 'keys';
  const impliedKey = () => mode !== 'keys' && rows.length === 1 ? valueKey : '';
  const legend = h('legend', {}, 'Keys');
  const list = h('ul', {class: 'key-rows'});
  const known = h('datalist', {id: newId()});
  const offers = h('div', {'class': 'key-offers', 'role': 'group', 'aria-label': 'Other keys in the secret'});
  const summary = h('p', {class: 'hint'});
  const plainNote = h('div', {class: 'remarks plain-note', role: 'status'});
  const addButton = button('Add key', () => add({key: ''}).key.focus());

  /** For a single-value secret, shows only the value field. Any other key stays visible, so that the user can remove it. */
  function followMode() {
    const isSingle = mode === 'single' && rows.length === 1 && rows[0].keyName() === valueKey;
    element.classList.toggle('single', isSingle);
    setText(legend, isSingle ? 'New value' : 'Keys');
    for (const row of rows) row.key.placeholder = impliedKey() ? 'Key (optional)' : 'Key';
  }

  /** @param {ReturnType<typeof keyRow>} row */
  function drop(row) {
    rows = rows.filter((each) => each !== row);
    row.element.remove();
    followMode();
  }

  /** @param {DraftKey} draft */
  function add(draft) {
    const row = keyRow(draft, known, impliedKey, async () => {
      const fields = [h('p', {}, 'The value you entered will be lost.')];
      if (row.hasValue() && !await ask({title: 'Leave this key out?', fields, submit: 'Leave out', isDangerous: true})) return;
      drop(row);
      addButton.focus();
      changed();
    });
    rows.push(row);
    list.append(row.element);
    followMode();
    return row;
  }

  async function paste() {
    const text = hiddenText(4);
    text.required = true;
    const fault = faultLine();
    const load = fileButton((bytes, name) => {
      text.value = fileText(bytes, name);
      setText(fault, '');
    }, (message) => setText(fault, message));
    const fields = [h('div', {}, field('Lines', text, 'One KEY=value per line. Keys with the same name will be replaced.'), load), fault];
    const isAdded = await ask({title: 'Paste .env', fields, submit: 'Add keys', action: () => {
      const {keys, unread, wrapped} = readEnv(text.value);
      if (keys.length === 0 || unread.length > 0) {
        text.classList.remove('masked');
        if (wrapped.length > 0) {
          throw new Slip(text, `Line ${wrapped[0]} looks like the end of a wrapped base64 value. ` +
            'Join it to the previous line. If the value really is “=”, remove the line and add that key separately.');
        }
        throw new Slip(text, `Line ${unread[0] ?? 1} is not in the form KEY=value. Correct or remove it.`);
      }
      if (keys.length > maxKeys) throw new Slip(text, `Too many keys (${keys.length}). The limit is ${maxKeys} per request.`);
      const names = keys.map((each) => each.key);
      rows.filter((row) => row.key.value ? names.includes(row.key.value.trim()) : !row.hasValue()).forEach(drop);
      keys.forEach(add);
      changed();
    }});
    if (isAdded) focusMissingValue();
  }

  function focusMissingValue() {
    rows.find((row) => row.key.value && row.isTyped() && !row.hasValue())?.focusValue();
  }

  /**
   * Puts the name in the first row without a key, adding a row if necessary. Returns that row.
   * @param {string} name
   */
  function take(name) {
    const row = rows.find((each) => !each.key.value) ?? add({key: ''});
    row.key.value = name;
    if (document.activeElement === row.key) row.focusValue();
    changed();
    return row;
  }

  const element = h('fieldset', {}, legend, h('p', {class: 'hint for-reads'}, 'Optional. Leave empty for all keys.'), list, known,
    plainNote, offers, summary, h('div', {class: 'tools'}, addButton, button('Paste .env…', paste, {class: 'for-values'})));
  (first.length > 0 ? first.slice(0, maxKeys) : [{key: ''}]).forEach(add);

  return {
    element,
    /**
     * Returns the keys entered so far, without validating their rows. The implied key only counts once the secret is known to hold a single value.
     */
    peek: () => rows.filter((row) => row.keyName() && (row.key.value || mode === 'single'))
      .map((row) => ({key: row.keyName(), isRemoved: row.isRemoved()})),
    asksOthers: () => rows.some((row) => row.isAsked()),
    /**
     * @param {RequestPreview | undefined} preview
     * @param {KeyMode} newMode
     */
    show(preview, newMode) {
      mode = newMode;
      followMode();
      const names = preview?.secret_keys ?? [];
      update(known, ...names.map((value) => h('option', {value})));
      const unused = names.filter((name) => !rows.some((row) => row.key.value === name)).slice(0, maxKeyButtons);
      update(offers, ...unused.map((name) => button(visible(name), () => take(name).focusValue(), {'aria-label': `Add ${visible(name)}`})));
      const changes = new Map(preview?.key_changes.keys.map((each) => [each.key_name, each]));
      for (const row of rows) fill(row.state, ...keyState(changes.get(row.keyName())));
      update(plainNote, preview?.plain_text && h('p', {class: 'remark accent'}, visible(preview.plain_text)));
      setText(summary, keySummary(preview?.key_changes));
    },
    take,
    focusMissingValue,
    clear: () => rows.forEach(drop),
    hasValues: () => rows.some((row) => row.hasValue()),
    hide() {
      rows.forEach((row) => row.hide());
      document.querySelector('dialog .secret')?.classList.add('masked');
    },
    /** @param {boolean} withValues */
    read(withValues) {
      /** @type {DraftKey[]} */
      const keys = [];
      for (const row of rows) {
        const read = row.read(withValues);
        if (keys.some(({key}) => key === read?.key)) {
          throw new Slip(row.key, `The key “${visible(row.key.value)}” appears twice. Remove one.`);
        }
        if (read) keys.push(read);
      }
      if (withValues && keys.length === 0) throw new Slip(rows[0]?.key ?? addButton, 'Enter a key and its value.');
      return keys;
    },
  };
}
