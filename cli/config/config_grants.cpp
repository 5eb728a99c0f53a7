#include "cli/config/config_grants.h"

#include "cli/config/config_step.h"

#include <set>
#include <tuple>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns the name of the member that identifies the grant's holder: `user` or `group`.
QString holderMember(const QJsonObject &grant)
{
    return grant.contains("group"_L1) ? u"group"_s : u"user"_s;
}

} // namespace

QString grantName(const QJsonObject &grant)
{
    const QJsonObject scope = grant.value("scope"_L1).toObject();
    QString name =
        joined(grant.value("role"_L1).toString(), grant.value(holderMember(grant)).toString());
    return scope.isEmpty() ? name : joined(name, compact(scope));
}

std::vector<QJsonObject> grantsIn(const QJsonObject &element)
{
    std::vector<QJsonObject> grants;
    const QString member = element.contains("groups"_L1) ? u"group"_s : u"user"_s;
    for (const QJsonValue &holder : element.value(member + u's').toArray()) {
        grants.push_back({{u"role"_s, element.value("role"_L1)},
                          {member, holder},
                          {u"scope"_s, element.value("scope"_L1)}});
        if (const QString until = element.value("until"_L1).toString(); !until.isEmpty())
            grants.back().insert(u"until"_s, until);
    }
    return grants;
}

std::map<QString, QJsonObject> grantsByName(const QJsonArray &section)
{
    std::map<QString, QJsonObject> all;
    for (const QJsonValue &element : section) {
        for (const QJsonObject &grant : grantsIn(element.toObject()))
            all.emplace(grantName(grant), grant);
    }
    return all;
}

QJsonArray grantSection(const std::map<QString, QJsonObject> &grants)
{
    // Keyed by role, scope and expiration. An empty scope sorts first.
    std::map<std::tuple<QString, QString, QString>, std::pair<QJsonValue, std::set<QString>>>
        holders;
    QString member = u"user"_s;
    for (const auto &[name, grant] : grants) {
        const QJsonObject scope = grant.value("scope"_L1).toObject();
        member = holderMember(grant);
        auto &element = holders[{grant.value("role"_L1).toString(),
                                 scope.isEmpty() ? QString() : compact(scope),
                                 grant.value("until"_L1).toString()}];
        element.first = scope;
        element.second.insert(grant.value(member).toString());
    }
    QJsonArray section;
    for (const auto &[key, element] : holders) {
        QJsonArray list;
        for (const QString &holder : element.second)
            list.append(holder);
        QJsonObject entry{
            {u"role"_s, std::get<0>(key)}, {member + u's', list}, {u"scope"_s, element.first}};
        if (member == "user"_L1)
            entry.insert(u"until"_s, std::get<2>(key));
        section.append(entry);
    }
    return section;
}

} // namespace sb::cli
