// Calls with which an agent reports what it does with a job (docs/agent-protocol.md).
#include "server/agents/agent_calls.h"
#include "server/agents/claim_header.h"
#include "server/execution/agent_value_json.h"
#include "server/execution/job_queue.h"
#include "server/execution/routes.h"
#include "server/inventory/discovery_limits.h"
#include "server/platform/common/failure_reason.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/rest/routes.h"
#include "shared/core/base64_text.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::ObjectReader;
using codec::Strictness;

namespace {

constexpr qsizetype maxReportedKeys = 1000;
constexpr qsizetype maxVersionTextLength = 200;

/// Parses the optional secret state in `member`. Key names are kept exactly as they appear in the
/// store. A list of more than `maxReportedKeys` keys is treated as if none had been reported.
std::optional<domain::SecretState> stateAt(ObjectReader &outer, QStringView member)
{
    const auto object = outer.object(member);
    if (!object)
        return std::nullopt;
    ObjectReader reader(*object, Strictness::Lenient);
    reader.require(u"exists");
    domain::SecretState state{
        .exists = reader.boolean(u"exists").value_or(false),
        .version = domain::failureReason(
            domain::storedVersion(reader.text(u"version").value_or(QString()))),
        .form = reader.text(u"form").value_or(QString()),
        .jsonError = domain::failureReason(reader.text(u"json_error").value_or(QString())),
        .keys = reader.textList(u"keys"),
        .versionCreatedAt = reader.time(u"version_created_at"),
        .updatedAt = reader.time(u"updated_at_source"),
        .expiresAt = reader.time(u"expires_at_source")};
    if (!state.form.isEmpty() &&
        !QStringList{u"keys"_s, u"text"_s, u"binary"_s}.contains(state.form))
        reader.fault(reader.pointerTo(u"form"), u"must be keys, text or binary"_s);
    if (const auto read = reader.finish(); !read)
        api::passOn(outer, read);
    if (!state.exists || (state.keys && state.keys->size() > maxReportedKeys))
        state.keys.reset();
    return state;
}

/// Parses `secret.plain_values`. A value of an unknown type stays hidden.
domain::PlainValues plainValuesIn(ObjectReader &outer)
{
    domain::PlainValues values;
    const auto secret = outer.object(u"secret");
    const auto entries = secret ? secret->member(u"plain_values") : std::nullopt;
    if (!entries || !entries->isArray())
        return values;
    for (const codec::JsonNode &entry : entries->elements()) {
        ObjectReader reader(entry, Strictness::Lenient);
        auto &value = values[reader.requiredText(u"key_name")];
        const auto text = reader.text(u"text");
        const auto type = api::fromName<api::ValueType>(reader.text(u"type").value_or(QString()));
        if (text && type)
            value = api::PlainValue{.text = *text, .type = *type};
        api::passOn(outer, reader.finish());
    }
    return values;
}

/// Reads the rest of the body, and finishes `reader`.
services::JobOutcome outcomeFrom(ObjectReader &reader)
{
    const QString status = reader.requiredText(u"status");
    services::JobOutcome outcome{.succeeded = status == "succeeded"_L1,
                                 .error = reader.text(u"error").value_or(QString()),
                                 .note = reader.text(u"note").value_or(QString()),
                                 .versionBefore =
                                     reader.text(u"version_before").value_or(QString()),
                                 .versionAfter = reader.text(u"version_after").value_or(QString()),
                                 .wroteNothing = reader.boolean(u"wrote_nothing").value_or(false),
                                 .secretBefore = stateAt(reader, u"secret_before"),
                                 .secret = stateAt(reader, u"secret"),
                                 .plainValues = plainValuesIn(reader),
                                 .unchangedKeys = reader.textList(u"unchanged_keys")};
    // The known-values report loads this list for every change to a secret.
    constexpr qsizetype maxUnchangedBytes = 64 * 1024;
    if (outcome.unchangedKeys &&
        (outcome.unchangedKeys->size() > maxReportedKeys ||
         outcome.unchangedKeys->join(QString()).toUtf8().size() > maxUnchangedBytes))
        outcome.unchangedKeys.reset();
    constexpr std::size_t maxReceiptBytes = 100;
    if (const auto receipt = reader.base64(u"receipt")) {
        if (receipt->size() > maxReceiptBytes)
            reader.fault(reader.pointerTo(u"receipt"), u"must be at most 100 bytes"_s);
        outcome.receipt = QString::fromLatin1(core::toBase64(viewOf(*receipt)));
    }
    orRefuse(reader.finish());
    if (!outcome.succeeded && status != "failed"_L1)
        http::refuse(core::ErrorCode::InvalidField, u"must be succeeded or failed"_s, u"/status"_s);
    return outcome;
}

services::ReportedLease reportedLeaseFrom(const Request &request)
{
    constexpr qsizetype maxLength = 2000;
    const auto body = orRefuse(request.jsonObject());
    ObjectReader reader(body.root(), Strictness::Lenient);
    services::ReportedLease lease{.leaseId = reader.requiredText(u"lease_id"),
                                  .username = reader.text(u"username").value_or(QString()),
                                  .seconds = reader.integer(u"seconds").value_or(0),
                                  .issuer = reader.text(u"issuer").value_or(QString())};
    for (const auto &[member, text] :
         {std::pair(u"lease_id"_s, lease.leaseId), std::pair(u"username"_s, lease.username),
          std::pair(u"issuer"_s, lease.issuer)}) {
        if (text.size() > maxLength || domain::containsControlCharacter(text))
            reader.fault(reader.pointerTo(member),
                         u"must have at most 2,000 characters and no control characters"_s);
    }
    orRefuse(reader.finish());
    return lease;
}

} // namespace

void addJobResultRoutes(Routes &routes, const services::JobQueue &jobs,
                        const services::WrapExchange &exchange)
{
    routes.post(paths::agentJobWrite, agentWork, [&](const Request &request) {
        const auto body = orRefuse(request.jsonObject());
        ObjectReader reader(body.root(), Strictness::Lenient);
        const storage::WriteRecord record{.version = reader.text(u"version").value_or(QString()),
                                          .exists = reader.boolean(u"exists"),
                                          .mark = reader.text(u"mark").value_or(QString())};
        reader.require(u"version");
        for (const auto &[member, text] :
             {std::pair(u"version"_s, record.version), std::pair(u"mark"_s, record.mark)}) {
            if (text.size() > maxVersionTextLength || domain::containsControlCharacter(text))
                reader.fault(reader.pointerTo(member),
                             u"must be at most 200 characters, with no control characters"_s);
        }
        const bool returnsValues = reader.boolean(u"return_values").value_or(false);
        orRefuse(reader.finish());
        const services::ClaimOfJob claim = claimOfJobIn(request);
        if (returnsValues)
            return respondWithValues(
                orRefuse(exchange.recordWriteAndFetch(jobs, request.call, claim, record)));
        orRefuse(jobs.recordWrite(request.call, claim.jobId, claim.claimId, record));
        return Response::noContent();
    });

    routes.post(paths::agentJobDatabaseUser, agentWork, [&](const Request &request) {
        const QUuid jobId = orRefuse(request.pathUuid(u"job_id"));
        const services::ReportedLease lease = reportedLeaseFrom(request);
        orRefuse(jobs.recordDatabaseUser(request.call, jobId, orRefuse(requiredClaimIdOf(request)),
                                         lease));
        return Response::noContent();
    });

    routes.post(paths::agentJobComplete, agentWork, [&](const Request &request) {
        const QUuid jobId = orRefuse(request.pathUuid(u"job_id"));
        const auto body = orRefuse(request.jsonObject());
        ObjectReader reader(body.root(), Strictness::Lenient);
        const auto values = valuesOfReadFrom(reader);
        services::JobOutcome outcome = outcomeFrom(reader);
        outcome.claimId = orRefuse(claimIdOf(request));
        if (!values.empty() && !outcome.succeeded)
            http::refuse(core::ErrorCode::InvalidField, u"must be omitted if the job failed"_s,
                         u"/values"_s);
        orRefuse(values.empty() ? jobs.complete(request.call, jobId, outcome)
                                : exchange.postAndComplete(jobs, request.call,
                                                           claimOfJobIn(request), values, outcome));
        return Response::noContent();
    });
}

} // namespace sb::handlers
