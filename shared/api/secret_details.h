// All that the server knows about one secret. It has no values except plain ones.
#pragma once

#include "shared/api/access_request.h"
#include "shared/api/location.h"

namespace sb::api {

/// `Unknown` means that the secret has only been named in a request.
enum class SecretState { Present, Missing, Unknown };
/// Where the due date comes from. `None` means that nothing gives the secret a due date.
enum class DueSource { None, Never, OwnDate, Store, Age };
/// `Unknown` means that an agent may or may not have written the values.
enum class HistoryKind { Changed, Read, Undone, ChangedOutside, Unknown };

constexpr EnumNames<SecretState, 3> enumNames(SecretState)
{
    return {{{SecretState::Present, u"present"},
             {SecretState::Missing, u"missing"},
             {SecretState::Unknown, u"unknown"}}};
}

constexpr EnumNames<DueSource, 5> enumNames(DueSource)
{
    return {{{DueSource::None, u"none"},
             {DueSource::Never, u"never"},
             {DueSource::OwnDate, u"own_date"},
             {DueSource::Store, u"store"},
             {DueSource::Age, u"age"}}};
}

constexpr EnumNames<HistoryKind, 5> enumNames(HistoryKind)
{
    return {{{HistoryKind::Changed, u"changed"},
             {HistoryKind::Read, u"read"},
             {HistoryKind::Undone, u"undone"},
             {HistoryKind::ChangedOutside, u"changed_outside"},
             {HistoryKind::Unknown, u"unknown"}}};
}

struct SecretKey
{
    static constexpr QLatin1StringView schemaName{"SecretKey"};

    QString name = {};
    /// When a request last set the key.
    std::optional<core::Timestamp> lastSetAt = {};
    /// Set only in responses to GET, if the key is plain and the caller may see its value.
    std::optional<PlainValue> value = {};
    /// The value, formatted for display. For a listed key without a `value`, it says why there is
    /// none. Empty for any other key.
    QString valueText = {};

    bool operator==(const SecretKey &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("name", &SecretKey::name).readable(),
                         field("last_set_at", &SecretKey::lastSetAt).readableIfSet(),
                         field("value", &SecretKey::value).readableIfSet(),
                         field("value_text", &SecretKey::valueText).readableIfSet()};
    }
};

/// The text members contain placeholders, like a request's `progress_text`.
struct SecretDetails
{
    /// Can differ from the requested ID if the secret had two IDs.
    QUuid id = {};
    Location location = {};
    /// The display name (shared/api/secret_name.h).
    QString secretName = {};
    /// The environment that claims the secret, with its project.
    std::optional<QUuid> projectId = {};
    QString projectName = {};
    std::optional<QString> environment = {};
    std::optional<OpenEnum<EnvironmentType>> environmentType = {};
    OpenEnum<SecretState> state = SecretState::Unknown;
    QJsonObject labels = {};
    QString version = {};
    std::optional<core::Timestamp> lastSeenAt = {};
    /// Sorted by name. Empty if the keys aren't known.
    std::vector<SecretKey> keys = {};
    std::optional<core::Timestamp> keysKnownAt = {};
    /// States how long the keys have been known, or why they aren't known.
    QString keysText = {};
    /// States who deleted the secret. Empty unless a request deleted it.
    QString deletedText = {};
    /// The request that deleted the secret, if the caller may request an undo.
    std::optional<QUuid> deleteRequestId = {};
    /// True while an agent is being asked for the keys. Fetch the details again in a few seconds.
    bool isRefreshing = false;
    std::optional<core::Timestamp> changedAt = {};
    /// This member and `mayBeDueEarlier` mean the same as in DiscoveredSecret.
    std::optional<bool> mayBeOlder = {};
    /// States the value's minimum age. Empty unless `mayBeOlder` is set.
    QString changedText = {};
    std::optional<core::Timestamp> dueAt = {};
    std::optional<bool> mayBeDueEarlier = {};
    OpenEnum<DueSource> dueSource = DueSource::None;
    /// States when the secret is due, and why. Empty if there is no due date or rule.
    QString dueText = {};
    std::optional<core::Timestamp> changedOutsideAt = {};
    /// False if outside changes to this secret are ignored, regardless of its environment's
    /// monitoring.
    bool outsideChanges = true;
    /// Explains that no environment monitors the secret for outside changes, and how to turn that
    /// on.
    QString watchNote = {};
    /// See DiscoveredSecret::tags.
    std::vector<RequestTag> tags = {};
    /// The IDs of secrets with the same name in the project's other environments, limited to those
    /// that the caller may list.
    QStringList siblings = {};
    /// Describes what is missing from the history for this caller. Empty if it's complete.
    QString historyNote = {};
    /// Who must approve a change and a read, respectively.
    QString changeApprovalText = {};
    QString readApprovalText = {};
    /// An agent has reported that the secret needs signed orders.
    bool isLocked = false;
    /// True if the secret has a list of plain keys, and the caller may see their values.
    bool listsPlainKeys = false;
    bool mayRequest = false;
    /// The caller may set the due date, toggle `outsideChanges`, and acknowledge an outside change.
    bool mayEdit = false;
    /// The URL of the secret's web page. Empty if the server has no web pages or no public URL.
    QString url = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const SecretDetails &) const = default;

    [[nodiscard]] QString shownName() const
    {
        return secretName.isEmpty() ? location.effectiveRef : secretName;
    }

    static constexpr auto fields()
    {
        using S = SecretDetails;
        return FieldList{field("id", &S::id).readable(),
                         field("location", &S::location).readable(),
                         field("secret_name", &S::secretName).readableIfSet(),
                         field("project_id", &S::projectId).readableIfSet(),
                         field("project_name", &S::projectName).readableIfSet(),
                         field("environment", &S::environment).readableIfSet(),
                         field("environment_type", &S::environmentType).readableIfSet(),
                         field("state", &S::state).readable(),
                         field("labels", &S::labels).readable(),
                         field("version", &S::version).readableIfSet(),
                         field("last_seen_at", &S::lastSeenAt).readableIfSet(),
                         field("keys", &S::keys).readable(),
                         field("keys_known_at", &S::keysKnownAt).readableIfSet(),
                         field("keys_text", &S::keysText).readable(),
                         field("deleted_text", &S::deletedText).readableIfSet(),
                         field("delete_request_id", &S::deleteRequestId).readableIfSet(),
                         field("is_refreshing", &S::isRefreshing).readable(),
                         field("changed_at", &S::changedAt).readableIfSet(),
                         field("may_be_older", &S::mayBeOlder).readableIfSet(),
                         field("changed_text", &S::changedText).readableIfSet(),
                         field("due_at", &S::dueAt).readableIfSet(),
                         field("may_be_due_earlier", &S::mayBeDueEarlier).readableIfSet(),
                         field("due_source", &S::dueSource).readable(),
                         field("due_text", &S::dueText).readableIfSet(),
                         field("changed_outside_at", &S::changedOutsideAt).readableIfSet(),
                         field("outside_changes", &S::outsideChanges).readable().changeable(),
                         field("watch_note", &S::watchNote).readableIfSet(),
                         field("tags", &S::tags).readableIfSet(),
                         field("siblings", &S::siblings).readableIfSet(),
                         field("history_note", &S::historyNote).readableIfSet(),
                         field("change_approval_text", &S::changeApprovalText).readable(),
                         field("read_approval_text", &S::readApprovalText).readable(),
                         field("is_locked", &S::isLocked).readable(),
                         field("lists_plain_keys", &S::listsPlainKeys).readableIfSet(),
                         field("may_request", &S::mayRequest).readable(),
                         field("may_edit", &S::mayEdit).readable(),
                         field("url", &S::url).readableIfSet()};
    }
};

/// The request body for setting a secret's due date. If neither member is present, the store's date
/// or the environment's rule applies again.
struct SecretDueEdit
{
    std::optional<core::Timestamp> dueAt = {};
    bool neverDue = false;

    static constexpr auto fields()
    {
        return FieldList{field("due_at", &SecretDueEdit::dueAt).optionalToChange(),
                         field("never_due", &SecretDueEdit::neverDue).optionalToChange()};
    }
};

/// The request body for acknowledging an outside change as legitimate.
struct SecretAcknowledgement
{
    /// The time that the caller saw, so that they can't unknowingly acknowledge a later change.
    core::Timestamp changedOutsideAt = {};

    static constexpr auto fields()
    {
        return FieldList{
            field("changed_outside_at", &SecretAcknowledgement::changedOutsideAt).changeable()};
    }
};

/// An executed request, or a change outside the broker.
struct SecretHistoryEntry
{
    QUuid id = {};
    OpenEnum<HistoryKind> kind = HistoryKind::Changed;
    /// When the agent finished, or when the outside change was detected.
    core::Timestamp at = {};
    /// Plain text, such as `Bo changed “A” and “B”.` or `Bo did not reveal “A”.`
    QString text = {};
    /// What happened afterward: when a read was revealed or until when it can be, or who
    /// acknowledged an outside change. It has placeholders, like a request's `progress_text`.
    QString laterText = {};
    /// The remaining members are set only for requests.
    std::optional<QUuid> requestId = {};
    /// False for a teammate's change, which the caller only sees in the history.
    bool mayOpenRequest = false;
    /// These two mean the same as in AccessRequest.
    std::optional<QUuid> setId = {};
    std::optional<std::int64_t> setSize = {};
    QString requesterName = {};
    QString requesterEmail = {};
    QStringList keys = {};
    /// These two mean the same as in AccessRequest. An executed delete has the kind `Changed`, and
    /// a restore has `Undone`.
    bool deletesSecret = false;
    bool restoresSecret = false;
    /// For a read: when the requester first revealed a value.
    std::optional<core::Timestamp> revealedAt = {};
    QString justification = {};
    /// Plain text, such as `Approved by Ada and Cy.`
    QString approvalText = {};
    std::optional<Undo> undo = {};
    bool mayUndo = false;
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const SecretHistoryEntry &) const = default;

    static constexpr auto fields()
    {
        using E = SecretHistoryEntry;
        return FieldList{field("id", &E::id).readable(),
                         field("kind", &E::kind).readable(),
                         field("at", &E::at).readable(),
                         field("text", &E::text).readable(),
                         field("later_text", &E::laterText).readableIfSet(),
                         field("request_id", &E::requestId).readableIfSet(),
                         field("may_open_request", &E::mayOpenRequest).readable(),
                         field("request_set_id", &E::setId).readableIfSet(),
                         field("set_size", &E::setSize).readableIfSet(),
                         field("requester_name", &E::requesterName).readableIfSet(),
                         field("requester_email", &E::requesterEmail).readableIfSet(),
                         field("keys", &E::keys).readableIfSet(),
                         field("deletes_secret", &E::deletesSecret).readableIfSet(),
                         field("restores_secret", &E::restoresSecret).readableIfSet(),
                         field("revealed_at", &E::revealedAt).readableIfSet(),
                         field("justification", &E::justification).readableIfSet(),
                         field("approval_text", &E::approvalText).readableIfSet(),
                         field("undo", &E::undo).readableIfSet(),
                         field("may_undo", &E::mayUndo).readable()};
    }
};

/// A request that hasn't been submitted yet, without its values.
struct RequestDraft
{
    OpenEnum<RequestType> type = RequestType::Patch;
    QString targetProviderType = {};
    QJsonObject targetProviderConfig = {};
    QString targetSecretRef = {};
    std::optional<QString> clusterName = {};
    /// See AccessRequest::unnamedStore.
    std::optional<bool> unnamedStore = {};
    QStringList targetKeys = {};
    /// The subset of `targetKeys` that a patch removes.
    QStringList removedKeys = {};
    std::optional<bool> deletesSecret = {};

    bool operator==(const RequestDraft &) const = default;

    static constexpr auto fields()
    {
        using D = RequestDraft;
        return FieldList{field("type", &D::type).creatable(),
                         field("target_provider_type", &D::targetProviderType).requiredToCreate(),
                         field("target_provider_config", &D::targetProviderConfig).creatable(),
                         field("target_secret_ref", &D::targetSecretRef).requiredToCreate(),
                         field("cluster_name", &D::clusterName).creatable(),
                         field("unnamed_store", &D::unnamedStore).creatable(),
                         field("target_keys", &D::targetKeys).creatable(),
                         field("removed_keys", &D::removedKeys).creatable(),
                         field("deletes_secret", &D::deletesSecret).creatable()};
    }
};

/// What a requester should know before they send a draft.
struct RequestPreview
{
    /// All keys of the secret, if they are known.
    QStringList secretKeys = {};
    /// `keys`, or `text` or `binary` for a secret that is a single value. Empty if no agent has
    /// reported it.
    QString secretForm = {};
    /// Unset if no discovery or request has named the secret.
    std::optional<QUuid> secretId = {};
    /// The display name (shared/api/secret_name.h).
    QString secretName = {};
    KeyChanges keyChanges = {};
    /// The draft's keys that someone else has changed since the caller last revealed or changed
    /// them. Importing a file would probably bring back their old values.
    QStringList outdatedKeys = {};
    /// Explains `outdatedKeys`, if there are any. Contains a time placeholder.
    QString outdatedText = {};
    /// See SecretDetails::listsPlainKeys.
    bool listsPlainKeys = false;
    /// The draft's keys that are plain. For a draft without keys, those among `secretKeys`.
    QStringList plainKeys = {};
    /// Says who can see the values of `plainKeys`, if there are any.
    QString plainText = {};
    /// Like a request's warnings, but limited to those about the secret and its keys.
    QStringList warnings = {};
    QStringList warningTexts = {};
    QStringList warningLevels = {};
    /// Where the request goes, and who must approve it. Empty if no workflow applies.
    QString approvalText = {};
    bool isProduction = false;
    /// See SecretDetails::isLocked.
    bool isLocked = false;
    /// The next three members come from the workflow.
    std::int64_t maxAccessSeconds = 0;
    bool requireJustification = false;
    QString justificationHint = {};

    bool operator==(const RequestPreview &) const = default;

    static constexpr auto fields()
    {
        using P = RequestPreview;
        return FieldList{field("secret_keys", &P::secretKeys).readable(),
                         field("secret_form", &P::secretForm).readableIfSet(),
                         field("secret_id", &P::secretId).readableIfSet(),
                         field("secret_name", &P::secretName).readableIfSet(),
                         field("key_changes", &P::keyChanges).readable(),
                         field("outdated_keys", &P::outdatedKeys).readableIfSet(),
                         field("outdated_text", &P::outdatedText).readableIfSet(),
                         field("lists_plain_keys", &P::listsPlainKeys).readableIfSet(),
                         field("plain_keys", &P::plainKeys).readableIfSet(),
                         field("plain_text", &P::plainText).readableIfSet(),
                         field("warnings", &P::warnings).readable(),
                         field("warning_texts", &P::warningTexts).readable(),
                         field("warning_levels", &P::warningLevels).readableIfSet(),
                         field("approval_text", &P::approvalText).readableIfSet(),
                         field("is_production", &P::isProduction).readable(),
                         field("is_locked", &P::isLocked).readable(),
                         field("max_access_seconds", &P::maxAccessSeconds).readable(),
                         field("require_justification", &P::requireJustification).readable(),
                         field("justification_hint", &P::justificationHint).readableIfSet()};
    }
};

} // namespace sb::api
