// Texts for the warnings of a request. docs/api.md has their codes.
#pragma once

#include <array>

#include <QString>
#include <QStringView>

namespace sb::model {

struct KnownWarning
{
    QStringView code;
    /// `danger` for a likely mistake, `info` if the work is merely delayed, and `warning` for
    /// something that needs a closer look.
    QStringView level;
    QStringView text;
};

inline constexpr auto knownWarnings = std::to_array<KnownWarning>({
    {u"no_live_agent", u"info", u"No online agent can handle this request."},
    {u"no_agent_for_store", u"danger",
     u"No agent is allowed to handle this request, because its store has no agent."},
    {u"earlier_change_waits", u"info",
     u"An earlier change to this secret has not been written yet. This request will run after it."},
    {u"read_before_change", u"warning",
     u"These values may be outdated. An earlier change to this secret had not been written yet "
     u"because no agent could pick it up."},
    {u"changed_after_read", u"warning",
     u"The secret was changed or deleted after this read, so these values may be outdated."},
    {u"deleted_since", u"danger",
     u"Another request has deleted or may have deleted the secret since this one was created. This "
     u"request will fail, even if a secret with the same name exists again."},
    {u"no_generating_agent", u"info",
     u"None of the online agents for this secret can generate random values."},
    {u"no_removing_agent", u"info",
     u"None of the online agents for this secret can remove keys. Upgrade the agent."},
    {u"no_agent_for_name", u"info",
     u"None of the online agents for this secret support the characters in its name. Upgrade the "
     u"agent."},
    {u"no_agent_for_types", u"info",
     u"None of the online agents for this secret can preserve the types of these values. Upgrade "
     u"the agent."},
    {u"no_undoing_agent", u"info",
     u"None of the online agents for this secret can undo changes. Upgrade the agent."},
    {u"no_deleting_agent", u"info",
     u"None of the online agents for this secret can delete or restore it. This requires agent "
     u"version 0.6.0 or later, without a lock file."},
    {u"changed_since", u"danger",
     u"Someone has changed the secret since then. The undo may overwrite newer values for these "
     u"keys."},
    {u"undo_may_fail", u"danger",
     u"Someone has changed the secret since then. This undo never overwrites newer values, so it "
     u"will fail if any of its keys has a newer value."},
    {u"requester_disabled", u"danger",
     u"The requester's account is disabled. This request is on hold until the account is "
     u"re-enabled."},
    {u"requester_lost_permission", u"danger",
     u"The requester no longer has permission to request this secret."},
    {u"project_archived", u"danger", u"The project was archived after this request was created."},
    {u"environment_gone", u"danger", u"This environment no longer exists in the project."},
    {u"newer_change", u"danger",
     u"A later request has changed the same key. This request would overwrite that change."},
    {u"changed_by_colleague", u"danger",
     u"Someone else's request has changed the same key since this one was submitted. This request "
     u"would overwrite that change."},
    {u"changed_in_store", u"danger",
     u"Someone changed the secret directly in the store after this request was created. If they "
     u"changed the same keys, this request would overwrite their values."},
    {u"newer_value_in_set", u"danger",
     u"Another secret in this set has changed since the set was submitted. Approving may overwrite "
     u"that change, or the set may fail."},
    {u"newer_order", u"danger",
     u"A later request has changed the same key. A change to a locked secret never overwrites a "
     u"later one, so this request will fail."},
    {u"partial_undo", u"warning",
     u"This undoes only part of a set of changes. The other secrets keep their new values, which "
     u"may no longer match."},
    {u"stricter_rule", u"danger",
     u"The rule for this secret is now stricter, so this request can't be approved. The requester "
     u"needs to correct it, which keeps its values and applies the current rule."},
    {u"other_request_waits", u"danger", u"Another open request also changes the same key."},
    {u"asked_twice", u"warning", u"The requester has another request to read the same keys."},
    {u"allows_repeated_reveals", u"warning",
     u"The requester can reveal the values any number of times until access ends."},
    {u"removes_keys", u"warning", u"This request removes keys from the secret."},
    {u"undoes_a_change", u"warning", u"This request reverts the keys to their earlier values."},
    {u"exposes_hidden_value", u"danger",
     u"A plain key may get a value that has been hidden until now. Anyone who can list this secret "
     u"and request or approve access to it will see that value without an approval."},
    {u"deletes_secret", u"warning",
     u"This request deletes the secret and all its keys. Applications will no longer be able to "
     u"read it. Deleting a secret does not revoke its values."},
    {u"restores_secret", u"warning",
     u"This request restores a deleted secret. Applications will be able to read its values "
     u"again."},
    {u"weaker_rule", u"warning",
     u"The workflow for this undo is less strict than the one used for the original request."},
    {u"other_version_deleted", u"danger",
     u"The secret was updated just before it was deleted, so the deleted version is not the one "
     u"that was approved."},
    {u"ends_undo", u"warning",
     u"An earlier request deleted a secret with this name. If this change recreates it, the "
     u"deletion can no longer be undone. To find out how to request an undo, see the secret's page "
     u"or run “sbctl show”."},
    {u"deleted_secret", u"danger",
     u"An earlier request deleted this secret, so this read will fail unless the secret is "
     u"restored or recreated. To find out how to request an undo, see the secret's page or run "
     u"“sbctl show”."},
    {u"unreadable_secret", u"danger",
     u"The secret was disabled or had no value when an agent last checked. This read will fail "
     u"unless that has changed."},
    {u"cannot_delete", u"danger", u"This secret cannot be deleted through Secret Broker."},
    {u"replaces_whole_secret", u"warning",
     u"This request replaces the whole secret. None of its existing keys will be kept."},
    {u"access_not_allowed", u"danger",
     u"The requested duration is longer than the workflow allows."},
    {u"creates_json", u"warning",
     u"This creates a JSON object. For a single value, use the key “value”."},
    {u"creates_unencrypted", u"warning",
     u"If this parameter doesn't exist yet, it will be created without encryption, like the one "
     u"that it's copied from."},
    {u"unseen_secret", u"danger",
     u"No agent has reported this secret. Unless it is new, check the name."},
    {u"similar_key", u"danger", u"A new key looks similar to an existing one. Check the spelling."},
    {u"absent_key", u"danger",
     u"One of the keys does not exist in the secret. Check the spelling."},
    {u"malformed_json", u"danger",
     u"The secret looks like JSON but cannot be parsed, so its keys are unavailable. Fix it in the "
     u"store, or use the key “value” to read and replace the entire JSON document."},
    {u"binary_for_text", u"danger",
     u"The new value is binary but the secret is text, so the agent will not write it. Check the "
     u"file."},
    {u"changed_outside", u"danger", u"This secret was changed outside Secret Broker."},
    {u"values_missing", u"warning",
     u"This request cannot be approved until all values have been entered."},
    {u"value_from_link", u"warning",
     u"A value was entered through a link. Anyone with the link could have entered it, including "
     u"the requester."},
    {u"colleague_disabled", u"danger",
     u"The account of a colleague who entered or was asked for a value has been disabled. The "
     u"requester can correct the request and ask someone else."},
    {u"requester_has_access", u"warning",
     u"The requester has been granted timed access to this secret and can see the new values "
     u"without another approval."},
    {u"rules_changed", u"warning",
     u"Policies have changed since this request was created. Different rules would apply to a new "
     u"request."},
    {u"quorum_unreachable", u"danger",
     u"There are not enough eligible approvers left to approve this request."},
    {u"no_workflow", u"danger", u"No policy matches, so no one can approve this request."},
    {u"not_in_lock", u"danger", u"The agent's lock file does not allow this request."},
    {u"justification_required", u"danger", u"A reason is required."},
});

/// Returns the warning's text, or the code itself if it's unknown. `aboutGroups` is the request's
/// Quorum::warning, which is more specific than the text for `quorum_unreachable`.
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
