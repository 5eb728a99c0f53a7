// The initial contents of the request form, which come from the URL or an earlier request, or are empty.
import {isOwn, waitsUntil} from './request_text.js';
import {navigate} from './router.js';
import {isSetOpen} from './sets.js';
import {secondsUntil} from './time.js';

/** @type {Draft | undefined} */
let handedOver;
/** @type {SeveralDraft | undefined} */
let handedOverSet;

/**
 * Builds a draft from an earlier request. If that request can still be corrected, the draft is a correction, which can keep the request's values.
 * @param {AccessRequest} request
 * @returns {Draft}
 */
export function draftOf(request) {
  const {location: where} = request;
  const generated = new Map(Object.entries(request.generated_values ?? {}));
  // A correction keeps the values that others have already entered, so don't ask for those again.
  const asked = new Map((request.asked_values ?? []).filter((each) => !each.entered_at || !request.may_correct).map((each) => [each.key_name, each]));
  return {
    type: request.type,
    ref: where.effective_ref,
    place: {provider: where.provider_type, cluster: where.cluster_name ?? (request.unnamed_store ? 'default' : ''), mount: where.kv_mount ?? '',
      tags: request.target_provider_config?.tagFilter},
    keys: request.target_keys.map((key) => ({key, random: generated.get(key)?.length, alphabet: generated.get(key)?.alphabet,
      ask: asked.get(key),
      isRemoved: request.removed_keys?.includes(key),
      isKept: request.may_correct && request.type === 'patch' && !generated.has(key) && !request.removed_keys?.includes(key)})),
    isWhole: request.target_provider_config?.wholeValue,
    justification: request.justification,
    accessSeconds: request.access_seconds,
    notBefore: request.may_correct ? request.not_before : waitsUntil(request),
    dueAt: request.due_at && secondsUntil(request.due_at) > 0 ? request.due_at : undefined,
    corrects: request.may_correct ? request.id : undefined,
    isFromSet: Boolean(request.set),
  };
}

/** @param {Draft} draft */
export async function openForm(draft) {
  handedOver = draft;
  await navigate('new');
  handedOver = undefined;
}

/**
 * True if the members' set of changes ended without a write, and the form for several secrets can recreate all of it.
 * @param {SetMember[]} members
 */
export function canRepeatSet(members) {
  return members.length > 0 && members.every((each) => {
    const {set} = each;
    const {isWhole, notBefore, dueAt} = draftOf(each);
    return isOwn(each) && each.type === 'patch' && members.length === set.size && !isSetOpen(set) && set.counts.executed + set.counts.unknown === 0 &&
      each.may_see_secret && !each.undoes_id && !isWhole && !notBefore && !dueAt;
  });
}

/** @param {SetMember[]} members */
export async function openSetForm(members) {
  handedOverSet = {secrets: new Map(members.map((each) => [each.secret_id ?? '', draftOf(each).keys])), justification: members[0].justification};
  await navigate('new');
  handedOverSet = undefined;
}

/**
 * Returns the initial draft for several secrets. In the URL, each `secret` parameter is followed by its `key` parameters.
 * @returns {SeveralDraft}
 */
export function severalDraft() {
  const secrets = new Map();
  /** @type {DraftKey[]} */
  let keys = [];
  new URLSearchParams(location.search).forEach((value, name) => {
    if (name === 'secret') secrets.set(value, keys = []);
    if (name === 'key') keys.push({key: value});
  });
  return handedOverSet ?? {secrets};
}

/**
 * Returns the initial draft for one secret. Values never come from the URL, because URLs end up in histories and logs.
 * @returns {Draft}
 */
export function firstDraft() {
  const query = new URLSearchParams(location.search);
  const text = (/** @type {string} */ name) => query.get(name) ?? '';
  const random = text('action') === 'rotate' ? 32 : undefined;
  return handedOver ?? {
    type: text('action') === 'read' ? 'read' : 'patch',
    secretId: text('secret'),
    ref: text('secret') ? '' : text('ref'),
    place: {provider: text('provider'), cluster: text('cluster'), mount: text('mount')},
    keys: (query.has('key') ? query.getAll('key') : ['']).map((key) => ({key, random})),
    justification: text('justification'),
  };
}
