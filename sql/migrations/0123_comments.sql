-- Says what each function and view means. scripts/schema puts these comments into sql/schema.sql, above the definitions.

-- Grants and scopes

COMMENT ON VIEW held_roles IS
$$The grants that hold now: user_roles without the grants that have ended. "Now" is the start of the statement, because the
transaction may have waited for a lock.$$;

COMMENT ON VIEW user_groups IS
$$The identity provider's groups of each user, from the last login and from SCIM. A SCIM group counts by its external ID, because
its owners could give the group the name of another group. Only a group without that ID counts by its name.$$;

COMMENT ON FUNCTION sb_rights_of_login IS
$$The grants of the user who owns the API token, or without a token the session. A user without grants gets one row without a grant.
Returns no row if the token or session has ended, or if the user is disabled. A session counts only for a person.$$;

COMMENT ON FUNCTION sb_scope_covers IS
$$Whether a grant with this scope covers the request's secret. An empty scope covers every secret. Otherwise each part of the scope
must match. The store matches by its name or an alias. While the request has no store, the name that was typed counts.
A mount other than the default mount is covered in only two cases:
1. The scope names that mount.
2. The scope names a project, an environment or a type of environment, and a target of the environment has the secret (is_owned).$$;

COMMENT ON FUNCTION sb_scope_key IS
$$A digest of a scope, for the unique indexes of grants. The scope itself may be too long for an index.$$;

COMMENT ON FUNCTION sb_lookup_key IS
$$The key under which an index has a grant's scope or a policy's selector: the project, or else the prefix, or else the store, or else
an empty text. Keys only narrow a search, so they may ignore case and are cut to 100 characters. The scope itself decides.$$;

COMMENT ON FUNCTION sb_lookup_keys IS
$$The sb_lookup_key of every scope and selector that could cover a secret. `ref` is the secret's path. `store_names` is a JSON list
with the name and the aliases of the secret's store.$$;

COMMENT ON FUNCTION sb_is_emergency_role IS
$$Whether the role is the emergency role of a workflow or of a pending request.$$;

COMMENT ON FUNCTION sb_is_reviewer_role IS
$$Whether the role is an approver role of an emergency that still needs its review. Without the role, nobody might be left to review.$$;

-- Who may vote

COMMENT ON FUNCTION sb_groups IS
$$The groups of approvers of a request, at most three, with the number of approvals that each group needs. A group without a role is
everybody who may approve. The flags of the groups are 1, 2 and 4. Other functions give a set of groups as the sum of these flags.$$;

COMMENT ON FUNCTION sb_group_roles IS
$$The role IDs of a request's groups of approvers, for the index that finds an approver's inbox. An empty text stands for a first
group without a role. NULL stands for a group that the request does not have.$$;

COMMENT ON FUNCTION sb_groups_by_grants IS
$$The groups for which the voter's grants allow a vote on the request, as a sum of the flags of sb_groups. 0 means none.
The voter must be an enabled person, and may be the requester only if the request allows self-approval. Only grants that cover the
request count. One of these grants must give the permission secret.approve. A group with a role also needs a grant of that role.
sb_voter_groups adds the remaining conditions for a vote.$$;

COMMENT ON FUNCTION sb_voter_groups IS
$$Decides who may vote. Returns the groups for which the voter's approval counts, as a sum of the flags of sb_groups. 0 means none.
The result is that of sb_groups_by_grants, with two exceptions:
1. A colleague whom the request asks for a value may not vote, also after entering the value.
2. While a request for a locked secret is pending, only people who can sign its order may vote (sb_signers).$$;

COMMENT ON FUNCTION sb_may_vote IS
$$Whether the voter's approval counts for any group of the request (sb_voter_groups). Does not check whether the request is still
pending, or whether the voter has already voted.$$;

COMMENT ON FUNCTION sb_may_reject IS
$$Whether the voter may reject the request. The rule is that of sb_may_vote, except for a locked secret. There the grants are enough,
because a rejection needs no signature.$$;

COMMENT ON FUNCTION sb_role_holders IS
$$The users who have the role `wanted` in a scope that covers the request. If `wanted` is NULL, any role with the permission
secret.approve counts. While a request for a locked secret is pending, only users who can sign its order are returned.
These users are only candidates: callers must still ask sb_may_vote or sb_may_use_emergency.$$;

COMMENT ON FUNCTION sb_all_voters IS
$$All users who may vote on the request (sb_may_vote), including those who have voted.$$;

COMMENT ON FUNCTION sb_some_approvers IS
$$Up to `most` users of each group who may vote on the request, for mails and for lists of names. The limit is for each group, so that
a large group cannot crowd out a small group. The choice differs between requests, but is the same at each call for one request.$$;

COMMENT ON FUNCTION sb_waits_for IS
$$Whether the request waits for this voter. The request must be pending and not expired, and the voter may vote but has not voted yet.
With several groups, the voter must also belong to a group that still lacks an approval (sb_shortfall).$$;

-- Counting the votes

COMMENT ON FUNCTION sb_approvals IS
$$One number for each approval of the request: the groups for which the approval counts, as a sum of the flags of sb_groups.
0 is an approval that does not count. For a pending request, the voters' rights of now decide. Afterwards, the result is what
sb_keep_which_votes_counted has recorded.$$;

COMMENT ON FUNCTION sb_vote_groups IS
$$For showing a request with several groups: a JSON list with one text for each vote, oldest first. The text is the sum of the flags
of the groups for which the vote counts (sb_groups). A rejection has "0".$$;

COMMENT ON FUNCTION sb_shortfall IS
$$How far the approvals are from the quorum. `voters` has the groups of each voter, as sb_approvals returns them. A voter who is in
several groups counts for only one group. Returns:
- missing: how many more approvals the request needs. 0 means that the quorum is reached.
- flags: the groups from which one more voter would lower `missing`, as a sum of the flags of sb_groups.
For each combination of groups, the function subtracts the voters in these groups from the approvals that the groups need.
By Hall's marriage theorem, the largest difference is the number of missing approvals.$$;

COMMENT ON FUNCTION sb_lacks_values IS
$$Whether the request has asked somebody for a value that is not entered yet.$$;

COMMENT ON FUNCTION sb_is_complete IS
$$Decides whether a pending request has all that its approval needs. Every value that the request has asked for must be entered.
And the request must be an emergency, or have enough approvals that count now. With one group, the function simply counts these
approvals, which gives the same result as sb_shortfall.$$;

COMMENT ON FUNCTION sb_quorum IS
$$The state of the votes, for people to read. sb_is_complete makes the decision. Returns a JSON object:
- groups: each group with its role, the approvals that it needs and has, and `people` who can still vote. Only a pending request
  has people, and only in groups that lack an approval: up to `most_named` names, or up to `missing` if that is more.
- missing, open: `missing` and `flags` of sb_shortfall.
- unreachable: the groups that have too few people to reach the quorum, as a sum of the flags of sb_groups.$$;

COMMENT ON FUNCTION sb_keep_which_votes_counted IS
$$Trigger for a request that stops being pending. Records which votes count at that moment, and for which groups. So later changes of
grants do not change the request's history. Judges by the old row, because only a pending order requires that its voters can sign.$$;

COMMENT ON FUNCTION sb_decided_at IS
$$When the request was decided, or NULL. Of two changes of a secret that become due at the same time, the one approved first runs first.$$;

-- Emergencies

COMMENT ON FUNCTION sb_may_use_emergency IS
$$Whether the person may approve the request as an emergency. The person must be enabled, and have the request's emergency role in
a scope that covers the request. For a pending request for a locked secret, the lock file must also name the person for emergencies.$$;

COMMENT ON FUNCTION sb_may_review IS
$$Whether the person may close the open review of the request's emergency. The person must be allowed to vote on the request, and must
be neither the requester nor the user who has approved the emergency.$$;

COMMENT ON FUNCTION sb_emergency IS
$$The emergency of a request as JSON for the API, or NULL without an emergency. While the review is open, `reviewers` names up to
`most_named` people who may close the review.$$;

-- Locked secrets

COMMENT ON VIEW current_locks IS
$$The lock files that agents enforce now, also agents that are offline. Leaves out a revoked agent, and an agent that runs without its
lock file again and so no longer reports the ability `orders`.$$;

COMMENT ON FUNCTION sb_store_locks IS
$$The agents that could get the jobs of a store, each with the entries that its lock file has for the store. `places` is NULL for an
agent without a lock file. If `store` is NULL, the store is the one that an agent itself calls `wanted`. `among` limits the agents.
An agent that has never reported its stores counts if its scope fits, and if it has a lock file or has connected within a day.$$;

COMMENT ON FUNCTION sb_places_at IS
$$The entries in `places` of a lock file that cover the secret with this mount and path, as a JSON list. NULL if `places` is NULL.
Entries do not overlap, so the list has several only if the mount is not known.$$;

COMMENT ON FUNCTION sb_signers IS
$$The users whose signature on the request's order its agent would accept. `list` names a list of the lock file: 'approve' or
'emergency'. A user needs a key in that file. For 'approve', a user who has already approved counts only if the file still has the key
of that signature, because nobody votes twice. The requester is left out of 'approve', unless the requester has approved in that way.$$;

COMMENT ON FUNCTION sb_order_signers IS
$$Who can sign the order of a pending request, as two JSON lists of user IDs. `approve` has the signers whose grants also allow a vote.
`emergency` has all signers that the lock file names for emergencies, whatever their grants.$$;

COMMENT ON FUNCTION sb_is_signed_with IS
$$Whether one of the SSH signatures contains one of the public keys. `keys` is a line of a lock file, or a list of such lines.
Does not verify a signature: the server has done that before storing the signature.$$;

-- Values and timed access

COMMENT ON VIEW running_accesses IS
$$The timed accesses that have started, and have neither expired nor been stopped.$$;

COMMENT ON FUNCTION sb_access_end IS
$$When a timed access ends or has ended. `first_id` is the request that has asked for the access. NULL until the first reveal starts
the access.$$;

COMMENT ON FUNCTION sb_access_runs IS
$$Whether a timed access runs at this moment. `first_id` is the request that has asked for the access. NULL until the first reveal
starts the access. False once the access has expired or was stopped.$$;

COMMENT ON FUNCTION sb_looks IS
$$The IDs of all requests of a timed access: `first_id`, which has asked for the access, and each repeated read ("look") within
the access.$$;

COMMENT ON FUNCTION sb_guard_further_look IS
$$Trigger that guards the approval of a repeated read within a timed access, which needs no votes. The access must still run, and the
read must have the same requester, secret, project and environment as the approved request. The read may ask only for approved keys,
and an empty list means all keys. Otherwise the update changes no row. An approved read expires with the access at the latest.
Locks the access, so that this approval and a stop of the access wait for each other.$$;

COMMENT ON FUNCTION sb_keep_value_within_access IS
$$Trigger on the values of a timed access. It does three things:
1. The first reveal starts the access, by adding the row in request_accesses.
2. No value expires later than the access.
3. A reveal after the end of the access changes no row. The server treats that like the reveal of an expired value.$$;

COMMENT ON FUNCTION sb_requester_has_access IS
$$Whether the requester of `r` has a timed access to one of these keys of the same secret. An access counts while it runs, and also
while it is approved and a reveal can still start it. A request for the whole value counts as a request for every key.$$;

COMMENT ON FUNCTION sb_foreign_values IS
$$Facts for warnings about values that the requester does not supply, because a colleague enters them or an agent generates them.
Returns a JSON object:
- requester_has_access: the requester could see such a value through a timed access.
- colleague_disabled: a colleague who still has to enter a value is disabled.$$;

COMMENT ON FUNCTION sb_has_binary_value IS
$$Whether a value of the request is not UTF-8 text. Values that were replaced do not count. NULL if the request has no values.$$;

COMMENT ON FUNCTION sb_value_traces IS
$$What has happened to the values of a request. Returns a JSON object:
- used: somebody has fetched a value, or an agent has begun to write. Generated values are never stored, so only the write shows their use.
- kept: a value is still stored and has not expired.
- expire_at: when the first unused value expires, in the microseconds of sb_us.$$;

-- Stores and their agents

COMMENT ON VIEW store_names IS
$$Each name of each store: the present name and the aliases. Includes forgotten stores. A store without a name has the empty name.$$;

COMMENT ON FUNCTION sb_store_names IS
$$The present name and the aliases of a store, as a sorted JSON list. NULL if `store` is NULL.$$;

COMMENT ON VIEW named_stores IS
$$Each store with the facts that the server needs to write the names of secrets: type, name, default mount and aliases.$$;

COMMENT ON FUNCTION sb_naming_stores IS
$$The rows of named_stores that the server needs to write the names of secrets in the stores `wanted`, as a JSON list. Such a name
depends on the secret's store, on the stores that could be mistaken for that store, and on whether any second store exists
(shared/api/secret_name.h). May return more stores. Returns all stores if `wanted` contains a NULL.$$;

COMMENT ON VIEW store_rules IS
$$Each use of a store's name in a policy, a target or a grant. A row without a provider type is for all types.$$;

COMMENT ON FUNCTION sb_unknown_names IS
$$The names of stores that policies and targets for this provider type use, but that no store has. Returns a sorted JSON list.
The author of such a rule may have meant a store without a name.$$;

COMMENT ON FUNCTION sb_store_called IS
$$Decides which store of the type `provider` the name `wanted` means. Returns NULL for none. The first case that applies decides:
1. A store has the name or alias. The name means that store, or none if the store is forgotten.
2. A policy, target or grant uses the name. The name means no store. A request would escape that rule in a store of another name.
3. Agents were created for the name. If all these agents have the same one store for their scope, and not all are revoked, the name
   means that store. Otherwise it means none. An agent whose reports are only about other types does not count.
4. The type has only one store, that store has no name, and no rule names a store for the type. Any name means that store.$$;

COMMENT ON FUNCTION sb_is_online IS
$$The one definition of "online". A heartbeat makes an agent active, and a sweeper makes the agent stale after
SB_WORKER_AGENTS_STALE_AFTER. A new agent is active too, but is not online before it has connected.$$;

COMMENT ON FUNCTION sb_report_of IS
$$The entry for one store in the list `stores` that an agent has reported, or NULL. `name` is the agent's own name for the store.
An empty name also finds an entry without a name.$$;

COMMENT ON VIEW served_stores IS
$$Each store with each agent that serves the store now, also while the agent is offline. Leaves out revoked agents. `reported_name` is
the agent's own name for the store, and `report` is what the agent has reported about the store.$$;

COMMENT ON FUNCTION sb_agents_at IS
$$The agents that serve a store, online or not, with the trouble that each agent reports for the store. `provider` is the store's type.
Leaves out revoked agents, and agents whose last heartbeat has paused all jobs of the store.$$;

COMMENT ON FUNCTION sb_serves_unknown_store IS
$$Whether the agent may get a job that has no store, but only a provider type and perhaps the name `wanted`. Only an agent that has never
reported its stores may, because such an agent reads the name itself. The agent must not be revoked, and its scope must allow the job.
No store may have the name. And an agent without names in its scope gets no name for which another agent was created.$$;

COMMENT ON FUNCTION sb_agents_of IS
$$The agents that could carry out a request, online or not: the sb_agents_at of the request's store. While the request has no `store`,
the function takes the store that the name `wanted` means, and adds the agents that sb_serves_unknown_store allows.$$;

COMMENT ON FUNCTION sb_agents_for IS
$$Sums up sb_agents_of as a JSON object, for the warnings of a request.
If an agent is online, `live` is true. With `in_detail`, further members say which abilities at least one online agent has. `trouble`
is then set if every online agent reports trouble with the store.
If no agent is online, `unserved` says whether agents exist, but none for this request.$$;

-- Jobs

COMMENT ON FUNCTION sb_job_lane IS
$$The lane of a job: a digest of all that decides which agents may run the job. All jobs of a lane are for the same agents, so a claim
can skip a whole lane after looking at one job. The values themselves could be too long for the index sync_jobs_lanes.$$;

COMMENT ON FUNCTION sb_waits_for_change IS
$$Decides whether a read that has become due at `due` waits for a change of its secret. Looks at the first unfinished change that has
become due by then. Returns:
- NULL: there is no such change.
- true: the read waits. The change is claimed, or an online agent without trouble can take the change.
- false: the read goes ahead. No agent can take the change now, or the change's requester is disabled.
A claim passes its agent as `claimer`, and the abilities with which that agent would take the change as `offered`. NULL there means that
the agent takes no changes of the store. Other agents count as their last heartbeat describes them.$$;

COMMENT ON FUNCTION sb_is_being_written IS
$$Whether an agent may be writing the secret: an unfinished change is claimed, or an earlier claim of that change may have written.
What another job sees in the store meanwhile can be the state before or after that change.$$;

COMMENT ON FUNCTION sb_job_facts IS
$$What a request shows of its job. `same` is the sb_same_secrets of the job's secret. Returns a JSON object:
- note: the note of a job that is queued or has succeeded.
- passed_change: the job is a read, and was claimed while an earlier change of the secret was unfinished.
- untaken: the job is still queued, and has been due for more than 30 seconds.
- abandoned: the job's claim has lapsed.
- held_up: a queued read waits for a change, or a queued change is behind a change that has been due for more than a minute.$$;

-- Secrets

COMMENT ON FUNCTION sb_folded_name IS
$$A secret's path, or a prefix of paths, in the form in which the server stores and compares paths. Azure ignores case, so its paths
become lower case. Other paths stay as they are. The same rule as api::foldedName.$$;

COMMENT ON FUNCTION sb_secret_id IS
$$The ID that a secret has today: the ID of the row into which the row `wanted` was merged, or else `wanted` itself.$$;

COMMENT ON VIEW same_secrets IS
$$Pairs each row of secrets with each row that may be the same secret, including the row itself. Two rows may be the same if they have
the same store and path, and if their mounts are equal or one mount is not known.$$;

COMMENT ON FUNCTION sb_same_secrets IS
$$The IDs of all rows that may be the same secret as `wanted`, including `wanted` itself. The view same_secrets has the rule.$$;

COMMENT ON FUNCTION sb_is_in_discovered_place IS
$$Whether a finished discovery would have found a secret with this mount and path. That discovery must have had no filter on labels, and
must have been able to list the secret's folder.$$;

COMMENT ON FUNCTION sb_key_times IS
$$When a request has last set each of the `keys` of a secret, as a JSON object with the microseconds of sb_us. `same` is the secret's
sb_same_secrets. NULL as `keys` means all keys. Looks only at the last 200 executed changes of each row. NULL if no key has a time.$$;

COMMENT ON FUNCTION sb_known_facts IS
$$What the server knows of the secret `s`, as JSON for domain::SecretFacts: whether the secret is absent or was changed outside, and
which keys the secret has. Leaves out the keys and `is_absent` if a change may have written since an agent has last seen the secret.
`s` must not be a merged row. `same` is its sb_same_secrets, or NULL to have them read. `keys` is passed to sb_key_times.$$;

COMMENT ON FUNCTION sb_secret_facts IS
$$The sb_known_facts of the secret `wanted`, or of the row into which that secret was merged. Adds `is_refreshing`: a job that asks
an agent for the secret's keys is open, and less than a minute old.$$;

COMMENT ON FUNCTION sb_changed_since IS
$$Whether the keys of the request `r` may have changed since a change has left the secret with `left_version` at `left_at`. An undo
would then overwrite newer values. True in each of these cases:
1. A later change has or may have written one of the keys. A change of the whole value has every key.
2. An agent has since seen another version, which no later change has written. Deletes and restores write no version.
3. An undo of the same change has failed because the agent has found newer values.$$;

COMMENT ON FUNCTION sb_ends_with_delete IS
$$Whether a request has or may have deleted the secret, and no request has changed or restored the secret since. `same` is the secret's
sb_same_secrets. NULL if no request has changed or deleted the secret.$$;

COMMENT ON FUNCTION sb_standing_delete IS
$$The ID of the last request that has deleted the secret after `since`, and that no request has undone. NULL if there is none.$$;

COMMENT ON FUNCTION sb_undo IS
$$Who has requested the undo `undo_id` and when the undo has finished, as JSON for api::Undo.$$;

-- Environments, due dates and watches

COMMENT ON VIEW store_targets IS
$$The targets of environments, with an alias of a store replaced by the store's present name. An alias of a forgotten store stays,
because a request for that store has only the name that was typed.$$;

COMMENT ON VIEW secret_claims IS
$$Each secret with each target that matches the secret. Leaves out rows with the status `unknown`, such as secrets that only a request
has named. The highest `claim_rank` wins: the longest prefix, then a target that names a store, then a target that names a mount.
The same rule as domain::winningClaim.$$;

COMMENT ON VIEW secret_environments IS
$$The environment of each secret that a target matches: that of the winning target in secret_claims.$$;

COMMENT ON FUNCTION sb_due_at IS
$$When the secret should get a new value. NULL if the secret is not present, is marked as never due, or has none of these dates:
1. The date that was set for this secret.
2. The expiry in the store. Google deletes a secret at its expiry, so there an earlier date by age comes first.
3. The date by age: `max_age` seconds after the last change, or else after the secret was first seen. 0 and NULL mean no limit.
The first of these dates counts. `max_age` comes from the watch of the secret's environment. The same rule as domain::dueOf.$$;

COMMENT ON VIEW placed_secrets IS
$$Every secret with its environment (secret_environments) and its due date (sb_due_at). Both can be NULL.$$;

COMMENT ON VIEW due_secrets IS
$$The rows of placed_secrets that have a due date, whether that date has passed or not.$$;

COMMENT ON FUNCTION sb_placed_secrets IS
$$The rows of placed_secrets for the secrets `ids`, without working out the other secrets. For very many IDs, the function returns
all secrets, so callers must join or filter the result.$$;

COMMENT ON FUNCTION sb_prefix_lengths IS
$$The different lengths of the prefixes of all targets. To find a secret's targets, sb_placed_secrets looks up only the beginnings of
the secret's path that have these lengths.$$;

COMMENT ON VIEW watch_gaps IS
$$The parts of watched environments that the server cannot see (domain::WatchGap). Only active projects count. `kind` is:
- not_discovered: no discovery has listed the place within two days.
- not_listed: a discovery could not list this folder or secret.
- no_targets: the environment has no target.
A place counts only for the environment whose target wins there.$$;

COMMENT ON FUNCTION sb_watch_summary IS
$$The part of a watch's message that names the environment `wanted` and its secrets, as JSON. Each element of `listed` is an object
with `secret_id`, `state` and `at`.$$;

-- Notifications

COMMENT ON FUNCTION sb_notify_of_request IS
$$Trigger that queues the messages about a new request or a new status, in the same transaction, so that no service can forget them.
Each channel of the request gets a message. `email:approvers` gets only the submission, for up to 50 people of each group.
`email:requester` gets all but the submission. No submission is announced if the request needs no votes or still lacks a value.$$;

COMMENT ON FUNCTION sb_notify_of_withdrawal IS
$$Trigger for a withdrawn request. Queues a message for each channel that had a message about the submission, except for webhooks.$$;

COMMENT ON FUNCTION sb_tell_correction_once IS
$$Trigger for a new correction. Deletes the message that the corrected request was withdrawn, for each channel that gets a message
about the correction.$$;

COMMENT ON FUNCTION sb_tell_asked_of_end IS
$$Trigger for a request that stops being pending while a colleague still has to enter a value. If colleagues were asked by mail, queues
a mail that the value is no longer needed. Leaves out a colleague whom the request's correction asks again.$$;

COMMENT ON FUNCTION sb_plan_reminder IS
$$Trigger for a new request that needs votes, and whose workflow wants a reminder. Records when the approvers are to be reminded.$$;

COMMENT ON FUNCTION sb_leave_out_gone_channel IS
$$Trigger that drops a new message if the channel is in gone_channels, because its receiver has answered with the status 410.$$;

COMMENT ON FUNCTION sb_take_turn IS
$$Trigger that gives a new message its turn: 10 seconds after the last unsent message of the same requester and channel, but not before
now. Messages leave in the order of their turns, so many requests of one person do not delay the messages of other people.
A turn only sets the order: no message waits for that time.$$;

-- The audit trail

COMMENT ON FUNCTION sb_refuse_change IS
$$Trigger that refuses to update, delete or truncate audit events. The one exception is for `sb-server archive`: the table's owner may
delete events from before the time in the setting sb.archive_before. Anybody can change that setting, so the owner is required too.$$;

COMMENT ON FUNCTION sb_position IS
$$The position in the audit trail for the events of a transaction. At first, the position is the transaction's ID. After a move to
a PostgreSQL with lower IDs, `sb-server migrate` replaces this function by one that adds a constant. So new events still follow old ones.$$;

-- Names, times and repeated calls

COMMENT ON FUNCTION sb_name_key IS
$$The form in which unique indexes compare names, so that names which look alike count as one name. Removes invisible characters, turns
each kind of blank into a space, composes accents (NFC), and trims spaces at both ends.$$;

COMMENT ON FUNCTION sb_pass_on_look IS
$$Trigger for a deleted row with a name. Old data can have several names with the same sb_name_key. Only the oldest of these rows is in
the unique index, and the others are marked `looks_like_older`. When the oldest row goes, this trigger clears the mark of the next row,
so that the index still refuses new names that look alike. The trigger's argument is a further SQL condition on the next row.$$;

COMMENT ON FUNCTION sb_touch_updated_at IS
$$Trigger that sets `updated_at` of a changed row to the start of the transaction.$$;

COMMENT ON FUNCTION sb_us IS
$$A time as microseconds since 1970 in UTC. The server reads times in this form, because drivers would round or shift a timestamp.$$;

COMMENT ON FUNCTION sb_ts IS
$$The time for a number of microseconds since 1970 in UTC. The reverse of sb_us.$$;

COMMENT ON FUNCTION sb_lock_idempotency_key IS
$$Locks a caller's Idempotency-Key until the end of the transaction. Returns the stored response for that key, unless there is none or
the response has expired. Fails with the SQL state 55P03 if another call holds the lock for longer than `wait_ms`.$$;
