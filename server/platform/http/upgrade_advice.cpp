#include "server/platform/http/upgrade_advice.h"

#include "server/platform/http/route.h"
#include "shared/contract/routes.h"
#include "shared/core/version.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QByteArrayList>
#include <QRegularExpression>
#include <QVersionNumber>

namespace sb::http {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

/// `unknown` matches the start of a text from core::unknownWord.
bool hasDetail(const core::Error &error, const QRegularExpression &unknown)
{
    return std::ranges::any_of(error.details, [&](const core::ErrorDetail &detail) {
        return detail.detail.contains(unknown);
    });
}

/// Returns whether the server has this path if SB_GITOPS_ENABLED is on.
bool isGitopsPath(const QByteArray &path)
{
    using namespace contract::routes;
    static const QRegularExpression paths(QRegularExpression::anchoredPattern(QString::fromLatin1(
        QByteArrayList{requestGitops, argocdEndpoints, argocdEndpoint, argocdEndpointEnabled,
                       argocdEndpointApps, gitopsAppMappings, gitopsAppMapping}
            .join('|')
            .replace("{id}", "[^/]+"))));
    return QString::fromUtf8(path).contains(paths);
}

/// Users type keys and options themselves, so these may just be typos.
bool isAboutUnknownKey(const core::Error &error)
{
    static const QRegularExpression unknown(u"^Unknown (key|selector key|option) "_s);
    return hasDetail(error, unknown);
}

/// Returns whether the calling program chose a route, parameter or member that the server lacks.
bool isAboutUnknownName(const core::Error &error, const Request &request)
{
    if (!request.route)
        return error.code == ErrorCode::MethodNotAllowed ||
               (error.code == ErrorCode::NotFound && !isGitopsPath(request.path));
    if (error.code == ErrorCode::InvalidQuery)
        return !request.route->anyQuery &&
               std::ranges::any_of(request.query, [&](const auto &pair) {
                   return !request.route->query.contains(pair.first);
               });
    static const QRegularExpression unknown(u"^Unknown member "_s);
    return hasDetail(error, unknown);
}

/// Returns an empty string unless `userAgent` names one of our programs and another version. With
/// `onlyIfNewer`, that version must be newer than the server's.
QString upgradeAdviceFor(const QString &userAgent, bool onlyIfNewer)
{
    static const QRegularExpression ours(
        uR"(^(sbctl|sb-console|sb-agent)/(\d{1,4}\.\d{1,4}\.\d{1,4})( |$))"_s);
    const QRegularExpressionMatch match = ours.match(userAgent);
    const auto caller = QVersionNumber::fromString(match.captured(2));
    const auto server = QVersionNumber::fromString(QLatin1StringView(core::version));
    if (!match.hasMatch() || caller == server || (onlyIfNewer && caller < server))
        return {};
    const QString program = match.captured(1);
    return u"The server is version %1, but %2 is version %3. Upgrade %4."_s.arg(
        server.toString(), program, caller.toString(), caller < server ? program : u"the server"_s);
}

} // namespace

core::Error withUpgradeAdvice(core::Error error, const Request &request)
{
    const bool isName = isAboutUnknownName(error, request);
    if (!isName && !isAboutUnknownKey(error))
        return error;
    if (const QString advice = upgradeAdviceFor(request.call.userAgent, !isName);
        !advice.isEmpty()) {
        // Some clients show the message, and others only the details.
        error.message = core::textOf(error) + u' ' + advice;
        error.details.push_back({.pointer = contract::upgradeAdvicePointer, .detail = advice});
    }
    return error;
}

} // namespace sb::http
