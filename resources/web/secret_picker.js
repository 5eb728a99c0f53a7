// The field for a secret's name or path. It suggests the secrets that agents have found.
import {Problem, get} from './api.js';
import {fill, h, setText} from './dom.js';
import {Slip, field, messageOf, newId, verbatim} from './forms.js';
import {placeText} from './secret_text.js';
import {holds} from './session.js';
import {visible} from './words.js';

const maxOffered = 6;

/**
 * True if the text has no store, mount or percent-encoding, so it makes no difference whether we read it as a name or as a path.
 * @param {string} text
 */
const isBarePath = (text) => !/:|\/\/|%[0-9a-f]{2}/i.test(text);

/**
 * @param {Omit<ResolvedSecret, 'state'>} secret
 * @returns {KnownSecret}
 */
export function knownSecretOf({secret_id: id = '', secret_name: name, location: where, environment}) {
  return {id, secret_name: name, secret_ref: where.effective_ref, provider_type: where.provider_type, cluster_name: where.cluster_name ?? '',
    provider_config: {kvMount: where.kv_mount}, environment};
}

/**
 * @param {string} ref
 * @param {{chosen: (secret: KnownSecret) => void, typeFound: (provider: string) => void, edited: () => void}} then
 */
export function secretPicker(ref, {chosen, typeFound, edited}) {
  const maySearch = holds('secret.list');
  const list = h('ul', {'id': newId(), 'class': 'offers', 'role': 'listbox', 'aria-label': 'Known secrets', 'hidden': true});
  const combobox = {'role': 'combobox', 'aria-autocomplete': 'list', 'aria-controls': list.id, 'aria-expanded': 'false'};
  const input = h('input', {...verbatim, ...maySearch ? combobox : {}, name: 'ref', value: ref});
  const usualHint = maySearch ? 'Search for a known secret, or type its path.' : 'The secret\'s path, such as shop/prod/db.';
  const hint = h('span', {role: 'status'}, usualHint);
  const element = field('Secret', input, hint);
  input.after(h('div', {class: 'anchor'}, list));
  /** @type {KnownSecret[]} */
  let offers = [];
  let marked = -1;
  let timer = 0;

  /**
   * @param {KnownSecret[]} secrets
   * @param {number} [at] The index of the suggestion that Enter selects.
   */
  function offer(secrets, at = secrets.length === 1 ? 0 : -1) {
    [offers, marked] = [secrets, at];
    fill(list, ...offers.map((secret, index) => h('li', {
      'id': `${list.id}-${index}`, 'role': 'option', 'aria-selected': String(index === marked),
      // Keep the focus in the input field.
      'onmousedown': (event) => event.preventDefault(),
      'onclick': () => choose(secret),
    }, h('span', {}, visible(secret.secret_name)), ' ', h('span', {class: 'hint'}, placeText(secret)))));
    list.hidden = offers.length === 0;
    if (!maySearch) return;
    input.setAttribute('aria-expanded', String(!list.hidden));
    if (marked < 0) input.removeAttribute('aria-activedescendant');
    else input.setAttribute('aria-activedescendant', `${list.id}-${marked}`);
  }

  /** @param {KnownSecret} secret */
  function choose(secret) {
    clearTimeout(timer);
    input.value = secret.secret_ref;
    setText(hint, `In ${placeText(secret)}`);
    offer([]);
    chosen(secret);
  }

  /** @returns {Promise<{items: KnownSecret[], total: number}>} */
  const find = (/** @type {Record<string, string>} */ query) => get('secrets', {...query, status: 'present'});

  async function search() {
    const text = input.value;
    const {items, total} = await find({search: text.trim(), limit: String(maxOffered)});
    if (text !== input.value || document.activeElement !== input) return;
    offer(items);
    if (total === 0) setText(hint, 'No known secrets match. To create one, enter its path and choose a store.');
    else if (total > items.length) setText(hint, `${total} secrets match. Keep typing to narrow the results.`);
  }

  /** @param {string} typed */
  async function resolve(typed) {
    /** @type {ResolvedSecret | undefined} */
    const secret = await get('secret-names', {secret_name: typed}).catch((error) => {
      if (!(error instanceof Problem) || !['not_found', 'invalid_target', 'cluster_ambiguous'].includes(error.code)) throw error;
      // An unresolved bare path isn't an error, because the user can choose its store below.
      if (!isBarePath(typed)) throw new Slip(input, error.message);
    });
    if (!secret || typed !== input.value.trim()) return;
    // If an unknown secret was typed as a bare path, only set the store type. Submitting finds the store by the same rules.
    if (secret.state !== 'present' && secret.location.effective_ref === typed) typeFound(secret.location.provider_type);
    else choose(knownSecretOf(secret));
    if (secret.state === 'missing') {
      setText(hint, `The secret “${visible(secret.secret_name)}” does not exist yet. A change will create it.`);
    }
  }

  input.addEventListener('input', () => {
    edited();
    setText(hint, usualHint);
    offer(input.value.trim() ? offers : [], -1);
    clearTimeout(timer);
    if (maySearch && input.value.trim()) timer = setTimeout(() => search().catch((error) => setText(hint, messageOf(error))), 150);
  });
  input.addEventListener('blur', () => offer([]));
  input.addEventListener('keydown', (event) => {
    if (offers.length === 0) return;
    if (event.key === 'ArrowDown') offer(offers, (marked + 1) % offers.length);
    else if (event.key === 'ArrowUp') offer(offers, (Math.max(marked, 0) || offers.length) - 1);
    else if (event.key === 'Enter' && marked >= 0) choose(offers[marked]);
    else if (event.key === 'Enter' || event.key === 'Escape') offer([]);
    else return;
    event.preventDefault();
  });

  return {
    element,
    input,
    choose,
    /** Selects the known secret with the typed path if there is exactly one. Otherwise, resolves the text as a secret name. */
    async chooseTyped() {
      const typed = input.value.trim();
      if (!typed) return;
      const same = maySearch && isBarePath(typed) ? (await find({ref_prefix: typed})).items.filter((secret) => secret.secret_ref === typed) : [];
      if (same.length !== 1) await resolve(typed);
      else if (typed === input.value.trim()) choose(same[0]);
    },
  };
}
