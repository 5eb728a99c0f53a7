#include "server/requests/values/asked_value_rules.h"

#include "server/platform/common/email_rules.h"
#include "server/requests/key_rules.h"
#include "server/requests/request_permissions.h"
#include "shared/api/secret_size.h"
#include "shared/api/store_rules.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;

core::Result<void> checkAsk(const api::ValueAsk &ask, const QString &pointer)
{
    if (!ask.email.isEmpty() && !checkExistingEmail(ask.email, pointer))
        return failure(ErrorCode::InvalidValue,
                       u"Enter your colleague's email address, such as ana@example.org."_s,
                       pointer);
    if (ask.note.size() > api::maxAskNoteLength || !checkJustification(ask.note, false, pointer))
        return failure(ErrorCode::InvalidValue,
                       u"The note must be readable text of at most %1 characters."_s.arg(
                           api::maxAskNoteLength),
                       pointer);
    return {};
}

bool isSupplier(const api::AccessRequest &request, const QUuid &userId)
{
    return std::any_of(
        request.askedValues.begin(), request.askedValues.end(),
        [&](const api::AskedValue &value) { return !value.isByLink() && value.userId == userId; });
}

bool actsAsSupplier(const api::AccessRequest &request, const Caller &actor)
{
    return isSupplier(request, actor.id) && checkActsAsRequester(actor);
}

core::Result<void> checkHasValues(const api::AccessRequest &request)
{
    if (!request.lacksValues())
        return {};
    return failure(ErrorCode::WrongState,
                   u"This request cannot be approved yet. It is waiting for a value from %1."_s.arg(
                       api::missingSuppliers(request.askedValues)));
}

qint64 countedBytes(const api::AccessRequest &request, const QString &keyName, qint64 bytes)
{
    constexpr qint64 kiB = 1024;
    const bool isAsked =
        std::ranges::contains(request.askedValues, keyName, &api::AskedValue::keyName);
    return isAsked ? bytes - bytes % kiB : bytes;
}

core::Result<void> checkEntered(const api::AccessRequest &request, const QString &keyName,
                                const core::SecretBytes &value, qint64 bytesStored)
{
    const QString pointer = u"/value"_s;
    // Reject an empty value, because it can't be corrected afterwards and nobody would notice that
    // it's empty.
    if (value.isEmpty())
        return failure(ErrorCode::InvalidValue, u"The value is empty."_s, pointer);
    if (auto sized = checkValueSize(value.size(), pointer); !sized)
        return sized;
    const QString &store = request.targetProviderType;
    if (const QString fault =
            api::validateStoreValue(store, keyName, value, request.targetKeys.size());
        !fault.isEmpty())
        return failure(ErrorCode::InvalidValue, fault, pointer);
    // Only the total size of the stored values matters, so attribute all of it to this key.
    const qint64 entered = bytesStored + countedBytes(request, keyName, std::ssize(value.view()));
    std::vector<api::NewValue> values{
        {.key = keyName, .unseenBytes = static_cast<std::size_t>(entered)}};
    for (const QString &key : request.targetKeys) {
        const int generated = request.generatedValues[key]["length"_L1].toInt();
        if (key != keyName && !request.removedKeys.contains(key))
            values.push_back({.key = key, .unseenBytes = static_cast<std::size_t>(generated)});
    }
    // The message contains no numbers, because they would reveal the size of the other values.
    if (!api::validateStoreSize(store, values).isEmpty())
        return failure(ErrorCode::InvalidValue,
                       u"The value is too large for the secret. Let the requester know."_s,
                       pointer);
    return {};
}

} // namespace sb::domain
