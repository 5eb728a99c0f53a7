#include "server/requests/submit/delete_rules.h"

#include "server/requests/submit/undo_rules.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;

namespace {

QString whyNoDelete(const DeleteFacts &secret)
{
    if (!api::factsOf(secret.providerType).canDelete)
        return u"Secret Broker deletes a secret only if it can be restored, which “%1” stores do "
               u"not support. Request a change to remove the keys, or delete the secret directly "
               u"in the store."_s.arg(secret.providerType);
    if (secret.isLocked)
        return lockForbidsDelete.toString();
    if (secret.status == api::SecretState::Missing)
        return u"This secret no longer exists in its store, so there is nothing to delete."_s;
    if (secret.status == api::SecretState::Unknown)
        return u"No agent has reported this secret. Check the name. If the secret is new, read it "
               u"or run discovery on its store first."_s;
    if (!secret.hasAgent)
        return u"No agent serves this secret's store. Ask an administrator to run “sbctl doctor”."_s;
    if (!secret.hasAbleAgent)
        return u"None of this store's agents can delete secrets. Deleting requires agent version "
               u"0.6.0 or later, without a lock file. Ask an administrator to upgrade the agent."_s;
    if (secret.version.name.isEmpty())
        return u"A deletion applies to a specific version, but no agent has reported this secret's "
               u"version yet. Open the secret's page or run “sbctl secret show”, then try again. "
               u"If the secret has no value, it has no version and must be deleted directly in the "
               u"store."_s;
    return {};
}

} // namespace

core::Result<void> checkMembersOfDelete(const api::AccessRequest &request, bool hasValues)
{
    const auto refuse = [&](const QString &why, const QString &pointer) {
        return failure(ErrorCode::InvalidValue,
                       (request.deletesSecret ? u"A deletion "_s : u"A restore "_s) + why, pointer);
    };
    if (hasValues)
        return refuse(u"applies to the whole secret. Do not specify keys."_s, u"/key_values"_s);
    if (api::isWholeValue(request.targetProviderConfig))
        return refuse(u"does not write a value. Omit this option."_s,
                      u"/target_provider_config/wholeValue"_s);
    if (request.notBefore)
        return refuse(u"cannot be scheduled. Create the request when you need it to run."_s,
                      u"/not_before"_s);
    if (request.dueAt)
        return refuse(u"cannot set a due date."_s, u"/due_at"_s);
    if (request.correctsId)
        return refuse(u"cannot correct another request. Withdraw that request instead."_s,
                      u"/corrects_id"_s);
    return {};
}

core::Result<void> checkCanBeDeleted(const DeleteFacts &secret)
{
    if (const QString why = whyNoDelete(secret); !why.isEmpty())
        return failure(ErrorCode::WrongState, why);
    return {};
}

void bindDelete(AccessRequest &request, const KnownVersion &version)
{
    request.targetVersion = version.name;
    request.targetVersionCreatedAt = version.createdAt;
    request.snapshot.emergencyRoleId.reset();
    request.snapshot.emergencyRoleName = u""_s;
}

void bindRestore(AccessRequest &restore, const AccessRequest &deletion)
{
    restore.targetVersion = deletedVersionOf(deletion);
    if (restore.targetVersion == deletion.targetVersion)
        restore.targetVersionCreatedAt = deletion.targetVersionCreatedAt;
    restore.overwriteNewer.reset();
    // Rules are often removed when a service is retired, and its secret must not come back
    // unapproved.
    guardAgainstWeakerRule(restore, deletion);
}

QString deletedVersionOf(const api::AccessRequest &deletion)
{
    return deletion.status == RequestStatus::Executed ? deletion.versionBefore
                                                      : deletion.targetVersion;
}

} // namespace sb::domain
