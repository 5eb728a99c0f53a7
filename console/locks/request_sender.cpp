#include "console/locks/request_sender.h"

#include "console/locks/signing_key.h"
#include "console/style/tr.h"
#include "shared/core/clock.h"
#include "shared/crypto/sha256.h"
#include "shared/lock/kept_orders.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using client::ApiResult;
using core::failure;
using core::Result;

namespace {

api::Location typedLocationOf(const AccessRequest &draft)
{
    return {.providerType = draft.targetProviderType,
            .clusterName = draft.clusterName,
            .kvMount = draft.targetProviderConfig.value("kvMount"_L1).toString(),
            .effectiveRef = draft.targetSecretRef};
}

QByteArrayList valueMarksOf(const RequestContent &content, const core::SecretBytes &key)
{
    QByteArrayList marks;
    if (!content.values)
        return marks;
    for (const client::PatchValue &each : *content.values)
        marks << each.keyName.toUtf8() << crypto::hmacSha256(key.span(), viewOf(each.value));
    return marks;
}

/// True if the two differ only in what each order draws anew.
bool asksTheSame(const lock::NewOrder &earlier, const lock::NewOrder &later)
{
    lock::Order order = later.order;
    order.once = earlier.order.once;
    order.made = earlier.order.made;
    order.from = earlier.order.from;
    order.until = earlier.order.until;
    return order == earlier.order && later.draft.rest == earlier.draft.rest &&
           later.draft.rest.project == earlier.draft.rest.project;
}

ApiResult<AccessRequest> withOrderKept(ApiResult<AccessRequest> answer, const lock::NewOrder &made)
{
    if (!answer)
        return answer;
    if (const auto kept = lock::keepOrder(answer->id, made.order, made.down); !kept)
        return client::apiFailure(client::ApiError::malformed(
            tr("The request has arrived, but this machine has not kept its order. %1")
                .arg(kept.error().message),
            0));
    return answer;
}

} // namespace

void RequestSender::noteLockedOnServer(const AccessRequest &draft)
{
    if (std::ranges::count(m_lockedOnServer, typedLocationOf(draft)) == 0)
        m_lockedOnServer.push_back(typedLocationOf(draft));
}

FoundLock RequestSender::lockOf(const AccessRequest &draft) const
{
    auto locked = ownLockOf(draft);
    const bool needsFile =
        draft.undoesId || std::ranges::count(m_lockedOnServer, typedLocationOf(draft)) > 0;
    if (locked && !*locked && needsFile)
        return lock::notInLock(
            tr("Locked. You need the lock file for this secret. Get it from its operator, never "
               "from the server, and add it under “Session”, “Locks…”."));
    return locked;
}

Result<std::shared_ptr<const RequestSender::Attempt>>
RequestSender::attemptFor(const lock::LockedSecret &locked, const core::SecretBytes &signingKey,
                          const client::RequestDraft &draft, const RequestContent &content,
                          const client::KeyText &key)
{
    // Not currentTime(): the server sets that, and could get an order that lasts for years.
    const core::Timestamp now = core::SystemClock().now();
    if (const auto prepared = lock::prepareToKeep(now); !prepared)
        return failure(prepared);
    crypto::SystemRandom random;
    auto made = lock::makeOrder(
        locked, lock::publicKeyOf(signingKey), draft,
        {.values = content.values.get(), .keys = content.keys, .undo = content.undo}, now, random);
    if (!made)
        return failure(made);
    const QByteArrayList marks = valueMarksOf(content, signingKey);
    std::shared_ptr<const Attempt> &attempt = m_attempts[key];
    if (attempt && attempt->valueMarks == marks && asksTheSame(attempt->made, *made))
        return attempt;
    made->draft.signature = lock::makeSshSignature(
        signingKey, lock::nameSpaceOf(lock::Role::Request), lock::toText(made->order));
    attempt = std::make_shared<Attempt>(Attempt{.made = std::move(*made), .valueMarks = marks});
    return attempt;
}

void RequestSender::send(const client::RequestDraft &draft, const RequestContent &content,
                         const client::KeyText &key, QObject *context,
                         const client::PeopleCallback<AccessRequest> &done)
{
    const FoundLock found = lockOf(draft);
    if (!found)
        return done(notSent(found.error()));
    const std::optional<lock::LockedSecret> &locked = *found;
    if (!locked && content.values)
        return m_session.requests().submitPatch(draft, *content.values, key, context, done);
    if (!locked)
        return m_session.requests().submitRead(draft, content.keys, key, context, done);
    readSigningKey(context, [this, locked = *locked, draft, content, key, context,
                             done](const Result<core::SecretBytes> &signingKey) {
        if (!signingKey)
            return done(notSent(signingKey.error()));
        const auto attempt = attemptFor(locked, *signingKey, draft, content, key);
        if (!attempt)
            return done(notSent(attempt.error()));
        m_session.requests().submitSigned((*attempt)->made.draft, key, context,
                                          [sent = *attempt, done](ApiResult<AccessRequest> answer) {
                                              done(withOrderKept(std::move(answer), sent->made));
                                          });
    });
}

} // namespace sb::console
