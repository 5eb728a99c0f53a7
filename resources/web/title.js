// The title of the browser tab. The sign-in gate takes precedence, so that a signed-out tab never shows a stale count.

let pageTitle = '';
let gateTitle = '';
let countPrefix = '';

function draw() {
  document.title = [gateTitle || countPrefix + pageTitle, 'Secret Broker'].filter(Boolean).join(' – ');
}

/** @param {string} title */
export function setTitle(title) {
  pageTitle = title;
  draw();
}

/** @param {string} title Empty when the gate closes. */
export function setGateTitle(title) {
  gateTitle = title;
  draw();
}

/** @param {number | undefined} count Requests that await the user's decision. Undefined if the server could not be reached. */
export function setTitleCount(count) {
  countPrefix = count === 0 ? '' : `(${count ?? '?'}) `;
  draw();
}
