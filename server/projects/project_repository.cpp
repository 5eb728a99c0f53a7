#include "server/projects/project_repository.h"

#include "server/platform/database/conditions.h"
#include "server/platform/database/id_array.h"
#include "server/platform/database/object_rows.h"
#include "server/platform/database/scope_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;
using api::Project;

namespace {

const QString selectProject = u"SELECT "_s + columnsOf<Project>() + u" FROM projects "_s;

} // namespace

std::optional<Project> projects::find(Transaction &tx, const QUuid &id)
{
    static const QString findProject = selectProject + u"WHERE id = ?"_s;

    return objectFrom<Project>(tx.queryRow(findProject, {id}));
}

std::optional<Project> projects::findForUpdate(Transaction &tx, const QUuid &id)
{
    static const QString lockProject = selectProject + u"WHERE id = ? FOR NO KEY UPDATE"_s;

    return objectFrom<Project>(tx.queryRow(lockProject, {id}));
}

bool projects::holdForUse(Transaction &tx, const QUuid &id)
{
    static const QString shareProject = u"SELECT FROM projects WHERE id = ? FOR KEY SHARE"_s;

    return tx.queryRow(shareProject, {id}).has_value();
}

std::vector<Project> projects::listAll(Transaction &tx)
{
    static const QString listProjects = selectProject + u"ORDER BY created_at, id"_s;

    return objectsFrom<Project>(tx.query(listProjects));
}

std::vector<Project> projects::listByIds(Transaction &tx, const std::vector<QUuid> &ids)
{
    static const QString listProjects =
        selectProject + u"WHERE id = ANY (?::uuid[]) ORDER BY created_at, id"_s;

    return objectsFrom<Project>(tx.query(listProjects, {arrayOf(ids)}));
}

std::map<QUuid, QString> projects::namesOf(Transaction &tx, const std::vector<QUuid> &ids)
{
    static const QString findNames = u"SELECT id, name FROM projects WHERE id = ANY (?::uuid[])"_s;

    if (ids.empty())
        return {};
    std::map<QUuid, QString> names;
    for (const auto rows = tx.query(findNames, {arrayOf(ids)}); const Row &row : rows)
        names.emplace(row.uuid("id"_L1), row.text("name"_L1));
    return names;
}

domain::Page<Project> projects::page(Transaction &tx, const std::vector<domain::Scope> &scopes,
                                     const domain::PageRequest &page)
{
    // SQL version of domain::maySeeProject.
    static const QString isVisible = uR"(
        EXISTS (SELECT FROM jsonb_array_elements(?::jsonb) AS held (scope)
                WHERE coalesce(held.scope ->> 'project_id', projects.id::text) = projects.id::text))"_s;
    static const QString pageOfProjects =
        selectProject + u"WHERE %1 ORDER BY created_at, id LIMIT ?"_s;

    Conditions wanted;
    wanted.add(isVisible, {scopesText(scopes)});
    if (page.after)
        wanted.add(u"(created_at, id) > (sb_ts(?), ?::uuid)"_s, {page.after->time, page.after->id});
    // Read one more row than requested, to detect a next page.
    wanted.values.emplace_back(page.limit + 1);
    return pageOf<Project>(tx.query(pageOfProjects.arg(wanted.sql), wanted.values), page.limit,
                           &Project::createdAt);
}

bool projects::insert(Transaction &tx, const Project &project)
{
    static const QString insertProject =
        insertInto<Project>(u"projects"_s) + u" ON CONFLICT DO NOTHING"_s;

    return tx.execute(insertProject, newRowOf(project)) == 1;
}

void projects::setStatus(Transaction &tx, const QUuid &id, api::ProjectStatus status)
{
    static const QString setProjectStatus = u"UPDATE projects SET status = ? WHERE id = ?"_s;

    tx.execute(setProjectStatus, {api::toName(status), id});
}

} // namespace sb::storage
