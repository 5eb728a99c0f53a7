// Rules for comments and corrections.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/enum_names.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

namespace sb::domain {

/// The limit is per person, so nobody can use it up and keep the other side from replying.
constexpr int maxCommentsEach = 20;

/// The texts of a request that an administrator can remove.
enum class TextPart { Justification, Comment, Notes, Rejection, Emergency, Review };

constexpr EnumNames<TextPart, 6> enumNames(TextPart)
{
    return {{{TextPart::Justification, u"justification"},
             {TextPart::Comment, u"comment"},
             {TextPart::Notes, u"notes"},
             {TextPart::Rejection, u"rejection"},
             {TextPart::Emergency, u"emergency"},
             {TextPart::Review, u"review"}}};
}

/// Checks that the caller may remove the text. Requesters can only remove texts that they wrote
/// themselves, so that they can't hide an objection to their request. Fails with 403 forbidden.
core::Result<void> checkMayRedact(const AccessRequest &request, const QUuid &authorId,
                                  const Caller &actor);

/// The requester, eligible voters and colleagues who supply a value can comment while the request
/// is pending or approved. Fails with 403 forbidden or 409 not_pending.
core::Result<void> checkMayComment(const AccessRequest &request, const Caller &actor);

/// Returns the comments visible to a colleague who was asked for a value but may not see the
/// request. They see their own comments, and any that the requester wrote after their first one.
/// `comments` must be sorted oldest first.
std::vector<api::Comment> commentsForSupplier(std::vector<api::Comment> comments,
                                              const AccessRequest &request,
                                              const QUuid &supplierId);

/// Only the requester can correct a request, and only while it is pending or approved. Fails with
/// 403 or 409 not_pending. Does not check whether an agent has started on it (see checkCanBeEnded).
core::Result<void> checkMayCorrect(const AccessRequest &request, bool isOverdue,
                                   const Caller &actor);

} // namespace sb::domain
