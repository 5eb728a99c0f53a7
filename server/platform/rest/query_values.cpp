#include "server/platform/rest/query_values.h"

#include "shared/contract/routes.h"
#include "shared/core/timestamp_text.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

Result<std::optional<QUuid>> uuidQuery(const http::Request &request, const QString &name,
                                       UuidForm form)
{
    const auto text = request.queryText(name);
    if (!text)
        return std::optional<QUuid>();
    auto id = core::uuidFromText(*text);
    if (!id && form == UuidForm::DashedOrHex)
        id = core::uuidFromHexText(*text);
    if (!id)
        return failure(ErrorCode::InvalidQuery, u"must be a UUID"_s, name);
    return id;
}

Result<std::optional<core::UuidRange>> idPrefixQuery(const http::Request &request)
{
    const QString &name = contract::query_names::idPrefix;
    const auto text = request.queryText(name);
    if (!text)
        return std::optional<core::UuidRange>();
    const auto range = core::uuidsBeginningWith(*text);
    if (!range)
        return failure(ErrorCode::InvalidQuery, u"must be a UUID prefix"_s, name);
    return range;
}

Result<std::optional<core::Timestamp>> timeQuery(const http::Request &request, const QString &name)
{
    auto text = request.queryText(name);
    // An unescaped `+` arrives as a space. No timestamp contains a space, so convert it back.
    if (text)
        text->replace(u' ', u'+');
    const auto time = text.and_then(core::timestampFromText);
    if (text && !time)
        return failure(ErrorCode::InvalidQuery,
                       u"must be a timestamp such as 2026-01-31T08:00:00Z"_s, name);
    return time;
}

Result<std::optional<int>> wholeNumberQuery(const http::Request &request, const QString &name)
{
    const auto text = request.queryText(name);
    if (!text)
        return std::optional<int>();
    bool isNumber = false;
    const int number = text->toInt(&isNumber);
    if (!isNumber || number < 0)
        return failure(ErrorCode::InvalidQuery, u"must be a whole number, 0 or greater"_s, name);
    return std::optional(number);
}

Result<bool> flagQuery(const http::Request &request, const QString &name)
{
    const auto text = request.queryText(name);
    if (text && *text != "true"_L1 && *text != "false"_L1)
        return failure(ErrorCode::InvalidQuery, u"must be true or false"_s, name);
    return text == u"true"_s;
}

} // namespace sb::handlers
