#include "agent/jobs/read_job.h"

#include "agent/jobs/blocked_report.h"
#include "agent/jobs/job_work.h"
#include "agent/providers/plain_value.h"
#include "agent/providers/retry.h"
#include "shared/contract/limits.h"
#include "shared/contract/read_key_names.h"
#include "shared/core/number_text.h"
#include "shared/core/wording.h"

#include <utility>

namespace sb::agent {

using namespace Qt::StringLiterals;
using client::ApiCallback;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// The most that the values in a report may take up. The rest of the body is for the key names.
constexpr qsizetype maxBytesInReport = 600 * 1024;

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

/// Removes the values whose key names the server would reject. Returns their quoted keys, each with
/// the reason.
QStringList dropUnsupportedNames(std::vector<Bundle::Value> &values)
{
    QStringList keys;
    std::erase_if(values, [&](const Bundle::Value &value) {
        const QString why = contract::whyKeyIsUnreadable(value.key);
        if (!why.isEmpty())
            keys.append(core::quoted(value.key) + u" ("_s + why + u')');
        return !why.isEmpty();
    });
    return keys;
}

/// Removes the values that can't be sent, and returns a note about them. Fails if none is left, or
/// if the request names one of them.
Result<QString> dropUnsendable(std::vector<Bundle::Value> &values, bool areKeysNamed)
{
    if (values.size() > contract::maxKeysOfRead)
        return failure(
            ErrorCode::InvalidValue,
            u"The secret has %1 keys, but a request can read at most %2. Request only the keys "
            "that you need."_s.arg(core::withCommas(values.size()),
                                   core::withCommas(contract::maxKeysOfRead)));
    const QStringList large = dropLargeValues(values);
    if (values.empty() || (!large.isEmpty() && areKeysNamed))
        return failure(ErrorCode::InvalidValue,
                       noteOf(u"Requests cannot read values larger than 1 MiB"_s, large));
    const QStringList unsupported = areKeysNamed ? QStringList() : dropUnsupportedNames(values);
    if (values.empty())
        return failure(ErrorCode::InvalidValue,
                       noteOf(u"None of the keys has a valid name"_s, unsupported));
    QStringList notes{noteOf(u"Skipped keys with unsupported names"_s, unsupported),
                      noteOf(u"Skipped values larger than 1 MiB"_s, large)};
    notes.removeAll(QString());
    return notes.join(u". "_s);
}

/// Returns the values that a read delivers, with the types that it reports.
std::vector<Bundle::Value> valuesToRead(const Bundle &bundle, const StoredSecret &stored,
                                        const QStringList &keys)
{
    std::vector<Bundle::Value> values = bundle.values(keys);
    for (Bundle::Value &value : values) {
        if (value.type == api::ValueType::String)
            value.type = stored.stringType;
    }
    return values;
}

Result<void> sealAll(SignedJob &order, std::vector<Bundle::Value> &values)
{
    for (Bundle::Value &value : values) {
        auto sealed = order.sealReadValue(value.key, value.bytes);
        if (!sealed)
            return failure(sealed);
        value.bytes = std::move(*sealed);
        // The server must learn nothing about a locked value.
        value.type.reset();
    }
    return {};
}

/// Makes the calls that carry a read's values.
class ValueSender
{
public:
    ValueSender(const JobTools &tools, const ParsedJob &job, const std::stop_token &stop)
        : m_tools(tools), m_job(job), m_stop(stop)
    {}

    /// Adds a value in JSON. First sends the earlier ones, if it doesn't fit into their call.
    [[nodiscard]] Result<void> add(QByteArray value)
    {
        if (m_bytes > 0 && m_bytes + value.size() > maxPartBytes) {
            if (const auto sent = flush(); !sent)
                return sent;
        }
        m_bytes += value.size() + 1;
        m_values.append(std::move(value));
        return {};
    }

    /// Sends the remaining values and the report.
    [[nodiscard]] Result<void> complete(client::JobReport report)
    {
        if (const auto sent = m_bytes > maxBytesInReport ? flush() : Result<void>(); !sent)
            return sent;
        report.values = m_values;
        const auto start = [&](QObject *context, ApiCallback<void> done) {
            m_tools.api.complete(m_job.claim, report, context, std::move(done));
        };
        // Wait for the response even if the job is stopped meanwhile. Completing the job ends its
        // claim, so a renewal can be refused before we learn that the read has succeeded.
        return send(start, {}, [&](const client::ApiError &error) {
            return dropKeyNamesAfter(error, report);
        });
    }

private:
    [[nodiscard]] Result<void> flush()
    {
        const QByteArrayList values = std::exchange(m_values, {});
        m_bytes = 0;
        const auto start = [&](QObject *context, ApiCallback<void> done) {
            m_tools.api.postValues(m_job.claim, values, context, std::move(done));
        };
        return send(start, m_stop, [](const client::ApiError &) { return false; });
    }

    /// Like callWithRetry, but checks before each attempt that the job is still allowed. `cancel`
    /// ends an attempt early. After the last retry, `amend` may change the call and return true to
    /// try again.
    template <typename Start, typename Amend>
    [[nodiscard]] Result<void> send(const Start &start, const std::stop_token &cancel,
                                    const Amend &amend) const
    {
        const QString what = u"Could not send the values to the server."_s;
        ServerRetry retry(m_tools.random, {.first = std::chrono::milliseconds(200),
                                           .max = std::chrono::seconds(10)});
        while (!m_stop.stop_requested()) {
            if (const auto allowed = m_tools.checkAllowed(); !allowed)
                return allowed;
            const auto response = client::await<void>(start, cancel);
            if (response)
                return {};
            if (!retry.allowsRetryAfter(response.error(), m_stop) && !amend(response.error()))
                return serverRefusal(what, response);
        }
        return failure(ErrorCode::Unavailable, what);
    }

    const JobTools &m_tools;
    const ParsedJob &m_job;
    const std::stop_token &m_stop;
    QByteArrayList m_values;
    qsizetype m_bytes = 0;
};

} // namespace

Result<JobResult> readSecret(const JobTools &tools, const ParsedJob &job, JobState &state,
                             const std::stop_token &stop)
{
    const auto work = workFrom(tools, job);
    if (!work)
        return failure(work);
    const auto stored = readTarget(tools, *work, state, stop);
    if (!stored)
        return explained(u"Could not read the secret."_s, stored.error());
    if (stored->isOnlyName)
        return failure(ErrorCode::NotFound, u"The secret exists, but has no value yet."_s);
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
    std::vector<Bundle::Value> values = valuesToRead(*bundle, *stored, work->keys);
    if (values.empty())
        return failure(ErrorCode::NotFound,
                       u"The secret does not contain any of the requested keys."_s);
    const auto note = dropUnsendable(values, !work->keys.isEmpty());
    if (!note)
        return failure(note);
    if (const auto sealed = tools.order ? sealAll(*tools.order, values) : Result<void>(); !sealed)
        return failure(sealed);
    return completeRead(tools, job, values, {.note = *note, .secret = state.lastRead}, stop);
}

Result<JobResult> completeRead(const JobTools &tools, const ParsedJob &job,
                               const std::vector<Bundle::Value> &values, JobResult result,
                               const std::stop_token &stop)
{
    if (!job.dataKey)
        return invalidJob(u"data_key is required"_s);
    const auto dataKey = crypto::openEnvelope(tools.privateKey, *job.dataKey);
    if (!dataKey)
        return invalidJob(u"its data key is not encrypted for this agent"_s);
    ValueSender sender(tools, job, stop);
    for (const Bundle::Value &value : values) {
        auto envelope = crypto::sealDekEnvelope(*dataKey, value.bytes, value.key);
        if (!envelope)
            return invalidJob(u"its data key has the wrong size"_s);
        const auto added = sender.add(client::AgentApi::valueJson(
            {.keyName = value.key, .envelope = std::move(*envelope), .type = value.type}));
        if (!added)
            return failure(added);
    }
    const auto reported =
        sender.complete({.succeeded = true, .note = result.note, .secret = result.secret});
    if (!reported)
        return failure(reported);
    result.isReported = true;
    return result;
}

} // namespace sb::agent
