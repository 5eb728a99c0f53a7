#include "agent/jobs/job_execution.h"

#include "agent/jobs/database_user_job.h"
#include "agent/jobs/delete_job.h"
#include "agent/jobs/discovery.h"
#include "agent/jobs/job_work.h"
#include "agent/jobs/patch_job.h"
#include "agent/providers/bundle.h"
#include "agent/providers/plain_value.h"
#include "agent/providers/retry.h"
#include "shared/api/provider_types.h"
#include "shared/contract/limits.h"
#include "shared/core/number_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::agent {

using namespace Qt::StringLiterals;
using client::ApiCallback;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// How many times to retry a value after the server reports its data key as already used.
constexpr int maxSpentKeys = 3;

/// Returns the server's reason for rejecting the key name, or an empty string if it rejected the
/// value for another reason.
QString validateName(const client::ApiError &error)
{
    for (const core::ErrorDetail &detail : error.error.details) {
        if (error.status == 400 && detail.pointer == "/key_name"_L1)
            return detail.detail;
    }
    return {};
}

/// Posts one value. Returns why the value was skipped, or an empty string. `what` is the prefix for
/// server errors.
/// Each attempt uses a fresh data key, because a data key only works once and a call whose response
/// was lost may have used it up. If the server reports it as already used, that doesn't prove that
/// the value arrived.
Result<QString> postValue(const JobTools &tools, const ParsedJob &job, const Work &work,
                          const Bundle::Value &value, const QString &what,
                          const std::stop_token &stop)
{
    ServerRetry retry(tools.random, {});
    for (int spent = 0;;) {
        const auto dek = callWithRetry<client::IssuedDek>(
            tools.random, stop, [&](QObject *context, ApiCallback<client::IssuedDek> callback) {
                tools.api.issueDek(job.claim, context, std::move(callback));
            });
        if (!dek)
            return serverRefusal(what, dek);
        if (const auto allowed = tools.checkAllowed(); !allowed)
            return failure(allowed);
        auto envelope = crypto::sealDekEnvelope(dek->plaintext, value.bytes);
        if (!envelope)
            return explained(what, envelope.error());
        envelope->dekCiphertext = dek->ciphertext;
        envelope->dekKmsKeyId = dek->kmsKeyId;
        auto posted = client::await<void>(
            [&](QObject *context, ApiCallback<void> callback) {
                tools.api.postWrap(job.claim, work.requestId, value.key, *envelope, context,
                                   std::move(callback));
            },
            stop);
        if (posted)
            return QString();
        if (QString fault = validateName(posted.error()); !fault.isEmpty() && work.keys.isEmpty())
            return fault;
        const bool isSpent = posted.error().error.code == ErrorCode::DekSpent;
        spent += isSpent ? 1 : 0;
        const bool mayTryAgain =
            isSpent ? spent <= maxSpentKeys && retry.pauseAfter(posted.error(), stop)
                    : retry.allowsRetryAfter(posted.error(), stop);
        if (!mayTryAgain)
            return serverRefusal(what, posted);
    }
}

/// Removes the values that the server would refuse as too large, because sending one takes many
/// times its size in memory. Returns their quoted keys.
QStringList dropLargeValues(std::vector<Bundle::Value> &values)
{
    QStringList keys;
    std::erase_if(values, [&](const Bundle::Value &value) {
        const bool isLarge = value.bytes.size() > contract::maxValueBytes;
        if (isLarge)
            keys.append(core::quoted(value.key));
        return isLarge;
    });
    return keys;
}

Result<void> sealAll(SignedJob &order, std::vector<Bundle::Value> &values)
{
    for (Bundle::Value &value : values) {
        auto sealed = order.sealReadValue(value.key, value.bytes);
        if (!sealed)
            return failure(sealed);
        value.bytes = std::move(*sealed);
    }
    return {};
}

Result<JobResult> read(const JobTools &tools, const ParsedJob &job, JobState &state,
                       const std::stop_token &stop)
{
    const auto work = workFrom(tools, job);
    if (!work)
        return failure(work);
    const auto stored = readTarget(tools, *work, state, stop);
    if (!stored)
        return explained(u"Could not read the secret."_s, stored.error());
    if (!stored->exists)
        return failure(ErrorCode::NotFound,
                       stored->place.isEmpty()
                           ? u"The secret does not exist."_s
                           : u"The secret does not exist %1."_s.arg(stored->place));
    if (const auto accessible = checkKeysAreAccessible(*stored, work->keys); !accessible)
        return failure(accessible);
    const auto bundle = Bundle::parse(stored->content, stored->values);
    if (!bundle)
        return explained(u"Could not read the secret."_s, bundle.error());
    std::vector<Bundle::Value> values = bundle->values(work->keys);
    if (values.empty())
        return failure(ErrorCode::NotFound,
                       u"The secret does not contain any of the requested keys."_s);
    if (values.size() > contract::maxKeysOfRead)
        return failure(
            ErrorCode::InvalidValue,
            u"The secret has %1 keys, but a request can read at most %2. Request only the keys "
            "that you need."_s.arg(core::withCommas(values.size()),
                                   core::withCommas(contract::maxKeysOfRead)));
    const QStringList large = dropLargeValues(values);
    if (values.empty() || (!large.isEmpty() && !work->keys.isEmpty()))
        return failure(ErrorCode::InvalidValue,
                       noteOf(u"Requests cannot read values larger than 1 MiB"_s, large));
    if (const auto sealed = tools.order ? sealAll(*tools.order, values) : Result<void>(); !sealed)
        return failure(sealed);
    const auto note = postAll(tools, job, *work, values, stop);
    if (!note)
        return failure(note);
    QStringList notes{*note, noteOf(u"Skipped values larger than 1 MiB"_s, large)};
    notes.removeAll(QString());
    return JobResult{.note = notes.join(u". "_s), .secret = state.lastRead};
}

} // namespace

Result<QString> postAll(const JobTools &tools, const ParsedJob &job, const Work &work,
                        const std::vector<Bundle::Value> &values, const std::stop_token &stop)
{
    QStringList leftOut;
    std::size_t posted = 0;
    for (const Bundle::Value &value : values) {
        const QString what =
            u"Could not send the value for %1 to the server (%2 sent, %3 remaining)."_s.arg(
                core::quoted(value.key), QString::number(posted),
                QString::number(values.size() - posted));
        const auto fault = postValue(tools, job, work, value, what, stop);
        if (!fault)
            return failure(fault);
        if (fault->isEmpty())
            ++posted;
        else
            leftOut.append(core::quoted(value.key) + u" ("_s + *fault + u')');
    }
    if (posted == 0)
        return failure(ErrorCode::InvalidValue,
                       noteOf(u"None of the keys has a valid name"_s, leftOut));
    return noteOf(u"Skipped keys with unsupported names"_s, leftOut);
}

Result<ParsedJob> parseJob(const client::ClaimedJob &claimed)
{
    auto payload = api::jobPayloadFrom(claimed.payload);
    if (!payload && payload.error().details.empty())
        return invalidJob(u"its payload cannot be read"_s);
    if (!payload) {
        const core::ErrorDetail &fault = payload.error().details.front();
        return invalidJob(fault.pointer.sliced(1) + u' ' + fault.detail);
    }
    return ParsedJob{.claim = claimed.claim,
                     .jobType = claimed.jobType,
                     .payload = std::move(*payload),
                     .earlierWrite = claimed.earlierWrite};
}

Result<JobResult> executeJob(const JobTools &tools, const ParsedJob &job, JobState &state,
                             const std::stop_token &stop)
{
    if (isDeleteOrRestore(job))
        return deleteOrRestore(tools, job, state, stop);
    if (job.jobType == "patch"_L1)
        return patch(tools, job, state, stop);
    if (job.jobType == "read"_L1 && api::factsOf(job.payload.providerType).createsDatabaseUsers)
        return createDatabaseUser(tools, job, stop);
    if (job.jobType == "revoke"_L1)
        return removeDatabaseUser(tools, job, state, stop);
    if (job.jobType == "read"_L1)
        return read(tools, job, state, stop);
    if (isInspection(job))
        return inspect(tools, job, state, stop);
    if (job.jobType == "discover"_L1)
        return discover(tools, job, stop);
    return failure(ErrorCode::JobTypeNotSupported,
                   u"This agent does not support jobs of type %1."_s.arg(job.jobType));
}

core::Failure explained(const QString &what, const core::Error &error)
{
    return isTrouble(error) ? failure(error) : failure(error.code, what + u' ' + error.message);
}

QString noteOf(const QString &what, const QStringList &parts)
{
    constexpr qsizetype maxNamed = 10;
    if (parts.isEmpty())
        return {};
    QString note = what + u": "_s + parts.first(std::min(parts.size(), maxNamed)).join(u", "_s);
    if (parts.size() > maxNamed)
        note += u" and %1 more"_s.arg(parts.size() - maxNamed);
    return note;
}

} // namespace sb::agent
