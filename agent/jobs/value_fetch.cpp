#include "agent/jobs/value_fetch.h"

#include "agent/providers/retry.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/crypto/sha256.h"
#include "shared/crypto/x25519.h"

#include <algorithm>

namespace sb::agent {

using namespace Qt::StringLiterals;
using client::ApiCallback;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

using FetchedWraps = std::vector<client::FetchedWrap>;

/// How many times to fetch values that keep arriving sealed to another key.
constexpr int keyAttempts = 3;

/// Fetches responses until it has as many wraps as the job lists, or the server has no more.
Result<FetchedWraps> fetchWraps(const JobTools &tools, const ParsedJob &job,
                                const std::optional<client::WriteRecord> &write,
                                const std::stop_token &stop)
{
    FetchedWraps wraps;
    while (wraps.size() < job.payload.wraps.value().size()) {
        auto page = callWithRetry<FetchedWraps>(
            tools.random, stop, [&](QObject *context, ApiCallback<FetchedWraps> done) {
                if (write && wraps.empty())
                    tools.api.recordWriteAndGetValues(job.claim, *write, context, std::move(done));
                else
                    tools.api.getValues(job.claim, std::ssize(wraps), context, std::move(done));
            });
        if (!page)
            return writeRefusal(u"Could not fetch the values."_s, page.error());
        if (page->empty())
            break;
        std::ranges::move(*page, std::back_inserter(wraps));
    }
    return wraps;
}

/// Opens a sealed value. A plaintext value is rejected as a downgrade. Returns Conflict if the
/// value was sealed to another key.
Result<NewValue> openWrap(const JobTools &tools, const api::WrapOfKey &wanted,
                          const FetchedWraps &wraps)
{
    const auto wrap = std::ranges::find(wraps, wanted.id, &client::FetchedWrap::wrapId);
    if (wrap == wraps.end())
        return failure(ErrorCode::InvalidValue, u"The server did not send it."_s);
    if (wrap->value || !wrap->sealed)
        return failure(ErrorCode::InvalidValue,
                       u"The server sent a value that is not encrypted for this agent."_s);
    auto value = crypto::openEnvelope(tools.privateKey, *wrap->sealed);
    if (!value)
        return failure(ErrorCode::Conflict,
                       u"Could not decrypt the value with this agent's key."_s);
    if (crypto::sha256(value->span()).toHex() != wrap->contentHash)
        return failure(ErrorCode::InvalidValue, u"The value does not match its checksum."_s);
    return NewValue{.key = wrap->keyName.isEmpty() ? wanted.key : wrap->keyName,
                    .bytes = std::move(*value),
                    .type = wanted.type};
}

Result<std::vector<NewValue>> fetchAndOpen(const JobTools &tools, const ParsedJob &job,
                                           const std::optional<client::WriteRecord> &write,
                                           const std::stop_token &stop)
{
    const auto wraps = fetchWraps(tools, job, write, stop);
    if (!wraps)
        return failure(wraps);
    std::vector<NewValue> values;
    for (const api::WrapOfKey &wanted : job.payload.wraps.value()) {
        auto value = openWrap(tools, wanted, *wraps);
        if (!value)
            return explained(u"Could not fetch the value for %1 (wrap %2)."_s.arg(
                                 core::quoted(wanted.key), core::toText(wanted.id)),
                             value.error());
        values.push_back(std::move(*value));
    }
    return values;
}

} // namespace

Result<std::vector<NewValue>> fetchValues(const JobTools &tools, const ParsedJob &job,
                                          const std::optional<client::WriteRecord> &write,
                                          const std::stop_token &stop)
{
    auto values = fetchAndOpen(tools, job, write, stop);
    // Another process with this agent's identity, or a database restore, may have replaced the
    // agent's public key on the server. Register it again, and repeat the fetch.
    for (int attempt = 1;
         attempt < keyAttempts && !values && values.error().code == ErrorCode::Conflict;
         ++attempt) {
        const auto announced = callWithRetry<void>(
            tools.random, stop, [&](QObject *context, ApiCallback<void> callback) {
                tools.api.putPublicKey(*crypto::x25519PublicKey(tools.privateKey), context,
                                       std::move(callback));
            });
        if (!announced)
            return serverRefusal(u"Could not register the agent's public key."_s, announced);
        values = fetchAndOpen(tools, job, std::nullopt, stop);
    }
    if (!values || !tools.order)
        return values;
    for (NewValue &value : *values) {
        auto opened = tools.order->openNewValue(value.key, value.bytes);
        if (!opened)
            return failure(opened);
        value.bytes = std::move(*opened);
    }
    return values;
}

} // namespace sb::agent
