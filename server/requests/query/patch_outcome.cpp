#include "server/requests/query/patch_outcome.h"

#include "shared/core/wording.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxKeysNamed = 5;

/// Returns `vault, store “eu”, mount “kv”`.
QString storeText(const AccessRequest &request)
{
    QString text = request.targetProviderType;
    if (request.clusterName)
        text += u", store "_s + core::quoted(*request.clusterName);
    if (request.kvMount)
        text += u", mount "_s + core::quoted(*request.kvMount);
    return text;
}

QString keysText(const QStringList &keys)
{
    QStringList names;
    for (const QString &key : keys.first(std::min(keys.size(), maxKeysNamed)))
        names.append(core::quoted(key));
    QString text = names.join(u", "_s);
    if (keys.size() > maxKeysNamed)
        text += u" and %1 more"_s.arg(keys.size() - maxKeysNamed);
    return text;
}

} // namespace

QString whatToCheck(const AccessRequest &request)
{
    if (request.outcome != unknownOutcome)
        return {};
    QString text = u"An agent may have written the new values. Look at the secret "_s +
                   core::quoted(request.effectiveRef) + u" ("_s + storeText(request) +
                   u"): have these keys changed? "_s + keysText(request.targetKeys) + u'.';
    if (!request.versionBefore.isEmpty())
        text += u" The version before the change was "_s + request.versionBefore + u'.';
    return text + u" Request the change again if it is missing."_s;
}

} // namespace sb::domain
