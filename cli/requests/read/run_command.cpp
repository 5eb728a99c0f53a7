// `sbctl run`: requests values and starts a program with them in its environment. Standard output
// is reserved for that program, so all messages go to standard error.
#include "cli/core/command_groups.h"
#include "cli/core/pipeline_login.h"
#include "cli/requests/read/awaited_read.h"
#include "cli/requests/read/current_keys.h"
#include "cli/requests/read/read_submission.h"
#include "cli/requests/read/run_reads.h"
#include "cli/requests/read/value_reveal.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/other_program.h"
#include "cli/terminal/terminal_text.h"
#include "shared/core/system.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <ranges>

#include <QFileInfo>
#include <QStandardPaths>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::RevealedValue;

namespace {

QString pathOfProgram(const QString &name)
{
    const bool isPath = name.contains(u'/') || (core::isWindows && name.contains(u'\\'));
    QString path =
        QStandardPaths::findExecutable(isPath ? QFileInfo(name).absoluteFilePath() : name);
    if (path.isEmpty())
        stop(u"The command %1 was not found or is not executable. Nothing was requested."_s.arg(
            core::quoted(name)));
    if (const QString fault = validateStart(path); !fault.isEmpty())
        stop(u"The command %1 %2 Nothing was requested."_s.arg(core::quoted(name), fault));
    return path;
}

void checkSecretOrRequest(const Invocation &given)
{
    if (!given.has(runRequest)) {
        if (given.has(runSecret) ? !given.positionals.isEmpty()
                                 : given.argument(u"secret"_s).isEmpty())
            stop(u"Specify either a secret with --secret NAME (and no other arguments) or an "
                 u"existing request with --request."_s);
        return;
    }
    const auto isGiven = [&](const Option &option) { return given.has(option.name); };
    if (!given.positionals.isEmpty() || given.has(runSecret) || given.has(runTogether) ||
        std::ranges::any_of(optionsOfAwaitedRead(), isGiven))
        stop(runRequest +
             u" uses an existing request. Omit the secret and any options for a new request."_s);
}

void setVariables(OtherProgram &program, const std::vector<RevealedValue> &values,
                  const KeysByVariable &variables)
{
    for (const auto &[name, key] : variables) {
        // BrokerClient::reveal has checked that each key has a value.
        const auto &value = std::ranges::find(values, key, &RevealedValue::keyName)->value;
        if (viewOf(value).contains('\0'))
            stop(u"The value of %1 contains a NUL byte and cannot be stored in a variable. The "
                 u"command was not started. Request the value again and write it to a file with "
                 u"“sbctl reveal”."_s.arg(core::quoted(key)));
        program.variables.emplace_back(name, value.clone());
    }
}

int runWithValues(Session &session, const Invocation &given)
{
    checkSecretOrRequest(given);
    checkRunOptions(given);
    // Find the program first. A value can only be revealed once, so a misspelled command would
    // waste an approval.
    OtherProgram program{.path = pathOfProgram(given.further.first()),
                         .words = given.further,
                         .without = tokenVariables()};
    const auto timeout = timeoutOf(given);
    session.requireLogin();
    const RunReads wanted = readsOfRun(session, given);
    std::vector<KeysByVariable> variables;
    AwaitedReads reads;
    const auto request = [&] {
        for (const ReadGroup &group : wanted.groups) {
            const auto keys =
                group.variables | std::views::transform(keysIn) | std::ranges::to<std::vector>();
            variables.append_range(group.variables);
            if (group.targets.empty())
                reads.emplace_back(session, keys.front()).takeExisting(given.value(runRequest));
            else
                requestTogether(session, reads, group.targets, keys);
            // With a lock file, creating the opener shows which secret the values belong to, or
            // refuses to reveal them.
            for (AwaitedRead &read : reads)
                (void)read.opener();
        }
    };
    awaitReads(reads, timeout, u"The command was not started."_s, request,
               [&] { stopAtNewKeys(session, wanted.wholeSecrets); });
    for (const AwaitedRead &read : reads)
        warnOfRead(read.current());
    for (const auto values = revealReads(reads);
         const auto &[ofRead, names] : std::views::zip(values, variables))
        setVariables(program, ofRead, names);
    const auto code = runInstead(program);
    if (!code)
        stop(terminalSafe(u"The values were revealed, but %1 could not be started: %2."_s.arg(
            core::quoted(program.path), code.error().message)));
    return *code;
}

} // namespace

std::vector<Command> runCommands()
{
    std::vector<Option> options{
        {runSecret, u"NAME"_s,
         u"Secret or folder that contains the keys specified after this option"_s, true},
        {runKey, u"KEY"_s,
         u"Key to pass to the command as a variable of the same name (for a folder, also in upper case)"_s,
         true},
        {runEnv, u"NAME=KEY"_s, u"Like --key, but with a different variable name"_s, true},
        {runAll,
         {},
         u"Pass everything in each secret or folder that has no --key. --env then only renames"_s},
        {runTogether, {}, u"Have all requests decided together, with one confirmation"_s},
        {runRequest, u"REQUEST"_s, u"Use this read request instead of creating one"_s},
        readTimeoutOption(),
        withoutQuestionOption()};
    for (Option &option : optionsOfAwaitedRead())
        options.push_back(std::move(option));
    return {
        {.words = {u"run"_s},
         .optionalPositionals = {u"provider"_s, u"secret"_s},
         .takesProgram = true,
         .options = std::move(options),
         .help =
             u"Run a command with secret values in its environment\n\nsbctl requests the keys, "
             u"waits for approval, reveals the values and starts the command without a shell. "
             u"Each secret gets its own request. Nothing is revealed until all requests are "
             u"ready, and if one fails, the others are withdrawn. While you have timed access "
             u"to the keys, no new approval is needed. Pressing Ctrl+C or reaching --timeout "
             u"withdraws any request that sbctl created.\n\nA parameter needs no key: "
             u"/shop/prod/db-user becomes the variable DB_USER. For a folder, such as "
             u"/shop/prod/ or 'prod-*', each key means one secret, and the requests are "
             u"decided together. A name that is already a valid variable, such as TF_VAR_region, "
             u"is also set as spelled. --all includes subfolders, so db/user becomes "
             u"DB_USER. It skips secrets that are disabled or have no value.\n\nsbctl exits with "
             u"the command's "
             u"exit code, or 125 if the command was not started. The command can print the "
             u"values, so this does not hide them from the requester."_s,
         .examples =
             {u"sbctl run --secret shop/db --env PGPASSWORD=PASSWORD --reason OPS-123 -- psql shop"_s,
              u"sbctl run --secret shop/db --key DB_URL --secret shop/mail --key SMTP_URL -- ./deploy"_s,
              u"sbctl run --secret /shop/prod/ --all --for 4h -- ./server"_s,
              u"sbctl run --secret shop/dev/app --all --env TLS_CERT=tls.crt -- ./server"_s,
              u"sbctl run --request d68d11b5 --key API_KEY -- ./deploy"_s},
         .run = runWithValues}};
}

} // namespace sb::cli
