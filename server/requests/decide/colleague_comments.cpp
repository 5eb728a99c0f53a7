#include "server/requests/decide/colleague_comments.h"

#include "server/requests/access_request_repository.h"
#include "server/requests/decide/comment_repository.h"
#include "server/requests/request_permissions.h"
#include "server/requests/sets/stored_set.h"

#include <algorithm>
#include <ranges>

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

using CommentsByRequest = QHash<QUuid, std::vector<api::Comment>>;

/// Some of the comments in `candidates` were made on earlier requests that have since been
/// corrected. Returns the IDs of those requests, if the caller may see them.
QSet<QUuid> visibleCorrectedIds(storage::Transaction &tx, const domain::Caller &caller,
                                const CommentsByRequest &candidates)
{
    QSet<QUuid> correctedIds;
    for (const auto &[id, comments] : candidates.asKeyValueRange()) {
        for (const api::Comment &comment : comments) {
            if (comment.requestId != id)
                correctedIds.insert(comment.requestId);
        }
    }
    QSet<QUuid> visible;
    for (const domain::AccessRequest &corrected : storage::requests::findMany(tx, correctedIds)) {
        if (domain::maySee(caller, corrected))
            visible.insert(corrected.id);
    }
    return visible;
}

/// Returns the visible members of the set that may have a comment that isn't in `seenIds`.
std::vector<api::AccessRequest> visibleMembersToCheck(storage::Transaction &tx,
                                                      const domain::Caller &caller,
                                                      const QUuid &setId,
                                                      const QSet<QUuid> &seenIds)
{
    const QSet<QUuid> ids = storage::comments::membersToCheck(tx, setId, caller.id, seenIds);
    std::vector<api::AccessRequest> visible;
    for (const domain::AccessRequest &member : storage::requests::findMany(tx, ids)) {
        if (domain::maySee(caller, member))
            visible.push_back(member);
    }
    return visible;
}

} // namespace

void addColleagueComments(storage::Transaction &tx, const domain::Caller &caller,
                          std::span<api::AccessRequest> requests)
{
    const auto addressOf = [](api::AccessRequest &request) { return &request; };
    addColleagueComments(
        tx, caller, requests | std::views::transform(addressOf) | std::ranges::to<std::vector>());
}

void addColleagueComments(storage::Transaction &tx, const domain::Caller &caller,
                          const std::vector<api::AccessRequest *> &requests)
{
    const auto all = requests | std::views::transform([](auto *one) -> auto & { return *one; });
    QSet<QUuid> ids;
    for (const api::AccessRequest &request : all) {
        if ((request.isPending() || request.isToReview()) &&
            (request.commentCount > 0 || request.correctsId))
            ids.insert(request.id);
    }
    const CommentsByRequest candidates = storage::comments::newestByColleagues(tx, ids, caller.id);
    const QSet<QUuid> visible = visibleCorrectedIds(tx, caller, candidates);
    for (api::AccessRequest &request : all) {
        QSet<QUuid> authors;
        std::vector<api::Comment> latest;
        for (const api::Comment &comment : candidates.value(request.id)) {
            if (authors.contains(comment.authorId) ||
                (comment.requestId != request.id && !visible.contains(comment.requestId)))
                continue;
            authors.insert(comment.authorId);
            latest.push_back(comment);
        }
        if (!latest.empty())
            request.colleagueComment = latest.front();
        request.colleagueComments.assign(latest.rbegin(), latest.rend());
    }
}

core::Result<void> checkSeenComments(storage::Transaction &tx, const domain::Caller &caller,
                                     api::AccessRequest request,
                                     const std::optional<QStringList> &seen)
{
    if (!seen)
        return {};
    QSet<QUuid> seenIds;
    for (const QString &id : *seen)
        seenIds.insert(QUuid::fromString(id));
    const bool coversSet = domain::isInSetOfChanges(request);
    std::vector<api::AccessRequest> covered;
    if (coversSet)
        covered = visibleMembersToCheck(tx, caller, request.setId.value(), seenIds);
    else
        covered.push_back(std::move(request));
    addColleagueComments(tx, caller, covered);
    const auto isSeen = [&](const api::Comment &comment) { return seenIds.contains(comment.id); };
    if (std::ranges::all_of(covered, [&](const api::AccessRequest &one) {
            return std::ranges::all_of(one.colleagueComments, isSeen);
        }))
        return {};
    return core::failure(core::ErrorCode::PreconditionFailed,
                         u"This %1 has a new comment. Review it before you approve."_s.arg(
                             coversSet ? u"set"_s : u"request"_s),
                         u"/seen_comments"_s);
}

} // namespace sb::services
