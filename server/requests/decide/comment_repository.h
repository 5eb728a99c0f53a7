// Table request_comments.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/decide/comment_rules.h"
#include "shared/api/access_request.h"

#include <vector>

#include <QHash>
#include <QSet>

namespace sb::storage {

namespace comments {

/// Also increments the comment count of the request, which the caller must have locked. Returns the
/// comment's timestamp.
[[nodiscard]] core::Timestamp insert(Transaction &tx, const api::Comment &comment);
[[nodiscard]] int countOf(Transaction &tx, const QUuid &requestId, const QUuid &authorId);
/// Oldest first.
[[nodiscard]] std::vector<api::Comment> listByRequest(Transaction &tx, const QUuid &requestId);
/// Returns, by request ID, the newest comment of each person other than the requester and the
/// viewer. Comments on the request itself come first, followed by those on each earlier request
/// that it corrects, newest first.
[[nodiscard]] QHash<QUuid, std::vector<api::Comment>>
newestByColleagues(Transaction &tx, const QSet<QUuid> &requestIds, const QUuid &viewerId);
/// Returns the set's pending members on which a colleague's latest comment may be missing from
/// `seenIds`. Members that correct an earlier request are always included, because this doesn't
/// search the earlier request's comments.
[[nodiscard]] QSet<QUuid> membersToCheck(Transaction &tx, const QUuid &setId, const QUuid &viewerId,
                                         const QSet<QUuid> &seenIds);
/// Overwrites one of the request's texts. For TextPart::Comment, `commentId` identifies a comment
/// or a vote. Returns the text's author (a null ID for a rejection without a vote), or nullopt if
/// there is no such text.
[[nodiscard]] std::optional<QUuid> overwrite(Transaction &tx, const QUuid &requestId,
                                             domain::TextPart part,
                                             const std::optional<QUuid> &commentId,
                                             const QString &text);
/// Returns the email channels of colleagues who were asked for a value and have commented.
[[nodiscard]] QStringList askingSuppliers(Transaction &tx, const QUuid &requestId);
/// Returns the channels to notify about a comment, with people resolved to their addresses.
/// Excludes the author and webhooks.
[[nodiscard]] QStringList channelsToNotify(Transaction &tx, const api::Comment &comment);

} // namespace comments

} // namespace sb::storage
