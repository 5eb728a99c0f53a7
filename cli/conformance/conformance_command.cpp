#include "cli/conformance/examination.h"
#include "cli/core/command_groups.h"
#include "cli/core/session.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/core/duration_text.h"
#include "shared/core/system.h"

#include <QJsonArray>

namespace sb::cli {

using namespace Qt::StringLiterals;
using conformance::Check;

namespace {

const QString runOption = u"--run"_s;
const QString providerOption = u"--provider"_s;
const QString testSecretOption = u"--secret"_s;
const QString noDiscovery = u"--no-discovery"_s;
const QString timeoutOption = u"--patience"_s;

std::optional<conformance::ExaminationSettings> settingsFrom(const Invocation &given)
{
    conformance::ExaminationSettings settings{.command = given.value(runOption),
                                              .withDiscovery = !given.has(noDiscovery)};
    if (settings.command.isEmpty()) {
        printError(u"Specify the command that starts the agent: --run COMMAND"_s);
        return std::nullopt;
    }
    if (given.has(providerOption))
        settings.provider = given.value(providerOption);
    if (given.has(testSecretOption))
        settings.secretRef = given.value(testSecretOption);
    else if (api::factsOf(settings.provider).leadingSlash == api::LeadingSlash::Required)
        settings.secretRef.prepend(u'/');
    if (given.has(timeoutOption)) {
        const auto timeout = core::durationFromText(given.value(timeoutOption));
        if (!timeout || *timeout <= std::chrono::milliseconds(0)) {
            printError(u"“%1” is not a valid duration. Use a value such as 30s."_s.arg(
                terminalSafe(given.value(timeoutOption))));
            return std::nullopt;
        }
        settings.timeout = std::chrono::duration_cast<std::chrono::milliseconds>(*timeout);
    }
    return settings;
}

int examine(Session &session, const Invocation &given)
{
    if (core::isWindows) {
        printError(u"This command requires a shell and signal support. Run it on Linux."_s);
        return exit_codes::usage;
    }
    const auto settings = settingsFrom(given);
    if (!settings)
        return exit_codes::usage;
    QJsonArray checks;
    const bool isJson = session.form() == OutputForm::Json;
    conformance::Examination examination(*settings, [&](const Check &check) {
        checks.append(QJsonObject{
            {u"check"_s, check.name}, {u"passed"_s, check.isPassed}, {u"detail"_s, check.detail}});
        if (!isJson)
            print(
                (check.isPassed ? u"ok    "_s : u"FAIL  "_s) + check.name +
                (check.detail.isEmpty() ? QString() : u" ("_s + terminalSafe(check.detail) + u')'));
        if (!check.output.isEmpty())
            printError(u"Agent output up to that point:"_s);
        for (const QString &line : check.output)
            printError(u"  "_s + terminalSafe(line));
    });
    const bool isPassed = examination.run();
    if (isJson)
        (void)session.showList(checks, {});
    else
        print(isPassed ? u"The agent conforms to the protocol."_s
                       : u"The agent does not conform to the protocol."_s);
    return isPassed ? exit_codes::done : exit_codes::refused;
}

} // namespace

std::vector<Command> conformanceCommands()
{
    return {{.words = {u"agent"_s, u"conformance"_s},
             .options = {{runOption, u"COMMAND"_s, u"Shell command that starts the agent"_s},
                         {providerOption, u"PROVIDER"_s,
                          u"Type of secret store that the agent serves (default: file)"_s},
                         {testSecretOption, u"REF"_s,
                          u"Secret that the test can overwrite (default: conformance/one)"_s},
                         {noDiscovery, {}, u"Skip secret discovery"_s},
                         {timeoutOption, u"DURATION"_s, u"Timeout for each job (default: 30s)"_s}},
             .help = u"Test whether an agent conforms to the agent protocol\n\nThis runs the agent "
                     u"against a simulated server. You don't need to be logged in."_s,
             .examples = {u"sbctl agent conformance --run ./my-agent"_s},
             .run = examine}};
}

} // namespace sb::cli
