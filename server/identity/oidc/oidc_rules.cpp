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
              u"This login has expired or was already used. Start it again in the program that "
              "opened this page."},
    FaultText{LoginFault::Cancelled, u"cancelled",
              u"The identity provider did not log you in. To try again, start the login again."},
    FaultText{LoginFault::ProviderAway, u"provider_away",
              u"The server cannot reach the identity provider. Try again in a few minutes."},
    FaultText{LoginFault::Rejected, u"rejected",
              u"The server could not verify the answer of the identity provider. Ask an "
              "administrator. The server's log has the reason."},
    FaultText{LoginFault::NoAccount, u"no_account",
              u"You have no account here. Ask an administrator to create one and to link it to "
              "your identity."},
    FaultText{LoginFault::Disabled, u"disabled",
              u"Your account is disabled. Ask an administrator to enable it. If it belonged to "
              "somebody else who had your e-mail address, ask for a change of its address instead "
              "(sbctl user update)."},
    FaultText{LoginFault::Deactivated, u"deactivated",
              u"The identity provider has deactivated your account here. Ask its administrator to "
              u"activate you for this application."},
    FaultText{LoginFault::AddressTaken, u"address_taken",
              u"Another account has your e-mail address. If it is yours, ask an administrator to "
              "link it to your identity. If not, ask for a change of its address (sbctl user "
              "update)."},
    FaultText{LoginFault::NoEmail, u"no_email",
              u"The identity provider did not send your e-mail address, and a new account needs "
              "one. Ask an administrator."},
    FaultText{LoginFault::Busy, u"busy", u"Too many logins at the moment. Try again in a minute."},
    FaultText{LoginFault::OtherBrowser, u"other_browser",
              u"This login began in another browser, or your browser keeps no cookies. If you did "
              "not start it, close this page. Otherwise start it again."},
    FaultText{LoginFault::OldLogin, u"old_login",
              u"This needs a recent login, but the identity provider did not ask you to log in "
              "again. Log out there, and start again."},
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
        return failure(ErrorCode::InvalidValue, u"must be the SHA-256 of a verifier in base64url"_s,
                       u"challenge"_s);
    if (program.port && (*program.port < 1 || *program.port > lastPort))
        return failure(ErrorCode::InvalidValue, u"must be 1 to 65535"_s, u"port"_s);
    if (!program.returnTo.isEmpty() && (program.port || !isPageAddress(program.returnTo)))
        return failure(ErrorCode::InvalidValue,
                       u"must be the path of a page of this server, and excludes a port"_s,
                       u"return_to"_s);
    if (program.state.size() > maxStateLength || !isBase64Url(program.state))
        return failure(ErrorCode::InvalidValue,
                       u"must have at most 128 characters of the base64url alphabet"_s, u"state"_s);
    for (const auto &[name, value] :
         {std::pair(u"program"_s, program.name), std::pair(u"host"_s, program.host)}) {
        if (value.size() > maxProgramNameLength || containsControlCharacter(value))
            return failure(ErrorCode::InvalidValue,
                           u"must have at most 100 characters, without control characters"_s, name);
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
