#include "console/locks/request_sender.h"

#include "console/locks/plain_question.h"
#include "console/locks/signing_key.h"
#include "console/style/tr.h"
#include "shared/client/call_series.h"
#include "shared/client/typed_method.h"
#include "shared/core/clock.h"
#include "shared/crypto/sha256.h"
#include "shared/lock/kept_orders.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using client::ApiResult;
using core::failure;
using core::Result;

namespace {

QByteArrayList valueMarksOf(const RequestContent &content, const core::SecretBytes &key)
{
    QByteArrayList marks;
    if (!content.values)
        return marks;
    for (const client::PatchValue &each : *content.values)
        marks << each.keyName.toUtf8() << crypto::hmacSha256(key.span(), viewOf(each.value));
    return marks;
}

/// True if the two orders differ only in the fields that are generated for each order: its nonce
/// and times.
bool isSameRequest(const lock::NewOrder &earlier, const lock::NewOrder &later)
{
    lock::Order order = later.order;
    order.once = earlier.order.once;
    order.made = earlier.order.made;
    order.from = earlier.order.from;
    order.until = earlier.order.until;
    return order == earlier.order && later.draft.rest == earlier.draft.rest &&
           later.draft.rest.project == earlier.draft.rest.project;
}

ApiResult<AccessRequest> withOrderKept(ApiResult<AccessRequest> response,
                                       const lock::NewOrder &made)
{
    if (!response)
        return response;
    if (const auto kept = lock::keepOrder(response->id, made.order, made.down); !kept)
        return client::apiFailure(
            client::ApiError::malformed(tr("The server received the request, but its order could "
                                           "not be saved on this machine. %1")
                                            .arg(kept.error().message),
                                        0));
    return response;
}

/// True if the error may be temporary, so that the same call could succeed later.
bool isTemporaryError(const client::ApiError &error)
{
    return client::endsSeries(error) || error.isForeign() || error.status >= 500 ||
           error.status == 408 || error.status == 429;
}

} // namespace

client::ResponseCallback<AccessRequest> withoutOrder(client::ResponseCallback<AccessRequest> done)
{
    return [done = std::move(done)](ApiResult<AccessRequest> response) {
        if (!response)
            return done(std::move(response));
        const auto fresh = lock::findKeptOrder(response->id)
                               .andThen([](const std::optional<lock::KeptOrder> &kept) {
                                   return lock::checkNewId(kept, std::nullopt);
                               });
        if (!fresh)
            return done(client::apiFailure(client::ApiError::malformed(fresh.error().message, 0)));
        done(std::move(response));
    };
}

void RequestSender::preview(const api::PlacedDraft &draft, QObject *context,
                            const client::ResponseCallback<api::RequestPreview> &done)
{
    const AskedPlace place{
        lock::typedLocationOf({.targetProviderType = draft.targetProviderType,
                               .targetProviderConfig = draft.targetProviderConfig,
                               .targetSecretRef = draft.targetSecretRef,
                               .clusterName = draft.clusterName}),
        draft.unnamedStore};
    const auto take = [this, place, done](const ApiResult<api::RequestPreview> &response) {
        if (response && !std::ranges::contains(m_checkedPlaces, place))
            m_checkedPlaces.push_back(place);
        if (response && response->isLocked && !std::ranges::contains(m_lockedOnServer, place.first))
            m_lockedOnServer.push_back(place.first);
        done(response);
    };
    m_session.broker().exchange({.method = "POST",
                                 .path = contract::pathOf(contract::routes::requestsPreview),
                                 .body = api::creationBody(draft)},
                                context, client::converted<api::RequestPreview>(take));
}

bool RequestSender::mustAskFor(const client::RequestDraft &draft) const
{
    const FoundLock found = lockOf(draft);
    const AskedPlace place{lock::typedLocationOf(draft), draft.unnamedStore};
    return found && !*found && m_session.may(model::permissions::secretList) &&
           !std::ranges::contains(m_checkedPlaces, place);
}

bool RequestSender::mustAskForLocks(const std::vector<client::RequestDraft> &drafts) const
{
    return std::ranges::any_of(drafts, std::bind_front(&RequestSender::mustAskFor, this));
}

void RequestSender::askForLocks(const std::vector<client::RequestDraft> &drafts, QObject *context,
                                const client::ResponseCallback<void> &done)
{
    const auto next =
        std::ranges::find_if(drafts, std::bind_front(&RequestSender::mustAskFor, this));
    if (next == drafts.end())
        return done({});
    const AskedPlace place{lock::typedLocationOf(*next), next->unnamedStore};
    preview({{.type = api::RequestType::Patch,
              .targetProviderType = next->targetProviderType,
              .targetProviderConfig = next->targetProviderConfig,
              .targetSecretRef = next->targetSecretRef,
              .clusterName = next->clusterName,
              .unnamedStore = next->unnamedStore}},
            context,
            [this, place, drafts, context, done](const ApiResult<api::RequestPreview> &response) {
                if (!response && isTemporaryError(response.error()))
                    return done(client::apiFailure(response));
                // Continue without a preview, because a user may request a secret that they aren't
                // allowed to list.
                if (!response)
                    m_checkedPlaces.push_back(place);
                askForLocks(drafts, context, done);
            });
}

FoundLock RequestSender::lockOf(const AccessRequest &draft) const
{
    auto locked = ownLockOf(draft);
    const bool needsFile =
        draft.undoesId || std::ranges::contains(m_lockedOnServer, lock::typedLocationOf(draft));
    if (locked && !*locked && needsFile)
        return lock::notInLock(
            tr("Locked. You need the lock file for this secret. Get it from the operator who "
               "manages it, never from the server, and add it under “Locks…” in the menu (F10)."));
    return locked;
}

void RequestSender::noteIntended(const lock::Secrets &secrets)
{
    m_intended.append_range(secrets);
}

Result<lock::Secrets>
RequestSender::unconfirmedOf(const std::vector<client::RequestDraft> &drafts) const
{
    lock::Secrets secrets;
    for (const client::RequestDraft &draft : drafts) {
        if (const FoundLock found = lockOf(draft); !found)
            return failure(found);
        secrets.push_back(lock::typedLocationOf(draft));
    }
    return secretsToConfirm(secrets, m_intended);
}

void RequestSender::sendPlain(const client::RequestDraft &draft, const RequestContent &content,
                              const client::KeyText &key, QObject *context,
                              const client::ResponseCallback<AccessRequest> &done)
{
    const client::RequestApi &requests = m_session.requests();
    if (!content.values)
        return requests.submitRead(draft, content.keys, key, context, withoutOrder(done));
    const QString notice = plainNotice(lock::typedLocationOf(draft), m_intended);
    if (lock::carriesValue(*content.values) && !notice.isEmpty())
        return done(notSent({.message = tr("%1 Submit again to confirm.").arg(notice)}));
    requests.submitPatch(draft, *content.values, key, context, withoutOrder(done));
}

Result<std::shared_ptr<const RequestSender::Attempt>>
RequestSender::attemptFor(const lock::LockedSecret &locked, const core::SecretBytes &signingKey,
                          const client::RequestDraft &draft, const RequestContent &content,
                          const client::KeyText &key)
{
    // Don't use currentTime(). The server controls it, and could use that to obtain an order that
    // is valid for years.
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
    if (attempt && attempt->valueMarks == marks && isSameRequest(attempt->made, *made))
        return attempt;
    made->draft.signature = lock::makeSshSignature(
        signingKey, lock::nameSpaceOf(lock::Role::Request), lock::toText(made->order));
    attempt = std::make_shared<Attempt>(Attempt{.made = std::move(*made), .valueMarks = marks});
    return attempt;
}

void RequestSender::send(const client::RequestDraft &draft, const RequestContent &content,
                         const client::KeyText &key, QObject *context,
                         const client::ResponseCallback<AccessRequest> &done)
{
    const FoundLock found = lockOf(draft);
    if (!found)
        return done(notSent(found.error()));
    const std::optional<lock::LockedSecret> &locked = *found;
    if (!locked)
        return sendPlain(draft, content, key, context, done);
    readSigningKey(context, [this, locked = *locked, draft, content, key, context,
                             done](const Result<core::SecretBytes> &signingKey) {
        if (!signingKey)
            return done(notSent(signingKey.error()));
        const auto attempt = attemptFor(locked, *signingKey, draft, content, key);
        if (!attempt)
            return done(notSent(attempt.error()));
        m_session.requests().submitSigned(
            (*attempt)->made.draft, key, context,
            [sent = *attempt, done](ApiResult<AccessRequest> response) {
                done(withOrderKept(std::move(response), sent->made));
            });
    });
}

} // namespace sb::console
