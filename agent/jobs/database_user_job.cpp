#include "agent/jobs/database_user_job.h"

#include "agent/jobs/job_work.h"
#include "agent/jobs/read_job.h"
#include "agent/providers/database_user_source.h"
#include "agent/providers/retry.h"
#include "shared/api/database_user.h"
#include "shared/api/workflow.h"

#include <algorithm>

#include <QRegularExpression>

namespace sb::agent {

using namespace Qt::StringLiterals;
using client::ApiCallback;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

Result<DatabaseUserSource *> userSourceOf(const JobTools &tools, const api::JobPayload &payload)
{
    const auto store = findStore(tools.stores, payload.providerType, payload.clusterName);
    if (store == tools.stores.end())
        return noStore(tools.stores, payload.providerType, payload.clusterName);
    if (DatabaseUserSource *source = store->second.provider->databaseUsers())
        return source;
    return invalidJob(u"its store has no database users"_s);
}

Result<api::RequestedDatabaseUser> requestedUserOf(const api::JobPayload &payload)
{
    // Restrict the name to safe characters, because Vault inserts it into SQL statements.
    static const QRegularExpression safeName(uR"(\A[a-z0-9-]{1,64}\z)"_s);
    const auto &user = payload.databaseUser;
    if (!user || !user->name.contains(safeName) || user->seconds < 0 ||
        user->seconds > api::maxAccessSecondsLimit)
        return invalidJob(u"database_user is missing or malformed"_s);
    return *user;
}

/// Reports the new user to the server. Once this succeeds, the server is responsible for removing
/// the user.
Result<void> recordCreatedUser(const JobTools &tools, const ParsedJob &job,
                               DatabaseUserSource &source, const CreatedDatabaseUser &user,
                               const std::stop_token &stop)
{
    const auto recorded =
        callWithRetry<void>(tools.random, stop, [&](QObject *context, ApiCallback<void> done) {
            const auto left =
                std::chrono::ceil<std::chrono::seconds>(user.endsAt - BootClock::now());
            tools.api.recordDatabaseUser(job.claim,
                                         {.leaseId = user.leaseId,
                                          .username = user.username,
                                          .left = std::max(left, std::chrono::seconds(1)),
                                          .issuer = user.issuer},
                                         context, std::move(done));
        });
    if (recorded)
        return {};
    const core::Error &error = recorded.error().error;
    // Only discard the user if the server definitely refused. After any other error it may have the
    // record, and could never confirm the removal if the lease were already gone.
    const int status = recorded.error().status;
    if (status == 400 || status == 404 || status == 409 || status == 422)
        discardUser(source, user);
    if (error.code == ErrorCode::InvalidValue || error.code == ErrorCode::WrongState)
        return failure(ErrorCode::InvalidValue, error.message);
    return serverRefusal(u"Could not record the database user."_s, recorded);
}

} // namespace

Result<JobResult> createDatabaseUser(const JobTools &tools, const ParsedJob &job,
                                     const std::stop_token &stop)
{
    const auto work = workFrom(tools, job);
    if (!work)
        return failure(work);
    const auto source = userSourceOf(tools, job.payload);
    if (!source)
        return failure(source);
    const auto requested = requestedUserOf(job.payload);
    if (!requested)
        return failure(requested);
    auto user =
        (*source)->createUser(work->target, requested->name,
                              job.claimedAt + std::chrono::seconds(requested->seconds), stop);
    // Don't retry within this claim. Return placeTrouble() instead, so that the job is released and
    // a new claim tries again.
    if (!user && user.error().code == ErrorCode::Unavailable && !stop.stop_requested())
        return placeTrouble(user.error().message);
    if (!user)
        return explained(u"Could not create the database user."_s, user.error());
    if (const auto recorded = recordCreatedUser(tools, job, **source, *user, stop); !recorded)
        return failure(recorded);
    std::vector<Bundle::Value> values;
    values.push_back(
        {.key = u"username"_s,
         .bytes = core::SecretBytes::copyOf(std::string_view(user->username.toStdString()))});
    values.push_back({.key = u"password"_s, .bytes = std::move(user->password)});
    client::SecretState role{.exists = true, .form = u"keys"_s};
    if (tools.reportsKeyNames)
        role.keys = api::databaseUserKeys();
    return completeRead(tools, job, values, {.secret = role}, stop);
}

Result<JobResult> removeDatabaseUser(const JobTools &tools, const ParsedJob &job, JobState &state,
                                     const std::stop_token &stop)
{
    const auto source = userSourceOf(tools, job.payload);
    if (!source)
        return failure(source);
    const QString &leaseId = job.payload.leaseId;
    const auto isKnown = retryProvider<bool>(
        tools.random, stop, [&] { return (*source)->hasLease(leaseId, job.payload.issuer, stop); });
    if (!isKnown)
        return explained(u"Could not look up the lease."_s, isKnown.error());
    // Tell the server that Vault knows the lease. Without this record, the server doesn't count the
    // user as removed.
    if (*isKnown) {
        const auto recorded =
            callWithRetry<void>(tools.random, stop, [&](QObject *context, ApiCallback<void> done) {
                tools.api.recordDatabaseUser(job.claim, {.leaseId = leaseId}, context,
                                             std::move(done));
            });
        if (!recorded)
            return serverRefusal(u"Could not record the lease."_s, recorded);
    }
    const auto revoked = retryProvider<void>(tools.random, stop, [&]() -> Result<void> {
        const auto attempt = (*source)->revokeLease(leaseId, stop);
        if (attempt)
            return {};
        state.isInDoubt = state.isInDoubt || attempt.error().mayHaveWritten;
        return failure(static_cast<const core::Error &>(attempt.error()));
    });
    if (!revoked)
        return explained(u"Vault could not revoke the lease."_s, revoked.error());
    return JobResult{};
}

} // namespace sb::agent
