// What the form for a request begins with: an address, an earlier request, or nothing.
import {navigate} from './router.js';

/** For this long after sending, a request can be edited without typing its values again. */
const editTime = 60000;

/** @type {Map<string, Draft>} By the ID of the request. Only in memory. */
const justSent = new Map();
/** @type {Draft | undefined} */
let handedOver;

/**
 * @param {AccessRequest} request
 * @param {Draft} draft
 */
export function keepForEditing(request, draft) {
  justSent.set(request.id, draft);
  setTimeout(() => justSent.delete(request.id), editTime);
}

/** @param {AccessRequest} request */
export function hasValuesOf(request) {
  return justSent.has(request.id);
}

/**
 * @param {AccessRequest} request
 * @returns {Draft}
 */
export function draftOf(request) {
  const {location: where, target_scope: scope} = request;
  const generated = new Map(Object.entries(request.generated_values ?? {}));
  return justSent.get(request.id) ?? {
    type: request.type,
    ref: where.effective_ref,
    place: {provider: where.provider_type, cluster: where.cluster_name ?? '', mount: where.kv_mount ?? '',
      project: scope.project_id, environment: scope.environment},
    keys: request.target_keys.map((key) => ({key, random: generated.get(key)?.length, alphabet: generated.get(key)?.alphabet})),
    justification: request.justification,
  };
}

/** @param {Draft} draft */
export async function openForm(draft) {
  handedOver = draft;
  await navigate('new');
  handedOver = undefined;
}

/** @returns {Draft} Values never come from the address, which histories and logs keep. */
export function firstDraft() {
  const query = new URLSearchParams(location.search);
  const text = (/** @type {string} */ name) => query.get(name) ?? '';
  return handedOver ?? {
    type: text('action') === 'read' ? 'read' : 'patch',
    ref: text('ref'),
    place: {provider: text('provider'), cluster: text('cluster'), mount: text('mount'), project: '', environment: ''},
    keys: query.getAll('key').map((key) => ({key})),
    justification: text('justification'),
  };
}
