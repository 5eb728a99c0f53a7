#include "server/policies/coverage/kept_rules.h"

#include "server/platform/common/first_few.h"
#include "server/platform/common/sentence_text.h"
#include "server/policies/coverage/rule_index.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// Returns the place that the request would have if it were submitted under these rules.
ScopeTarget placeUnder(const RuleSet &rules, const RuleIndex &index, const ScopeTarget &submitted)
{
    const auto store =
        std::ranges::find(rules.stores, submitted.storeId.value_or(QUuid()), &RuleStore::id);
    ScopeTarget place = store == rules.stores.end() ? ScopeTarget{.location = submitted.location}
                                                    : placeIn(*store, submitted.location);
    return index.withOwner(std::move(place));
}

/// Returns whether the secret has moved to another environment, after which a timed access can no
/// longer reveal values.
bool endsAccess(const ScopeTarget &submitted, const ScopeTarget &now)
{
    return submitted.projectId != now.projectId || submitted.environment != now.environment ||
           submitted.environmentType != now.environmentType || submitted.isOwned != now.isOwned;
}

QString someOf(const QStringList &ids)
{
    constexpr qsizetype maxNamed = 5;
    return core::enumeration(domain::firstFew(ids, maxNamed));
}

} // namespace

QString keptRulesSentence(const RuleSet &before, const RuleSet &after,
                          const std::vector<OpenRequest> &requests)
{
    constexpr qsizetype idLength = 8;
    if (requests.empty())
        return {};
    const RuleIndex was(before, Caller());
    const RuleIndex is(after, Caller());
    QStringList pendingIds;
    QStringList ids;
    qsizetype accesses = 0;
    for (const OpenRequest &request : requests) {
        const ScopeTarget now = placeUnder(after, is, request.place);
        const RequestVariant then{
            .choice = was.choiceAt(placeUnder(before, was, request.place), request.type)};
        if (lossesOf({.choice = is.choiceAt(now, request.type)}, then, request.type).isEmpty() ||
            (request.isRunningAccess && endsAccess(request.place, now)))
            continue;
        (request.isPending ? pendingIds : ids).append(core::toText(request.id).first(idLength));
        accesses += request.isRunningAccess ? 1 : 0;
    }
    QString pending;
    if (!pendingIds.isEmpty())
        pending = u"%1 will have to be corrected before %2 can be approved: %3."_s.arg(
            countText(pendingIds.size(), u"pending request"_s),
            pendingIds.size() == 1 ? u"it"_s : u"they"_s, someOf(pendingIds));
    if (ids.isEmpty())
        return pending;
    QStringList counts;
    if (ids.size() > accesses)
        counts.append(countText(ids.size() - accesses, u"approved request"_s));
    if (accesses > 0)
        counts.append(accesses == 1 ? u"1 request with active timed access"_s
                                    : u"%1 requests with active timed access"_s.arg(accesses));
    return u"%1 will %2 previous rules: %3. %4"_s
        .arg(core::enumeration(counts), ids.size() == 1 ? u"keep its"_s : u"keep their"_s,
             someOf(ids), pending)
        .trimmed();
}

} // namespace sb::domain
