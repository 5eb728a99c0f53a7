#include "server/platform/http/upgrade_advice.h"

#include "server/platform/http/route.h"
#include "shared/contract/routes.h"
#include "shared/core/version.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QRegularExpression>
#include <QVersionNumber>

namespace sb::http {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

/// Matches core::unknownWord for a member of a body, or for a key or option inside one.
bool isUnknownField(const core::ErrorDetail &detail)
{
    static const QRegularExpression unknown(u"^Unknown (member|key|selector key|option) "_s);
    return detail.detail.contains(unknown);
}

bool isAboutUnknownName(const core::Error &error, const Request &request)
{
    if (!request.route)
        return error.code == ErrorCode::NotFound || error.code == ErrorCode::MethodNotAllowed;
    if (error.code == ErrorCode::InvalidQuery)
        return !request.route->anyQuery &&
               std::ranges::any_of(request.query, [&](const auto &pair) {
                   return !request.route->query.contains(pair.first);
               });
    return std::ranges::any_of(error.details, isUnknownField);
}

/// Returns an empty string unless `userAgent` names one of our programs and another version.
QString upgradeAdviceFor(const QString &userAgent)
{
    static const QRegularExpression ours(
        uR"(^(sbctl|sb-console|sb-agent)/(\d{1,4}\.\d{1,4}\.\d{1,4})( |$))"_s);
    const QRegularExpressionMatch match = ours.match(userAgent);
    const auto caller = QVersionNumber::fromString(match.captured(2));
    const auto server = QVersionNumber::fromString(QLatin1StringView(core::version));
    if (!match.hasMatch() || caller == server)
        return {};
    const QString program = match.captured(1);
    return u"The server is version %1, but %2 is version %3. Upgrade %4."_s.arg(
        server.toString(), program, caller.toString(), caller < server ? program : u"the server"_s);
}

} // namespace

core::Error withUpgradeAdvice(core::Error error, const Request &request)
{
    if (!isAboutUnknownName(error, request))
        return error;
    if (const QString advice = upgradeAdviceFor(request.call.userAgent); !advice.isEmpty()) {
        // Some clients show the message, and others only the details.
        error.message = core::textOf(error) + u' ' + advice;
        error.details.push_back({.pointer = contract::upgradeAdvicePointer, .detail = advice});
    }
    return error;
}

} // namespace sb::http
