// Terms that the pages share with the console and sbctl. A test checks that the list of store types matches theirs.

/** From shared/api/provider_types.h. */
export const storeTypeNames = new Map([
  ['vault', 'Vault'],
  ['aws-sm', 'AWS Secrets Manager'],
  ['kubernetes', 'Kubernetes'],
  ['file', 'Files'],
  ['azure-kv', 'Azure Key Vault'],
  ['gcp-sm', 'Google Secret Manager'],
  ['aws-params', 'AWS Parameter Store'],
  ['vault-db', 'Vault database users'],
  ['other', 'Other store'],
]);
/** The store type whose secrets are read-only roles. Each read creates a temporary database user. */
export const databaseUserType = 'vault-db';
/** The store types in which the key “value” is the whole content of a secret. */
export const typesWithValueKey = ['azure-kv', 'gcp-sm', 'aws-params'];
export const valueKey = 'value';
/** The store type in which a change that names no key sets a single value. */
export const parameterType = 'aws-params';

/**
 * @param {number} count
 * @param {string} thing
 */
export function counted(count, thing) {
  return `${count} ${thing}${count === 1 ? '' : 's'}`;
}

/** @param {Omit<SecretLocation, 'effective_ref'>} location */
export function storeText({provider_type: provider, cluster_name: store, kv_mount: mount}) {
  return [storeTypeNames.get(provider) ?? provider, store, mount].filter(Boolean).join(' · ');
}

/** @param {string} [alphabet] The characters of a random value. */
export const isDefaultAlphabet = (alphabet) => !alphabet || /^[A-Za-z0-9]{62}$/.test(alphabet);

/**
 * Describes a random value's alphabet. Users must see it, because a small one makes the value easy to guess.
 * @param {string} [alphabet]
 */
export function alphabetText(alphabet) {
  return isDefaultAlphabet(alphabet) ? 'letters and digits' : `“${alphabet}”`;
}

/**
 * Escapes the invisible characters in a key or path, so that two different names never look the same.
 * @param {string} name
 */
export function visible(name) {
  return name.replace(/[\p{Cc}\p{Cf}]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
}

/**
 * Formats a person's name with their email address, because some users can give themselves a colleague's name.
 * @param {string} [name]
 * @param {string} [email]
 */
export function personText(name = '', email = '') {
  if (!email) return nameText(name) || 'A removed user';
  return !name || name.includes('@') ? email : `${nameText(name)} (${email})`;
}

/**
 * Removes the control characters that change the direction of the following text.
 * @param {string} text
 */
export const withoutDirections = (text) => text.replace(/[\u202a-\u202e\u2066-\u2069]/g, '');

/**
 * Truncates a long name, and removes characters that could reverse the direction of the rest of its sentence.
 * @param {string} name
 */
export function nameText(name) {
  const letters = [...withoutDirections(name)];
  return letters.length > 60 ? `${letters.slice(0, 60).join('')}…` : letters.join('');
}
