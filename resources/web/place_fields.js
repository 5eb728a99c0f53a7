// The fields that say where a secret is. Choosing a known secret fills them in, so most users never open them.
import {h, setText} from './dom.js';
import {Slip, field, verbatim} from './forms.js';
import {storeTypeNames, visible} from './words.js';

/** @type {Place} */
export const nowhere = {provider: '', cluster: '', mount: ''};

/**
 * @param {Place} first
 * @param {(provider: string) => void} providerChosen
 */
export function placeFields(first, providerChosen) {
  const provider = h('select', {name: 'provider'}, h('option', {value: ''}, 'Choose…'),
    ...[...storeTypeNames].map(([value, name]) => h('option', {value}, name)));
  const [cluster, mount] = ['cluster', 'mount'].map((name) => h('input', {...verbatim, name, placeholder: 'Automatic'}));
  const mountField = field('KV mount', mount);
  const tagNote = h('p', {class: 'hint'});
  let {tags} = first;
  // Expand the fields if they are prefilled. A link's author may have chosen the store, so the user must see it before typing a value.
  const open = Boolean(first.provider || first.cluster || first.mount);
  const element = h('details', {open}, h('summary', {}, 'Provider and store'),
    h('div', {class: 'pairs'}, field('Provider', provider), field('Store', cluster), mountField), tagNote);
  const tagsToSend = () => provider.value === 'aws-sm' ? tags : undefined;
  function followProvider() {
    mountField.hidden = provider.value !== 'vault';
    providerChosen(provider.value);
    const pairs = Object.entries(tagsToSend() ?? {}).map(([name, value]) => visible(`${name}=${value}`));
    setText(tagNote, pairs.length > 0 ? `The secret must have the ${pairs.length > 1 ? 'tags' : 'tag'} ${pairs.join(', ')}.` : '');
  }
  provider.addEventListener('change', followProvider);

  /** @param {Place} place */
  function set(place) {
    provider.value = storeTypeNames.has(place.provider) ? place.provider : '';
    cluster.value = place.cluster;
    mount.value = place.mount;
    tags = place.tags;
    followProvider();
  }
  set(first);

  /**
   * Returns the current place, even if no provider is chosen yet.
   * @returns {Place}
   */
  const peek = () => ({provider: provider.value, cluster: cluster.value.trim(), mount: mountField.hidden ? '' : mount.value.trim(),
    tags: tagsToSend()});

  return {
    element,
    set,
    hasProvider: () => provider.value !== '',
    peek,
    read() {
      if (!provider.value) {
        element.open = true;
        throw new Slip(provider, 'This secret\'s store is unknown. Choose a provider, or pick a secret from the search results.');
      }
      return peek();
    },
  };
}
