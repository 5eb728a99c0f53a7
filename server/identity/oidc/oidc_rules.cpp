#include "server/identity/oidc/oidc_rules.h"

#include "server/platform/common/name_rules.h"

#include <algorithm>
#include <array>

#include <QRegularExpression>

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

struct FaultText
{
    LoginFault fault;
    QStringView code;
    QStringView text;
};

constexpr std::array faultTexts{
    FaultText{LoginFault::Expired, u"expired",
              u"This login has expired or was already used. Start again from the app that opened "
              u"this page."},
    FaultText{LoginFault::Cancelled, u"cancelled",
              u"The identity provider did not log you in. Start a new login to try again."},
    FaultText{LoginFault::ProviderAway, u"provider_away",
              u"The server cannot reach the identity provider. Try again in a few minutes."},
    FaultText{LoginFault::Rejected, u"rejected",
              u"The server could not verify the identity provider's response. Ask an administrator "
              u"to check the server log."},
    FaultText{LoginFault::NoAccount, u"no_account",
              u"You don't have an account here. Ask an administrator to create one and link it to "
              u"your identity."},
    FaultText{LoginFault::Disabled, u"disabled",
              u"Your account is disabled. Ask an administrator to enable it. If the account "
              u"belonged to a previous owner of your email address, ask the administrator to "
              u"change its email address instead (sbctl user update)."},
    FaultText{LoginFault::Deactivated, u"deactivated",
              u"Your account was deactivated by the identity provider. Ask its administrator to "
              u"give you access to this application."},
    FaultText{LoginFault::AddressTaken, u"address_taken",
              u"Another account already uses your email address. If that account is yours, ask an "
              u"administrator to link it to your identity. If not, ask them to change its email "
              u"address (sbctl user update)."},
    FaultText{LoginFault::NoEmail, u"no_email",
              u"The identity provider did not send your email address, which is required to create "
              u"an account. Contact an administrator."},
    FaultText{LoginFault::Busy, u"busy",
              u"The server is handling too many logins. Try again in a minute."},
    FaultText{LoginFault::OtherBrowser, u"other_browser",
              u"This login was started in another browser, or your browser is blocking cookies. If "
              u"you did not start it, close this page. Otherwise, try again."},
    FaultText{LoginFault::OldLogin, u"old_login",
              u"This action requires a recent login, but the identity provider did not ask you to "
              u"log in again. Log out of the identity provider and try again."},
};

const FaultText &faultTextOf(LoginFault fault)
{
    return *std::find_if(faultTexts.begin(), faultTexts.end(),
                         [&](const FaultText &each) { return each.fault == fault; });
}

bool isBase64Url(QStringView text)
{
    return std::all_of(text.begin(), text.end(), [](QChar c) {
        return (c >= u'a' && c <= u'z') || (c >= u'A' && c <= u'Z') || (c >= u'0' && c <= u'9') ||
               c == u'-' || c == u'_';
    });
}

} // namespace

bool isPageAddress(const QString &address)
{
    constexpr qsizetype maxAddressLength = 4000;
    static const QRegularExpression page(
        uR"(\A/(?:login|new|secrets|(?:requests|secrets)/[0-9A-Fa-f-]{36})?(?:\?[A-Za-z0-9%&=+*._~-]*)?\z)"_s);
    return address.size() <= maxAddressLength && page.match(address).hasMatch();
}

Result<void> checkProgram(const AskingProgram &program)
{
    constexpr qsizetype challengeSize = 43;
    constexpr qsizetype maxStateLength = 128;
    constexpr qsizetype maxProgramNameLength = 100;
    constexpr int lastPort = 65'535;
    if (program.challenge.size() != challengeSize || !isBase64Url(program.challenge))
        return failure(ErrorCode::InvalidValue,
                       u"must be the base64url-encoded SHA-256 of a verifier"_s, u"challenge"_s);
    if (program.port && (*program.port < 1 || *program.port > lastPort))
        return failure(ErrorCode::InvalidValue, u"must be between 1 and 65535"_s, u"port"_s);
    if (!program.returnTo.isEmpty() && (program.port || !isPageAddress(program.returnTo)))
        return failure(
            ErrorCode::InvalidValue,
            u"must be the path of a page on this server, and cannot be combined with a port"_s,
            u"return_to"_s);
    if (program.state.size() > maxStateLength || !isBase64Url(program.state))
        return failure(ErrorCode::InvalidValue, u"must be at most 128 base64url characters"_s,
                       u"state"_s);
    for (const auto &[name, value] :
         {std::pair(u"program"_s, program.name), std::pair(u"host"_s, program.host)}) {
        if (value.size() > maxProgramNameLength || containsControlCharacter(value))
            return failure(ErrorCode::InvalidValue,
                           u"must be at most 100 characters, with no control characters"_s, name);
    }
    return {};
}

QString errorCodeOf(LoginFault fault)
{
    return faultTextOf(fault).code.toString();
}

std::optional<LoginFault> loginFaultFrom(QStringView code)
{
    const auto found = std::find_if(faultTexts.begin(), faultTexts.end(),
                                    [&](const FaultText &each) { return each.code == code; });
    return found == faultTexts.end() ? std::nullopt : std::optional(found->fault);
}

QString textOf(LoginFault fault)
{
    return faultTextOf(fault).text.toString();
}

} // namespace sb::domain
