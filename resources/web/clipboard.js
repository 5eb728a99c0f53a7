/** @type {(() => void) | undefined} */
let onReplaced;

/** @param {() => void} [next] */
function replace(next) {
  onReplaced?.();
  onReplaced = next;
}

for (const type of ['copy', 'cut']) document.addEventListener(type, () => replace());

/**
 * @param {string} text
 * @param {() => void} [whenReplaced] Runs when the person copies something else on these pages.
 */
export async function copy(text, whenReplaced) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    throw new Error('The browser does not let this page copy. Select the text and copy it yourself.');
  }
  replace(whenReplaced);
}
