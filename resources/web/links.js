// Texts of users, with their web addresses as links. The rule is that of the console (console/texts/link_text.h).
import {h} from './dom.js';

const candidates = /(?<![\p{L}\p{N}_:/])https?:\/\/[^\p{White_Space}<>"“”]+/giu;
/** No user name and no other letters in the host, so that an address leads where it seems to. */
const plain = /^[A-Za-z]+:\/\/[A-Za-z0-9.-]+(:[0-9]+)?([/?#][^\\\ufffd\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}]*)?$/u;

/** @param {string} address Loses the punctuation of the sentence around it. */
function withoutPunctuation(address) {
  let unopened = address.split(')').length - address.split('(').length;
  let end = address.length;
  while ('.,;:!?\'’]'.includes(address[end - 1]) || address[end - 1] === ')' && unopened-- > 0) --end;
  return address.slice(0, end);
}

/** @param {string} address */
function isPlain(address) {
  try {
    return plain.test(address) && Boolean(new URL(address));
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
    if (!isPlain(href)) continue;
    // With a direction of its own, the text before it cannot turn it around.
    element.append(text.slice(done, index), h('a', {href, dir: 'ltr', target: '_blank', rel: 'noopener noreferrer'}, href));
    done = index + href.length;
  }
  element.append(text.slice(done));
  return element;
}
