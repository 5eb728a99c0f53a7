// Some calls require a recent login. sbctl then prompts for one and retries the call.
#include "cli/core/session.h"
#include "cli/login/browser_login_command.h"
#include "cli/login/second_factor_commands.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/terminal_text.h"
#include "shared/contract/routes.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::JsonResponse;
using client::ResponseCallback;
using core::SecretBytes;

namespace {

const QString newLogin = QStringLiteral("“sbctl login” first");

client::ApiResult<void> proveWith(const client::BrokerClient &api, const SecretBytes &password,
                                  const SecretBytes &code)
{
    return client::await<void>([&](QObject *context, ResponseCallback<void> callback) {
        api.prove(password, code, context, std::move(callback));
    });
}

bool proveWithPassword(const Session &session, const QString &email)
{
    const auto password = promptSecret(u"Password for %1"_s.arg(terminalSafe(email)), newLogin);
    if (!password) {
        printError(terminalSafe(password.error().message));
        return false;
    }
    auto proven = proveWith(session.api(), *password, {});
    constexpr int maxCodes = 3;
    for (int codes = 0; codes < maxCodes && !proven && client::needsCode(proven.error()); ++codes) {
        if (codes > 0)
            printError(terminalSafe(proven.error().error.message));
        const auto code = promptCode(newLogin, proven.error().error);
        if (!code)
            break;
        proven = proveWith(session.api(), *password, *code);
    }
    if (!proven)
        (void)session.reportError(proven.error());
    return proven.has_value();
}

} // namespace

bool Session::provesAgain(const client::ApiError &error) const
{
    if (isPipeline() && error.error.code == core::ErrorCode::Unauthenticated) {
        orStop(renewPipelineLogin());
        return true;
    }
    if (error.error.code != core::ErrorCode::FreshLoginRequired || hasTokenFile() || isPipeline())
        return false;
    const auto me =
        client::await<JsonResponse>([&](QObject *context, ResponseCallback<JsonResponse> callback) {
            m_api.get(contract::pathOf(contract::routes::me), {}, context, std::move(callback));
        });
    if (!me)
        return false;
    printError(u"This action requires a recent login."_s);
    return me->value[u"password_login"].toBool()
               ? proveWithPassword(*this, me->value[u"email"].toString())
               : proveWithBrowser(*this, error.error.maxAgeSeconds);
}

} // namespace sb::cli
