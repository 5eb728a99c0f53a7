// Helpers for building elements. Strings always become text nodes, never HTML.

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} kind
 * @param {Record<string, string | number | boolean | undefined | ((event: any) => unknown)>} [attributes]
 *   Functions become event listeners, so `onclick` listens to `click`. False and undefined values are omitted.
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

/** @param {string} id The ID of an element in index.html. */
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
 * Like `fill`, but leaves the children that are already in place alone.
 * @param {Element} parent
 * @param {Element[]} children
 */
export function arrange(parent, children) {
  for (const child of [...parent.children]) {
    if (!children.includes(child)) child.remove();
  }
  children.forEach((child, at) => {
    if (parent.children[at] !== child) parent.insertBefore(child, parent.children[at] ?? null);
  });
}

/**
 * Like `fill`, but reuses elements whose HTML is unchanged, so that a live update doesn't lose a selection, scroll position or tap. Listeners on
 * reused elements must therefore not capture stale data. The focus stays on the control with the same `data-key`, or moves to the one that takes its
 * place.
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
  arrange(parent, wanted);
  if (position < 0 || document.activeElement === focused) return;
  const now = controls();
  const next = now.find((each) => each.dataset.key === focused.dataset.key) ?? now[Math.min(position, now.length - 1)];
  (next ?? part('page').querySelector('h1'))?.focus({preventScroll: true});
}

/**
 * Sets the text only if it differs, because screen readers announce every change to a live region.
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

/**
 * Creates the heading that receives the focus when a page or dialog opens.
 * @param {...Child} children
 */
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
