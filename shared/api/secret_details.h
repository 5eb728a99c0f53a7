// All that the server knows about one secret. Names and times, never values.
#pragma once

#include "shared/api/access_request.h"
#include "shared/api/location.h"

namespace sb::api {

/// `Unknown`: only a request has named the secret.
enum class SecretState { Present, Missing, Unknown };
/// Where the due date comes from. `None`: nothing gives the secret a date.
enum class DueSource { None, Never, OwnDate, Store, Age };
/// `Unknown`: an agent may have written the values.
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
    /// When a request has last set the key.
    std::optional<core::Timestamp> lastSetAt = {};

    bool operator==(const SecretKey &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("name", &SecretKey::name).readable(),
                         field("last_set_at", &SecretKey::lastSetAt).readableIfSet()};
    }
};

/// The texts have placeholders like the `progress_text` of a request.
struct SecretDetails
{
    /// Differs from the ID in the call if the secret had two.
    QUuid id = {};
    Location location = {};
    /// The name to print (shared/api/secret_name.h). Servers up to version 0.4.0 send none.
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
    /// By name. Empty if they are not known.
    std::vector<SecretKey> keys = {};
    std::optional<core::Timestamp> keysKnownAt = {};
    /// Says since when the keys are known, or why they are not.
    QString keysText = {};
    /// Says who has deleted the secret. Empty unless it is missing because of a request.
    QString deletedText = {};
    /// That request, if the caller may ask for its undo.
    std::optional<QUuid> deleteRequestId = {};
    /// An agent is asked for the keys. Read again in a few seconds.
    bool isRefreshing = false;
    std::optional<core::Timestamp> changedAt = {};
    /// This and `mayBeDueEarlier` are as in DiscoveredSecret.
    std::optional<bool> mayBeOlder = {};
    /// Says how old the value is at least. Empty unless it may be older.
    QString changedText = {};
    std::optional<core::Timestamp> dueAt = {};
    std::optional<bool> mayBeDueEarlier = {};
    OpenEnum<DueSource> dueSource = DueSource::None;
    /// Says when the secret is due, and why. Empty without a date or rule.
    QString dueText = {};
    std::optional<core::Timestamp> changedOutsideAt = {};
    /// False if changes outside are ignored for this secret, whatever its environment watches.
    bool outsideChanges = true;
    /// Says that no environment watches the secret for changes outside, and how to switch that on.
    QString watchNote = {};
    /// As in DiscoveredSecret.
    std::vector<RequestTag> tags = {};
    /// IDs of the secrets with the same name in other environments of the project, as far as the
    /// caller may list them. Servers up to version 0.5.0 send none.
    QStringList siblings = {};
    /// Says what the history lacks for this caller. Empty if it is complete.
    QString historyNote = {};
    /// Who must approve a change, and a read.
    QString changeApprovalText = {};
    QString readApprovalText = {};
    /// An agent has reported that the secret needs signed orders.
    bool isLocked = false;
    bool mayRequest = false;
    /// The caller may set the due date, switch `outsideChanges`, and acknowledge a change outside.
    bool mayEdit = false;
    /// The address of the secret's page. Empty if the server has no pages or no public address.
    QString url = {};
    /// The answer that a client read, for display.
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
                         field("may_request", &S::mayRequest).readable(),
                         field("may_edit", &S::mayEdit).readable(),
                         field("url", &S::url).readableIfSet()};
    }
};

/// The body that sets when a secret is due. Without a member, the store's date or the environment's
/// rule counts again.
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

/// The body that says that a change outside was in order.
struct SecretAcknowledgement
{
    /// As the caller has seen it, so that nobody acknowledges a later change unseen.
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
    /// When the agent has finished, or when the change outside was noticed.
    core::Timestamp at = {};
    /// Plain text, such as `Bo changed “A” and “B”.` or `Bo did not reveal “A”.`
    QString text = {};
    /// When a read was revealed or until when it can be, or who has acknowledged a change outside.
    /// It has placeholders like the `progress_text` of a request.
    QString laterText = {};
    /// The rest is only for requests.
    std::optional<QUuid> requestId = {};
    QString requesterName = {};
    QString requesterEmail = {};
    QStringList keys = {};
    /// As in AccessRequest. An executed delete has the kind `Changed`, and a restore `Undone`.
    bool deletesSecret = false;
    bool restoresSecret = false;
    /// For a read: when the requester has first revealed a value.
    std::optional<core::Timestamp> revealedAt = {};
    QString justification = {};
    /// Plain text, such as `Approved by Ada and Cy.`
    QString approvalText = {};
    std::optional<Undo> undo = {};
    bool mayUndo = false;
    /// The answer that a client read, for display.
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

/// A request that is not sent yet, without its values.
struct RequestDraft
{
    OpenEnum<RequestType> type = RequestType::Patch;
    QString targetProviderType = {};
    QJsonObject targetProviderConfig = {};
    QString targetSecretRef = {};
    std::optional<QString> clusterName = {};
    /// As in AccessRequest.
    std::optional<bool> unnamedStore = {};
    QStringList targetKeys = {};
    /// Those of `targetKeys` that a patch removes.
    QStringList removedKeys = {};
    /// Set it only to true, because servers up to version 0.5.0 refuse the member.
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
    /// `keys`, or `text` or `binary` for a secret that is one value. Empty if no agent has told it.
    QString secretForm = {};
    /// Unset if no discovery or request has named the secret.
    std::optional<QUuid> secretId = {};
    /// The name to print (shared/api/secret_name.h). Servers up to version 0.4.0 send none.
    QString secretName = {};
    KeyChanges keyChanges = {};
    /// As in a request, but only those about the secret and its keys.
    QStringList warnings = {};
    QStringList warningTexts = {};
    QStringList warningLevels = {};
    /// Where the request goes, and who must approve it. Empty if no workflow applies.
    QString approvalText = {};
    bool isProduction = false;
    /// As in SecretDetails.
    bool isLocked = false;
    /// The next three are those of the workflow.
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
