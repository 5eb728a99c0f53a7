#include "shared/api/alike_requests.h"

#include "shared/api/access_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/model/request_warning.h"

#include <algorithm>

#include <QSet>

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

/// Returns the request's kind as a noun and a suffix, so that the noun can be pluralized.
std::pair<QString, QString> kindInTotal(const AccessRequest &request)
{
    if (request.deletesOrRestores())
        return {request.deletesSecret ? u"delete"_s : u"restore"_s, {}};
    if (request.undoesId)
        return {u"undo"_s, {}};
    if (isWholeValue(request.targetProviderConfig))
        return {u"replacement"_s, u" of a whole secret"_s};
    if (request.isPatch())
        return {request.removedKeys.isEmpty() ? u"change"_s : u"removal"_s, {}};
    if (createsDatabaseUser(request))
        return {u"database user"_s, {}};
    const bool readsAllKeys =
        request.targetKeys.isEmpty() && !factsOf(request.targetProviderType).hasValueKey;
    const QString keys = readsAllKeys ? u" of all keys"_s : QString();
    return {u"read"_s, request.accessSeconds ? keys + u" with timed access"_s : keys};
}

bool hasSeriousWarning(const AccessRequest &request)
{
    return !std::ranges::all_of(request.warnings, model::isQueueWarning);
}

} // namespace

QString whyNotTogether(const AccessRequest &first, const AccessRequest &request)
{
    if (!request.isPending() || !request.mayDecide)
        return u"This request is not waiting for your vote."_s;
    if (first.setId || request.setId) {
        return first.setId == request.setId
                   ? QString()
                   : u"Requests in a set can only be reviewed with the rest of that set."_s;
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

QString whyNotProposed(const AccessRequest &first, const AccessRequest &request)
{
    QString reason = whyNotTogether(first, request);
    if (!reason.isEmpty() || request.setId)
        return reason;
    if (request.colleagueComment)
        return u"Requests with a colleague's comment must be reviewed individually."_s;
    if (request.hasValueProblem())
        return u"Requests with a value problem must be reviewed individually."_s;
    return {};
}

std::vector<AccessRequest> alikeRequests(const AccessRequest &chosen,
                                         const std::vector<AccessRequest> &others)
{
    if (!whyNotProposed(chosen, chosen).isEmpty())
        return {};
    const auto isOlder = [](const AccessRequest *left, const AccessRequest *right) {
        return left->createdAt < right->createdAt;
    };
    std::vector<const AccessRequest *> found;
    QSet<QUuid> seen{chosen.id};
    for (const AccessRequest &other : others) {
        if (!seen.contains(other.id) && whyNotProposed(chosen, other).isEmpty()) {
            seen.insert(other.id);
            found.push_back(&other);
        }
    }
    std::stable_sort(found.begin(), found.end(), isOlder);
    found.resize(std::min<std::size_t>(found.size(), maxAtOnce - 1));
    found.insert(std::lower_bound(found.begin(), found.end(), &chosen, isOlder), &chosen);
    std::vector<AccessRequest> alike;
    alike.reserve(found.size());
    for (const AccessRequest *request : found)
        alike.push_back(*request);
    return alike;
}

bool needsAttention(const AccessRequest &member)
{
    return member.colleagueComment || member.hasValueProblem() || hasSeriousWarning(member);
}

bool startsUnselected(const AccessRequest &member)
{
    const bool mayBeProduction = member.isProduction() || !member.environmentType;
    return member.colleagueComment || member.hasValueProblem() ||
           (mayBeProduction && hasSeriousWarning(member));
}

std::vector<AccessRequest> inConfirmationOrder(std::vector<AccessRequest> members)
{
    std::ranges::stable_sort(members, {}, [](const AccessRequest &member) {
        return std::pair(!needsAttention(member), member.createdAt);
    });
    return members;
}

QString otherApproversText(const RequestSet &set, int decidable)
{
    const int others = set.needsApproval - decidable;
    if (others <= 0)
        return {};
    return others == 1
               ? u"1 other request in this set needs someone else's approval."_s
               : u"%1 other requests in this set need someone else's approval."_s.arg(others);
}

QString totalText(const std::vector<AccessRequest> &requests)
{
    QStringList sums;
    for (const AccessRequest &request : requests) {
        const auto kind = kindInTotal(request);
        const auto count = std::count_if(requests.begin(), requests.end(), [&](const auto &each) {
            return kindInTotal(each) == kind;
        });
        sums.append(u"%1 %2%3%4"_s.arg(QString::number(count), kind.first,
                                       count == 1 ? QString() : u"s"_s, kind.second));
    }
    sums.removeDuplicates();
    return u"Total: %1."_s.arg(sums.join(u", "_s));
}

} // namespace sb::api
