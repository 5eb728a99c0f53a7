#include "server/requests/decide/similar_requests.h"

#include "server/platform/common/sentence_text.h"
#include "server/requests/query/summary_rules.h"
#include "shared/api/access_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// Returns a noun and a suffix, so that the noun can be pluralized.
std::pair<QString, QString> kindOf(const api::AccessRequest &request)
{
    if (request.deletesOrRestores())
        return {nounOfPatch(request), {}};
    if (request.undoesId)
        return {u"undo"_s, {}};
    if (api::isWholeValue(request.targetProviderConfig))
        return {u"replacement"_s, u" of a whole secret"_s};
    if (request.isPatch())
        return {request.removedKeys.isEmpty() ? u"change"_s : u"removal"_s, {}};
    if (api::createsDatabaseUser(request))
        return {u"database user"_s, {}};
    const bool readsAllKeys =
        request.targetKeys.isEmpty() && !api::factsOf(request.targetProviderType).hasValueKey;
    const QString keys = readsAllKeys ? u" of all keys"_s : QString();
    return {u"read"_s, request.accessSeconds ? keys + u" with timed access"_s : keys};
}

} // namespace

QString whyNotSimilar(const api::AccessRequest &first, const api::AccessRequest &request)
{
    if (first.setId || request.setId) {
        return first.setId == request.setId ? QString()
                                            : u"A request in a set can only be combined with the "
                                              u"rest of that set. In sbctl, add "
                                              u"--set to handle each set in turn."_s;
    }
    if (request.isSigned())
        return u"Requests for locked secrets must be reviewed individually."_s;
    if (request.deletesSecret)
        return u"Delete requests must be reviewed individually."_s;
    if (request.isProduction())
        return u"Production requests must be reviewed individually."_s;
    if (request.projectId.value_or(QUuid()).isNull() ||
        request.environment.value_or(QString()).isEmpty())
        return u"Requests without an environment must be reviewed individually."_s;
    if (!request.environmentType)
        return u"Requests created before server version 0.3.0 must be reviewed individually "
               u"because they may be for production."_s;
    if (request.requesterId != first.requesterId)
        return u"Only requests from the same requester can be reviewed together."_s;
    if (request.projectId != first.projectId || request.environment != first.environment)
        return u"Only requests for the same environment can be reviewed together."_s;
    return {};
}

QString similarityKeyOf(const api::AccessRequest &request)
{
    if (request.setId || !whyNotSimilar(request, request).isEmpty())
        return {};
    return u"%1/%2/%3"_s.arg(request.requesterId.toString(QUuid::WithoutBraces),
                             request.projectId.value_or(QUuid()).toString(QUuid::WithoutBraces),
                             request.environment.value_or(QString()));
}

QStringList countKinds(const std::vector<api::AccessRequest> &requests)
{
    QStringList sums;
    for (const api::AccessRequest &request : requests) {
        const auto kind = kindOf(request);
        sums.append(countText(std::ranges::count(requests, kind, kindOf), kind.first) +
                    kind.second);
    }
    sums.removeDuplicates();
    return sums;
}

} // namespace sb::domain
