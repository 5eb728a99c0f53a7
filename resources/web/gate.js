// The gate is a dialog that covers the whole page while the user signs in. The page stays intact behind it, including anything that was typed.
import {fill, h, heading} from './dom.js';
import {setGateTitle} from './title.js';

const card = h('div', {class: 'card'});
const gate = h('dialog', {'class': 'gate', 'aria-label': 'Secret Broker'}, h('div', {}, brand(), card));
let isNeeded = false;
// Esc and a phone's Back button close dialogs. Browsers don't always let us prevent that, so we also reopen the gate.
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
