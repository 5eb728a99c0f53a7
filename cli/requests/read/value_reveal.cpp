#include "cli/requests/read/value_reveal.h"

#include <algorithm>

#include <QHash>
#include <QTime>
#include <QTimer>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::RevealedPage;
using client::RevealedValue;

namespace {

/// Prints a notice if the call takes more than 2 seconds. Finishing the call destroys `context`,
/// which cancels the notice.
void warnIfOverdue(QObject *context)
{
    const QString end =
        QTime::currentTime().addSecs(int(client::revealTimeout.count())).toString(u"HH:mm:ss"_s);
    QTimer::singleShot(std::chrono::seconds(2), context, [end] {
        printError(u"The server is not responding. Retrying until %1."_s.arg(end));
    });
}

void revealPages(const Session &session, const std::vector<KeysToReveal> &wanted,
                 RevealOutcome &outcome)
{
    std::vector<api::RevealSelection> remaining;
    QHash<QUuid, ValueOpener *> openers;
    for (const auto &[requestId, opener, keys] : wanted) {
        remaining.push_back({.requestId = requestId, .keys = keys, .isSealed = opener->isSealed()});
        openers.insert(requestId, opener);
    }
    const QString idempotencyKey = client::makeIdempotencyKey();
    while (!remaining.empty() && outcome.exitCode == exit_codes::done) {
        auto page = session.wait<RevealedPage>(
            [&](QObject *context, client::ResponseCallback<RevealedPage> callback) {
                warnIfOverdue(context);
                session.api().reveal(remaining, idempotencyKey, context, std::move(callback));
            });
        outcome.hasUsedUp = outcome.hasUsedUp || page || page.error().isInDoubt;
        if (!page) {
            outcome.exitCode = session.reportCause(page.error());
            if (page.error().isInDoubt)
                printError(u"The server may have already marked the values as revealed."_s);
            return;
        }
        // The whole page is consumed, so keep its other values if one can't be decrypted.
        for (RevealedValue &revealed : page->values) {
            ValueOpener *opener = openers.value(revealed.requestId);
            if (auto value = opener->open(std::move(revealed)))
                outcome.values.push_back(std::move(*value));
            else
                outcome.exitCode = session.reportCause(value.error());
        }
        remaining = std::move(page->remaining);
    }
}

} // namespace

RevealOutcome revealKeys(const Session &session, const std::vector<KeysToReveal> &wanted)
{
    RevealOutcome outcome;
    try {
        revealPages(session, wanted, outcome);
    } catch (const Stop &stopped) {
        // This happens if a pipeline couldn't log in again.
        outcome.exitCode = stopped.exitCode;
    }
    if (outcome.exitCode != exit_codes::done && !outcome.hasUsedUp)
        printError(u"Nothing was revealed."_s);
    return outcome;
}

std::vector<std::vector<RevealedValue>> revealReads(AwaitedReads &reads)
{
    std::vector<KeysToReveal> wanted;
    QHash<QUuid, std::size_t> indexes;
    for (AwaitedRead &read : reads) {
        indexes.insert(read.requestId(), wanted.size());
        wanted.push_back(
            {.requestId = read.requestId(), .opener = &read.opener(), .keys = read.keys()});
    }
    RevealOutcome outcome = revealKeys(reads.front().session(), wanted);
    std::vector<std::vector<RevealedValue>> values(reads.size());
    std::size_t firstUntouched = 0;
    for (RevealedValue &value : outcome.values) {
        const std::size_t at = indexes.value(value.requestId);
        firstUntouched = std::max(firstUntouched, at + 1);
        values[at].push_back(std::move(value));
    }
    if (outcome.exitCode == exit_codes::done) {
        for (AwaitedRead &read : reads)
            read.opener().finish();
        return values;
    }
    if (firstUntouched > 0)
        printError(u"Some values have already been revealed. To try again, request a new read."_s);
    // A single read keeps its approval after an outage, because --request can still use it.
    if (reads.size() > 1 || outcome.exitCode == exit_codes::notFound)
        withdrawReads(reads, firstUntouched);
    throw Stop{outcome.exitCode};
}

} // namespace sb::cli
