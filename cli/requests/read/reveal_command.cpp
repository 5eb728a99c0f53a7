#include "cli/requests/read/reveal_command.h"

#include "cli/core/command_groups.h"
#include "cli/core/confirmation.h"
#include "cli/core/named_objects.h"
#include "cli/core/value_text.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/value_opener.h"
#include "cli/requests/read/repeat_reveal.h"
#include "cli/requests/read/saved_parts.h"
#include "cli/requests/read/value_reveal.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/set_scope.h"
#include "cli/terminal/host.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/value_lines.h"
#include "shared/client/env_text.h"
#include "shared/codec/json_writer.h"
#include "shared/codec/value_hints.h"
#include "shared/core/clock.h"
#include "shared/core/private_file.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/lock/distrust.h"
#include "shared/process/terminal.h"

#include <algorithm>

#include <QFileInfo>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::WrapInfo;
using client::RevealedValue;
using codec::JsonWriter;

namespace {

const QString requestArgument = u"request"_s;
const QString outputOption = u"-o"_s;
const QString forShell = u"env"_s;

/// Fetches the request's wraps. If `key` is set, returns only that key's wrap.
std::vector<WrapInfo> wrapsOf(Session &session, const QString &requestId, const QString &key = {})
{
    std::vector<WrapInfo> wraps =
        session.orStop(session.tryCall(session.requests().wraps, QUuid(requestId))).items;
    if (!key.isEmpty())
        std::erase_if(wraps, [&](const WrapInfo &wrap) { return wrap.keyName != key; });
    return wraps;
}

bool isBinaryValue(const RevealedValue &value)
{
    return !codec::isPlainText(value.value.view());
}

/// Warns if .env libraries would misread the quoted value. No quoting style works for both shells
/// and all .env readers.
void warnIfMisread(const RevealedValue &value)
{
    QByteArray line = shellLine(u"KEY"_s, viewOf(value.value));
    const auto read =
        client::envTextFrom({line.constData(), static_cast<std::size_t>(line.size())});
    core::wipe(line);
    if (read.values.size() != 1 || !read.values.front().value.equals(value.value))
        printError(
            terminalSafe(u"A shell will read the value of %1 correctly, but .env libraries may "
                         u"misread it. Use a shell to load these lines."_s.arg(value.keyName)));
}

/// Formats the values as variable assignments. With `quotesAll`, even plain text is quoted.
QByteArray assignmentText(const std::vector<RevealedValue> &values, bool quotesAll)
{
    QByteArray lines;
    for (const RevealedValue &value : values) {
        const bool isBinary = isBinaryValue(value);
        if (isBinary)
            printError(
                terminalSafe(u"The value of %1 is binary and cannot be stored in a variable, so it "
                             u"is written as “base64:…”."_s.arg(value.keyName)));
        else
            warnIfMisread(value);
        QByteArray line =
            (quotesAll && !isBinary ? shellLine : valueLine)(value.keyName, viewOf(value.value));
        lines += line;
        core::wipe(line);
    }
    return lines;
}

/// Escapes the lines so that they can't move a terminal's cursor.
QByteArray terminalSafeLines(const QByteArray &text)
{
    QByteArrayList lines;
    for (const QByteArray &line : text.split('\n'))
        lines.append(terminalSafe(QString::fromUtf8(line)).toUtf8());
    QByteArray shown = lines.join('\n');
    if (shown != text)
        printError(
            u"Invisible characters are shown as \\u… escapes, which are not part of the value."_s);
    return shown;
}

/// Formats the values so that a person can copy them from a terminal.
QByteArray terminalText(const std::vector<RevealedValue> &values)
{
    QByteArray lines;
    for (const RevealedValue &value : values) {
        const auto exact = exactLine(value.keyName, viewOf(value.value));
        lines += exact ? *exact : escapedLine(value.keyName, viewOf(value.value));
        if (!exact)
            printError(terminalSafe(
                (viewOf(value.value).isValidUtf8()
                     ? u"The value of %1 contains line breaks or invisible characters, so it is "
                       u"shown as a JSON string. Decode it before you use it."_s
                     : u"The value of %1 is binary, so it is shown in base64. Decode it before you use it."_s)
                    .arg(value.keyName)));
    }
    return lines;
}

/// Returns a JSON object with base64 values.
QByteArray jsonTextOfValues(const std::vector<RevealedValue> &values)
{
    JsonWriter json;
    json.beginObject();
    for (const RevealedValue &value : values)
        json.base64(value.keyName, viewOf(value.value));
    json.endObject();
    return json.take() + '\n';
}

/// Estimates the disk space that the values need. Their real size isn't known until they're
/// revealed.
qint64 roomFor(std::size_t values)
{
    constexpr qint64 usualValue = 64 * 1024;
    return static_cast<qint64>(values) * usualValue;
}

int outputValues(Session &session, const Invocation &given,
                 const std::vector<RevealedValue> &values)
{
    const bool isForShell = given.value(outputOption) == forShell;
    const bool isJson = session.form() == OutputForm::Json;
    const bool isOne = given.has(u"--key"_s) && !isForShell && !isJson;
    const bool isToFile = given.has(u"--out"_s);
    const bool isForPerson =
        !isForShell && !isToFile && process::isTerminal(process::standardOutput);
    const auto binary = isForShell ? std::ranges::find_if(values, isBinaryValue) : values.end();
    // The caller saves the values next to the file. Standard output has no such place, so it still
    // gets them below.
    if (binary != values.end() && isToFile) {
        printError(terminalSafe(u"The value of %1 is binary and cannot be stored in a variable. "
                                u"Use -o json instead of -o env."_s.arg(binary->keyName)));
        return exit_codes::conflict;
    }
    QByteArray text = isJson        ? jsonTextOfValues(values)
                      : isOne       ? viewOf(values.front().value).toByteArray()
                      : isForPerson ? terminalText(values)
                                    : assignmentText(values, isForShell);
    if (isToFile) {
        const auto written = core::writePrivateFile(given.value(u"--out"_s), text);
        core::wipe(text);
        if (!written)
            printError(terminalSafe(written.error().message));
        return written ? exit_codes::done : exit_codes::refused;
    }
    if (isForShell && process::isTerminal(process::standardOutput))
        text = terminalSafeLines(text);
    // A line break keeps the next prompt off the value's line. A pipe gets the exact bytes.
    if (isOne && process::isTerminal(process::standardOutput))
        text += '\n';
    const bool isWritten = writeUnbuffered(text);
    core::wipe(text);
    if (isWritten)
        return binary == values.end() ? exit_codes::done : exit_codes::conflict;
    printError(u"Cannot write to standard output. The revealed values were lost."_s);
    return exit_codes::refused;
}

/// Explains why there is nothing to reveal, and ends the command. The values are either not ready,
/// already revealed, or nonexistent.
[[noreturn]] void explainNothing(Session &session, const QString &requestId, const QString &key,
                                 bool wasRevealed)
{
    if (wasRevealed)
        stop(u"These values have already been revealed. To see them again, create a new request."_s,
             exit_codes::conflict);
    const auto request = session.orStop(fetchRequest(session, QUuid(requestId)));
    if (request.isPending() || request.status == api::RequestStatus::Approved)
        stop(u"The values are not ready yet. "_s + stateText(request), exit_codes::conflict);
    // The agent may have finished since we listed the values.
    if (request.isReadyToReveal() && !wrapsOf(session, requestId, key).empty())
        stop(u"The values have just arrived. Run the command again."_s, exit_codes::conflict);
    stop(u"The request has no values to reveal. Its status is “%1”."_s.arg(
             terminalSafe(request.status.text())),
         exit_codes::notFound);
}

/// Suggests the caller's most recent read request that has values to reveal, and returns its ID.
QString proposeRequest(Session &session)
{
    if (!canAsk())
        stop(u"Specify a request: sbctl reveal <request>"_s);
    session.requireLogin();
    const auto me = lookUpUser(session, u"me"_s);
    // Only check the last 20 requests, because older values have almost always expired.
    const auto finished = session.orStop(session.tryCall(
        session.requests().list, {.status = u"executed"_s, .type = u"read"_s, .requesterId = me},
        {.limit = 20}));
    for (const api::AccessRequest &request : finished.items) {
        QString id = core::toText(request.id);
        QStringList keys;
        for (const WrapInfo &wrap : wrapsOf(session, id)) {
            if (!wrap.consumed)
                keys.append(wrap.keyName);
        }
        if (keys.isEmpty() && request.accessIsRunning.value_or(false))
            keys.append(u"access to the values"_s);
        if (keys.isEmpty())
            continue;
        print(terminalSafe(u"Your most recent request with values: %1 in %2, created %3"_s.arg(
            keys.join(u", "_s), request.shownName(),
            ReadableText(session, ReadableText::Layout::Table)
                .of(u"created_at"_s, request.source[u"created_at"]))));
        // Check the request as we displayed it, because the server could describe it differently
        // when ValueOpener fetches it.
        orRefuse(lock::checkMayReveal(ownLocks(), keptOrderOf(request.id), request));
        return id;
    }
    stop(u"None of your requests has values to reveal."_s, exit_codes::notFound);
}

/// Returns the request after printing its warnings. Without the request, we can't tell whether any
/// keys are missing, so a failure ends the command unless only one key is wanted.
std::optional<api::AccessRequest> reviewRead(const Session &session, const Invocation &given,
                                             const QUuid &id, const api::AccessRequest &known)
{
    if (known.id == id) {
        warnOfRead(known);
        return known;
    }
    auto fetched = fetchRequest(session, id);
    if (!fetched && given.has(u"--key"_s))
        return std::nullopt;
    const api::AccessRequest request = session.orStop(std::move(fetched));
    warnOfRead(request);
    noteSingleMember(request);
    return request;
}

/// Ends the command if the output would lack a key, unless the user accepts that. `absent` are the
/// requested keys that have no value.
void confirmOmissions(const Invocation &given, const api::AccessRequest &request,
                      const QStringList &absent, const QStringList &revealedBefore)
{
    Confirmation confirmation{
        .concern = Concern::None,
        .question = u"Reveal the other values anyway?"_s,
        .outcome = u"Nothing was revealed. The other values are still "
                   u"available with “sbctl reveal %1”."_s.arg(shortIdOf(request.id))};
    if (!revealedBefore.isEmpty())
        confirmation.lines.append(
            terminalSafe(u"The output omits these keys, which were already revealed: %1."_s.arg(
                revealedBefore.join(u", "_s))));
    if (!absent.isEmpty())
        confirmation.lines.append(terminalSafe(
            u"The agent did not find these keys in the secret: %1."_s.arg(absent.join(u", "_s))));
    // A note means that the agent skipped keys. It has already been printed as a warning.
    const bool hasSkipped = request.targetKeys.isEmpty() && !request.note.isEmpty();
    // A person may reveal the keys one after another, but a program expects all of them.
    const bool isForProgram =
        given.has(u"--out"_s) || !process::isTerminal(process::standardOutput);
    if (!absent.isEmpty() || hasSkipped || (isForProgram && !revealedBefore.isEmpty()))
        confirmation.concern = Concern::LikelyMistake;
    if (!absent.isEmpty())
        confirmation.exitCode = exit_codes::notFound;
    confirm(given, confirmation);
}

template <typename Keyed> QStringList keyNamesOf(const std::vector<Keyed> &all)
{
    QStringList keys;
    for (const Keyed &each : all)
        keys.append(each.keyName);
    return keys;
}

/// Returns whether a failed reveal saves partial results, which it does for --out. With --key there
/// is no need, because the file is either complete or untouched.
bool usesParts(const Invocation &given)
{
    return given.has(u"--out"_s) && !given.has(u"--key"_s);
}

/// Returns the values that earlier, failed reveals saved. Ends the command unless all remaining
/// keys can still be revealed.
std::vector<RevealedValue> savedValues(const OutputTarget &output,
                                       const std::vector<WrapInfo> &wraps)
{
    SavedParts parts = orStop(readParts(output), exit_codes::refused);
    for (const WrapInfo &wrap : wraps) {
        if (!wrap.consumed)
            parts.missing.removeAll(wrap.keyName);
    }
    if (!parts.missing.isEmpty())
        stop(
            terminalSafe(
                u"%1 was not changed because these keys can no longer be revealed: %2. Request the "
                u"values again, then delete %3, which contains the secrets saved so far."_s.arg(
                    output.file, parts.missing.join(u", "_s), core::enumeration(parts.paths))),
            exit_codes::conflict);
    return std::move(parts.values);
}

void refuseKeysForShell(const QStringList &keys)
{
    for (const QString &key : keys) {
        if (!isVariableName(key))
            stop(terminalSafe(u"“%1” is not a valid variable name. Reveal this key with --key, or "
                              u"all keys with -o json."_s.arg(key)));
    }
}

struct RevealProgress
{
    std::vector<RevealedValue> values = {};
    QStringList missing = {};
};

void keepAsPart(const OutputTarget &output, const RevealProgress &progress)
{
    const QString file = QFileInfo(output.file).absoluteFilePath();
    const auto path = savePart(output, progress.values, progress.missing);
    if (!path)
        return printError(
            terminalSafe(u"The revealed values were lost. "_s + path.error().message));
    printError(
        terminalSafe((progress.values.empty() ? u"%1 was not changed. %2 lists the missing keys."_s
                                              : u"%1 was not changed. The values received so far "
                                                u"are in %2, which contains secrets."_s)
                         .arg(file, *path)));
    const QString id = shortenedId(output.readId);
    printError(terminalSafe(
        progress.missing.isEmpty()
            ? u"The partial file is JSON with base64-encoded values. To get a file with all keys, "
              u"run “sbctl reveal %1” with a different --out and without --key. This deletes the "
              u"partial file."_s.arg(id)
            : u"To get the remaining values and complete the file, run “sbctl reveal %1” with "
              u"--out %2 and the same -o option. This deletes the partial file."_s.arg(id, file)));
}

/// Reveals the remaining wraps and outputs their values. Returns the exit code.
int revealRest(Session &session, const Invocation &given, ValueOpener &opener,
               const OutputTarget &output, std::vector<WrapInfo> wraps,
               const api::AccessRequest &known)
{
    const QString &requestId = output.readId;
    RevealProgress progress;
    if (usesParts(given))
        progress.values = savedValues(output, wraps);
    const QStringList saved = keyNamesOf(progress.values);
    for (const QString &key : saved)
        opener.noteOpened(key);
    std::erase_if(wraps, [&](const WrapInfo &wrap) { return saved.contains(wrap.keyName); });
    QStringList revealedBefore = keyNamesOf(wraps);
    std::erase_if(wraps, [](const WrapInfo &wrap) { return wrap.consumed; });
    progress.missing = keyNamesOf(wraps);
    revealedBefore.removeIf([&](const QString &key) { return progress.missing.contains(key); });
    if (wraps.empty() && saved.isEmpty())
        explainNothing(session, requestId, given.value(u"--key"_s), !revealedBefore.isEmpty());
    if (given.value(outputOption) == forShell)
        refuseKeysForShell(saved + progress.missing);
    // A value can only be revealed once, so check first that the file can be written.
    if (given.has(u"--out"_s))
        orStop(core::probePrivateFile(output.file, roomFor(progress.values.size() + wraps.size())),
               exit_codes::refused);
    const auto request = reviewRead(session, given, QUuid(requestId), known);
    if (request && !given.has(u"--key"_s)) {
        // A signed order lists the keys too, and unlike the request, the server can't change it.
        QStringList absent = request->targetKeys + opener.unopenedKeys();
        absent.removeDuplicates();
        absent.removeIf([&](const QString &key) {
            return saved.contains(key) || progress.missing.contains(key) ||
                   revealedBefore.contains(key);
        });
        confirmOmissions(given, *request, absent, revealedBefore);
    }
    auto [values, exitCode, hasUsedUp] =
        wraps.empty() ? RevealOutcome()
                      : revealKeys(session, {{QUuid(requestId), &opener, progress.missing}});
    for (RevealedValue &value : values) {
        progress.missing.removeOne(value.keyName);
        progress.values.push_back(std::move(value));
    }
    if (exitCode == exit_codes::done) {
        const int handed = outputValues(session, given, progress.values);
        if (handed != exit_codes::done && given.has(u"--out"_s)) {
            if (hasUsedUp)
                keepAsPart(output, progress);
            return handed;
        }
        opener.finish();
        return handed;
    }
    // The server has already deleted its copy of the values that we received, so save or print them
    // despite the failure.
    if (!progress.values.empty())
        printError(terminalSafe(
            u"These keys were not received: %1."_s.arg(progress.missing.join(u", "_s))));
    if (usesParts(given) && hasUsedUp)
        keepAsPart(output, progress);
    else if (!given.has(u"--out"_s) && !progress.values.empty())
        (void)outputValues(session, given, progress.values);
    return exitCode;
}

OutputTarget outputOf(const Session &session, const Invocation &given, const QString &requestId)
{
    return {.file = given.value(u"--out"_s),
            .namedId = requestId,
            .readId = requestId,
            .login = session.tokens()};
}

int revealValues(Session &session, const Invocation &given)
{
    const bool isNamed = given.positionals.contains(requestArgument);
    if (isNamed)
        session.requireLogin();
    const QString requestId =
        isNamed ? core::toText(findRequest(session, given.argument(requestArgument)))
                : proposeRequest(session);
    ValueOpener opener(session, QUuid(requestId));
    if (!isNamed)
        confirm(given, {.question = u"Reveal the values now? Each can be revealed only once."_s,
                        .outcome = u"Nothing was revealed."_s});
    const QString key = given.value(u"--key"_s);
    std::vector<WrapInfo> wraps = wrapsOf(session, requestId, key);
    // The local clock may be wrong, so a value that looks expired only triggers a repeat reveal.
    // The server decides whether it really has expired.
    const bool isAnyMissing =
        wraps.empty() || std::ranges::any_of(wraps, [](const WrapInfo &wrap) {
            return wrap.consumed || wrap.expiresAt <= core::SystemClock().now();
        });
    OutputTarget output = outputOf(session, given, requestId);
    if (const QString repeatId = isAnyMissing && !opener.isSealed()
                                     ? requestRepeatReveal(session, requestId, key)
                                     : QString();
        !repeatId.isEmpty()) {
        output.readId = repeatId;
        wraps = wrapsOf(session, repeatId, key);
    }
    const int exitCode = revealRest(session, given, opener, output, std::move(wraps), {});
    if (exitCode == exit_codes::done && usesParts(given))
        removeParts(output);
    return exitCode;
}

} // namespace

int revealAwaited(const Invocation &given, AwaitedRead &read)
{
    // The request is new, so none of its keys has been revealed yet.
    std::vector<WrapInfo> wraps = read.wraps();
    for (const QString &key : read.keys())
        wraps.push_back({.keyName = key});
    Session &session = read.session();
    return revealRest(session, given, read.opener(),
                      outputOf(session, given, core::toText(read.requestId())), std::move(wraps),
                      read.current());
}

std::vector<Command> revealCommands()
{
    return {
        {.words = {u"reveal"_s},
         .optionalPositionals = {requestArgument},
         .options = {{u"--key"_s, u"KEY"_s, u"Reveal only this key and output its exact value"_s},
                     {u"--out"_s, u"FILE"_s, u"Write to this file (mode 0600)"_s},
                     {outputOption, u"table|json|env"_s,
                      u"Output format; use env for a shell (default: table)"_s},
                     {confirmOption,
                      {},
                      u"Reveal the other values even if some keys are missing"_s}},
         .help =
             u"Reveal the values from your read request\n\nEach value can be revealed only once. "
             u"If you don't specify a request, sbctl suggests your most recent one with values and "
             u"asks for confirmation. While a request's timed access is active, an agent reads the "
             u"values again and sbctl waits for the result.\n\nWithout --key, each value is "
             u"printed as a KEY=VALUE line. In a terminal, printable values are shown as is. In a "
             u"file or pipe, a value that contains anything other than letters, digits and "
             u"_-.,:/@%+ is quoted for a shell, and binary data is written as base64:… sbctl warns "
             u"about values that .env libraries may misread. With -o json, the output is an object "
             u"with Base64-encoded values, even with --key.\n\nWith -o env, every value is quoted, "
             u"every key must be a valid variable name, and binary data makes sbctl exit with code "
             u"6. Each key becomes a variable, so only request keys that you recognize.\n\nIf a "
             u"requested key is missing, sbctl reveals nothing and exits with code 5. If the agent "
             u"skipped a value, the code is 6. Use --key or --yes to get the other values."_s,
         .examples = {u"sbctl reveal d68d11b5"_s,
                      u"sbctl reveal d68d11b5 --key TLS_KEY --out key.pem"_s,
                      u"sbctl reveal d68d11b5 -o env --out .env"_s},
         .run = revealValues}};
}

} // namespace sb::cli
