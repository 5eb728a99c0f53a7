// The gate covers the whole page while the person signs in. The page waits behind it as it was, with
// everything that was typed.
import {fill, h, heading} from './dom.js';
import {setGateTitle} from './title.js';

const card = h('div', {class: 'card'});
const gate = h('dialog', {'class': 'gate', 'aria-label': 'Secret Broker'}, h('div', {}, brand(), card));
let isNeeded = false;
// Esc and a phone's Back close a dialog, and browsers do not always let a page prevent that.
document.addEventListener('keydown', (event) => isNeeded && event.key === 'Escape' && event.preventDefault());
gate.addEventListener('cancel', (event) => event.preventDefault());
gate.addEventListener('close', () => isNeeded && !gate.open && gate.showModal());

export function brand() {
  return h('span', {class: 'brand'}, h('img', {src: new URL('icon.svg', import.meta.url).href, alt: ''}), h('span', {}, 'Secret Broker'));
}

/**
 * Shows one step. The focus goes to its element with `autofocus`, or to the title.
 * @param {string} title
 * @param {...Child} content
 */
export function showGate(title, ...content) {
  const top = heading(title);
  fill(card, top, ...content);
  if (!isNeeded) {
    isNeeded = true;
    document.body.append(gate);
    gate.showModal();
  }
  setGateTitle(title);
  /** @type {HTMLElement} */ (card.querySelector('[autofocus]') ?? top).focus();
}

export function closeGate() {
  if (!isNeeded) return;
  isNeeded = false;
  setGateTitle('');
  gate.close();
  gate.remove();
  fill(card);
}
