#include "server/identity/scim/scim_groups.h"

#include "server/identity/scim/scim_group_repository.h"
#include "server/identity/scim/scim_tokens.h"
#include "server/platform/common/not_found.h"
#include "server/platform/transactions/change_record.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::ScimAction;
using domain::ScimGroup;
using storage::Transaction;

namespace {

QString groupResource(const QUuid &id)
{
    return u"scim_group:"_s + core::toText(id);
}

QJsonObject recordOf(const ScimGroup &group)
{
    return {{u"display_name"_s, group.displayName}, {u"external_id"_s, group.externalId}};
}

} // namespace

Result<std::vector<AuditEvent>> ScimGroups::settle(Transaction &tx, const ScimGroup &before,
                                                   const domain::ScimGroupChange &change,
                                                   const LastAdmin &lastAdmin) const
{
    const ScimGroup &after = change.group;
    if (storage::scim_groups::isTaken(tx, after))
        return failure(ErrorCode::Conflict,
                       u"Another group already has this displayName or externalId."_s);
    const bool isNew = before.displayName.isEmpty();
    if (!isNew && recordOf(before) != recordOf(after))
        storage::scim_groups::forgetFormerNames(tx, after);
    storage::scim_groups::save(tx, after);
    m_groupRoles.follow(tx, after, before.displayName);
    int added = 0;
    int removed = 0;
    for (const domain::ScimMembers &members : change.members) {
        if (members.action == ScimAction::Remove) {
            removed += storage::scim_groups::removeMembers(tx, after.id, members.ids);
            continue;
        }
        if (const auto unknown = storage::scim_groups::findUnknown(tx, members.ids))
            return failure(ErrorCode::InvalidField,
                           u"User %1 not found."_s.arg(core::quoted(*unknown)));
        // Providers create a group with an empty member list and fill it later, so that first list
        // must not remove anyone.
        if (members.action == ScimAction::Replace && !isNew)
            removed += storage::scim_groups::removeOtherMembers(tx, after.id, members.ids);
        added += storage::scim_groups::addMembers(tx, after.id, members.ids);
    }
    QJsonObject metadata = changesBetween(recordOf(before), recordOf(after));
    if (metadata.isEmpty() && added == 0 && removed == 0)
        return std::vector<AuditEvent>();
    metadata.insert(u"name"_s, after.displayName);
    metadata.insert(u"members_added"_s, added);
    metadata.insert(u"members_removed"_s, removed);
    metadata.insert(u"cause"_s, u"SCIM"_s);
    std::vector<AuditEvent> events =
        m_groupRoles.apply(tx, std::nullopt, lastAdmin, GroupSource::Scim);
    events.insert(events.begin(),
                  {.action = isNew ? u"scim_group.create"_s : u"scim_group.update"_s,
                   .resource = groupResource(after.id),
                   .metadata = std::move(metadata)});
    return events;
}

ScimGroups::WithMembers ScimGroups::groupIn(Transaction &tx, const QUuid &id) const
{
    return {.group = storage::scim_groups::find(tx, id).value(),
            .members = storage::scim_groups::membersOf(tx, id)};
}

Result<ScimGroups::WithMembers> ScimGroups::create(const domain::CallContext &call,
                                                   const QJsonObject &resource) const
{
    auto wanted = withOperations(ScimGroup{}, domain::scimOperationsOf(resource));
    if (!wanted)
        return failure(wanted);
    wanted->group.id = QUuid::createUuid();
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<WithMembers>> {
        const LastAdmin lastAdmin(tx);
        if (const auto live = checkScimCaller(tx, call); !live)
            return failure(live);
        auto events = settle(tx, {}, *wanted, lastAdmin);
        if (!events)
            return failure(events);
        return Audited<WithMembers>(groupIn(tx, wanted->group.id), std::move(*events));
    });
}

Result<std::vector<AuditEvent>>
ScimGroups::changeIn(Transaction &tx, const domain::CallContext &call, const QUuid &id,
                     const std::vector<domain::ScimOperation> &operations) const
{
    const LastAdmin lastAdmin(tx);
    if (const auto live = checkScimCaller(tx, call); !live)
        return failure(live);
    const auto before = storage::scim_groups::find(tx, id);
    if (!before)
        return notFound(u"group");
    const auto change = withOperations(*before, operations);
    if (!change)
        return failure(change);
    return settle(tx, *before, *change, lastAdmin);
}

Result<void> ScimGroups::change(const domain::CallContext &call, const QUuid &id,
                                const std::vector<domain::ScimOperation> &operations) const
{
    const auto changed =
        m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
            auto events = changeIn(tx, call, id, operations);
            if (!events)
                return failure(events);
            return MaybeAudited<bool>{.value = true, .events = std::move(*events)};
        });
    return changed ? Result<void>() : Result<void>(failure(changed));
}

Result<ScimGroups::WithMembers>
ScimGroups::replace(const domain::CallContext &call, const QUuid &id,
                    const std::vector<domain::ScimOperation> &operations) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<WithMembers>> {
        auto events = changeIn(tx, call, id, operations);
        if (!events)
            return failure(events);
        return MaybeAudited<WithMembers>{.value = groupIn(tx, id), .events = std::move(*events)};
    });
}

Result<void> ScimGroups::remove(const domain::CallContext &call, const QUuid &id) const
{
    const auto removed = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        const LastAdmin lastAdmin(tx);
        if (const auto live = checkScimCaller(tx, call); !live)
            return failure(live);
        const auto group = storage::scim_groups::find(tx, id);
        if (!group)
            return notFound(u"group");
        const int members = storage::scim_groups::removeOtherMembers(tx, id, {});
        storage::scim_groups::remove(tx, id);
        std::vector<AuditEvent> events =
            m_groupRoles.apply(tx, std::nullopt, lastAdmin, GroupSource::Scim);
        events.insert(events.begin(), {.action = u"scim_group.delete"_s,
                                       .resource = groupResource(id),
                                       .metadata = {{u"name"_s, group->displayName},
                                                    {u"members_removed"_s, members},
                                                    {u"cause"_s, u"SCIM"_s}}});
        return Audited<bool>(true, std::move(events));
    });
    return removed ? Result<void>() : Result<void>(failure(removed));
}

Result<ScimGroups::WithMembers> ScimGroups::get(const QUuid &id) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<WithMembers> {
        if (!storage::scim_groups::find(tx, id))
            return notFound(u"group");
        return groupIn(tx, id);
    });
}

Result<storage::ScimList<ScimGroup>>
ScimGroups::list(const std::optional<domain::ScimFilter> &filter,
                 const storage::ScimSlice &slice) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<storage::ScimList<ScimGroup>> {
        auto found = storage::scim_groups::list(tx, filter, slice);
        if (!found)
            return failure(ErrorCode::InvalidQuery, u"Filter by id, displayName or externalId."_s,
                           u"filter"_s);
        return std::move(*found);
    });
}

} // namespace sb::services
