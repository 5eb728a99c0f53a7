#include "cli/core/command_groups.h"
#include "cli/core/object_commands.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"

#include <chrono>
#include <thread>

#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
namespace routes = contract::routes;

namespace {

std::vector<Column> keyColumns()
{
    using enum Shown;
    return {{u"Key"_s, u"kms_key_id"_s, InPipes},
            {u"Values current"_s, u"wraps/current"_s, InPipes},
            {u"Values outdated"_s, u"wraps/outdated"_s, InPipes},
            {u"Tokens current"_s, u"endpoint_tokens/current"_s, InPipes},
            {u"Tokens outdated"_s, u"endpoint_tokens/outdated"_s, InPipes},
            {u"Fingerprint key outdated"_s, u"fingerprint_keys/outdated"_s, InPipes},
            {u"With agents outdated"_s, u"issued_data_keys/outdated"_s, InPipes},
            {u"Fingerprints"_s, u"fingerprint_kms_key_id"_s, InPipes},
            {u"current key"_s, u"kms_key_id"_s, AtTerminal},
            {u"key for fingerprints"_s, u"fingerprint_kms_key_id"_s, AtTerminal},
            {u"values with the current key"_s, u"wraps/current"_s, AtTerminal},
            {u"values with older keys"_s, u"wraps/outdated"_s, AtTerminal},
            {u"second factors with the current key"_s, u"second_factors/current"_s, AtTerminal},
            {u"second factors with older keys"_s, u"second_factors/outdated"_s, AtTerminal},
            {u"Argo CD tokens with the current key"_s, u"endpoint_tokens/current"_s, AtTerminal},
            {u"Argo CD tokens with older keys"_s, u"endpoint_tokens/outdated"_s, AtTerminal},
            {u"fingerprint keys with older keys"_s, u"fingerprint_keys/outdated"_s, AtTerminal},
            {u"agent data keys with older keys"_s, u"issued_data_keys/outdated"_s, AtTerminal}};
}

/// The server skips rows that are in use, so it can take several passes to reach them all.
constexpr int maxPasses = 5;
constexpr std::chrono::seconds pause{1};

struct Moved
{
    qint64 wraps = 0;
    qint64 tokens = 0;
    qint64 secondFactors = 0;
    qint64 fingerprintKeys = 0;
    /// These two counts cover only the last pass.
    qint64 failed = 0;
    qint64 remaining = 0;
};

/// Runs one pass over all rows, in batches.
void passOnce(Session &session, Moved &moved)
{
    moved.failed = 0;
    QString after;
    do {
        JsonWriter body;
        body.beginObject().fieldIfPresent(u"after", after).endObject();
        const QJsonObject counts =
            session.post(contract::pathOf(routes::kmsRewrap), body.take()).value.toObject();
        moved.wraps += counts.value("wraps"_L1).toInteger();
        moved.tokens += counts.value("endpoint_tokens"_L1).toInteger();
        moved.secondFactors += counts.value("second_factors"_L1).toInteger();
        moved.fingerprintKeys += counts.value("fingerprint_keys"_L1).toInteger();
        moved.failed += counts.value("failed"_L1).toInteger();
        moved.remaining = counts.value("remaining"_L1).toInteger();
        after = counts.value("next"_L1).toString();
    } while (!after.isEmpty());
}

QString counted(qint64 count, const QString &noun)
{
    return u"%1 %2%3"_s.arg(count).arg(noun, count == 1 ? QString() : u"s"_s);
}

QString resultText(const Moved &moved)
{
    if (moved.wraps + moved.tokens + moved.secondFactors + moved.fingerprintKeys +
            moved.remaining ==
        0)
        return u"All values already use the current key."_s;
    return u"Re-encrypted %1, %2 and %3 with the current key%4."_s.arg(
        counted(moved.wraps, u"value"_s), counted(moved.tokens, u"Argo CD token"_s),
        counted(moved.secondFactors, u"second factor"_s),
        moved.fingerprintKeys > 0 ? u", along with the fingerprint key"_s : QString());
}

/// Returns the result for a pipe. Scripts read the counts from it.
QString pipedResult(const Moved &moved)
{
    return u"moved %1 values and %2 tokens to the current key%3"_s.arg(moved.wraps)
        .arg(moved.tokens)
        .arg(moved.fingerprintKeys > 0 ? u", and the key for fingerprints"_s : QString());
}

void show(const Session &session, const Moved &moved)
{
    if (session.form() == OutputForm::Json)
        print(QString::fromUtf8(JsonWriter()
                                    .beginObject()
                                    .field(u"wraps", std::int64_t(moved.wraps))
                                    .field(u"endpoint_tokens", std::int64_t(moved.tokens))
                                    .field(u"second_factors", std::int64_t(moved.secondFactors))
                                    .field(u"fingerprint_keys", std::int64_t(moved.fingerprintKeys))
                                    .field(u"failed", std::int64_t(moved.failed))
                                    .field(u"remaining", std::int64_t(moved.remaining))
                                    .endObject()
                                    .take()));
    else
        print(terminalWidth() ? resultText(moved) : pipedResult(moved));
    if (moved.failed > 0)
        printError(u"Values that could not be decrypted: %1. They were left unchanged."_s.arg(
            moved.failed));
    if (moved.remaining > moved.failed)
        printError(
            u"Values still using an older key: %1. Either they are in use (for up to 10 minutes), "
            u"or a server with outdated settings is writing them. Run the command again."_s.arg(
                moved.remaining - moved.failed));
}

/// Safe to interrupt: the next run continues with the remaining rows.
int rewrap(Session &session, const Invocation &)
{
    session.requireLogin();
    Moved moved;
    for (int pass = 1;; ++pass) {
        passOnce(session, moved);
        if (moved.remaining <= moved.failed || pass == maxPasses)
            break;
        std::this_thread::sleep_for(pause);
    }
    show(session, moved);
    return moved.remaining > 0 || moved.failed > 0 ? exit_codes::refused : exit_codes::done;
}

} // namespace

std::vector<Command> kmsCommands()
{
    return {
        showing({u"kms"_s, u"status"_s}, routes::kms,
                u"Show how many values are encrypted with the key service's current key"_s,
                keyColumns()),
        {.words = {u"kms"_s, u"rewrap"_s},
         .help =
             u"Re-encrypt all stored values with the key service's current key\n\nYou can "
             u"interrupt the command and run it again. The exit code is 0 only if no values still "
             u"use an older key. Keep the older key for as long as any backup needs it."_s,
         .examples = {u"sbctl kms rewrap"_s},
         .run = rewrap},
    };
}

} // namespace sb::cli
