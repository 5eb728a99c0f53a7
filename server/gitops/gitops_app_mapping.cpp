#include "server/gitops/gitops_app_mapping.h"

#include "server/platform/common/name_rules.h"
#include "shared/api/name_prefix.h"
#include "shared/api/provider_types.h"

#include <algorithm>

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

constexpr qsizetype maxPrefixLength = 1024;

void checkApplication(const api::GitopsAppMapping &mapping, std::vector<core::ErrorDetail> &faults)
{
    const auto check = [&](const QString &pointer, const QString &name, qsizetype longest) {
        if (!isKubernetesName(name, longest))
            faults.push_back({pointer, u"must be a Kubernetes name of up to %1 characters, using "
                                       u"only a-z, 0-9, “-” and “.”"_s.arg(longest)});
    };
    // ArgoCD's own tools print NAMESPACE/NAME, so that form gets its own error message.
    if (mapping.applicationName.contains(u'/'))
        faults.push_back(
            {u"/application_name"_s,
             u"must not contain a slash. Specify the namespace separately (--namespace in sbctl)"_s});
    else
        check(u"/application_name"_s, mapping.applicationName, 253);
    if (!mapping.applicationNamespace.isEmpty())
        check(u"/application_namespace"_s, mapping.applicationNamespace, 63);
    if (!mapping.projectName.isEmpty())
        check(u"/project_name"_s, mapping.projectName, 253);
}

void checkText(const QString &pointer, const std::optional<QString> &rule, qsizetype longest,
               std::vector<core::ErrorDetail> &faults)
{
    if (!rule)
        return;
    if (rule->trimmed().isEmpty())
        faults.push_back({pointer, u"must not be empty"_s});
    else if (characterCount(*rule) > longest)
        faults.push_back({pointer, u"must be at most %1 characters"_s.arg(longest)});
    else if (containsControlCharacter(*rule))
        faults.push_back({pointer, u"must not contain control characters"_s});
}

/// Returns an error message if the mapping's prefix could never match because it has or lacks a
/// leading slash. Otherwise returns an empty string.
QString validateMappedSlash(const api::GitopsAppMapping &mapping)
{
    const api::NamePrefix prefix{.providerType = mapping.providerType.value_or(QString()),
                                 .text = mapping.secretRefPrefix.value_or(QString())};
    if (prefix.text.startsWith(u'/') && mapping.providerType &&
        api::factsOf(prefix.providerType).leadingSlash == api::LeadingSlash::Never)
        return u"must not begin with a slash"_s;
    return api::validateLeadingSlash(prefix);
}

} // namespace

bool isKubernetesName(const QString &name, qsizetype longest)
{
    static const QRegularExpression form(u"\\A[a-z0-9]([-a-z0-9.]*[a-z0-9])?\\z"_s);
    return name.size() <= longest && form.match(name).hasMatch();
}

bool mappingMatches(const api::GitopsAppMapping &mapping, const ScopeTarget &place)
{
    const Scope rules = api::rulesOf(mapping);
    return mapping.enabled && !rules.empty() &&
           std::all_of(rules.begin(), rules.end(), [&](const auto &rule) {
               return ruleMatches(place, rule.first, rule.second);
           });
}

core::Result<void> checkMapping(const api::GitopsAppMapping &mapping)
{
    core::Error error{.code = core::ErrorCode::InvalidValue};
    checkApplication(mapping, error.details);
    checkText(u"/secret_ref_prefix"_s, mapping.secretRefPrefix, maxPrefixLength, error.details);
    checkText(u"/cluster_name"_s, mapping.clusterName, 200, error.details);
    checkText(u"/environment"_s, mapping.environment, 200, error.details);
    if (mapping.providerType && !api::providerTypeNames().contains(*mapping.providerType))
        error.details.push_back(
            {u"/provider_type"_s, api::unknownProviderType(*mapping.providerType)});
    if (const QString slash = validateMappedSlash(mapping); !slash.isEmpty())
        error.details.push_back({u"/secret_ref_prefix"_s, slash});
    if (api::rulesOf(mapping).empty())
        error.details.push_back(
            {QString(),
             u"The mapping needs at least one of provider_type, secret_ref_prefix, cluster_name, "
             "project_id and environment."_s});
    if (!error.details.empty())
        return core::failure(std::move(error));
    return {};
}

} // namespace sb::domain
