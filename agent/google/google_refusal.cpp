#include "agent/google/google_refusal.h"

#include "agent/providers/cloud_channel.h"
#include "agent/providers/json_parts.h"
#include "agent/providers/provider.h"

#include <map>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;

namespace {

/// Returns why Google refuses every call. Empty if the error concerns only this one.
QString troubleOfProject(const std::optional<codec::JsonNode> &error)
{
    static const std::map<QString, QString> causes{
        {u"SERVICE_DISABLED"_s, u"The Secret Manager API is disabled. Enable it with “gcloud "
                                "services enable secretmanager.googleapis.com”."_s},
        {u"BILLING_DISABLED"_s, u"The Google project has no billing account. Link one."_s},
        {u"SECURITY_POLICY_VIOLATED"_s, u"VPC Service Controls deny the calls of this agent. Let "
                                        "it into the perimeter of the Google project."_s},
        {u"CONSUMER_INVALID"_s, u"Google does not know the project. Check SB_GCP_PROJECT."_s},
        {u"CONSUMER_SUSPENDED"_s, u"Google has suspended the project. Ask its owner."_s},
        {u"ACCESS_TOKEN_SCOPE_INSUFFICIENT"_s,
         u"The agent's token is not valid for Google Secret Manager. Give this machine the access "
         "scope cloud-platform."_s}};
    for (const codec::JsonNode &detail : elementsIn(error, u"details")) {
        if (const auto cause = causes.find(textIn(detail, u"reason")); cause != causes.end())
            return cause->second;
    }
    return {};
}

core::Failure googleDenial(const std::optional<codec::JsonNode> &error, const QString &right)
{
    constexpr qsizetype longestReason = 100;
    for (const codec::JsonNode &detail : elementsIn(error, u"details")) {
        const QString reason = textIn(detail, u"reason").left(longestReason);
        if (!reason.isEmpty() && reason != "IAM_PERMISSION_DENIED"_L1)
            return failure(ErrorCode::Forbidden,
                           u"Google denies the agent's call %1, with the reason %2. Check the "
                           "agent's rights and the policies of the project."_s.arg(right, reason));
    }
    // With rights on single secrets, Google does not tell whether another one exists.
    return failure(ErrorCode::Forbidden,
                   u"Google denies the agent the right secretmanager.%1. Grant it, or check the "
                   "name: Google answers the same if the secret does not exist."_s.arg(right));
}

} // namespace

core::Failure googleInvalidResponse()
{
    return failure(ErrorCode::Unavailable, u"The response of Google is not valid."_s);
}

core::Failure googleRefusal(const outbound::HttpsResponse &response, const QString &right)
{
    constexpr qsizetype longest = 300;
    const auto body = codec::JsonDocument::parseObject(response.body);
    const auto error = body ? objectIn(body->root(), u"error") : std::nullopt;
    const QString fault = textIn(error, u"status").left(longest);
    if (response.status == 429)
        return failure(ErrorCode::Unavailable, u"Google limits the rate of calls."_s);
    if (mayBeDone(response.status) || fault == "ABORTED"_L1)
        return failure(ErrorCode::Unavailable,
                       u"Google Secret Manager has a fault (status %1)."_s.arg(response.status));
    // A proxy may reject a single large call.
    if (response.status == 413)
        return failure(ErrorCode::InvalidValue, u"A proxy rejects the value as too large."_s);
    // Such a 404 says nothing about the secret.
    if (fault.isEmpty())
        return storeTrouble(
            u"The endpoint of Google does not answer like Secret Manager (status %1). Check "
            "SB_GCP_LOCATION, SB_GCP_ENDPOINT and the network between."_s.arg(response.status));
    if (response.status == 401)
        return storeTrouble(u"Google rejects a new token of this agent. Check whether its account "
                            "is disabled or deleted."_s);
    if (const QString trouble = troubleOfProject(error); !trouble.isEmpty())
        return storeTrouble(trouble);
    if (fault == "NOT_FOUND"_L1)
        return failure(ErrorCode::NotFound, u"Google does not find the secret or its project."_s);
    if (fault == "ALREADY_EXISTS"_L1)
        return failure(ErrorCode::Conflict, u"The secret already exists."_s);
    if (fault == "PERMISSION_DENIED"_L1)
        return googleDenial(error, right);
    const bool isOfState = fault == "FAILED_PRECONDITION"_L1;
    // An objection to a value may quote it.
    const QString cause = right == "versions.add"_L1 && !isOfState
                              ? fault
                              : textIn(error, u"message").simplified().left(longest);
    return failure(isOfState ? ErrorCode::PreconditionFailed : ErrorCode::InvalidValue,
                   u"Google rejects the call %1: %2"_s.arg(right, cause));
}

} // namespace sb::agent
