// Renders user-written text, turning URLs into links. The rules match the console's (console/texts/link_text.h).
import {h} from './dom.js';

const candidates = /(?<![\p{L}\p{N}_:/])https?:\/\/[^\p{White_Space}<>"“”]+/giu;
/** Only link URLs that have an ASCII host and no user name, so that a link leads where it appears to. */
const linkable = /^[A-Za-z]+:\/\/[A-Za-z0-9.-]+(:[0-9]+)?([/?#][^\\\ufffd\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}]*)?$/u;

/**
 * Strips trailing punctuation that belongs to the surrounding sentence.
 * @param {string} address
 */
function withoutPunctuation(address) {
  let unopened = address.split(')').length - address.split('(').length;
  let end = address.length;
  while ('.,;:!?\'’]'.includes(address[end - 1]) || address[end - 1] === ')' && unopened-- > 0) --end;
  return address.slice(0, end);
}

/** @param {string} address */
function isLinkable(address) {
  try {
    return linkable.test(address) && Boolean(new URL(address));
  } catch {
    return false;
  }
}

/** @param {string} [text] */
export function prose(text = '') {
  const element = h('span', {class: 'prose', dir: 'auto'});
  let done = 0;
  for (const {0: candidate, index = 0} of text.matchAll(candidates)) {
    const href = withoutPunctuation(candidate);
    if (!isLinkable(href)) continue;
    // Give the link its own text direction, so that the text before it can't reverse it.
    element.append(text.slice(done, index), h('a', {href, dir: 'ltr', target: '_blank', rel: 'noopener noreferrer'}, href));
    done = index + href.length;
  }
  element.append(text.slice(done));
  return element;
}
