#include "cli/core/object_names.h"

#include "cli/core/own_permissions.h"
#include "shared/contract/routes.h"

#include <algorithm>

#include <QJsonArray>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

struct ObjectNames::Kind
{
    QString name = {};
    /// Other members that refer to this kind of object, in addition to `NAME_id` and `…_NAME_id`.
    QStringList members = {};
    const char *all = nullptr;
    const char *one = nullptr;
    QString nameMember = u"name"_s;
};

const std::vector<ObjectNames::Kind> &ObjectNames::kinds()
{
    static const std::vector<Kind> table{
        {u"user"_s,
         {u"requester_id"_s, u"approver_id"_s, u"granted_by"_s},
         routes::users,
         routes::user,
         u"email"_s},
        {u"role"_s, {}, routes::roles, routes::role},
        {u"workflow"_s, {}, routes::workflows, routes::workflow},
        {u"policy"_s, {}, routes::policies, routes::policy},
        {u"project"_s, {}, routes::projects, routes::project},
        {u"environment"_s, {}, routes::environments, routes::environment},
        {u"agent"_s, {u"claimed_by"_s}, routes::agents, routes::agent},
        {u"argocd_endpoint"_s, {}, routes::argocdEndpoints, routes::argocdEndpoint}};
    return table;
}

QString ObjectNames::nameIn(const Kind &kind, const QJsonValue &object)
{
    const QString name = object[kind.nameMember].toString();
    // Environment names are only unique within a project, so prefix them with the project's name.
    const QString project = object[u"project_id"].toString();
    return project.isEmpty() ? name : nameOf(u"project"_s, project) + u'/' + name;
}

void ObjectNames::fetch(const Kind &kind, Known &known)
{
    known.isFetched = true;
    const auto me = [&] {
        if (m_me.isUndefined()) {
            const auto response = m_session.tryGet(contract::pathOf(routes::me));
            m_me = response ? response->value : QJsonValue();
        }
        return m_me;
    };
    // Without permission to list, we only know the name of the user's own account. Everything else
    // is shown as an ID.
    if (!mayList(kind.all, me)) {
        if (kind.all == routes::users)
            known.names[m_me[u"id"].toString()] = nameIn(kind, m_me);
        return;
    }
    const auto page = m_session.tryGet(contract::pathOf(kind.all), {{u"limit"_s, u"1000"_s}});
    if (!page)
        return;
    for (const QJsonValue &object : page->value.toArray())
        known.names.insert_or_assign(object[u"id"].toString(), nameIn(kind, object));
    known.isComplete = page->nextCursor.isEmpty();
}

QString ObjectNames::nameOf(const QString &reference, const QString &id)
{
    const auto kind = std::find_if(kinds().begin(), kinds().end(), [&](const Kind &each) {
        return reference == each.name || reference == each.name + u"_id"_s ||
               reference.endsWith(u"_%1_id"_s.arg(each.name)) || each.members.contains(reference);
    });
    if (kind == kinds().end())
        return {};
    Known &known = m_known[kind->name];
    if (!known.isFetched)
        fetch(*kind, known);
    const auto found = known.names.find(id);
    if (found != known.names.end() || known.isComplete)
        return found == known.names.end() ? QString() : found->second;
    const auto object = m_session.tryGet(contract::pathOf(kind->one, {id}));
    return known.names[id] = object ? nameIn(*kind, object->value) : QString();
}

} // namespace sb::cli
