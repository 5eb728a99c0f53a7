#include "server/requests/submit/value_types.h"

#include "server/requests/unencrypted_type.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/api/rounded_numbers.h"
#include "shared/api/typed_value.h"
#include "shared/core/wording.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using api::ValueType;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

std::optional<ValueType> typeToWrite(const Submission &submission, const SubmittedValue &value,
                                     bool holdsOnlyText)
{
    if (!value.type)
        return std::nullopt;
    // Every type matters for a parameter, because it decides whether the value must be encrypted.
    if (submission.targetProviderType == api::typeWithUnencryptedValues) {
        if (!api::isUnencrypted(*value.type))
            return holdsOnlyText ? ValueType::String : *value.type;
        // A parameter with keys holds a JSON object, which isn't a list.
        return holdsOnlyText ? *value.type : ValueType::PlainString;
    }
    if (holdsOnlyText || api::apparentTypeOf(value.value) == ValueType::String)
        return std::nullopt;
    return api::isString(*value.type) ? ValueType::String : *value.type;
}

} // namespace

Result<void> checkValueType(const Submission &submission, const SubmittedValue &value)
{
    if (!value.type || api::isString(*value.type) ||
        (submission.hasPlaceholders && value.value.isEmpty()))
        return {};
    if (api::apparentTypeOf(value.value) != *value.type)
        return failure(ErrorCode::InvalidValue,
                       u"The value for %1 is not JSON of the type %2."_s.arg(
                           core::quoted(value.keyName), core::quoted(api::toName(*value.type))),
                       value.pointer);
    if (api::wouldRoundNumber(submission.targetProviderType, value.value.view()))
        return failure(
            ErrorCode::InvalidValue,
            u"The value for %1 contains a number with so many digits that Vault would "
            u"round it. Write that number as a string instead."_s.arg(core::quoted(value.keyName)),
            value.pointer);
    return {};
}

QJsonObject valueTypesOf(const Submission &submission)
{
    const bool holdsOnlyText = api::holdsOnlyText(
        submission.targetProviderType, submission.targetProviderConfig, keyNamesOf(submission));
    QJsonObject types;
    for (const SubmittedValue &value : submission.values) {
        if (const auto type = typeToWrite(submission, value, holdsOnlyText))
            types.insert(value.keyName, api::toName(*type));
    }
    return types;
}

Result<void> checkIsCopy(storage::Transaction &tx, const QUuid &requesterId,
                         const Submission &submission)
{
    std::optional<QUuid> readId;
    for (const SubmittedValue &value : submission.values) {
        const auto original =
            value.originalId ? storage::wraps::find(tx, *value.originalId) : std::nullopt;
        // Numbers and the like aren't marked as unencrypted, so they must come from the same read
        // as the strings that are.
        if (!original || original->consumedByUser != requesterId || original->type != value.type ||
            (original->byteLength != std::ssize(value.value.view()) &&
             !(submission.hasPlaceholders && value.value.isEmpty())) ||
            original->requestId != readId.value_or(original->requestId))
            return failure(
                ErrorCode::InvalidValue,
                u"An unencrypted parameter can only be created as a copy of another "
                u"one. Reveal that parameter, and set each value's “copy_of” to the ID "
                u"of its original. If the original is a plain setting, check that it hasn't changed."_s,
                value.pointer);
        readId = original->requestId;
    }
    return {};
}

Result<void> keepValueTypes(const api::AccessRequest &corrected, domain::AccessRequest &correction)
{
    for (const QString &key : std::as_const(correction.keptKeys)) {
        if (corrected.valueTypes.contains(key))
            correction.valueTypes.insert(key, corrected.valueTypes.value(key));
    }
    if (correction.keptKeys.isEmpty() || correction.keptKeys == correction.targetKeys ||
        !domain::unencryptedTypeOf(correction))
        return {};
    return failure(ErrorCode::InvalidValue,
                   u"This change copies an unencrypted parameter, so it can't include other "
                   u"values. Request those in a separate change."_s,
                   u"/key_values"_s);
}

} // namespace sb::services
