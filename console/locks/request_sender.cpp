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

/// Fails if this machine has saved a signed order under the ID of an unsigned request.
ApiResult<void> checkHasNoOrder(const AccessRequest &request)
{
    const auto fresh =
        lock::findKeptOrder(request.id).andThen([](const std::optional<lock::KeptOrder> &kept) {
            return lock::checkNewId(kept, std::nullopt);
        });
    if (!fresh)
        return client::apiFailure(client::ApiError::malformed(fresh.error().message, 0));
    return {};
}

client::RequestDraft secretOfDraft(const api::PlacedDraft &draft)
{
    return {{.targetProviderType = draft.targetProviderType,
             .targetProviderConfig = draft.targetProviderConfig,
             .targetSecretRef = draft.targetSecretRef,
             .clusterName = draft.clusterName,
             .unnamedStore = draft.unnamedStore}};
}

/// Returns a set of these changes, with a placeholder for each value.
client::SetDraft setToCheck(const std::vector<api::PlacedDraft> &drafts)
{
    client::SetDraft set;
    for (const api::PlacedDraft &draft : drafts) {
        set.members.push_back({.draft = secretOfDraft(draft)});
        for (const QString &key : draft.targetKeys)
            set.members.back().values.push_back(
                {.keyName = key, .isRemoved = draft.removedKeys.contains(key)});
    }
    return set;
}

} // namespace

client::ResponseCallback<AccessRequest> withoutOrder(client::ResponseCallback<AccessRequest> done)
{
    return [done = std::move(done)](ApiResult<AccessRequest> response) {
        if (!response)
            return done(std::move(response));
        if (const auto fresh = checkHasNoOrder(*response); !fresh)
            return done(client::apiFailure(fresh));
        done(std::move(response));
    };
}

api::PlacedDraft placedDraftOf(const client::RequestDraft &draft, api::RequestType type,
                               const QStringList &keys, const QStringList &removed)
{
    api::PlacedDraft wanted{{.type = type,
                             .targetProviderType = draft.targetProviderType,
                             .targetProviderConfig = draft.targetProviderConfig,
                             .targetSecretRef = draft.targetSecretRef,
                             .clusterName = draft.clusterName,
                             .unnamedStore = draft.unnamedStore,
                             .targetKeys = keys,
                             .removedKeys = removed}};
    for (QStringList *names : {&wanted.targetKeys, &wanted.removedKeys}) {
        names->removeAll(QString());
        names->removeDuplicates();
    }
    return wanted;
}

void RequestSender::notePreview(const api::PlacedDraft &draft, bool isLocked)
{
    const AskedPlace place{lock::typedLocationOf(secretOfDraft(draft)), draft.unnamedStore};
    if (!std::ranges::contains(m_checkedPlaces, place))
        m_checkedPlaces.push_back(place);
    if (isLocked && !std::ranges::contains(m_lockedOnServer, place.first))
        m_lockedOnServer.push_back(place.first);
}

void RequestSender::preview(const api::PlacedDraft &draft, QObject *context,
                            const client::ResponseCallback<api::RequestPreview> &done)
{
    const auto take = [this, draft, done](const ApiResult<api::RequestPreview> &response) {
        if (response)
            notePreview(draft, response->isLocked);
        done(response);
    };
    m_session.broker().exchange({.method = "POST",
                                 .path = contract::pathOf(contract::routes::requestsPreview),
                                 .body = api::creationBody(draft)},
                                context, client::converted<api::RequestPreview>(take));
}

void RequestSender::previewAll(const std::vector<api::PlacedDraft> &drafts, QObject *context,
                               const client::ResponseCallback<Previews> &done)
{
    if (drafts.size() == 1)
        return preview(drafts.front(), context, [done](const auto &response) {
            if (!response && isTemporaryError(response.error()))
                return done(client::apiFailure(response));
            done(Previews{response ? std::optional(*response) : std::nullopt});
        });
    const auto take = [this, drafts, done](const ApiResult<client::SetCheck> &response) {
        if (!response)
            return done(client::apiFailure(response));
        if (response->members.size() != drafts.size())
            return done(client::apiFailure(
                client::ApiError::malformed(tr("The server did not check every secret."), 0)));
        Previews previews;
        for (const client::MemberCheck &member : response->members) {
            if (member.preview)
                notePreview(drafts[previews.size()], member.preview->isLocked);
            previews.push_back(member.preview);
        }
        done(previews);
    };
    m_session.requests().checkSet(setToCheck(drafts), context, take);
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
    std::vector<api::PlacedDraft> missing;
    for (const client::RequestDraft &draft : drafts) {
        if (mustAskFor(draft))
            missing.push_back(placedDraftOf(draft, api::RequestType::Patch, {}));
    }
    if (missing.empty())
        return done({});
    previewAll(missing, context, [this, missing, done](const ApiResult<Previews> &response) {
        if (!response)
            return done(client::apiFailure(response));
        // Continue without a preview, because a user may request a secret that they aren't allowed
        // to list.
        for (const api::PlacedDraft &draft : missing)
            notePreview(draft, false);
        done({});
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

Result<void> RequestSender::checkIntended(const client::RequestDraft &draft,
                                          const std::vector<client::PatchValue> &values) const
{
    const QString notice = plainNotice(lock::typedLocationOf(draft), m_intended);
    if (lock::carriesValue(values) && !notice.isEmpty())
        return failure(core::Error{.message = tr("%1 Submit again to confirm.").arg(notice)});
    return {};
}

void RequestSender::sendSet(const client::SetDraft &set, const client::KeyText &key,
                            QObject *context,
                            const client::ResponseCallback<client::Page<AccessRequest>> &done)
{
    for (const client::SetMemberDraft &member : set.members) {
        // Check the secret itself, because lockOf() takes every undo for one of a signed order.
        client::RequestDraft secret = member.draft;
        secret.undoesId.reset();
        const FoundLock found = lockOf(secret);
        if (!found)
            return done(notSent(found.error()));
        if (*found)
            return done(notSent({.message = tr("A set can't include a locked secret.")}));
        if (const auto intended = checkIntended(member.draft, member.values); !intended)
            return done(notSent(intended.error()));
    }
    m_session.requests().submitSet(set, key, context,
                                   [done](ApiResult<client::Page<AccessRequest>> response) {
                                       if (!response)
                                           return done(std::move(response));
                                       for (const AccessRequest &member : response->items) {
                                           if (const auto fresh = checkHasNoOrder(member); !fresh)
                                               return done(client::apiFailure(fresh));
                                       }
                                       done(std::move(response));
                                   });
}

void RequestSender::sendPlain(const client::RequestDraft &draft, const RequestContent &content,
                              const client::KeyText &key, QObject *context,
                              const client::ResponseCallback<AccessRequest> &done)
{
    const client::RequestApi &requests = m_session.requests();
    if (!content.values)
        return requests.submitRead(draft, content.keys, key, context, withoutOrder(done));
    if (const auto intended = checkIntended(draft, *content.values); !intended)
        return done(notSent(intended.error()));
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
