// Words that the pages share with the console and sbctl. A test compares the providers with theirs.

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
/** In its stores, secrets are roles that can only be read, and each read creates a temporary database user. */
export const databaseUserType = 'vault-db';
/** In their stores, the key “value” is the whole content of a secret. */
export const typesWithValueKey = ['azure-kv', 'gcp-sm', 'aws-params'];
export const valueKey = 'value';
/** In its stores, a change that names no key means the plain value. */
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

/** @param {string} [alphabet] Of a random value. */
export const isDefaultAlphabet = (alphabet) => !alphabet || /^[A-Za-z0-9]{62}$/.test(alphabet);

/** @param {string} [alphabet] Of a random value. A small one makes it easy to guess, so people must see it. */
export function alphabetText(alphabet) {
  return isDefaultAlphabet(alphabet) ? 'letters and digits' : `“${alphabet}”`;
}

/**
 * Spells out the characters of a key or path that have no shape, so that two names never look alike.
 * @param {string} name
 */
export function visible(name) {
  return name.replace(/[\p{Cc}\p{Cf}]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
}

/**
 * Some people can give themselves the name of a colleague, so the address stands beside it.
 * @param {string} [name]
 * @param {string} [email]
 */
export function personText(name = '', email = '') {
  if (!email) return nameText(name) || 'A removed user';
  return !name || name.includes('@') ? email : `${nameText(name)} (${email})`;
}

/** @param {string} text Returns it without the characters that change the direction of what follows. */
export const withoutDirections = (text) => text.replace(/[\u202a-\u202e\u2066-\u2069]/g, '');

/**
 * Returns a name that is short, and cannot turn the rest of its sentence around.
 * @param {string} name
 */
export function nameText(name) {
  const letters = [...withoutDirections(name)];
  return letters.length > 60 ? `${letters.slice(0, 60).join('')}…` : letters.join('');
}
