// Types shared by the modules. API objects only declare the fields that the pages use.

type Child = Node | string | false | null | undefined;
type Tone = 'neutral' | 'accent' | 'good' | 'warning' | 'bad' | 'muted';
type KeyMode = 'keys' | 'implied' | 'single';
type DecisionAction = 'approve' | 'reject' | 'withdraw' | 'emergency' | 'review';
type View = 'waiting' | 'emergency' | 'mine' | 'decided';

/** TypeScript 4.8 doesn't declare AbortSignal.timeout() yet. */
type AbortSignalWithTimeout = typeof AbortSignal & {timeout(milliseconds: number): AbortSignal};

/** An event about a request, from the event stream. */
interface RequestEvent {
  type: string;
  actor: string;
  /** Absent for the result of an inspection, which only has `secret_id`. */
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
  /** With `list`, the request list is the whole page. With `beside`, it is shown next to the page on a wide screen. If unset, there is no list. */
  layout?: 'list' | 'beside';
  /** The buttons below the page, which are always in the same position. */
  actions?: HTMLElement;
  /** Loads the page's data. Called initially, and whenever a request may have changed. */
  refresh?(): Promise<void>;
  /** Whether the event may have changed the page. If unset, every event counts, except for steps (see `isStep`). */
  follows?(event: RequestEvent): boolean;
  /** The requests that the page shows. If unset, events don't cover everything on the page, so it is reloaded every 30 seconds. */
  requests?(): AccessRequest[] | undefined;
  /** Redraws texts such as “5 minutes left” without reloading any data. */
  redraw?(): void;
  /** Called once the page is in the document. */
  opened?(): void;
  /** Describes what the user would lose by leaving now, or returns an empty string if nothing. */
  loss?(): string;
  /** Hides sensitive content. Called when the user switches away, or the session has ended. */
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
  warnings?: string[];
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
  author_id: string;
  author_name: string;
  author_email: string;
  text: string;
  created_at: string;
}

interface Emergency {
  reason: string;
  reviewed_at?: string;
  reviewers?: string[];
}

type SetMember = AccessRequest & {set: RequestSet};

interface AskedValue {
  key_name: string;
  note?: string;
  /** Absent if the value was requested through a link. */
  email?: string;
  name?: string;
  entered_at?: string;
}

interface WantedValue {
  key_name: string;
  note?: string;
  requester_name: string;
  requester_email: string;
  /** The following fields are absent if the value was requested through a link. */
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
  /** For a plain key, such as `3000 → 5000`. */
  value_text?: string;
  is_unchanged?: boolean;
}

interface KeyChanges {
  keys: KeyChange[];
  is_refreshing: boolean;
  summary_text: string;
}

interface Undo {
  at: string;
  /** Absent if the user isn't allowed to see the undo. */
  request_id?: string;
  requester_name?: string;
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
  status: string;
  status_text?: string;
  counts: Record<'pending' | 'approved' | 'executed' | 'failed' | 'rejected' | 'cancelled' | 'expired' | 'unknown', number>;
  needs_approval: number;
  action: string;
  progress_text: string;
  open_undo_id?: string;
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
  secret_id?: string;
  may_see_secret?: boolean;
  key_changes?: KeyChanges;
  history?: {is_first_for_project: boolean; last_change_at?: string; last_change_by?: string};
  required_approvals: number;
  approve_count: number;
  quorum?: {groups: GroupVotes[]; missing: number; waits_for?: string; warning?: string};
  possible_approvers?: {people: {display_name: string}[]};
  approvals?: {approver_id: string; decision: string; created_at: string}[];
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
  summary: {action: string; place: string; sentence: string; tags: Tag[]; urgency: number; is_routine: boolean; similarity_key?: string};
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

interface DecisionItem {
  request: AccessRequest;
  why_not?: string;
  needs_opt_in: boolean;
  has_update: boolean;
}

interface DecisionConcern {
  kind: string;
  level: string;
  code?: string;
  text: string;
  quote?: string;
  request_ids: string[];
  subject?: string;
  is_new: boolean;
}

interface DecisionDetail {
  label: string;
  text: string;
  subject?: string;
}

/** shared/api/decision.h describes the fields. */
interface DecisionPreview {
  token: string;
  sentence: string;
  effect_text: string;
  partial_effect_text?: string;
  update_text?: string;
  is_all_or_none: boolean;
  is_refreshing: boolean;
  items: DecisionItem[];
  concerns: DecisionConcern[];
  details: DecisionDetail[];
  notes: string[];
}

/** What a set's page shows. */
interface WholeSet {
  sentence: string;
  concerns: DecisionConcern[];
  members: SetMember[];
}

interface Wrap {
  id: string;
  request_id: string;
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

interface UndoPreview {
  warnings: string[];
  overwrite_newer?: boolean;
  /** The text of the warning `exposes_hidden_value`. */
  exposure_text?: string;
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
  /** For a plain key without a `value`, `value_text` says why there is none. */
  keys: {name: string; last_set_at?: string; value?: object; value_text?: string}[];
  keys_text: string;
  deleted_text?: string;
  delete_request_id?: string;
  is_refreshing: boolean;
  changed_at?: string;
  changed_text?: string;
  due_at?: string;
  due_source: string;
  due_text?: string;
  changed_outside_at?: string;
  outside_changes: boolean;
  tags?: Tag[];
  siblings?: string[];
  watch_note?: string;
  history_note?: string;
  change_approval_text: string;
  read_approval_text: string;
  may_request: boolean;
  may_edit: boolean;
  is_locked: boolean;
}

interface ComparedKey {
  state: string;
  text: string;
}

interface ComparisonRow {
  label: string;
  outcome: string;
  left: ComparedKey;
  right: ComparedKey;
}

/** shared/api/comparison.h describes the fields. */
interface Comparison {
  left: {title: string};
  right: {title: string};
  rows: ComparisonRow[];
  summary_text: string;
  notes: string[];
  is_refreshing: boolean;
  progress_text?: string;
}

/** The parts of a teammate's change that are needed to undo it. */
type FinishedChange = Partial<Omit<AccessRequest, 'set'>> & {set?: {id: string, size: number, is_open: boolean}};

interface HistoryEntry {
  id: string;
  kind: string;
  at: string;
  text: string;
  request_id?: string;
  may_open_request: boolean;
  request_set_id?: string;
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
  /** The keys that someone else has changed since the user last revealed or changed them, and a sentence about that. */
  outdated_keys?: string[];
  outdated_text?: string;
  /** Says who will see the values of the plain keys. */
  plain_text?: string;
  approval_text?: string;
  is_production: boolean;
  is_locked: boolean;
  max_access_seconds: number;
  require_justification: boolean;
  justification_hint?: string;
}

/** Where a secret is. The server fills in any empty fields. */
interface Place {
  provider: string;
  /** If empty, the server chooses the store. */
  cluster: string;
  mount: string;
  /** The AWS tags that an earlier request required of its secret. The form has no field for them. */
  tags?: Record<string, string>;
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
  /** The characters to use for a random value, if an earlier request specified them. */
  alphabet?: string;
  /** True if the server already has a value for this key, from the request being corrected. */
  isKept?: boolean;
  /** True if the value is from a .env file, and the user hasn't edited it. */
  isImported?: boolean;
  /** The key is removed from the secret. */
  isRemoved?: boolean;
  /** Who is asked to enter the value. Without an email address, it is anyone with a link. */
  ask?: {email?: string; note?: string};
  /** The field in which the value was entered. */
  input?: HTMLElement;
  /** Why no value could be read from a pasted line. */
  fault?: string;
}

/** The contents of the request form. */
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
  /** True if the draft is based on a member of a set. */
  isFromSet?: boolean;
}

/** The initial contents of the form for several secrets. */
interface SeveralDraft {
  /** The keys of each secret, by its ID. */
  secrets: Map<string, DraftKey[]>;
  justification?: string;
}
