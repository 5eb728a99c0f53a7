#include "server/platform/common/prefix_lint.h"

#include "server/platform/common/selector_keys.h"
#include "shared/core/wording.h"

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

void lint(const QString &prefix, std::vector<api::LintFinding> &findings)
{
    // An empty prefix means all secrets of a cluster or mount.
    if (prefix.isEmpty() || prefix.endsWith(u'/'))
        return;
    findings.push_back(
        {.code = api::LintCode::PrefixWithoutSlash,
         .detail =
             u"The prefix %1 also matches longer names, such as %2. End it with a slash to match "
             "only what is below it."_s.arg(core::quoted(prefix),
                                            core::quoted(prefix + u"-old"_s))});
}

} // namespace

std::vector<api::LintFinding> lintPrefix(const api::Scope &scope)
{
    std::vector<api::LintFinding> findings;
    if (const auto prefix = scope.find(refPrefixKey); prefix != scope.end())
        lint(prefix->second, findings);
    return findings;
}

std::vector<api::LintFinding> lintPrefixes(const std::vector<api::EnvironmentTarget> &targets)
{
    std::vector<api::LintFinding> findings;
    for (const api::EnvironmentTarget &target : targets)
        lint(target.secretRefPrefix, findings);
    return findings;
}

} // namespace sb::domain
