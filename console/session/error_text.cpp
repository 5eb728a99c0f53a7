#include "console/session/error_text.h"

#include "console/style/tr.h"
#include "shared/api/provider_types.h"
#include "shared/contract/routes.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiError;
using core::ErrorCode;

namespace {

/// Returns the name of a field as forms show it, e.g. `Secret` for `/target_secret_ref` and
/// `KV mount` for `/target_provider_config/kvMount`.
QString fieldName(const QString &pointer)
{
    QString name = pointer.section(u'/', -1);
    for (const api::ProviderType &type : api::providerTypes) {
        const auto *option = api::findProviderOption(type.name, name);
        if (option && !option->label.isEmpty())
            return option->label.toString().remove(u'&');
    }
    static const QRegularExpression details(u"^target_|_(ref|id|name|type|seconds)$"_s);
    name.remove(details).replace(u'_', u' ');
    if (!name.isEmpty())
        name.front() = name.front().toUpper();
    return name;
}

QString sentenceOf(QString text)
{
    if (text.isEmpty())
        return text;
    text.front() = text.front().toUpper();
    return text.endsWith(u'.') ? text : text + u'.';
}

bool isUpgradeAdvice(const core::ErrorDetail &detail)
{
    return detail.pointer == contract::upgradeAdvicePointer;
}

/// Returns the server's message for display. If the error has details, returns those instead,
/// because they state the same facts while the message uses the API's field names.
QString serverMessageOf(const ApiError &error)
{
    // The advice alone doesn't say what failed, but the message has both.
    if (std::ranges::all_of(error.error.details, isUpgradeAdvice))
        return sentenceOf(error.error.message);
    QStringList sentences;
    for (const core::ErrorDetail &detail : error.error.details) {
        const QString name = fieldName(detail.pointer);
        const bool isContinued = !detail.detail.isEmpty() && detail.detail.front().isLower();
        sentences.append(sentenceOf(isContinued ? name + u' ' + detail.detail : detail.detail));
    }
    return sentences.join(u' ');
}

/// Returns a readable message for codes whose server message is too terse.
QString meaningOf(ErrorCode code)
{
    switch (code) {
    case ErrorCode::LockedOut:
        return tr("Too many incorrect passwords. Sign-in is temporarily blocked.");
    case ErrorCode::Unauthenticated:
        return tr("Your session has ended. Nothing was changed.");
    case ErrorCode::FreshLoginRequired:
        return tr("This action requires a recent sign-in. Nothing was changed.");
    case ErrorCode::AlreadyVoted:
        return tr("You have already voted on this request.");
    case ErrorCode::SelfApproval:
        return tr("You cannot vote on your own request.");
    case ErrorCode::NotEligible:
        return tr("You cannot vote on this request because its rule requires other approvers.");
    case ErrorCode::WrapConsumed:
        return tr("This value has already been revealed. Each value can only be revealed once.");
    case ErrorCode::WrapExpired:
        return tr("The time limit for revealing this value has passed.");
    case ErrorCode::NotReady:
        return tr("The values are not available yet.");
    case ErrorCode::RateLimited:
        return tr("Rate limit exceeded.");
    case ErrorCode::IdempotencyMismatch:
        return tr("The server already received a different version of this submission. Check "
                  "whether it went through before you try again.");
    case ErrorCode::AlreadyDone:
        return tr("An earlier attempt succeeded, but the response containing the secret was lost. "
                  "Revoke the item it created, then create a new one.");
    case ErrorCode::InProgress:
        return tr("An earlier attempt is still running. Try again in a moment.");
    case ErrorCode::PreconditionFailed:
        return tr("Someone else has changed this item. Reload to see the latest version.");
    default:
        return {};
    }
}

/// Rewords a missing-permission error. The server names the permission by its key, optionally
/// followed by the object or by a note that it must be granted without a scope.
QString missingPermissionText(const ApiError &error)
{
    static const QRegularExpression form(
        u"^You need the permission ([a-z_]+\\.[a-z_]+)(?: ((?:for|to) .+)|(, granted without a scope))?\\.$"_s);
    const QRegularExpressionMatch parts = form.match(error.error.message);
    if (!parts.hasMatch())
        return error.error.message.contains("permission"_L1)
                   ? serverMessageOf(error)
                   : tr("You do not have permission to do this. %1").arg(serverMessageOf(error));
    const QString ability = model::abilityOf(parts.captured(1));
    // The purpose is a phrase such as `For this secret` or `To read all keys of …`.
    const QString purpose = sentenceOf(parts.captured(2));
    const QString need =
        !purpose.isEmpty()
            ? tr("%1, you need a role that lets you %2.").arg(purpose.chopped(1), ability)
        : parts.hasCaptured(3)
            ? tr("You need a role, granted without a scope, that lets you %1.").arg(ability)
            : tr("You need a role that lets you %1.").arg(ability);
    return need + u' ' + tr("Ask an administrator.");
}

/// Returns the message for a server that didn't respond. The client's message starts with the
/// call's method and URL, which are usually removed.
QString noResponseText(const ApiError &error)
{
    static const QRegularExpression call(u"^[A-Z]+ \\S+: "_s);
    if (error.error.message.contains(" through the proxy "_L1))
        return tr("The server did not respond. %1").arg(error.error.message);
    if (error.error.message.endsWith(" did not respond in time."_L1))
        return tr("The server did not respond in time.");
    return tr("The server did not respond. %1")
        .arg(sentenceOf(QString(error.error.message).remove(call)));
}

QString refusalText(const ApiError &error)
{
    QString text = meaningOf(error.error.code);
    const bool hasUpgradeAdvice = std::ranges::any_of(error.error.details, isUpgradeAdvice);
    if (error.error.code == ErrorCode::NotFound && !hasUpgradeAdvice)
        text = tr("Not found. Either it does not exist, or you do not have permission to view it.");
    else if (error.error.code == ErrorCode::MissingPermission)
        text = missingPermissionText(error);
    else if (text.isEmpty() && error.status >= 500 && error.error.code != ErrorCode::Unavailable)
        text = tr("Internal server error (%1). Try again later.").arg(error.status);
    if (text.isEmpty())
        text = serverMessageOf(error);
    const int wait = error.error.retryAfterSeconds;
    if (wait > 120)
        text += u' ' + tr("Try again in %1 minutes.").arg((wait + 59) / 60);
    else if (wait > 0)
        text += u' ' + tr("Try again in %1 s.").arg(wait);
    return text;
}

} // namespace

QString problemText(const ApiError &error)
{
    switch (error.kind) {
    case ApiError::Kind::Unreachable:
        return error.refusedCertificate.isEmpty()
                   ? noResponseText(error)
                   : tr("The server's certificate is not trusted. %1").arg(serverMessageOf(error));
    case ApiError::Kind::Refused:
        return refusalText(error);
    case ApiError::Kind::Foreign:
        return error.error.message;
    case ApiError::Kind::Malformed:
        return tr("Unexpected response from the server. %1").arg(serverMessageOf(error));
    case ApiError::Kind::Cancelled:
        return tr("Cancelled before the server responded.");
    }
    return {};
}

QString proofProblemText(const ApiError &error)
{
    return error.error.code == ErrorCode::LockedOut ? serverMessageOf(error) : problemText(error);
}

} // namespace sb::console
