#include "server/requests/submit/request_preview.h"

#include "server/inventory/automatic_discovery.h"
#include "server/inventory/secret_page_repository.h"
#include "server/inventory/secret_text.h"
#include "server/locks/store_locks.h"
#include "server/platform/common/sentence_text.h"
#include "server/policies/workflow_repository.h"
#include "server/projects/project_repository.h"
#include "server/projects/secret_name_repository.h"
#include "server/requests/decide/newer_value_repository.h"
#include "server/requests/key_rules.h"
#include "server/requests/plain/plain_change_rules.h"
#include "server/requests/query/key_change_rules.h"
#include "server/requests/query/new_secret_warnings.h"
#include "server/requests/query/request_sentences.h"
#include "server/requests/query/request_warnings_repository.h"
#include "server/requests/request_permissions.h"
#include "server/requests/submit/name_resolution.h"
#include "server/requests/submit/request_delete.h"
#include "server/requests/submit/secret_place.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_warnings.h"
#include "shared/api/store_rules.h"
#include "shared/api/unknown_name.h"
#include "shared/checks/plain_settings.h"
#include "shared/core/clock.h"
#include "shared/core/quoted_list.h"
#include "shared/core/wording.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

QString formOfSecret(const domain::SecretFacts &facts)
{
    if (facts.isOneValue)
        return facts.isBinary ? u"binary"_s : u"text"_s;
    return facts.knownAt && !facts.isAbsent ? u"keys"_s : QString();
}

api::RequestPreview previewOf(const api::RequestDraft &draft, const domain::Location &location,
                              const domain::SecretFacts &facts, bool hasRival = false)
{
    const core::Timestamp now = core::SystemClock().now();
    api::AccessRequest request{.type = draft.type,
                               .targetProviderType = draft.targetProviderType,
                               .targetProviderConfig = draft.targetProviderConfig,
                               .targetKeys = draft.targetKeys,
                               .removedKeys = draft.removedKeys,
                               .deletesSecret = draft.deletesSecret.value_or(false),
                               .createdAt = now};
    request.effectiveRef = location.effectiveRef;
    request.kvMount = location.kvMount;
    const auto changes =
        domain::expectedChanges(request, facts, domain::KeyVisibility::AllKeys, now);
    if (request.deletesSecret && api::factsOf(request.targetProviderType).canDelete)
        domain::addWarning(request, u"deletes_secret"_s);
    domain::addSecretWarnings(request, facts, changes);
    if (hasRival)
        domain::addWarning(request, u"other_request_waits"_s);
    return {.secretKeys = facts.keys,
            .secretForm = formOfSecret(facts),
            .keyChanges = changes.value_or(api::KeyChanges()),
            .warnings = request.warnings,
            .warningTexts = request.warningTexts,
            .warningLevels = request.warningLevels};
}

/// Returns why a submission would reject the path, or an empty string if it wouldn't.
QString refusalOfPath(Transaction &tx, const domain::Caller &caller, const SecretPlace &found,
                      const api::RequestDraft &draft)
{
    const domain::Location &where = found.place.location;
    QString fault = api::validateStoreName(where.providerType, where.effectiveRef);
    if (!fault.isEmpty() || draft.type != api::RequestType::Patch)
        return fault;
    if (const auto checked = checkPathIsNoName(tx, caller, found);
        !checked && !draft.deletesSecret.value_or(false))
        return core::textOf(checked.error());
    return api::validateNameToChange(where.providerType, where.effectiveRef);
}

/// Returns why a submission would reject the delete, or an empty string if it wouldn't.
QString refusalOfDelete(Transaction &tx, const SecretPlace &found, const api::RequestDraft &draft)
{
    if (!draft.deletesSecret.value_or(false))
        return {};
    const auto version = versionToDelete(tx, found);
    return version ? QString() : version.error().message;
}

void warnOfRefusal(const QString &code, const QString &refusal, api::RequestPreview &preview)
{
    if (!refusal.isEmpty())
        api::addWarning(
            preview,
            {.code = code, .level = u"danger"_s, .text = domain::withDoubledBraces(refusal)}, 0);
}

/// Warns if the lock files don't allow this type of request. Otherwise, the requester would only
/// find out after entering and sending the values.
void warnOfLocks(const SecretPlace &found, api::RequestType type, api::RequestPreview &preview)
{
    const auto allowed = domain::checkIsInLocks(found.locks, found.place.location, type);
    if (!allowed)
        warnOfRefusal(u"not_in_lock"_s, allowed.error().message, preview);
}

/// Returns the preview of a request that would be refused, and may be for a locked secret. It must
/// not be an error, because clients then go on to submit the values unsealed.
api::RequestPreview previewOfLockedSecret(const core::Error &refusal)
{
    api::RequestPreview preview;
    preview.isLocked = true;
    warnOfRefusal(u"invalid_target"_s, core::textOf(refusal), preview);
    return preview;
}

/// `listed` is the secret's list of plain keys.
void addPlainKeys(const QStringList &listed, const api::RequestDraft &draft,
                  const QString &secretRef, api::RequestPreview &preview)
{
    // A change to the whole secret makes it a single value, but a read gets whatever it holds.
    const bool isOneValue =
        preview.secretForm == "text"_L1 ||
        (api::isOfWholeSecret(draft.targetProviderType, draft.targetProviderConfig,
                              draft.targetKeys) &&
         (draft.type == api::RequestType::Patch || preview.secretForm.isEmpty()));
    for (const QString &key :
         draft.targetKeys.isEmpty() ? std::as_const(preview.secretKeys) : draft.targetKeys) {
        if (checks::isListedKey(listed, key, secretRef, isOneValue))
            preview.plainKeys.append(key);
    }
    preview.listsPlainKeys = !listed.isEmpty();
    preview.plainText = domain::plainKeysText(preview.plainKeys);
}

void addRules(Transaction &tx, const domain::Caller &caller, const domain::ScopeTarget &place,
              const api::RequestDraft &draft, api::RequestPreview &preview)
{
    preview.isProduction =
        place.environmentType && *place.environmentType == api::EnvironmentType::Prod;
    auto [policies, workflows] = storage::workflows::listWithPoliciesFor(tx, place);
    if (!preview.isLocked && domain::maySeeCurrentValues(caller, place))
        addPlainKeys(domain::plainKeysUnder(policies, workflows, place), draft,
                     place.location.effectiveRef, preview);
    const auto rules = domain::resolvePolicy(std::move(policies), workflows, place, draft.type);
    if (!rules.workflow)
        return;
    preview.maxAccessSeconds = rules.workflow->maxAccessSeconds;
    preview.requireJustification = rules.workflow->requireJustification;
    preview.justificationHint = rules.workflow->justificationHint;
    QString goal;
    if (const auto project =
            place.projectId ? storage::projects::find(tx, *place.projectId) : std::nullopt)
        goal = u"belongs to %1 and "_s.arg(
            core::quoted(QString(project->name + u'/' + place.environment.value_or(QString()))));
    const QString needed = domain::approvalText(rules);
    preview.approvalText = u"This request %1needs %2%3"_s.arg(
        domain::withDoubledBraces(goal), needed.first(1).toLower(), needed.sliced(1));
}

void addOutdatedKeys(Transaction &tx, const domain::Caller &caller, const QUuid &secretId,
                     const api::RequestDraft &draft, api::RequestPreview &preview)
{
    if (draft.type != api::RequestType::Patch || draft.targetKeys.isEmpty())
        return;
    const storage::OutdatedKeys found =
        storage::newer_values::findOutdatedKeys(tx, secretId, draft.targetKeys, caller.id);
    if (found.keys.isEmpty())
        return;
    const bool isWhole = api::isOfWholeSecret(draft.targetProviderType, draft.targetProviderConfig,
                                              draft.targetKeys);
    const bool isOne = found.keys.size() == 1;
    const QString keys = domain::withDoubledBraces(core::quotedList(found.keys));
    const QString time = domain::timePlaceholder(found.changedAt);
    preview.outdatedKeys = found.keys;
    if (isWhole || !found.areCertain)
        preview.outdatedText =
            u"Someone else changed this secret on %1, after you last revealed or changed it. The "
            u"file may have %2."_s.arg(time, isWhole ? u"its old value"_s
                                             : isOne ? u"an old value for "_s + keys
                                                     : u"old values for "_s + keys);
    else
        preview.outdatedText =
            (isOne ? u"Someone else changed %1 on %2, after you last revealed or changed it. The "
                     u"file may have its old value."_s
                   : u"Someone else has changed %1 since you last revealed or changed them, most "
                     u"recently on %2. The file may have their old values."_s)
                .arg(keys, time);
}

NamedSecret secretOfDraft(const domain::Location &sent, const api::PlacedDraft &draft)
{
    return {.location = sent,
            .wantsUnnamedStore = draft.unnamedStore.value_or(false),
            .type = draft.type};
}

Result<void> checkTypeOfDraft(const api::RequestDraft &draft)
{
    if (!draft.type.isKnown())
        return failure(ErrorCode::InvalidValue,
                       api::unknownName<api::RequestType>(u"type", draft.type.text()), u"/type"_s);
    if (draft.deletesSecret.value_or(false) &&
        (draft.type != api::RequestType::Patch || !draft.targetKeys.isEmpty()))
        return failure(ErrorCode::InvalidValue,
                       u"A delete request must have the type “patch” and no keys."_s,
                       u"/deletes_secret"_s);
    return {};
}

/// Checks everything that needs no database. Returns the location as it was sent.
Result<domain::Location> locationOfDraft(const api::PlacedDraft &draft)
{
    if (const auto typed = checkTypeOfDraft(draft); !typed)
        return failure(typed);
    auto sent = domain::locationOf(
        {.providerType = draft.targetProviderType,
         .providerConfig = draft.targetProviderConfig,
         .secretRef = draft.targetSecretRef,
         .clusterName = api::isEmpty(draft.clusterName) ? std::nullopt : draft.clusterName});
    if (!sent)
        return failure(sent);
    if (const auto named = domain::checkTargetKeys(draft.targetKeys, u"/target_keys"_s); !named)
        return failure(named);
    return sent;
}

using AuditedPreview = MaybeAudited<api::RequestPreview>;

/// Returns what's known about the secret, after asking an agent for its keys. Without `needsKeys`,
/// only asks if the secret couldn't be read when an agent last checked.
domain::SecretFacts factsAfterAsking(Transaction &tx, const domain::Caller &caller,
                                     const QUuid &secretId, bool needsKeys, AuditedPreview &preview)
{
    const auto load = [&] { return storage::secret_pages::find(tx, secretId).value().facts; };
    if (!needsKeys) {
        if (auto facts = load(); !facts.isUnreadable && !facts.isAbsent && !facts.isUnseen)
            return facts;
    }
    if (const auto asked = askForKeys(tx, caller, secretId))
        preview.events.push_back(*asked);
    return load();
}

Result<AuditedPreview> previewAt(Transaction &tx, const domain::CallContext &call,
                                 const api::PlacedDraft &draft, const domain::Location &sent,
                                 bool needsKeys = true)
{
    const auto mayList = [&](const domain::ScopeTarget &place) {
        return domain::mayListSecret(call.actor, place);
    };
    const auto found = findPlace(tx, secretOfDraft(sent, draft), mayList);
    if (!found && found.error().code == ErrorCode::MissingPermission)
        return failure(ErrorCode::MissingPermission,
                       u"You need the permission secret.list to see the keys of this secret."_s);
    const auto refusal = found ? found->storeRefusal : std::optional(found.error());
    if (refusal && sent.clusterName && mayBeLockedSecret(tx, sent, mayList))
        return AuditedPreview{.value = previewOfLockedSecret(*refusal)};
    if (!found)
        return failure(found);
    AuditedPreview preview;
    if (found->secretId) {
        const auto facts = factsAfterAsking(tx, call.actor, *found->secretId, needsKeys, preview);
        const bool hasRival =
            draft.type == api::RequestType::Patch &&
            storage::request_warnings::hasForeignRival(tx, *found->secretId, draft, call.actor.id);
        preview.value = previewOf(draft, found->place.location, facts, hasRival);
        addOutdatedKeys(tx, call.actor, *found->secretId, draft, preview.value);
    } else {
        preview.value = previewOf(draft, found->place.location,
                                  {.isUnseen = storage::secret_pages::isUnseen(
                                       tx, found->place.storeId, found->place.location)});
    }
    addNewSecretWarnings(tx, call.actor,
                         {.draft = draft, .place = found->place, .wasSeen = found->wasSeen},
                         preview.value);
    warnOfRefusal(u"cannot_delete"_s, refusalOfDelete(tx, *found, draft), preview.value);
    warnOfRefusal(u"invalid_target"_s, refusalOfPath(tx, call.actor, *found, draft), preview.value);
    warnOfLocks(*found, draft.type, preview.value);
    preview.value.secretId = found->secretId;
    preview.value.secretName =
        storage::secret_names::load(tx, found->place.storeId).nameOf(found->place.location);
    preview.value.isLocked = found->isLocked;
    // A request with a wrong project or environment would be refused, so the preview shows no
    // workflow. The preview still shows the keys.
    if (domain::checkExpectedOwner({.projectId = draft.projectId, .environment = draft.environment},
                                   found->place))
        addRules(tx, call.actor, found->place, draft, preview.value);
    return preview;
}

} // namespace

Result<api::RequestPreview> previewRequest(const UnitOfWork &unitOfWork,
                                           const domain::CallContext &call,
                                           const api::PlacedDraft &draft)
{
    const auto sent = locationOfDraft(draft);
    if (!sent)
        return failure(sent);
    return unitOfWork.write(call,
                            [&](Transaction &tx) { return previewAt(tx, call, draft, *sent); });
}

bool isReadOfWholeValue(const api::RequestDraft &draft)
{
    return draft.type == api::RequestType::Read &&
           api::isOfWholeSecret(draft.targetProviderType, draft.targetProviderConfig,
                                draft.targetKeys);
}

Result<std::optional<api::RequestPreview>> previewMember(const UnitOfWork &unitOfWork,
                                                         const domain::CallContext &call,
                                                         const api::PlacedDraft &draft)
{
    using Optional = MaybeAudited<std::optional<api::RequestPreview>>;
    const auto sent = locationOfDraft(draft);
    if (!sent)
        return std::optional<api::RequestPreview>();
    return unitOfWork.write(call, [&](Transaction &tx) -> Result<Optional> {
        const auto preview = previewAt(tx, call, draft, *sent, !isReadOfWholeValue(draft));
        return preview ? Optional{.value = preview->value, .events = preview->events} : Optional();
    });
}

} // namespace sb::services
