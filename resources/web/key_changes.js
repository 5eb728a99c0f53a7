// Shows what a request does to its secret's keys. The server compares the keys and writes the notes.
import {h, tag} from './dom.js';
import {withLocalTimes} from './request_text.js';
import {visible} from './words.js';

/** @type {Record<string, Tone | undefined>} */
const tones = {new: 'accent', restored: 'accent', removed: 'warning'};

/**
 * Returns the color for a key. A suspicious key gets the color of the warning that it causes.
 * @param {KeyChange} change
 */
export function keyTone({state, is_suspicious: isSuspicious}) {
  if (!isSuspicious) return tones[state] ?? 'neutral';
  return state === 'replaced' ? 'warning' : 'bad';
}

/**
 * Shows a plain value, or a change to one, exactly as the server has formatted it.
 * @param {string} text
 */
export const plainValue = (text) => h('code', {class: 'plain-value'}, text);

/**
 * Returns the tag or plain values that follow a key's name, and its note. A key that is simply present for reading gets no tag.
 * @param {KeyChange} [change]
 * @returns {Child[]}
 */
export function keyState(change) {
  if (!change) return [];
  const state = change.value_text ? plainValue(change.value_text)
    : change.state !== 'present' && tag(change.state === 'absent' ? 'not in the secret' : change.state, keyTone(change));
  const note = change.note && (change.is_suspicious ? h('strong', {class: `hint ${keyTone(change)}`}, visible(change.note))
    : h('span', {class: 'hint'}, visible(change.note)));
  return [' ', state, ' ', note];
}

/** @param {KeyChanges} [changes] */
export const keySummary = (changes) => withLocalTimes(changes?.summary_text ?? '');
