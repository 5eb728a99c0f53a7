#include "server/platform/common/prefix_lint.h"

#include "shared/api/name_prefix.h"
#include "shared/core/wording.h"

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

void lint(const api::NamePrefix &prefix, std::vector<api::LintFinding> &findings)
{
    if (const QString dead = api::validateNamePrefix(prefix); !dead.isEmpty()) {
        findings.push_back({.code = api::LintCode::NeverMatches,
                            .detail = u"The prefix does not match any secrets. "_s + dead});
    } else if (api::lacksSlash(prefix)) {
        const QString advice = u"The prefix %1 also matches longer names, such as %2. Add a "
                               u"trailing slash to match only the folder's contents. %3"_s.arg(
                                   core::quoted(prefix.text), core::quoted(prefix.text + u"-old"_s),
                                   api::slashCaveat(prefix));
        findings.push_back({.code = api::LintCode::PrefixWithoutSlash, .detail = advice.trimmed()});
    }
}

} // namespace

std::vector<api::LintFinding> lintPrefix(const api::Scope &scope)
{
    std::vector<api::LintFinding> findings;
    lint(api::namePrefixOf(scope), findings);
    return findings;
}

std::vector<api::LintFinding> lintPrefixes(const std::vector<api::EnvironmentTarget> &targets)
{
    std::vector<api::LintFinding> findings;
    for (const api::EnvironmentTarget &target : targets)
        lint({.providerType = target.providerType, .text = target.secretRefPrefix}, findings);
    return findings;
}

} // namespace sb::domain
