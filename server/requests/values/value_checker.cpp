#include "server/requests/values/value_checker.h"

#include "server/platform/transactions/fingerprint_key.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "server/requests/values/value_check_rules.h"
#include "shared/checks/pem_blocks.h"
#include "shared/core/clock.h"

namespace sb::services {

using namespace Qt::StringLiterals;

void ValueChecker::addResult(domain::SecretWrap &wrap, const core::SecretBytes &value,
                             const std::optional<checks::CheckResult> &known) const
{
    if (m_key)
        wrap.checkResult = m_key->sealCheckResult(
            wrap.id, checks::toBytes(known ? *known : checks::inspect(value)));
}

std::optional<checks::CheckResult> ValueChecker::resultOf(const domain::SecretWrap &wrap) const
{
    if (!m_key || wrap.checkResult.isEmpty())
        return std::nullopt;
    const auto bytes = m_key->openCheckResult(wrap.id, wrap.checkResult);
    if (!bytes) {
        qWarning("cannot decrypt the check result of value %s",
                 qPrintable(wrap.id.toString(QUuid::WithoutBraces)));
        return std::nullopt;
    }
    return checks::resultFrom(*bytes);
}

core::Result<void> ValueChecker::refuseProblems(std::span<const SentValue> values) const
{
    if (!m_key)
        return {};
    const core::Timestamp now = core::SystemClock().now();
    core::Error error{.code = core::ErrorCode::PreconditionFailed,
                      .message = u"Nothing was saved because a value looks like a mistake."_s};
    std::vector<const core::SecretBytes *> all;
    for (const SentValue &sent : values) {
        all.push_back(&sent.value);
        for (const api::ValueFinding &finding : checks::checkValue({}, sent.value, now)) {
            if (finding.isProblem())
                error.details.push_back({.pointer = sent.pointer, .detail = finding.text});
        }
    }
    const auto key = checks::findMismatchedKey(all);
    for (std::size_t at = 0; at < values.size(); ++at) {
        if (at == key || values[at].isMismatchedInSet)
            error.details.push_back(
                {.pointer = values[at].pointer, .detail = checks::mismatchedKeyFinding({}).text});
    }
    return error.details.empty() ? core::Result<void>() : core::failure(std::move(error));
}

QHash<QUuid, api::ValueChecks>
ValueChecker::resultsFor(storage::Transaction &tx, const domain::Caller &caller,
                         std::span<const domain::AccessRequest *const> requests,
                         core::Timestamp now) const
{
    QHash<QUuid, const domain::AccessRequest *> allowed;
    for (const domain::AccessRequest *request : requests) {
        if (domain::maySeeValueChecks(caller, *request, now))
            allowed.insert(request->id, request);
    }
    if (!m_key || allowed.isEmpty())
        return {};
    QHash<QUuid, QHash<QString, checks::CheckResult>> results;
    for (const domain::SecretWrap &wrap : storage::wraps::listCheckResults(tx, allowed.keys())) {
        if (const auto result = resultOf(wrap))
            results[wrap.requestId].insert(wrap.keyName, *result);
    }
    QHash<QUuid, api::ValueChecks> shown;
    for (const auto &[id, byKey] : results.asKeyValueRange())
        shown.insert(id, domain::valueChecksOf(*allowed.value(id), byKey, now));
    return shown;
}

} // namespace sb::services
