#include "server/projects/project_admin.h"

#include "server/platform/common/name_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/transactions/change_record.h"
#include "server/projects/project_repository.h"
#include "server/projects/project_rules.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using api::Project;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

QString projectResource(const QUuid &id)
{
    return u"project:"_s + id.toString(QUuid::WithoutBraces);
}

QJsonObject recordOf(const Project &project)
{
    return {{u"name"_s, project.name},
            {u"owner_team_id"_s, project.ownerTeamId},
            {u"status"_s, project.status.text()}};
}

core::Failure noSuchProject()
{
    return notVisible(u"project");
}

} // namespace

Result<Project> ProjectAdmin::create(const domain::CallContext &call, const Project &draft) const
{
    // A grant for one project does not cover a new project.
    if (!call.actor.holdsGlobally(model::permissions::projectEdit))
        return domain::lacksGlobally(model::permissions::projectEdit);
    const auto name = domain::checkName(draft.name, u"/name"_s);
    if (!name)
        return failure(name);
    Project project{.id = QUuid::createUuid(), .name = *name, .status = draft.status};
    if (!draft.ownerTeamId.isEmpty()) {
        const auto owner = domain::checkName(draft.ownerTeamId, u"/owner_team_id"_s);
        if (!owner)
            return failure(owner);
        project.ownerTeamId = *owner;
    }
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<Project>> {
        if (!storage::projects::insert(tx, project))
            return failure(ErrorCode::Conflict,
                           u"A project named %1 already exists."_s.arg(core::quoted(project.name)),
                           u"/name"_s);
        return Audited<Project>(
            storage::projects::find(tx, project.id).value(),
            changeEvent(u"project.create"_s, projectResource(project.id), {}, recordOf(project)));
    });
}

Result<domain::Page<Project>> ProjectAdmin::list(const domain::CallContext &call,
                                                 const domain::PageRequest &page) const
{
    const auto scopes = domain::scopesOf(call.actor);
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<domain::Page<Project>> {
        return storage::projects::page(tx, scopes, page);
    });
}

Result<Project> ProjectAdmin::get(const domain::CallContext &call, const QUuid &id) const
{
    if (!domain::maySeeProject(domain::scopesOf(call.actor), id))
        return noSuchProject();
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<Project> {
        auto project = storage::projects::find(tx, id);
        if (!project)
            return noSuchProject();
        return std::move(*project);
    });
}

Result<api::EffectResponse> ProjectAdmin::setStatus(const domain::CallContext &call,
                                                    const QUuid &id,
                                                    api::ProjectStatus status) const
{
    if (!domain::maySeeProject(domain::scopesOf(call.actor), id))
        return noSuchProject();
    using Changed = MaybeAudited<api::EffectResponse>;
    // This counts as a rule change, because requesters can name a restored project to get its
    // policies.
    return m_unitOfWork.writeRules(call, [&](Transaction &tx) -> Result<Changed> {
        const auto current = storage::projects::findForUpdate(tx, id);
        if (!current)
            return noSuchProject();
        if (const auto may = domain::checkMayEditProject(call.actor, id); !may)
            return failure(may);
        if (current->status == status)
            return Changed();
        storage::projects::setStatus(tx, id, status);
        Project after = *current;
        after.status = status;
        return Changed{.events = {changeEvent(u"project.update"_s, projectResource(id),
                                              recordOf(*current), recordOf(after))}};
    });
}

} // namespace sb::services
