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

/// Returns a message if the error means that Google refuses all calls, or an empty string if it
/// only affects this call.
QString troubleOfProject(const std::optional<codec::JsonNode> &error)
{
    static const std::map<QString, QString> causes{
        {u"SERVICE_DISABLED"_s, u"The Secret Manager API is disabled. Enable it with “gcloud "
                                "services enable secretmanager.googleapis.com”."_s},
        {u"BILLING_DISABLED"_s,
         u"The Google project has no billing account. Link a billing account to the project."_s},
        {u"SECURITY_POLICY_VIOLATED"_s, u"VPC Service Controls is blocking this agent. Allow it "
                                        u"through the Google project's perimeter."_s},
        {u"CONSUMER_INVALID"_s, u"Google does not recognize the project. Check SB_GCP_PROJECT."_s},
        {u"CONSUMER_SUSPENDED"_s,
         u"Google has suspended the project. Contact the project owner."_s},
        {u"ACCESS_TOKEN_SCOPE_INSUFFICIENT"_s,
         u"The agent's token is not valid for Google Secret Manager. Give this machine the "
         u"cloud-platform access scope."_s}};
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
                           u"Google denied the agent's %1 call (reason: %2). Check the agent's "
                           u"permissions and the project's policies."_s.arg(right, reason));
    }
    // If permissions are granted per secret, Google doesn't reveal whether other secrets exist, so
    // the name may simply be wrong.
    return failure(
        ErrorCode::Forbidden,
        u"Google reports that the agent does not have the secretmanager.%1 permission. Grant it, "
        u"or check the secret name: Google returns the same error if the secret does not exist."_s
            .arg(right));
}

} // namespace

core::Failure googleInvalidResponse()
{
    return failure(ErrorCode::Unavailable, u"Google returned an invalid response."_s);
}

core::Failure googleRefusal(const outbound::HttpsResponse &response, const QString &right)
{
    constexpr qsizetype longest = 300;
    const auto body = codec::JsonDocument::parseObject(response.body);
    const auto error = body ? objectIn(body->root(), u"error") : std::nullopt;
    const QString fault = textIn(error, u"status").left(longest);
    if (response.status == 429)
        return failure(ErrorCode::Unavailable, u"Google rate limit exceeded."_s);
    if (mayBeDone(response.status) || fault == "ABORTED"_L1)
        return failure(
            ErrorCode::Unavailable,
            u"Google Secret Manager returned a server error (status %1)."_s.arg(response.status));
    // This isn't a store fault, because a proxy may reject just one large call.
    if (response.status == 413)
        return failure(ErrorCode::InvalidValue, u"A proxy rejected the value as too large."_s);
    // A response without an error status isn't from Secret Manager, so even a 404 says nothing
    // about the secret.
    if (fault.isEmpty())
        return storeTrouble(
            u"The endpoint's response does not appear to come from Google Secret Manager (status "
            u"%1). Check SB_GCP_LOCATION, SB_GCP_ENDPOINT and the network path."_s.arg(
                response.status));
    if (response.status == 401)
        return storeTrouble(u"Google rejected a newly issued token for this agent. Check whether "
                            u"its account has been disabled or deleted."_s);
    if (const QString trouble = troubleOfProject(error); !trouble.isEmpty())
        return storeTrouble(trouble);
    if (fault == "NOT_FOUND"_L1)
        return failure(ErrorCode::NotFound, u"Google could not find the secret or its project."_s);
    if (fault == "ALREADY_EXISTS"_L1)
        return failure(ErrorCode::Conflict, u"The secret already exists."_s);
    if (fault == "PERMISSION_DENIED"_L1)
        return googleDenial(error, right);
    const bool isOfState = fault == "FAILED_PRECONDITION"_L1;
    // If Google rejected the value, leave out its message, which may quote the value.
    const QString cause = right == "versions.add"_L1 && !isOfState
                              ? fault
                              : textIn(error, u"message").simplified().left(longest);
    return failure(isOfState ? ErrorCode::PreconditionFailed : ErrorCode::InvalidValue,
                   u"Google rejected the %1 call: %2"_s.arg(right, cause));
}

} // namespace sb::agent
