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
 * @param {() => void} [whenReplaced] Runs when the user copies something else on these pages.
 */
export async function copy(text, whenReplaced) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    throw new Error('Your browser blocked access to the clipboard. Select the text and copy it manually.');
  }
  replace(whenReplaced);
}
