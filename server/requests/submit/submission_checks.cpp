#include "server/requests/submit/submission_checks.h"

#include "server/locks/lock_rules.h"
#include "server/requests/key_rules.h"
#include "server/requests/submit/delete_rules.h"
#include "server/requests/submit/time_rules.h"
#include "server/requests/submit/value_types.h"
#include "server/requests/values/asked_value_rules.h"
#include "shared/api/later_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/secret_size.h"
#include "shared/api/store_rules.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::AccessRequest;
using domain::RequestType;
using domain::SecretWrap;

namespace {

std::size_t plainSizeOf(const Submission &submission, const SubmittedValue &value)
{
    return value.value.isEmpty() ? 0 : value.value.size() - domain::sealBytesOf(submission);
}

/// Returns the new values for the size check. Values that are kept, or that someone else enters,
/// count as empty.
std::vector<api::NewValue> newValuesOf(const Submission &submission)
{
    std::vector<api::NewValue> values;
    for (const SubmittedValue &value : submission.values) {
        if (value.isRemoved)
            continue;
        api::NewValue &added = values.emplace_back(api::NewValue{.key = value.keyName});
        if (value.generate)
            added.unseenBytes = static_cast<std::size_t>(value.generate->length);
        else if (submission.isSigned())
            added.unseenBytes = plainSizeOf(submission, value);
        else
            added.bytes = value.value.view();
    }
    return values;
}

Result<void> checkTotalSize(const Submission &submission)
{
    const QString fault =
        api::validateStoreSize(submission.targetProviderType, newValuesOf(submission));
    return fault.isEmpty() ? Result<void>()
                           : failure(ErrorCode::InvalidValue, fault, u"/key_values"_s);
}

/// Checks the total size, including kept values. The error message states no size, because that
/// would reveal the length of a kept value.
Result<void> checkSizeWithKept(const Submission &submission, const AccessRequest &request,
                               const std::vector<SecretWrap> &wraps)
{
    std::vector<api::NewValue> values = newValuesOf(submission);
    for (api::NewValue &value : values) {
        const auto wrap = std::ranges::find(wraps, value.key, &SecretWrap::keyName);
        if (wrap != wraps.end() &&
            std::ranges::find(submission.values, value.key, &SubmittedValue::keyName)->isKept)
            value.unseenBytes = static_cast<std::size_t>(
                domain::countedBytes(request, value.key, wrap->byteLength));
    }
    if (api::validateStoreSize(submission.targetProviderType, values).isEmpty())
        return {};
    return failure(
        ErrorCode::InvalidValue,
        u"Together, the new values and the values you are keeping exceed the secret's size limit."_s,
        u"/key_values"_s);
}

Result<void> checkValue(const Submission &submission, const SubmittedValue &value)
{
    // Don't check a kept value again. It passed these checks for the same store in the corrected
    // request, and an error here would reveal something about the value.
    if (value.isKept && submission.correctsId)
        return {};
    if (value.isKept)
        return failure(ErrorCode::InvalidValue, u"can only be kept when “corrects_id” is set"_s,
                       value.pointer);
    if (value.generate) {
        if (const auto made = domain::checkGenerated(*value.generate, value.pointer); !made)
            return failure(made);
    }
    if (value.ask) {
        if (auto asked = domain::checkAsk(*value.ask, value.pointer); !asked)
            return asked;
    }
    if (auto sized = domain::checkValueSize(plainSizeOf(submission, value), value.pointer); !sized)
        return sized;
    const QString &store = submission.targetProviderType;
    // The server cannot read the sealed value of a signed request, so only the client can check
    // that value.
    const bool isAbsent = value.generate || value.ask || value.isRemoved ||
                          (submission.hasPlaceholders && value.value.isEmpty());
    const QString ofValue = submission.isSigned() || isAbsent
                                ? QString()
                                : api::validateStoreValue(store, value.keyName, value.value,
                                                          std::ssize(submission.values));
    for (const QString &fault : {api::validateStoreKey(store, value.keyName), ofValue}) {
        if (!fault.isEmpty())
            return failure(ErrorCode::InvalidValue, fault, value.pointer);
    }
    return checkValueType(submission, value);
}

Result<void> checkWholeValue(const Submission &submission)
{
    if (!api::isWholeValue(submission.targetProviderConfig))
        return {};
    if (submission.type == RequestType::Read)
        return failure(ErrorCode::InvalidValue, u"is only allowed for changes"_s,
                       u"/target_provider_config/wholeValue"_s);
    if (keyNamesOf(submission) == QStringList{api::keyOfPlainSecret.toString()} &&
        removedKeysOf(submission).isEmpty())
        return {};
    return failure(
        ErrorCode::InvalidValue,
        u"To replace the whole secret, provide one value for the key “value” and no other keys."_s,
        u"/key_values"_s);
}

Result<void> checkValueKey(const Submission &submission)
{
    const bool isRead = submission.type == RequestType::Read;
    const QStringList keys = isRead ? submission.targetKeys : keyNamesOf(submission);
    if (!api::isValueKey(submission.targetProviderType, api::valueKey) ||
        !keys.contains(api::valueKey))
        return {};
    const QString pointer = isRead ? u"/target_keys"_s : u"/key_values"_s;
    if (keys.size() > 1)
        return failure(ErrorCode::InvalidValue,
                       u"In this store, the key “value” represents the whole secret, so it cannot "
                       u"be combined with other keys."_s,
                       pointer);
    if (!removedKeysOf(submission).isEmpty())
        return failure(ErrorCode::InvalidValue,
                       u"In this store, the key “value” represents the whole secret, so it cannot "
                       u"be removed. Delete the secret instead."_s,
                       pointer);
    return {};
}

Result<void> checkShape(const Submission &submission, const domain::Location &location)
{
    const QString &store = submission.targetProviderType;
    const QString misnamed = api::validateStoreName(store, location.effectiveRef);
    if (!misnamed.isEmpty())
        return failure(ErrorCode::InvalidTarget, misnamed, u"/target_secret_ref"_s);
    const auto text =
        domain::checkJustification(submission.justification, false, u"/justification"_s);
    if (!text)
        return text;
    if (submission.deletesOrRestores()) {
        if (auto bare = domain::checkMembersOfDelete(submission, !submission.values.empty()); !bare)
            return bare;
    }
    const core::Timestamp now = core::SystemClock().now();
    // A correction may repeat its set's past time, so it's checked once its set is known.
    const bool isLateCorrection = submission.correctsId && !api::waitsUntil(submission, now);
    if (auto time = domain::checkNotBefore(submission, now); !time && !isLateCorrection)
        return time;
    if (auto due = domain::checkDueAt(submission, now); !due)
        return due;
    if (auto whole = checkWholeValue(submission); !whole)
        return whole;
    if (auto alone = checkValueKey(submission); !alone)
        return alone;
    if (submission.type == RequestType::Read)
        return domain::checkKeysToRead(submission);
    if (const QString fault = api::validateNameToChange(store, location.effectiveRef);
        !fault.isEmpty())
        return failure(ErrorCode::InvalidTarget, fault, u"/target_secret_ref"_s);
    if (submission.undoesId || submission.deletesSecret)
        return {};

    if (submission.values.empty())
        return failure(ErrorCode::InvalidValue, u"must have at least one entry"_s,
                       u"/key_values"_s);
    if (submission.values.size() > static_cast<std::size_t>(domain::maxKeys))
        return failure(ErrorCode::InvalidValue,
                       u"must have at most %1 entries"_s.arg(domain::maxKeys), u"/key_values"_s);
    QStringList names;
    for (const SubmittedValue &value : submission.values) {
        const auto named = domain::checkKeyName(value.keyName, value.pointer);
        if (!named)
            return named;
        if (names.contains(value.keyName))
            return failure(ErrorCode::InvalidValue,
                           u"The key %1 is listed twice."_s.arg(core::quoted(value.keyName)),
                           value.pointer);
        names.append(value.keyName);
        if (auto valid = checkValue(submission, value); !valid)
            return valid;
    }
    const auto size = domain::checkKeyNamesSize(names, u"/key_values"_s);
    return size ? checkTotalSize(submission) : size;
}

/// Fails if a colleague entered a requested value on the corrected request after this submission
/// encrypted the kept values. The correction would be missing that value, so the requester must
/// submit it again.
Result<void> checkNoValueEnteredSince(const AccessRequest &correction,
                                      const std::vector<SecretWrap> &wraps)
{
    for (const api::AskedValue &asked : correction.askedValues) {
        const auto isItsWrap = [&](const SecretWrap &wrap) {
            return wrap.keyName == asked.keyName;
        };
        if (asked.enteredAt && std::none_of(wraps.begin(), wraps.end(), isItsWrap))
            return failure(ErrorCode::Conflict,
                           u"Someone just entered a value. Submit your correction again."_s);
    }
    return {};
}

} // namespace

domain::Target targetOf(const Submission &submission)
{
    return {.providerType = submission.targetProviderType,
            .providerConfig = submission.targetProviderConfig,
            .secretRef = submission.targetSecretRef,
            .clusterName = submission.clusterName};
}

Result<domain::Location> checkedLocation(const Submission &submission)
{
    auto location = domain::locationOf(targetOf(submission));
    if (!location)
        return location;
    if (const auto shape = checkShape(submission, *location); !shape)
        return failure(shape);
    return location;
}

Result<void> checkKeptValues(const Submission &submission, const AccessRequest &correction,
                             const std::vector<SecretWrap> &wraps)
{
    const auto whole = checkNoValueEnteredSince(correction, wraps);
    return whole ? checkSizeWithKept(submission, correction, wraps) : whole;
}

} // namespace sb::services
