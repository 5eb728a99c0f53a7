// The types that the modules share. Objects of the API have only the members that the pages use.

type Child = Node | string | false | null | undefined;
type Tone = 'plain' | 'accent' | 'good' | 'warning' | 'bad' | 'muted';
type KeyMode = 'keys' | 'implied' | 'single';
type View = 'waiting' | 'emergency' | 'mine' | 'decided';

/** TypeScript 4.8 does not know this function yet. */
type AbortSignalWithTimeout = typeof AbortSignal & {timeout(milliseconds: number): AbortSignal};

/** An event of the stream that is about a request. */
interface RequestEvent {
  type: string;
  actor: string;
  /** The result of an inspection has only `secret_id`. */
  request_id?: string;
  requester_id?: string;
  effective_ref?: string;
  secret_id?: string;
  set_id?: string;
  data: {target?: string; polling_state?: string};
}

interface Page {
  title: string;
  content: Child[];
  /** The list of requests is the whole page, or stands beside it on a wide screen. Unset: there is no list. */
  layout?: 'list' | 'beside';
  /** Stands below the page, always at the same place. */
  actions?: HTMLElement;
  /** Loads the data: at first, and whenever a request may have changed. */
  refresh?(): Promise<void>;
  /** Whether the event can have changed the page. Unset: every event can, except a step. */
  follows?(event: RequestEvent): boolean;
  /** The requests that the page shows. Unset: events do not tell of all that the page shows, so it is loaded every 30 seconds. */
  requests?(): AccessRequest[] | undefined;
  /** Draws texts such as “5 minutes left” again, without a load. */
  redraw?(): void;
  /** The page is in the document now. */
  opened?(): void;
  /** What is lost if the person leaves now. Empty: nothing. */
  loss?(): string;
  /** The person looks at something else, or the session has ended. */
  conceal?(): void;
  close?(): void;
}

interface User {
  id: string;
  email: string;
  display_name: string;
  permissions: string[];
  must_change_password: boolean;
  must_set_up_second_factor: boolean;
  password_login: boolean;
}

interface LoginMethods {
  password: boolean;
  identity_provider?: string;
  public_url?: string;
}

interface UserSession {
  id: string;
  program?: string;
  host?: string;
  address?: string;
  is_current: boolean;
  created_at: string;
  last_used_at?: string;
}

interface SecondFactor {
  enabled: boolean;
  required: boolean;
  recovery_codes: number;
  security_keys: number;
}

interface GroupVotes {
  min_approvers: number;
  role_name?: string;
  is_open: boolean;
  includes_caller: boolean;
  approvers: string[];
  has_more_approvers: boolean;
}

interface TimelineEvent {
  type: string;
  status: string;
  at: string;
  text?: string;
  quote?: string;
  data?: {comment_id?: string};
}

interface RequestComment {
  id: string;
  request_id: string;
  author_name: string;
  author_email: string;
  text: string;
  created_at: string;
}

interface Emergency {
  user_name: string;
  user_email: string;
  reason: string;
  reviewed_at?: string;
  reviewers?: string[];
}

type SetMember = AccessRequest & {set: RequestSet};

interface AskedValue {
  key_name: string;
  note?: string;
  /** Absent for a link. */
  email?: string;
  name?: string;
  entered_at?: string;
}

interface WantedValue {
  key_name: string;
  note?: string;
  requester_name: string;
  requester_email: string;
  /** These are absent for a link. */
  requester_has_access?: boolean;
  request_id?: string;
  provider_type?: string;
  cluster_name?: string;
  kv_mount?: string;
  effective_ref?: string;
  secret_name?: string;
  project_name?: string;
  environment?: string;
}

interface SecretLocation {
  provider_type: string;
  cluster_name?: string;
  kv_mount?: string;
  effective_ref: string;
}

interface KeyChange {
  key_name: string;
  state: string;
  is_suspicious: boolean;
  last_set_at?: string;
  note?: string;
}

interface KeyChanges {
  keys: KeyChange[];
  is_refreshing: boolean;
  summary_text: string;
}

interface Undo {
  at: string;
  /** Absent if the person may not see the undo. */
  request_id?: string;
}

interface Tag {
  text: string;
  level: string;
  code?: string;
}

interface Warned {
  warnings: string[];
  warning_texts?: string[];
  warning_levels?: string[];
}

interface ValueFinding {
  key_name: string;
  code: string;
  level: string;
  text: string;
}

/** Requests for several secrets that are decided together. The counts include members that the user can't see. */
interface RequestSet {
  id: string;
  size: number;
  counts: Record<'pending' | 'approved' | 'executed' | 'failed' | 'rejected' | 'cancelled' | 'expired' | 'unknown', number>;
  needs_approval: number;
  action: string;
  progress_text: string;
  approval_effect?: string;
}

interface AccessRequest extends Warned {
  id: string;
  url?: string;
  unnamed_store?: boolean;
  type: string;
  status: string;
  requester_id: string;
  requester_name?: string;
  requester_email?: string;
  justification: string;
  target_provider_config?: {tagFilter?: Record<string, string>; wholeValue?: boolean};
  target_keys: string[];
  removed_keys?: string[];
  deletes_secret?: boolean;
  restores_secret?: boolean;
  undoes_id?: string;
  /** The signed text, for a locked secret. */
  order?: string;
  undone?: {version_before: string, is_hidden?: boolean};
  undo?: Undo;
  version_before?: string;
  may_undo?: boolean;
  generated_values?: Record<string, {length: number; alphabet?: string}>;
  asked_values?: AskedValue[];
  target_scope: {project_id: string; environment: string; environment_type?: string};
  location: SecretLocation;
  secret_name: string;
  updated_at: string;
  secret_id?: string;
  may_see_secret?: boolean;
  key_changes?: KeyChanges;
  history?: {is_first_for_project: boolean; last_change_at?: string; last_change_by?: string};
  required_approvals: number;
  approve_count: number;
  quorum?: {groups: GroupVotes[]; missing: number; waits_for?: string; warning?: string};
  possible_approvers?: {people: {display_name: string}[]};
  approvals?: {approver_id: string}[];
  may_decide: boolean;
  may_cancel?: boolean;
  may_reject?: boolean;
  may_correct?: boolean;
  may_comment?: boolean;
  access_seconds?: number;
  access_request_id?: string;
  access_ends_at?: string;
  access_is_running?: boolean;
  may_reveal_again?: boolean;
  may_end_access?: boolean;
  may_use_emergency?: boolean;
  may_review?: boolean;
  emergency?: Emergency;
  not_before?: string;
  due_at?: string;
  corrects_id?: string;
  corrected_by_id?: string;
  correction?: {changes: string[]; comments: RequestComment[]};
  colleague_comments?: RequestComment[];
  value_checks?: {findings: ValueFinding[]; summary_text: string};
  set?: RequestSet;
  waits_for_set?: boolean;
  database_users?: {request_id: string; state: string; text: string; is_expired_unconfirmed?: boolean; is_folded?: boolean}[];
  folded_users_text?: string;
  database_access_text?: string;
  rollout_failure?: string;
  ticket?: string;
  pipeline_text?: string;
  summary: {action: string; place: string; sentence: string; tags: Tag[]; urgency: number; is_routine: boolean};
  reminders?: {may_remind: boolean; may_call_emergency: boolean; remind_text?: string; emergency_text?: string};
  other_request_id?: string;
  progress_text?: string;
  approval_effect?: string;
  outcome?: string;
  what_to_check?: string;
  note?: string;
  values_expire_at?: string;
  expires_at: string;
  created_at: string;
}

interface Wrap {
  id: string;
  key_name?: string;
  consumed: boolean;
  expires_at: string;
}

interface ResolvedSecret {
  secret_name: string;
  location: SecretLocation;
  environment?: string;
  secret_id?: string;
  state: string;
}

interface KnownSecret {
  id: string;
  secret_ref: string;
  secret_name: string;
  provider_type: string;
  cluster_name: string;
  provider_config?: {kvMount?: string};
  environment?: string;
  status?: string;
  changed_at?: string;
  may_be_older?: boolean;
  due_at?: string;
  may_be_due_earlier?: boolean;
  changed_outside_at?: string;
  matching_keys?: string[];
  project_id?: string;
  project_name?: string;
  environment_type?: string;
  change_waits?: boolean;
  tags?: Tag[];
}

interface KnownValue {
  id: string;
  user: string;
  secret: string;
  secret_id: string;
  request_id: string;
  key: string;
  all_keys: boolean;
  known_by: string;
  known_at: string;
  state: string;
  note?: string;
  open_change_id?: string;
}

interface SecretDetails {
  id: string;
  location: SecretLocation;
  secret_name: string;
  project_name?: string;
  environment?: string;
  environment_type?: string;
  state: string;
  version?: string;
  keys: {name: string; last_set_at?: string}[];
  keys_text: string;
  is_refreshing: boolean;
  changed_at?: string;
  changed_text?: string;
  due_at?: string;
  may_be_due_earlier?: boolean;
  due_source: string;
  due_text?: string;
  changed_outside_at?: string;
  outside_changes: boolean;
  tags?: Tag[];
  watch_note?: string;
  history_note?: string;
  change_approval_text: string;
  read_approval_text: string;
  may_request: boolean;
  may_edit: boolean;
  is_locked: boolean;
}

interface HistoryEntry {
  id: string;
  kind: string;
  at: string;
  text: string;
  request_id?: string;
  later_text?: string;
  requester_email?: string;
  justification?: string;
  approval_text?: string;
  undo?: Undo;
  may_undo: boolean;
}

interface RequestPreview extends Warned {
  secret_keys: string[];
  /** `keys`, or `text` or `binary` for a single value. Absent unless an agent has seen the secret. */
  secret_form?: string;
  key_changes: KeyChanges;
  approval_text?: string;
  is_production: boolean;
  is_locked: boolean;
  max_access_seconds: number;
  require_justification: boolean;
  justification_hint?: string;
}

/** Where a secret is. Empty members are left to the server. */
interface Place {
  provider: string;
  cluster: string;
  /** Without this, an empty `cluster` leaves the store to the server. */
  isStoreUnnamed?: boolean;
  mount: string;
  /** Those that an earlier request has required of its secret in AWS. They have no field. */
  tags?: Record<string, string>;
  project: string;
  environment: string;
}

/** A value that a person has entered. At most one member is set. */
interface Entered {
  value?: string;
  /** The content of a file. */
  base64?: string;
}

interface DraftKey extends Entered {
  key: string;
  /** The length of a random value. */
  random?: number;
  /** The characters of a random value, if an earlier request has named them. */
  alphabet?: string;
  /** The server has a value for this key, from the corrected request. */
  isKept?: boolean;
  /** The key is removed from the secret. */
  isRemoved?: boolean;
  /** Who enters the value. Without an address, somebody with a link. */
  ask?: {email?: string; note?: string};
  /** Why a pasted line gave no value. */
  fault?: string;
}

/** What the form for a request holds. */
interface Draft {
  type: string;
  ref: string;
  place: Place;
  keys: DraftKey[];
  /** In AWS: the value of the key “value” replaces the whole secret. */
  isWhole?: boolean;
  justification: string;
  accessSeconds?: number;
  notBefore?: string;
  dueAt?: string;
  /** The ID of a secret whose path and place are still to be loaded. */
  secretId?: string;
  /** The ID of the request that this one replaces. */
  corrects?: string;
  /** It's based on a member of a set. */
  isFromSet?: boolean;
}

/** What the form for several secrets begins with. */
interface SeveralDraft {
  /** The keys of each secret, by its ID. */
  secrets: Map<string, DraftKey[]>;
  justification?: string;
  isSet?: boolean;
}
