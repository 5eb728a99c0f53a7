#include "agent/aws/aws_refusal.h"

#include "agent/providers/json_parts.h"
#include "agent/providers/provider.h"
#include "shared/outbound/aws/json_client.h"

#include <cstdlib>
#include <optional>

#include <QLocale>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using outbound::HttpsResponse;

namespace {

constexpr int tooLarge = 413;
constexpr int awsTooManyCalls = 429;
constexpr int awsFirstServerFault = 500;
/// AWS accepts signatures within five minutes of its own time.
constexpr qint64 maxSkewSeconds = 270;

QString awsMessageOf(const HttpsResponse &response)
{
    const auto body = codec::JsonDocument::parseObject(response.body);
    if (!body)
        return {};
    const QString message = textIn(body->root(), u"message");
    return message.isEmpty() ? textIn(body->root(), u"Message") : message;
}

/// Returns by how many seconds this machine's clock is ahead of AWS. Empty without a Date header.
std::optional<qint64> skewOf(const HttpsResponse &response, const QDateTime &now)
{
    const auto date = response.header("date");
    if (!date)
        return std::nullopt;
    QDateTime theirs =
        QLocale::c().toDateTime(QString::fromLatin1(*date), u"ddd, dd MMM yyyy hh:mm:ss 'GMT'"_s);
    theirs.setTimeSpec(Qt::UTC);
    return theirs.isValid() ? std::optional(theirs.secsTo(now)) : std::nullopt;
}

core::Failure clockTrouble(qint64 ahead)
{
    return storeTrouble(
        u"AWS rejects the calls, because the clock of this machine is %1 minutes %2. Correct the "
        "clock, for example with NTP."_s.arg((std::abs(ahead) + 30) / 60)
            .arg(ahead > 0 ? u"fast"_s : u"slow"_s));
}

std::optional<core::Failure> credentialsTrouble(const QString &fault, const QString &message,
                                                const AwsCall &call)
{
    if (fault == "ExpiredTokenException"_L1 || fault == "ExpiredToken"_L1)
        return storeTrouble(u"The AWS credentials of this agent have expired. Renew them at their "
                            "source. The agent then continues without a restart, unless they are "
                            "in its settings."_s);
    if (fault == "UnrecognizedClientException"_L1 || fault == "InvalidClientTokenId"_L1)
        return storeTrouble(
            u"AWS does not accept the access key of this agent in the region %1. The key was "
            "deleted or disabled, or the account has not enabled the region."_s.arg(call.region));
    if (fault == "InvalidSignatureException"_L1 && message.contains("region"_L1))
        return storeTrouble(u"The endpoint of AWS belongs to another region than %1. Check "
                            "SB_AWS_REGION and SB_AWS_ENDPOINT."_s.arg(call.region));
    if (fault == "InvalidSignatureException"_L1 || fault == "IncompleteSignature"_L1 ||
        fault == "MissingAuthenticationToken"_L1)
        return storeTrouble(u"AWS rejects the signature of this agent. Its secret access key is "
                            "wrong."_s);
    return std::nullopt;
}

core::Failure deniedBy(const QString &message, const AwsCall &call)
{
    if (message.contains("KMS"_L1))
        return failure(ErrorCode::Forbidden,
                       u"AWS denies the agent the use of the secret's KMS key. Allow kms:Decrypt "
                       "and kms:GenerateDataKey for this key."_s);
    const QString right = u"secretsmanager:"_s + QString::fromLatin1(call.operation);
    // No IAM policy of the agent overrides these.
    for (const QString &barrier : {u"VPC endpoint policy"_s, u"service control policy"_s,
                                   u"resource control policy"_s, u"permissions boundary"_s}) {
        if (message.contains(barrier))
            return failure(
                ErrorCode::Forbidden,
                u"A %1 in AWS denies the agent this secret. Allow %2 there."_s.arg(barrier, right));
    }
    if (message.contains("explicit deny"_L1))
        return failure(
            ErrorCode::Forbidden,
            u"A policy in AWS explicitly denies the agent %1 for this secret, so allowing it does not help. Exempt the agent from that Deny, in the secret's resource policy or the agent's IAM policy."_s
                .arg(right));
    return failure(ErrorCode::Forbidden,
                   u"AWS denies the agent this secret in the region %1. Allow %2 for it in the IAM "
                   "policy of the agent."_s.arg(call.region, right));
}

/// Faults that a healthy store would report again tomorrow.
core::Failure finalFault(const QString &fault, const QString &message, const AwsCall &call)
{
    if (fault == "ResourceNotFoundException"_L1)
        return failure(ErrorCode::NotFound,
                       u"The secret does not exist in the region %1."_s.arg(call.region));
    if (fault == "ResourceExistsException"_L1)
        return failure(ErrorCode::Conflict, u"The secret or version already exists."_s);
    if (fault == "AccessDeniedException"_L1)
        return deniedBy(message, call);
    if (fault == "InvalidRequestException"_L1 && message.contains("delet"_L1))
        return awsDeletion();
    if (fault == "DecryptionFailure"_L1 || fault == "EncryptionFailure"_L1)
        return failure(ErrorCode::InvalidValue,
                       u"AWS cannot use the secret's KMS key. Check whether the key is disabled or "
                       "deleted."_s);
    if (fault == "LimitExceededException"_L1)
        return failure(ErrorCode::InvalidValue,
                       u"The secret has reached a limit of AWS, such as 100 versions within 24 "
                       "hours. Request the change again later."_s);
    return failure(
        ErrorCode::InvalidValue,
        u"AWS rejects the call %1 (%2). Check the name of the secret and the new value."_s.arg(
            QString::fromLatin1(call.operation), fault));
}

} // namespace

core::Failure awsDeletion()
{
    return failure(
        ErrorCode::WrongState,
        u"The secret is marked for deletion in AWS. Undo the request that has deleted it, or "
        "else use “aws secretsmanager restore-secret”. Then request the change again."_s);
}

bool isAwsDeletion(const core::Error &error)
{
    return error.code == ErrorCode::WrongState;
}

core::Failure awsRefusal(const HttpsResponse &response, const AwsCall &call)
{
    const QString fault = aws::errorTextOf(response);
    if (response.status == awsTooManyCalls)
        return failure(ErrorCode::Unavailable, u"AWS limits the rate of calls (%1)."_s.arg(fault));
    if (response.status >= awsFirstServerFault)
        return failure(ErrorCode::Unavailable,
                       u"AWS Secrets Manager has a fault (%1)."_s.arg(fault));
    // AWS names a fault in each refusal. A proxy may reject a single large call.
    if (fault.startsWith("status "_L1) && response.status != tooLarge)
        return storeTrouble(u"The endpoint of AWS does not answer like AWS (%1). Check "
                            "SB_AWS_ENDPOINT and the network between."_s.arg(fault));
    const QString message = awsMessageOf(response);
    const auto skew = skewOf(response, call.now);
    const bool isOfTime = fault == "RequestExpired"_L1 || fault == "InvalidSignatureException"_L1;
    if (isOfTime && skew && std::abs(*skew) > maxSkewSeconds)
        return clockTrouble(*skew);
    if (const auto trouble = credentialsTrouble(fault, message, call))
        return *trouble;
    return finalFault(fault, message, call);
}

} // namespace sb::agent
