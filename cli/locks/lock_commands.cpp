// `sbctl key` and `sbctl lock`. They never call the server.
#include "cli/core/command_groups.h"
#include "cli/core/confirmation.h"
#include "cli/core/report.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/signing_key.h"
#include "cli/terminal/terminal_text.h"
#include "shared/core/wording.h"
#include "shared/lock/lock_yaml.h"

#include <QJsonArray>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString hardwareOption = u"--hardware"_s;
const QString agentKeyArgument = u"agent-key"_s;

int showSigningKey(Session &session, const Invocation &)
{
    const QString key = lock::toText(orRefuse(ownSigningKey()));
    if (session.form() == OutputForm::Json)
        return session.showObject(QJsonObject{{u"key"_s, key}, {u"file"_s, signingKeyPath()}}, {});
    print(key);
    printNote(u"Add this line to the lock file under “people”, after your email address."_s);
    return exit_codes::done;
}

int createKeyAndShow(Session &session, const Invocation &given)
{
    orRefuse(createSigningKey(given.has(hardwareOption)));
    return showSigningKey(session, given);
}

QString agentKeyOf(const lock::LockFile &file)
{
    return QString::fromLatin1(file.agent.toBase64());
}

/// Prints a lock file as plain lines, because a table would truncate keys and names.
void printLockFile(const lock::LockFile &file)
{
    const auto names = [](const QStringList &list) {
        return list.isEmpty() ? u"nobody"_s : terminalSafe(list.join(u", "_s));
    };
    print(u"Agent "_s + agentKeyOf(file));
    for (const lock::Place &place : file.places) {
        if (!place.isLocked())
            continue;
        print(u"  Locked: %1*"_s.arg(terminalSafe(lock::placeText(place.where))));
        print(u"    request:   "_s + names(place.request));
        print(u"    approve:   %1 of %2"_s.arg(QString::number(place.approvals),
                                               names(place.approve)));
        print(u"    emergency: "_s + names(place.emergency));
    }
}

void confirmLosses(const Invocation &given, QStringList losses, const QString &question)
{
    std::ranges::transform(losses, losses.begin(), terminalSafe);
    if (!losses.isEmpty())
        confirm(given, {.lines = losses, .question = question});
}

int addLockFile(Session &session, const Invocation &given)
{
    const lock::LockFile file = orStop(lock::readLockFile(given.argument(u"file"_s)));
    // Skip the confirmation for a file without locked places. addOwnLock rejects it below, so
    // nothing can be lost.
    if (file.hasLockedPlace()) {
        if (session.form() == OutputForm::Table)
            printLockFile(file);
        confirmLosses(given, lock::lossesOf(ownLocks(), file), u"Replace your lock file?"_s);
    }
    orRefuse(lock::addOwnLock(file));
    return reportChange(session, u"Added the lock file."_s, agentKeyOf(file), u"added"_s);
}

int listLockFiles(Session &session, const Invocation &)
{
    if (session.form() == OutputForm::Json) {
        QJsonArray files;
        for (const lock::LockFile &file : ownLocks())
            files.append(file.source);
        return session.showList(files, {});
    }
    for (const lock::LockFile &file : ownLocks())
        printLockFile(file);
    if (ownLocks().empty())
        printNote(u"You have no lock files. To add one, run: sbctl lock add FILE"_s);
    return exit_codes::done;
}

int removeLockFile(Session &session, const Invocation &given)
{
    const QString begun = given.argument(agentKeyArgument);
    lock::OwnLocks named = ownLocks();
    std::erase_if(named, [&](const lock::LockFile &file) {
        return begun.isEmpty() || !agentKeyOf(file).startsWith(begun);
    });
    if (named.empty())
        stop(u"No agent key in “sbctl lock list” starts with %1."_s.arg(core::quoted(begun)),
             exit_codes::notFound);
    if (named.size() > 1)
        stop(u"Multiple keys start with %1. Enter more characters."_s.arg(core::quoted(begun)));
    const lock::LockFile &file = named.front();
    confirmLosses(given, lock::lossesOf(named, {.agent = file.agent}), u"Remove the lock file?"_s);
    orRefuse(lock::removeOwnLock(file));
    return reportChange(session, u"Removed the lock file."_s, agentKeyOf(file), u"removed"_s);
}

} // namespace

std::vector<Command> lockCommands()
{
    const Option agreed = withoutQuestionOption();
    return {
        {.words = {u"key"_s, u"create"_s},
         .options = {{hardwareOption, {}, u"Store the key on a FIDO2 security key"_s}},
         .help =
             u"Create your signing key and print it for the lock file\n\nsbctl uses ssh-keygen to "
             u"create the key and sign with it. Set SB_SIGNING_KEY to use a different key."_s,
         .examples = {u"sbctl key create"_s},
         .run = createKeyAndShow},
        {.words = {u"key"_s, u"show"_s},
         .help = u"Print your public key for the lock file"_s,
         .examples = {u"sbctl key show"_s},
         .run = showSigningKey},
        {.words = {u"lock"_s, u"add"_s},
         .positionals = {u"file"_s},
         .options = {agreed},
         .help = u"Add or replace an agent's lock file\n\nGet the file from Git or an operator, "
                 u"never from the server. sbctl asks for confirmation before it replaces a key or "
                 u"removes a locked location."_s,
         .examples = {u"sbctl lock add lock.yaml"_s},
         .run = addLockFile},
        {.words = {u"lock"_s, u"list"_s},
         .help = u"List the locked locations in your lock files"_s,
         .examples = {u"sbctl lock list"_s},
         .run = listLockFiles},
        {.words = {u"lock"_s, u"remove"_s},
         .positionals = {agentKeyArgument},
         .options = {agreed},
         .help = u"Remove a lock file\n\nYou only need to enter the first few characters of the "
                 u"agent's key."_s,
         .examples = {u"sbctl lock remove B6N8"_s},
         .run = removeLockFile}};
}

} // namespace sb::cli
