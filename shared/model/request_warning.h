// Texts for the warnings of a request. docs/api.md has their codes.
#pragma once

#include <array>

#include <QString>
#include <QStringView>

namespace sb::model {

struct KnownWarning
{
    QStringView code;
    /// `danger` for what is probably a mistake, `info` if the work only starts later, and `warning`
    /// for what needs a closer look.
    QStringView level;
    QStringView text;
};

inline constexpr auto knownWarnings = std::to_array<KnownWarning>({
    {u"no_live_agent", u"info", u"No online agent can carry this out."},
    {u"no_agent_for_store", u"danger",
     u"No agent may carry this out. Its store is misspelt, is missing, or has no agent yet."},
    {u"store_has_no_name", u"danger",
     u"No store has the name in this request. It goes to the store without a name."},
    {u"earlier_change_waits", u"info",
     u"An earlier change of this secret is not written yet. "
     u"This request comes after it."},
    {u"read_before_change", u"warning",
     u"An earlier change of this secret was not written yet, because no "
     u"agent could take it. These values may be from before that change."},
    {u"changed_after_read", u"warning",
     u"The secret was changed or deleted after this read, so these values may be outdated."},
    {u"deleted_since", u"danger",
     u"Another request has deleted the secret meanwhile, or may have. This "
     u"request will fail, even if the name has a secret again."},
    {u"no_generating_agent", u"info",
     u"No online agent that serves this secret can create random values."},
    {u"no_removing_agent", u"info",
     u"No online agent that serves this secret can remove keys. Upgrade the agent."},
    {u"no_agent_for_name", u"info",
     u"No online agent that serves this secret can take the characters in "
     u"its name. Upgrade the agent."},
    {u"no_undoing_agent", u"info",
     u"No online agent that serves this secret can undo a change. Upgrade the agent."},
    {u"no_deleting_agent", u"info",
     u"No online agent that serves this secret can delete or restore it. "
     u"That needs version 0.6.0 or later, without a lock file."},
    {u"changed_since", u"danger",
     u"Somebody has changed the secret since. The undo may overwrite newer "
     u"values of its keys."},
    {u"undo_may_fail", u"danger",
     u"Somebody has changed the secret since. This undo overwrites no newer "
     u"value, so it fails if one of its keys has one."},
    {u"requester_disabled", u"danger",
     u"The account of the requester is disabled. This request waits "
     u"until it is enabled again."},
    {u"requester_lost_permission", u"danger", u"The requester may no longer request this secret."},
    {u"project_archived", u"danger", u"The project was archived after this request."},
    {u"environment_gone", u"danger", u"The project no longer has this environment."},
    {u"newer_change", u"danger",
     u"Another request has changed the same key meanwhile. This one would overwrite it."},
    {u"other_request_waits", u"danger", u"Another open request changes the same key."},
    {u"asked_twice", u"warning", u"The requester has another request to read the same keys."},
    {u"allows_repeated_reveals", u"warning",
     u"The requester can reveal the values again and again, until the access ends."},
    {u"removes_keys", u"warning", u"This request removes keys from the secret."},
    {u"undoes_a_change", u"warning", u"This request brings back earlier values of its keys."},
    {u"deletes_secret", u"warning",
     u"This request deletes the secret with all its keys. Applications can "
     u"no longer read the secret. A delete revokes no value."},
    {u"restores_secret", u"warning",
     u"This request restores a deleted secret. Applications can then read "
     u"its values again."},
    {u"weaker_rule", u"warning", u"The delete had a stricter workflow than this restore has."},
    {u"other_version_deleted", u"danger",
     u"The store has deleted another version than the one that was approved. Somebody has "
     u"written the secret at the last moment."},
    {u"ends_undo", u"warning",
     u"A request has deleted a secret of this name. If this change creates the "
     u"secret again, nobody can undo that delete. The secret's page and "
     u"“sbctl show” say how to ask for an undo."},
    {u"deleted_secret", u"danger",
     u"A request has deleted this secret, so this read fails unless it is back. "
     u"The secret's page and “sbctl show” say how to ask for an undo."},
    {u"cannot_delete", u"danger", u"This secret cannot be deleted through Secret Broker."},
    {u"replaces_whole_secret", u"warning",
     u"This request replaces the whole secret. None of its keys stays."},
    {u"access_not_allowed", u"danger", u"The workflow does not allow access for this time."},
    {u"unseen_secret", u"danger",
     u"No agent has seen this secret. Check its name, unless it is new."},
    {u"similar_key", u"danger",
     u"A new key looks like one that the secret has. Check its spelling."},
    {u"absent_key", u"danger", u"The secret does not have one of the keys. Check its spelling."},
    {u"malformed_json", u"danger",
     u"The secret looks like JSON but cannot be parsed, so its keys are unavailable. Fix it in the "
     u"store, or use the key “value” to read and replace the entire JSON document."},
    {u"binary_for_text", u"danger",
     u"The new value is binary, and the secret is text. An agent will not "
     u"write it. Check the file."},
    {u"changed_outside", u"danger", u"This secret was changed outside Secret Broker."},
    {u"values_missing", u"warning", u"Nobody can approve before all values are entered."},
    {u"value_from_link", u"warning",
     u"A value came through a link. Anybody who had the link could have "
     u"entered it, also the requester."},
    {u"colleague_disabled", u"danger",
     u"The account of a colleague who was asked for a value, or has entered one, is disabled. "
     u"The requester can correct the request and ask somebody else."},
    {u"requester_has_access", u"warning",
     u"The requester has an approved access to this secret, and can see "
     u"the new values without another approval."},
    {u"value_in_justification", u"danger",
     u"The reason contains one of the new values, so others can read it. Withdraw the "
     u"request, choose another value, and ask an administrator to redact the text."},
    {u"rules_changed", u"warning",
     u"The policies have changed since this request. A new one would get other rules."},
    {u"quorum_unreachable", u"danger", u"More approvals are missing than people can give."},
    {u"no_workflow", u"danger", u"No policy matches, so nobody can approve this request."},
    {u"not_in_lock", u"danger", u"The agent's lock file does not allow this request."},
    {u"justification_required", u"danger", u"A reason is required."},
});

/// Returns one sentence, or the code itself if it is unknown. `aboutGroups` is the warning of the
/// request's quorum, which says more than the code.
inline QString warningText(const QString &code, const QString &aboutGroups = {})
{
    if (code == u"quorum_unreachable" && !aboutGroups.isEmpty())
        return aboutGroups;
    for (const KnownWarning &known : knownWarnings) {
        if (code == known.code)
            return known.text.toString();
    }
    return code;
}

inline QString warningLevel(const QString &code)
{
    for (const KnownWarning &known : knownWarnings) {
        if (code == known.code)
            return known.level.toString();
    }
    return QStringLiteral("warning");
}

/// Whether the warning only describes the queue: it delays the work, but doesn't change what an
/// approval means. The table marks these warnings with the level `info`.
inline bool isQueueWarning(const QString &code)
{
    return warningLevel(code) == u"info";
}

} // namespace sb::model
