// Rule sets for tests without a database.
#pragma once

#include "server/policies/policy_lint.h"

namespace sb::test {

/// Adds a claim for each target, as the database does.
inline domain::LintInput withClaims(domain::LintInput rules)
{
    for (const api::Environment &environment : rules.environments) {
        for (const api::EnvironmentTarget &target : environment.targets)
            rules.claims.push_back(
                {.projectId = environment.projectId,
                 .environment = environment.name,
                 .target = target,
                 .environmentType =
                     api::fromName<api::EnvironmentType>(environment.type.text()).value()});
    }
    return rules;
}

/// The first name is today's. A Vault has the default mount `kv`.
inline domain::RuleStore storeNamed(const QStringList &names,
                                    const QString &type = QStringLiteral("vault"))
{
    return {{.id = QUuid::createUuid(),
             .name = names.front(),
             .names = names,
             .defaultMount = type == u"vault" ? std::optional(QStringLiteral("kv")) : std::nullopt},
            type};
}

} // namespace sb::test
