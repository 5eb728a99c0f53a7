#include "server/policies/workflow_admin.h"

#include "server/identity/roles/role_repository.h"
#include "server/platform/channels/gone_channel_repository.h"
#include "server/platform/common/not_found.h"
#include "server/platform/transactions/change_record.h"
#include "server/policies/policy_rule_repository.h"
#include "server/policies/workflow_repository.h"
#include "server/policies/workflow_rules.h"
#include "shared/core/wording.h"

#include <QJsonArray>

namespace sb::services {

using namespace Qt::StringLiterals;
using api::Workflow;
using api::WrittenWorkflow;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::PoliciesCounted;
using storage::Transaction;

namespace {

QString workflowResource(const QUuid &id)
{
    return u"workflow:"_s + id.toString(QUuid::WithoutBraces);
}

/// Returns the workflow's audit record. Channels are redacted, because anyone who reads the audit
/// trail could post to their full URLs.
QJsonObject recordOf(const Workflow &workflow)
{
    QJsonObject record = changeableRecordOf(workflow);
    record.insert(u"name"_s, workflow.name);
    record.insert(u"description"_s, workflow.description);
    record.insert(u"notification_channels"_s,
                  QJsonArray::fromStringList(domain::redactedTexts(workflow.notificationChannels)));
    return record;
}

Workflow edited(const Workflow &current, const WorkflowEdit &edit)
{
    Workflow workflow = edit.workflow;
    workflow.id = current.id;
    workflow.name = current.name;
    api::forEachField<Workflow>([&](const auto &field) {
        if (edit.absent.contains(field.name) && field.name != "description"_L1 &&
            field.name != "approver_role_id"_L1)
            workflow.*field.member = current.*field.member;
    });
    // Clients send back the value that they read, which may just be the default. So only store it
    // if it differs from the effective value.
    workflow.revealTtlSeconds = current.revealTtlSeconds;
    const auto wanted = edit.workflow.revealTtlSeconds;
    if (wanted && *wanted != api::revealTtlOf(workflow))
        workflow.revealTtlSeconds = wanted;
    workflow.isSystem = current.isSystem;
    workflow.revision = current.revision;
    workflow.createdAt = current.createdAt;
    workflow.updatedAt = current.updatedAt;
    if (workflow.approverRoleId == current.approverRoleId)
        workflow.approverRoleName = current.approverRoleName;
    if (workflow.emergencyRoleId == current.emergencyRoleId)
        workflow.emergencyRoleName = current.emergencyRoleName;
    return workflow;
}

QStringList validateMails(const Workflow &workflow, const domain::ChannelCapabilities &means)
{
    QStringList faults;
    if (workflow.remindAfterSeconds >=
        std::min(workflow.requestTtlSeconds, workflow.wrapTtlCreatedSeconds))
        faults.append(
            u"Requests may expire before the reminder is sent. Set an earlier reminder."_s);
    if (workflow.remindAfterSeconds > 0 && !means.hasMailServer)
        faults.append(
            u"Approvers won't receive reminders because SB_SMTP_URL is not set on the server."_s);
    if (workflow.emergencyRoleId && !means.hasMailServer)
        faults.append(u"Approvers won't receive emails about emergency approvals because "
                      u"SB_SMTP_URL is not set on the server."_s);
    return faults;
}

core::Failure stillUsed(const QString &what, const QStringList &policies)
{
    constexpr qsizetype named = 5;
    QStringList names;
    for (const QString &policy : policies.first(std::min(named, policies.size())))
        names.append(core::quoted(policy));
    QString message = what + names.join(u", "_s);
    if (policies.size() > named)
        message += u" and %1 more"_s.arg(policies.size() - named);
    return failure(ErrorCode::Conflict, message + u'.');
}

} // namespace

AuditEvent workflowUpdateEvent(const Workflow &before, const Workflow &after)
{
    AuditEvent event = changeEvent(u"workflow.update"_s, workflowResource(after.id),
                                   recordOf(before), recordOf(after));
    // Flag the change explicitly, because two URLs on the same host look the same after redaction.
    if (before.notificationChannels != after.notificationChannels)
        event.metadata.insert(u"notification_channels_changed"_s, true);
    return event;
}

Result<void> WorkflowAdmin::nameGroups(Transaction &tx, Workflow &workflow) const
{
    for (std::size_t at = 0; at < workflow.furtherGroups.size(); ++at) {
        api::ApproverGroup &group = workflow.furtherGroups[at];
        if (!storage::roles::lockForUse(tx, group.roleId))
            return failure(ErrorCode::InvalidValue, u"There is no role with this ID."_s,
                           u"/further_groups/%1/role_id"_s.arg(at));
        group.roleName = storage::roles::find(tx, group.roleId).value().name;
    }
    return {};
}

Result<void> WorkflowAdmin::checkReferences(Transaction &tx, const Workflow &workflow) const
{
    if (workflow.approverRoleId && !storage::roles::lockForUse(tx, *workflow.approverRoleId))
        return failure(ErrorCode::InvalidValue, u"There is no role with this ID."_s,
                       u"/approver_role_id"_s);
    if (workflow.emergencyRoleId && !storage::roles::lockForUse(tx, *workflow.emergencyRoleId))
        return failure(ErrorCode::InvalidValue, u"There is no role with this ID."_s,
                       u"/emergency_role_id"_s);
    if (!workflow.isDefault)
        return {};
    const auto other = storage::workflows::holdDefault(tx);
    if (other && *other != workflow.id)
        return failure(ErrorCode::Conflict,
                       u"Another workflow is already the default. Change that one first."_s,
                       u"/is_default"_s);
    return {};
}

/// Returns the saved workflow with its warnings. Also re-enables its channels, including those
/// whose receiver was gone.
WrittenWorkflow WorkflowAdmin::written(Transaction &tx, const QUuid &id) const
{
    WrittenWorkflow written = m_findings.ofWorkflow(tx, storage::workflows::find(tx, id).value());
    for (const QString &fault : domain::validateChannels(written.notificationChannels, m_means))
        written.warnings.push_back({.code = api::LintCode::ChannelNotServed, .detail = fault});
    for (const QString &fault : validateMails(written, m_means))
        written.warnings.push_back({.code = api::LintCode::ChannelNotServed, .detail = fault});
    for (const QString &channel : storage::goneChannels::resume(tx, written.notificationChannels))
        written.warnings.push_back(
            {.code = api::LintCode::ChannelResumed, .detail = domain::resumedText(channel)});
    return written;
}

Result<WrittenWorkflow> WorkflowAdmin::create(const domain::CallContext &call,
                                              const Workflow &draft) const
{
    auto workflow = domain::checkWorkflow(draft);
    if (!workflow)
        return failure(workflow);
    workflow->id = QUuid::createUuid();
    return m_unitOfWork.writePolicy(call, [&](Transaction &tx) -> Result<Audited<WrittenWorkflow>> {
        if (const auto named = nameGroups(tx, *workflow); !named)
            return failure(named);
        if (const auto sound = checkReferences(tx, *workflow); !sound)
            return failure(sound);
        if (!storage::workflows::insert(tx, *workflow))
            return failure(
                ErrorCode::Conflict,
                u"A workflow named %1 already exists."_s.arg(core::quoted(workflow->name)),
                u"/name"_s);
        return Audited<WrittenWorkflow>(written(tx, workflow->id),
                                        changeEvent(u"workflow.create"_s,
                                                    workflowResource(workflow->id), {},
                                                    recordOf(*workflow)));
    });
}

QStringList WorkflowAdmin::usualChannels() const
{
    return m_means.hasMailServer ? QStringList{u"email:requester"_s, u"email:approvers"_s}
                                 : QStringList();
}

void WorkflowAdmin::notifyByDefault(const domain::CallContext &system) const
{
    if (!m_means.hasMailServer)
        return;
    m_unitOfWork
        .write(system,
               [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
                   storage::policies::lockEdits(tx);
                   const auto before = storage::workflows::lockAwaitingMailServer(tx);
                   if (!before)
                       return MaybeAudited<bool>{};
                   Workflow after = *before;
                   after.notificationChannels = usualChannels();
                   storage::workflows::update(tx, after);
                   std::vector events{workflowUpdateEvent(*before, after)};
                   events.append_range(updateProtectedFolders(tx, {.before = *before}).events);
                   return MaybeAudited<bool>{.events = std::move(events)};
               })
        .value();
}

Result<domain::KeyPage<Workflow>> WorkflowAdmin::list(const domain::KeyPageRequest &page) const
{
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<domain::KeyPage<Workflow>> {
        return storage::workflows::page(tx, page);
    });
}

Result<Workflow> WorkflowAdmin::get(const QUuid &id) const
{
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<Workflow> {
        auto workflow = storage::workflows::find(tx, id);
        if (!workflow)
            return notFound(u"workflow");
        return std::move(*workflow);
    });
}

Result<WrittenWorkflow> WorkflowAdmin::update(const domain::CallContext &call, const QUuid &id,
                                              const WorkflowEdit &edit,
                                              const domain::RevisionMatch &match) const
{
    return m_unitOfWork.writePolicy(
        call, [&](Transaction &tx) -> Result<MaybeAudited<WrittenWorkflow>> {
            const auto current = storage::workflows::findForUpdate(tx, id);
            if (!current)
                return notFound(u"workflow");
            if (const auto fresh = domain::checkRevision(match, current->revision); !fresh)
                return failure(fresh);
            auto workflow = domain::checkWorkflow(edited(*current, edit), current->name);
            if (!workflow)
                return failure(workflow);
            if (const auto named = nameGroups(tx, *workflow); !named)
                return failure(named);
            if (*workflow == *current)
                return MaybeAudited<WrittenWorkflow>{.value = written(tx, id),
                                                     .whyNone = AuditExemption::Outbox};
            if (const auto sound = checkReferences(tx, *workflow); !sound)
                return failure(sound);
            if (current->enabled && !workflow->enabled) {
                const auto users =
                    storage::policies::namesUsing(tx, id, PoliciesCounted::EnabledOnly);
                if (!users.isEmpty())
                    return stillUsed(u"This workflow is used by these enabled policies: "_s, users);
            }
            storage::workflows::update(tx, *workflow);
            const FollowedChange followed = edit.folders == ProtectedFolders::Follow
                                                ? updateProtectedFolders(tx, {.before = *current})
                                                : FollowedChange();
            MaybeAudited<WrittenWorkflow> saved{
                .value = written(tx, id), .events = {workflowUpdateEvent(*current, *workflow)}};
            saved.value.notes += followed.notes;
            saved.events.append_range(followed.events);
            return saved;
        });
}

Result<api::EffectResponse> WorkflowAdmin::remove(const domain::CallContext &call, const QUuid &id,
                                                  const domain::RevisionMatch &match) const
{
    using Removed = Audited<api::EffectResponse>;
    return m_unitOfWork.writePolicy(call, [&](Transaction &tx) -> Result<Removed> {
        const auto current = storage::workflows::findForUpdate(tx, id);
        if (!current)
            return notFound(u"workflow");
        if (const auto fresh = domain::checkRevision(match, current->revision); !fresh)
            return failure(fresh);
        if (current->isSystem)
            return failure(ErrorCode::Conflict,
                           u"A system workflow cannot be deleted. Edit it instead."_s);
        const auto users = storage::policies::namesUsing(tx, id, PoliciesCounted::All);
        if (!users.isEmpty())
            return stillUsed(u"This workflow is used by these policies: "_s, users);
        storage::workflows::remove(tx, id);
        return Removed(
            {}, changeEvent(u"workflow.delete"_s, workflowResource(id), recordOf(*current), {}));
    });
}

} // namespace sb::services
