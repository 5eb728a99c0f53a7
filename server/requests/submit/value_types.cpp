#include "server/requests/submit/value_types.h"

#include "server/requests/unencrypted_type.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/api/typed_value.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <ranges>

namespace sb::services {

using namespace Qt::StringLiterals;
using api::ValueType;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Returns a number's digits, without its exponent and any leading or trailing zeros.
auto significantDigitsOf(std::string_view number)
{
    number = number.substr(0, number.find_first_of("eE"));
    number = number.substr(0, number.find_last_not_of("0.") + 1);
    number.remove_prefix(std::min(number.find_first_not_of("-0."), number.size()));
    return number | std::views::filter([](char c) { return c != '.'; });
}

/// Returns whether the number still has the same value when it's parsed as a double and printed.
bool fitsDouble(std::string_view number)
{
    double parsed = 0;
    if (std::from_chars(number.begin(), number.end(), parsed).ec != std::errc())
        return false;
    std::array<char, 32> printed{};
    const auto result =
        std::to_chars(printed.begin(), printed.end(), parsed, std::chars_format::scientific);
    return std::ranges::equal(significantDigitsOf(number),
                              significantDigitsOf({printed.data(), result.ptr}));
}

/// `json` must be valid.
bool allNumbersFitDouble(std::string_view json)
{
    bool isInString = false;
    for (std::size_t at = 0; at < json.size(); ++at) {
        if (json[at] == '\\') {
            ++at;
        } else if (json[at] == '"') {
            isInString = !isInString;
        } else if (!isInString && json[at] >= '0' && json[at] <= '9') {
            const std::string_view number =
                json.substr(at, json.find_first_not_of("0123456789.eE+-", at) - at);
            if (!fitsDouble(number))
                return false;
            at += number.size() - 1;
        }
    }
    return true;
}

std::optional<ValueType> typeToWrite(const Submission &submission, const SubmittedValue &value,
                                     bool holdsOnlyText)
{
    if (!value.type)
        return std::nullopt;
    if (api::isUnencrypted(*value.type) &&
        submission.targetProviderType == api::typeWithUnencryptedValues)
        // A parameter with keys holds a JSON object, which isn't a list.
        return holdsOnlyText ? *value.type : ValueType::PlainString;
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
    // Vault stores all digits, but converts numbers to doubles when they're read.
    if (submission.targetProviderType == "vault"_L1 && !allNumbersFitDouble(value.value.view()))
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
            value.copiedWrapId ? storage::wraps::find(tx, *value.copiedWrapId) : std::nullopt;
        // Numbers and the like aren't marked as unencrypted, so they must come from the same read
        // as the strings that are.
        if (!original || original->consumedByUser != requesterId || original->type != value.type ||
            (original->byteLength != std::ssize(value.value.view()) &&
             !(submission.hasPlaceholders && value.value.isEmpty())) ||
            original->requestId != readId.value_or(original->requestId))
            return failure(ErrorCode::InvalidValue,
                           u"An unencrypted parameter can only be created as a copy of another "
                           u"one. Reveal that parameter, and set each value's “copy_of” to the ID "
                           u"of its original."_s,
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
