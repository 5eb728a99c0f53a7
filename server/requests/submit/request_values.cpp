#include "server/requests/submit/request_values.h"

#include "server/requests/request_audit.h"
#include "server/requests/submit/request_submission.h"
#include "server/requests/values/asked_value_rules.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/api/store_rules.h"
#include "shared/checks/pem_blocks.h"
#include "shared/codec/value_hints.h"

#include <chrono>
#include <thread>

namespace sb::services {

using namespace Qt::StringLiterals;

core::Result<domain::SecretWrap> sealValue(crypto::WrapSealer &sealer, const QUuid &requestId,
                                           const QString &keyName, const core::SecretBytes &value)
{
    const QUuid wrapId = QUuid::createUuid();
    const auto envelope =
        sealer.seal({.wrapId = wrapId, .requestId = requestId, .keyName = keyName}, value.span());
    if (!envelope)
        return core::failure(envelope);
    return domain::SecretWrap{.id = wrapId,
                              .requestId = requestId,
                              .keyName = keyName,
                              .encryptedValue = envelope->ciphertext,
                              .nonce = envelope->nonce,
                              .dataKeyCiphertext = envelope->wrappedKey,
                              .kmsKeyId = envelope->kmsKeyId,
                              .byteLength = static_cast<int>(value.size()),
                              .isBinary = keyName == api::keyOfPlainSecret &&
                                          !codec::isPlainText(value.view())};
}

core::Result<core::SecretBytes> openValue(crypto::WrapOpener &opener,
                                          const domain::SecretWrap &wrap)
{
    return opener.open({.wrapId = wrap.id, .requestId = wrap.requestId, .keyName = wrap.keyName},
                       {.ciphertext = wrap.encryptedValue,
                        .nonce = wrap.nonce,
                        .wrappedKey = wrap.dataKeyCiphertext,
                        .kmsKeyId = wrap.kmsKeyId});
}

core::Result<void> refuseProblemValues(const ValueChecker &checker, const Submission &submission,
                                       bool isMismatchedInSet)
{
    if (!submission.refusesProblems)
        return {};
    std::vector<SentValue> sent;
    for (const SubmittedValue &value : submission.values) {
        if (value.hasValue())
            sent.push_back({.value = value.value,
                            .pointer = value.pointer,
                            .isMismatchedInSet = isMismatchedInSet});
    }
    return checker.refuseProblems(sent);
}

void recordKeyMatch(const ValueChecker &checker, std::span<domain::SecretWrap> wraps,
                    std::span<const SubmittedValue> kept, const Submission &submission)
{
    // There are no results if the checks are off.
    if (wraps.empty() || wraps.front().checkResult.isEmpty())
        return;
    const auto paddedEnd = std::chrono::steady_clock::now() + paddedKeyMatchTime;
    std::vector<const core::SecretBytes *> values;
    for (const SubmittedValue &value : kept)
        values.push_back(&value.value);
    for (const SubmittedValue &value : submission.values) {
        if (value.hasValue())
            values.push_back(&value.value);
    }
    const auto mismatched = checks::findMismatchedKey(values);
    for (std::size_t at = 0; at < wraps.size(); ++at) {
        if (at >= kept.size() && at != mismatched)
            continue;
        checks::CheckResult verdict;
        verdict.set(checks::Trait::KeyMismatchInChange);
        checks::CheckResult result = checker.resultOf(wraps[at]).value();
        result.traits &= ~verdict.traits;
        result.set(checks::Trait::KeyMismatchInChange, at == mismatched);
        checker.addResult(wraps[at], *values[at], result);
    }
    if (!kept.empty())
        std::this_thread::sleep_until(paddedEnd);
}

void recordMismatchInSet(const ValueChecker &checker, domain::SecretWrap &wrap,
                         const core::SecretBytes &value)
{
    checks::CheckResult result = checker.resultOf(wrap).value();
    result.set(checks::Trait::KeyMismatchInChange);
    checker.addResult(wrap, value, result);
}

bool hasRoomFor(storage::Transaction &tx, const QUuid &requesterId, qint64 bytes)
{
    constexpr qint64 maxBytesStored = 64LL * 1024 * 1024;
    // Small requests are exempt from the limit, so that a script can rotate any number of typical
    // secrets at once.
    constexpr qint64 smallRequestBytes = 64LL * 1024;
    return bytes <= smallRequestBytes ||
           bytes + storage::wraps::bytesStoredFor(tx, requesterId) <= maxBytesStored;
}

core::Result<void> checkRoomFor(storage::Transaction &tx, const QUuid &requesterId, qint64 bytes)
{
    if (hasRoomFor(tx, requesterId, bytes))
        return {};
    return core::failure(
        core::Error{.code = core::ErrorCode::RateLimited,
                    .message = u"The values in your open requests would exceed the 64 MiB limit. "
                               u"Wait for some requests to finish, or withdraw them."_s,
                    .retryAfterSeconds = secondsUntilRoom});
}

qint64 countedBytesOf(const api::AccessRequest &request,
                      const std::vector<domain::SecretWrap> &wraps)
{
    qint64 bytes = 0;
    for (const domain::SecretWrap &wrap : wraps)
        bytes += domain::countedBytes(request, wrap.keyName, wrap.byteLength);
    return bytes;
}

AuditEvent wrapCreated(const domain::SecretWrap &wrap, qint64 ttlSeconds)
{
    return {.action = u"wrap.create"_s,
            .resource = wrapResource(wrap.id),
            .metadata = {{u"key_name"_s, wrap.keyName},
                         {u"kms_key_id"_s, wrap.kmsKeyId},
                         {u"ttl_seconds"_s, ttlSeconds}},
            .correlationId = wrap.requestId};
}

AuditEvent approvedWithoutVotes(const api::AccessRequest &request)
{
    const QJsonObject votes{{u"approves"_s, 0}, {u"required"_s, 0}, {u"became_approved"_s, true}};
    AuditEvent approved = requestEvent(u"request.approve"_s, request.id,
                                       withSecretLocation(withDeleteFlag(votes, request), request));
    approved.actor = u"system"_s;
    return approved;
}

} // namespace sb::services
