// Reads and writes .env files with the same rules as the console and sbctl (shared/client/env_text.h). If programs disagree on how to read a line, we
// return its key without a value, because a wrong password would go unnoticed.

const entry = /^[ \t]*(?:export[ \t]+(?!=))?([\w.-]+)[ \t]*=/;

/** python-dotenv expands this even in single quotes. */
const reference = /\$\{[^]*\}/;

/**
 * Shells, Compose and godotenv expand `$NAME` outside single quotes, and each has its own escape for a literal `$`.
 * @param {string} text
 */
const dollarFault = (text) =>
  ({fault: reference.test(text) ? 'The value references another value with ${…}.' : 'The “$” could start a variable or be part of the value.'});

/**
 * True if the line is just a base64 value. Its length and mixed case distinguish it from lines such as `SEPARATOR==`.
 * @param {string} line
 * @returns {boolean}
 */
function isBareBase64(line) {
  return line.length >= 20 && line.length % 4 === 0 && /^[A-Za-z\d+/]+==?$/.test(line) && /[A-Z]/.test(line) && /[a-z]/.test(line);
}

/**
 * @param {string} rest What follows the `=`, up to the end of the line.
 * @param {string} following The lines below.
 * @returns {{value?: string, fault?: string}}
 */
function unquotedValue(rest, following) {
  const hash = rest.indexOf('#');
  if (hash >= 0 && !/[ \t]/.test(rest[hash - 1] ?? '')) return {fault: 'The “#” could start a comment or be part of the value.'};
  const value = (hash < 0 ? rest : rest.slice(0, hash)).replace(/^[ \t]+|[ \t]+$/g, '');
  if (value.startsWith('`')) return {fault: 'Programs interpret backticks inconsistently.'};
  if (!value && hash < 0 && /^\s*['"`]/.test(following)) return {fault: 'The value seems to be on the next line.'};
  if (/^[\s\p{Cf}]|[\s\p{Cf}]$/u.test(value)) return {fault: 'The value starts or ends with an invisible space.'};
  return value.includes('$') ? dollarFault(value) : {value};
}

/**
 * @param {string} quote
 * @param {string} inner
 * @param {string} behind
 */
function quotedValue(quote, inner, behind) {
  if (!/^[ \t]*(#|$)/.test(behind)) return {fault: 'There is text after the closing quote.'};
  if (quote === '"' && inner.includes('$')) return dollarFault(inner);
  if ((quote === '"' ? /\\[\\'"`abftuv]/ : /\\[\\']/).test(inner)) {
    return {fault: 'Programs interpret backslashes inside these quotes inconsistently.'};
  }
  if (reference.test(inner)) return dollarFault(inner);
  return {value: quote === '"' ? inner.replaceAll('\\n', '\n').replaceAll('\\r', '\r') : inner};
}

/**
 * True if the quote that seems to close a multiline value probably belongs to a later line, as in `B="def"` after `A="abc`.
 * @param {string} quote
 * @param {string} inner
 * @param {string} behind
 */
function isQuoteOfLaterLine(quote, inner, behind) {
  if (!inner.includes('\n') || /^[ \t]*$/.test(behind)) return false;
  return !/^[ \t]*#/.test(behind) || /=[ \t]*$/.test(inner) && behind.includes(quote);
}

/**
 * @param {string} text Starts right after the `=`.
 * @returns {{value?: string, fault?: string, length: number}} `length` extends to the end of the value's last line.
 */
function valueAt(text) {
  const quoted = /^[ \t]*(?:"((?:\\[^]|[^"\\])*)"|'((?:\\[^]|[^'\\])*)')([^\n]*)/.exec(text);
  const [line] = text.split('\n', 1);
  if (!quoted) {
    return {.../^[ \t]*['"]/.test(line) ? {fault: 'The closing quote is missing.'} : unquotedValue(line, text.slice(line.length)), length: line.length};
  }
  const [quote, inner, behind] = [quoted[1] === undefined ? '\'' : '"', quoted[1] ?? quoted[2], quoted[3]];
  // Continue with the next line, so that the keys below aren't lost.
  if (isQuoteOfLaterLine(quote, inner, behind)) return {fault: 'The closing quote is missing, or there is text after it.', length: line.length};
  return {...quotedValue(quote, inner, behind), length: quoted[0].length};
}

/**
 * @param {string} text
 * @returns {{keys: DraftKey[], unread: number[], wrapped: number[]}} `unread` lists the numbers of the lines without a key.
 *   `wrapped` lists the ones among them that look like the end of a wrapped base64 value.
 */
export function readEnv(text) {
  /** @type {Map<string, DraftKey>} If a key is repeated, its last line wins. */
  const keys = new Map();
  const unread = [];
  const wrapped = [];
  let previous = '';
  // If only some lines end in a carriage return, it may belong to a value.
  const [returns, feeds] = [text.split('\r').length, text.split('\n').length];
  const hasMixedLineEndings = returns > 1 && feeds > 1 && returns !== feeds;
  let rest = text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
  for (let number = 1; rest;) {
    let length = rest.split('\n', 1)[0].length;
    const start = entry.exec(rest);
    // The previous line may be the start of a wrapped base64 value. openssl wraps at 64 characters, and base64(1) at 76.
    const followsBase64 = /^[A-Za-z\d+/]{64}$/.test(previous.trimEnd().slice(-64));
    if (start && followsBase64 && unquotedValue(rest.slice(start[0].length, length), '').value === '=') {
      unread.push(number);
      wrapped.push(number);
    } else if (start && !isBareBase64(rest.slice(0, length).trim())) {
      const read = valueAt(rest.slice(start[0].length));
      if (hasMixedLineEndings && !read.fault && rest.slice(start[0].length, start[0].length + read.length).includes('\n')) {
        read.fault = 'The file mixes line endings, so the ones in this value are unclear.';
      }
      keys.set(start[1], read.fault ? {key: start[1], fault: `Line ${number}: ${read.fault} Enter the value manually.`}
        : {key: start[1], value: read.value, isImported: true});
      length = start[0].length + read.length;
    } else if (!/^\s*(#|$)/.test(rest.slice(0, length))) {
      unread.push(number);
    }
    previous = rest.slice(0, length);
    number += previous.split('\n').length;
    rest = rest.slice(length + 1);
  }
  return {keys: [...keys.values()], unread, wrapped};
}

/**
 * @param {string} key
 * @param {string} value
 * @returns {string | undefined} The line, or undefined if shells, dotenv for Node or python-dotenv would read a different value from it.
 */
export function envLine(key, value) {
  // Parsers turn \r into \n. A value with a single quote needs double quotes, in which shells interpret dollar signs, backticks and backslashes.
  if (!/^[A-Za-z_]\w*$/.test(key) || value.includes('\r') || value.includes('\'') && /[$`\\]/.test(value)) return undefined;
  const quote = /^[\w.,:/@%+-]+$/.test(value) ? '' : value.includes('\'') ? '"' : '\'';
  const line = `${key}=${quote}${value}${quote}\n`;
  return readEnv(line).keys[0].value === value ? line : undefined;
}
