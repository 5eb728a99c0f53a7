#include "server/policies/missing_targets.h"

#include "server/platform/common/first_few.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <map>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// Lists the uses whose bounds `isWanted` accepts. Empty if there are none.
QString usersText(const std::vector<EnvironmentUse> &uses,
                  const std::function<bool(const Bounds &)> &isWanted)
{
    constexpr qsizetype maxNamed = 5;
    QStringList users;
    for (const EnvironmentUse &use : uses) {
        if (isWanted(use.bounds))
            users.append(use.user);
    }
    users.removeDuplicates();
    users = domain::firstFew(users, maxNamed);
    return users.isEmpty() ? QString() : core::enumeration(users);
}

} // namespace

std::vector<api::LintFinding> findMissingTargets(const std::vector<api::Project> &projects,
                                                 const std::vector<api::Environment> &environments,
                                                 const std::vector<EnvironmentUse> &uses)
{
    std::map<QUuid, std::vector<const api::Environment *>> byProject;
    for (const api::Environment &environment : environments)
        byProject[environment.projectId].push_back(&environment);
    std::vector<api::LintFinding> findings;
    const auto report = [&](const QString &text, const QString &name, const QString &users) {
        if (!users.isEmpty())
            findings.push_back(
                {.code = api::LintCode::NoTargets, .detail = text.arg(core::quoted(name), users)});
    };
    for (const api::Project &project : projects) {
        if (!project.isActive())
            continue;
        if (byProject[project.id].empty())
            report(u"The project %1 has no environments, so it contains no secrets, but it's used "
                   u"by %2. Create an environment and add targets."_s,
                   project.name, usersText(uses, [&](const Bounds &used) {
                       return used.projectId == project.id;
                   }));
        for (const api::Environment *environment : byProject[project.id]) {
            if (!environment->targets.empty())
                continue;
            const Bounds own = boundsOfEnvironment(*environment);
            report(u"The environment %1 has no targets, so it contains no secrets, but it's used "
                   u"by %2. Add targets to it."_s,
                   project.name + u'/' + environment->name,
                   usersText(uses, [&](const Bounds &used) { return !used.isDisjointFrom(own); }));
        }
    }
    std::ranges::sort(findings, {}, &api::LintFinding::detail);
    return findings;
}

} // namespace sb::domain
