// Rules for comments and corrections.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/enum_names.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

namespace sb::domain {

/// For each person, so that nobody can use up the room for the other side's answer.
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

/// The requester must not hide an objection from others, so they can only remove their own texts.
/// Fails with 403 forbidden.
core::Result<void> checkMayRedact(const AccessRequest &request, const QUuid &authorId,
                                  const Caller &actor);

/// The requester, those who may vote and colleagues who supply a value can comment while the
/// request is pending or approved. Fails with 403 forbidden or 409 not_pending.
core::Result<void> checkMayComment(const AccessRequest &request, const Caller &actor);

/// Returns what a colleague reads who may not see the request: their own comments, and those of the
/// requester since the first of them. `comments` has the oldest first.
std::vector<api::Comment> commentsForSupplier(std::vector<api::Comment> comments,
                                              const AccessRequest &request,
                                              const QUuid &supplierId);

/// Whether people who read the text can read the value.
bool showsValue(const QString &text, const core::SecretBytes &value);

/// Only the requester can correct a request, while it is pending or approved. Fails with 403, or
/// with 409 not_pending. Does not check whether an agent has begun (checkCanBeEnded).
core::Result<void> checkMayCorrect(const AccessRequest &request, bool isOverdue,
                                   const Caller &actor);

} // namespace sb::domain
