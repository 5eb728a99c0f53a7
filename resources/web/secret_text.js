// Texts that describe a secret.
import {levelTags} from './request_text.js';
import {storeText, visible} from './words.js';

/** @param {KnownSecret} secret */
export function placeText(secret) {
  return [storeText({...secret, kv_mount: secret.provider_config?.kvMount}), secret.environment].filter(Boolean).join(' · ');
}

/** @param {{project_name?: string, environment?: string}} secret */
export const environmentText = (secret) => visible([secret.project_name, secret.environment].filter(Boolean).join('/'));

/** @param {{tags?: Tag[]}} secret */
export const secretTags = ({tags = []}) => levelTags(tags);

/** @param {{left?: string, right?: string}} sides The names of secrets or folders. */
export const comparisonPath = (sides) => `secrets?${new URLSearchParams({view: 'compare', ...sides})}`;
