// Builds elements. Texts only ever become text nodes, never HTML.

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} kind
 * @param {Record<string, string | number | boolean | undefined | ((event: any) => unknown)>} [attributes]
 *   A function under `onclick` listens to `click`. False and undefined are left out.
 * @param {...Child} children
 */
export function h(kind, attributes = {}, ...children) {
  const element = document.createElement(kind);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') element.addEventListener(name.slice(2), value);
    else if (value !== false && value !== undefined) element.setAttribute(name, value === true ? '' : String(value));
  }
  element.append(...present(children));
  return element;
}

/** @param {Child[]} children */
function present(children) {
  return /** @type {(Node | string)[]} */ (children.filter(Boolean));
}

/** @param {string} id An element of index.html. */
export function part(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/**
 * @param {Element} parent
 * @param {...Child} children
 */
export function fill(parent, ...children) {
  parent.replaceChildren(...present(children));
}

/**
 * Like `fill`, but keeps each element that looks the same, so that a live update takes away no
 * selection, scroll position or tap. Listeners of such elements must not hold old data. The focus
 * stays with its `data-key`, or goes to the control that takes its place.
 * @param {Element} parent
 * @param {...(HTMLElement | false | undefined | '')} children
 */
export function update(parent, ...children) {
  const controls = () => /** @type {HTMLElement[]} */ ([...parent.querySelectorAll('[data-key]')]);
  const focused = /** @type {HTMLElement} */ (document.activeElement);
  const position = controls().indexOf(focused);
  const old = new Map([...parent.children].map((child) => [child.outerHTML, child]));
  const wanted = /** @type {HTMLElement[]} */ (children.filter(Boolean)).map((child) => {
    const same = old.get(child.outerHTML);
    old.delete(child.outerHTML);
    return same ?? child;
  });
  for (const child of [...parent.children]) {
    if (!wanted.includes(child)) child.remove();
  }
  wanted.forEach((child, at) => {
    if (parent.children[at] !== child) parent.insertBefore(child, parent.children[at] ?? null);
  });
  if (position < 0 || document.activeElement === focused) return;
  const now = controls();
  const next = now.find((each) => each.dataset.key === focused.dataset.key) ?? now[Math.min(position, now.length - 1)];
  (next ?? part('page').querySelector('h1'))?.focus({preventScroll: true});
}

/**
 * Changes a text only if it differs, because screen readers read out each change of a live region.
 * @param {Element} element
 * @param {string} text
 */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/**
 * @param {string} label
 * @param {() => unknown} action
 * @param {Parameters<typeof h>[1]} [attributes]
 */
export function button(label, action, attributes = {}) {
  return h('button', {'type': 'button', 'data-key': label, 'onclick': action, ...attributes}, label);
}

/** @param {...Child} children The focus goes here when a page or dialog opens. */
export function heading(...children) {
  return h('h1', {tabindex: -1}, ...children);
}

/**
 * @param {string} text
 * @param {Tone | 'production'} tone
 */
export function tag(text, tone) {
  return h('span', {class: `tag ${tone}`}, text);
}
