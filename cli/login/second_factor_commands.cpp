#include "cli/login/second_factor_commands.h"

#include "cli/core/command_groups.h"
#include "cli/core/object_commands.h"
#include "cli/core/report.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/terminal_text.h"
#include "shared/client/second_factor_api.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"
#include "shared/qr/qr_code.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::NewSecondFactor;
using client::RecoveryCodes;
using client::ResponseCallback;
using client::SecondFactorApi;
using core::SecretBytes;

namespace {

/// The alternative to suggest if prompting isn't possible.
const QString overTheApi = u"the API"_s;

/// Draws the QR code with two rows per line of text, in black on white regardless of the terminal's
/// colors.
QString drawingOf(const qr::QrCode &code)
{
    QString drawing;
    const int end = code.size + qr::quietZone;
    for (int row = -qr::quietZone; row < end; row += 2) {
        drawing += u"\x1b[38;5;16;48;5;231m"_s;
        for (int column = -qr::quietZone; column < end; ++column) {
            const bool isDarkAbove = code.isDark(row, column);
            const bool isDarkBelow = code.isDark(row + 1, column);
            drawing += isDarkAbove ? (isDarkBelow ? u'█' : u'▀') : (isDarkBelow ? u'▄' : u' ');
        }
        drawing += u"\x1b[0m\n"_s;
    }
    return drawing;
}

/// Splits the key into groups, which makes it easier to type.
QString groupedKey(const SecretBytes &secret)
{
    constexpr qsizetype groupSize = 4;
    QString key = core::toText(secret);
    QString grouped;
    for (qsizetype at = 0; at < key.size(); at += groupSize)
        grouped += (at > 0 ? u" "_s : QString()) + key.mid(at, groupSize);
    core::wipe(key);
    return grouped;
}

void showKey(const NewSecondFactor &made)
{
    const auto width = terminalWidth();
    const auto code = width ? qr::qrCodeOf(core::viewOf(made.url).toByteArray()) : std::nullopt;
    if (code && code->size + 2 * qr::quietZone <= *width) {
        print(u"Scan this code with an authenticator app on your phone:\n"_s);
        print(drawingOf(*code));
        print(u"Or enter this key in the app: %1\n"_s.arg(terminalSafe(groupedKey(made.secret))));
        return;
    }
    print(u"Enter this key in an authenticator app on your phone: %1\n"_s.arg(
        terminalSafe(groupedKey(made.secret))));
}

int showEnabled(const Session &session, const RecoveryCodes &codes)
{
    // The server can't show the recovery codes again.
    printOnceOnly();
    if (session.form() == OutputForm::Json) {
        codec::JsonWriter json;
        json.beginObject().key(u"recovery_codes").beginArray();
        for (const SecretBytes &code : codes)
            json.utf8(core::viewOf(code));
        print(QString::fromUtf8(json.endArray().endObject().take()));
        return exit_codes::done;
    }
    print(u"Your second factor is enabled. If you lose your phone, log in with one of these "
          u"recovery codes. Each code works once. Store them somewhere safe, because they won't be "
          u"shown again:\n"_s);
    for (const SecretBytes &code : codes)
        print(u"  "_s + terminalSafe(core::toText(code)));
    return exit_codes::done;
}

/// Prompts for the first code from the app, allowing a few attempts.
int confirmKey(Session &session)
{
    constexpr int maxTries = 5;
    for (int tries = 1;; ++tries) {
        const auto code =
            orStop(promptSecret(u"Code from the app"_s, overTheApi), exit_codes::refused);
        const auto enabled = session.wait<RecoveryCodes>(
            [&](QObject *context, ResponseCallback<RecoveryCodes> callback) {
                SecondFactorApi(session.api()).confirm(code, context, std::move(callback));
            });
        if (enabled)
            return showEnabled(session, *enabled);
        const int exitCode = session.reportError(enabled.error());
        if (enabled.error().error.code != core::ErrorCode::InvalidValue || tries == maxTries)
            return exitCode;
    }
}

int enableSecondFactor(Session &session, const Invocation &)
{
    session.confirmLogin();
    printNote(
        u"Enabling a second factor will end your other sessions and revoke your API tokens."_s);
    const auto password = orStop(promptSecret(u"Your password"_s, overTheApi));
    const auto made = session.call(SecondFactorApi(session.api()).begin, password);
    showKey(made);
    return confirmKey(session);
}

struct Proof
{
    SecretBytes password = {};
    SecretBytes code = {};
};

/// Prompts for the password and code that are required to change an enabled second factor.
Proof promptProof()
{
    return {.password = orStop(promptSecret(u"Your password"_s, overTheApi)),
            .code = orStop(promptCode(overTheApi))};
}

int disableSecondFactor(Session &session, const Invocation &)
{
    session.confirmLogin();
    const auto proof = promptProof();
    session.call(SecondFactorApi(session.api()).disable, proof.password, proof.code);
    return reportChange(session, u"Disabled your second factor."_s, {}, u"disabled"_s);
}

int addSecurityKey(Session &session, const Invocation &)
{
    session.confirmLogin();
    const auto proof = promptProof();
    const auto address =
        session.call(SecondFactorApi(session.api()).addKey, proof.password, proof.code);
    printOnceOnly();
    if (session.form() == OutputForm::Json) {
        codec::JsonWriter json;
        json.beginObject().key(u"url").utf8(core::viewOf(address)).endObject();
        print(QString::fromUtf8(json.take()));
        return exit_codes::done;
    }
    print(u"Open this URL in your browser within 10 minutes and use your security key there:\n\n  "
          u"%1"_s.arg(terminalSafe(core::toText(address))));
    return exit_codes::done;
}

} // namespace

core::Result<SecretBytes> promptCode(const QString &otherWay, const core::Error &asked)
{
    // Skip the first detail, which repeats the error message.
    for (std::size_t at = 1; at < asked.details.size(); ++at)
        printError(terminalSafe(asked.details.at(at).detail));
    return promptSecret(u"Authenticator code or recovery code"_s, otherWay);
}

std::vector<Command> secondFactorCommands()
{
    return {
        showing({u"second-factor"_s, u"status"_s}, contract::routes::secondFactor,
                u"Show whether your login requires a second factor"_s,
                {{u"enabled"_s, u"enabled"_s},
                 {u"recovery codes left"_s, u"recovery_codes"_s},
                 {u"security keys"_s, u"security_keys"_s},
                 {u"required by the server"_s, u"required"_s}}),
        {.words = {u"second-factor"_s, u"enable"_s},
         .help = u"Enable a second factor\n\nEvery password login will require a code from an "
                 u"authenticator app on your phone. sbctl shows a QR code for the app, and "
                 u"recovery codes in case you lose your phone. Enabling it ends your other "
                 u"sessions and revokes your API tokens."_s,
         .examples = {u"sbctl second-factor enable"_s},
         .run = enableSecondFactor},
        {.words = {u"second-factor"_s, u"disable"_s},
         .help = u"Disable your second factor\n\nTo switch phones, disable it and then enable it "
                 u"again."_s,
         .examples = {u"sbctl second-factor disable"_s},
         .run = disableSecondFactor},
        {.words = {u"second-factor"_s, u"add-key"_s},
         .help = u"Add a security key\n\nYou can then use the key instead of the authenticator "
                 u"app. sbctl prints the URL of the page where you use it. To remove a lost key, "
                 u"disable your second factor and enable it again."_s,
         .examples = {u"sbctl second-factor add-key"_s},
         .run = addSecurityKey},
        changing({.word = u"user"_s, .sample = u"ada@example.org"_s, .find = lookUpUser},
                 {.word = u"reset-second-factor"_s,
                  .help =
                      u"Remove the second factor for a user who lost their phone\n\nThis ends all "
                      u"of the user's sessions. Their next login will require only a password."_s,
                  .method = "DELETE",
                  .route = contract::routes::userSecondFactor,
                  .result = u"reset"_s,
                  .successMessage = u"Removed the second factor for “%1”."_s}),
    };
}

} // namespace sb::cli
