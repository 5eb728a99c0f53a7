#include "agent/aws/aws_refusal.h"

#include "agent/providers/json_parts.h"
#include "agent/providers/provider.h"
#include "shared/core/http_date.h"
#include "shared/outbound/aws/json_client.h"

#include <cstdlib>
#include <optional>

#include <QMap>
#include <QRegularExpression>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using outbound::HttpsResponse;

namespace {

constexpr int tooLarge = 413;
constexpr int awsTooManyCalls = 429;
constexpr int awsFirstServerFault = 500;
/// The clock skew above which we blame the clock for a rejected signature. AWS accepts signatures
/// within five minutes of its own time.
constexpr qint64 maxSkewSeconds = 270;

struct AwsServiceNames
{
    QString label;
    QString iamPrefix;
    QString settingPrefix;
};

AwsServiceNames awsNamesOf(const AwsCall &call)
{
    if (call.service == AwsService::ParameterStore)
        return {u"AWS Parameter Store"_s, u"ssm:"_s, u"SB_AWS_PARAMS"_s};
    return {u"AWS Secrets Manager"_s, u"secretsmanager:"_s, u"SB_AWS"_s};
}

QString awsMessageOf(const HttpsResponse &response)
{
    const auto body = codec::JsonDocument::parseObject(response.body);
    if (!body)
        return {};
    const QString message = textIn(body->root(), u"message");
    return message.isEmpty() ? textIn(body->root(), u"Message") : message;
}

/// Returns how many seconds this machine's clock is ahead of AWS, or nullopt without a valid Date
/// header.
std::optional<qint64> skewOf(const HttpsResponse &response, const QDateTime &now)
{
    const auto theirs = core::timestampFromHttpDate(response.header("date").value_or(QByteArray()));
    return theirs ? std::optional(now.toSecsSinceEpoch() - theirs->seconds()) : std::nullopt;
}

core::Failure clockTrouble(qint64 ahead)
{
    return storeTrouble(
        u"AWS is rejecting calls because this machine's clock is %1 minutes %2. Correct the clock, "
        u"for example with NTP."_s.arg((std::abs(ahead) + 30) / 60)
            .arg(ahead > 0 ? u"fast"_s : u"slow"_s));
}

std::optional<core::Failure> credentialsTrouble(const QString &fault, const QString &message,
                                                const AwsCall &call)
{
    if (fault == "ExpiredTokenException"_L1 || fault == "ExpiredToken"_L1)
        return storeTrouble(
            u"The agent's AWS credentials have expired. Renew them where they were issued. You "
            u"need to restart the agent only if they are stored in its settings."_s);
    if (fault == "UnrecognizedClientException"_L1 || fault == "InvalidClientTokenId"_L1)
        return storeTrouble(
            u"AWS does not accept the agent's access key in region %1. The key was deleted or "
            u"disabled, or the region is not enabled for the account."_s.arg(call.region));
    if (fault == "InvalidSignatureException"_L1 && message.contains("region"_L1))
        return storeTrouble(
            u"The AWS endpoint is not in region %1. Check "
            "%2_REGION and %2_ENDPOINT."_s.arg(call.region, awsNamesOf(call).settingPrefix));
    if (fault == "InvalidSignatureException"_L1 || fault == "IncompleteSignature"_L1 ||
        fault == "MissingAuthenticationToken"_L1)
        return storeTrouble(
            u"AWS rejected the agent's signature because its secret access key is incorrect."_s);
    return std::nullopt;
}

core::Failure deniedBy(const QString &message, const AwsCall &call)
{
    const QString right = awsNamesOf(call).iamPrefix + QString::fromLatin1(call.operation);
    // The agent's IAM policy can't override any of these, so name the one that has to change.
    for (const QString &barrier : {u"VPC endpoint policy"_s, u"service control policy"_s,
                                   u"resource control policy"_s, u"permissions boundary"_s}) {
        if (message.contains(barrier))
            return failure(
                ErrorCode::Forbidden,
                u"An AWS %1 denies the agent access to this secret. Update it to allow %2."_s.arg(
                    barrier, right));
    }
    if (message.contains("explicit deny"_L1))
        return failure(ErrorCode::Forbidden,
                       u"An AWS policy explicitly denies the agent the %1 permission on this "
                       u"secret, so adding an Allow will not help. Exempt the agent from the Deny "
                       u"in the secret's resource policy or the agent's IAM policy."_s.arg(right));
    return failure(ErrorCode::Forbidden,
                   u"AWS denied the agent access to this secret in region %1. Allow %2 on the "
                   u"secret in the agent's IAM policy."_s.arg(call.region, right));
}

/// Converts a permanent Secrets Manager error, meaning one that retrying wouldn't fix.
core::Failure permanentFault(const QString &fault, const QString &message, const AwsCall &call)
{
    if (fault == "ResourceNotFoundException"_L1)
        return failure(ErrorCode::NotFound,
                       u"The secret does not exist in region %1."_s.arg(call.region));
    if (fault == "ResourceExistsException"_L1)
        return failure(ErrorCode::Conflict, u"The secret or version already exists."_s);
    if (fault == "AccessDeniedException"_L1 && message.contains("KMS"_L1))
        return failure(ErrorCode::Forbidden,
                       u"AWS denied the agent access to the secret's KMS key. Allow kms:Decrypt "
                       u"and kms:GenerateDataKey on that key."_s);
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
                       u"The secret has reached an AWS limit, such as 100 versions in 24 hours. "
                       u"Request the change again later."_s);
    return failure(ErrorCode::InvalidValue,
                   u"AWS rejected the %1 call (%2). Check the secret name and the new value."_s.arg(
                       QString::fromLatin1(call.operation), fault));
}

/// Converts a Parameter Store error. Never includes AWS's message, because validation errors can
/// quote the value.
core::Failure parameterFault(const QString &fault, const QString &message, const AwsCall &call)
{
    static const QRegularExpression fromKms(u"perform: kms:|Service: (AWS)?KMS"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    static const QMap<QString, QString> explanations{
        {u"InvalidKeyId"_s,
         u"AWS can't use the parameter's KMS key. Check that the key exists, is enabled, and is "
         "available to the agent. New parameters use SB_AWS_PARAMS_KMS_KEY."_s},
        {u"ParameterMaxVersionLimitExceeded"_s,
         u"The parameter has 100 versions, and AWS can't drop the oldest because it has a label. "
         "Move that label, then request the change again."_s},
        {u"ParameterPatternMismatchException"_s,
         u"The new value doesn't match the parameter's allowed pattern."_s},
        {u"ParameterLimitExceeded"_s,
         u"The AWS account has reached its parameter limit in this region."_s},
        {u"HierarchyLevelLimitExceededException"_s,
         u"A parameter name can have at most 15 levels."_s}};
    if (fault == "ParameterNotFound"_L1 || fault == "ParameterVersionNotFound"_L1)
        return failure(ErrorCode::NotFound,
                       u"The parameter doesn't exist in region %1."_s.arg(call.region));
    if (fault == "ParameterAlreadyExists"_L1)
        return changedMeanwhile();
    if (fault == "TooManyUpdates"_L1)
        return failure(ErrorCode::Unavailable,
                       u"Another update of the parameter is in progress (TooManyUpdates)."_s);
    if (fault == "AccessDeniedException"_L1 && message.contains(fromKms))
        return failure(
            ErrorCode::Forbidden,
            u"The agent isn't allowed to use the parameter's KMS key. Allow kms:Decrypt, "
            "kms:Encrypt and kms:GenerateDataKey on that key."_s);
    if (fault == "AccessDeniedException"_L1)
        return deniedBy(message, call);
    return failure(ErrorCode::InvalidValue,
                   explanations.value(
                       fault, u"AWS rejected %1 (%2). Check the parameter's name and "
                              "the new value."_s.arg(QString::fromLatin1(call.operation), fault)));
}

} // namespace

core::Failure awsInvalidResponse()
{
    return failure(ErrorCode::Unavailable, u"AWS returned an invalid response."_s);
}

core::Failure awsDeletion()
{
    return failure(ErrorCode::WrongState,
                   u"The secret is marked for deletion in AWS. Undo the request that deleted it, "
                   u"or run “aws secretsmanager restore-secret”. Then request the change again."_s);
}

bool isAwsDeletion(const core::Error &error)
{
    return error.code == ErrorCode::WrongState;
}

core::Failure awsRefusal(const HttpsResponse &response, const AwsCall &call)
{
    const QString fault = aws::errorTextOf(response);
    if (response.status == awsTooManyCalls)
        return failure(ErrorCode::Unavailable, u"AWS rate limit exceeded (%1)."_s.arg(fault));
    if (response.status >= awsFirstServerFault)
        return failure(ErrorCode::Unavailable,
                       u"%1 returned a server error (%2)."_s.arg(awsNamesOf(call).label, fault));
    // AWS names an error type in every error response, so one without it came from something else.
    // A 413 doesn't count as a store fault, because a proxy may reject just one large call.
    if (fault.startsWith("status "_L1) && response.status != tooLarge)
        return storeTrouble(
            u"The endpoint did not return an AWS response (%1). Check "
            "%2_ENDPOINT and the network path to it."_s.arg(fault, awsNamesOf(call).settingPrefix));
    const QString message = awsMessageOf(response);
    const auto skew = skewOf(response, call.now);
    const bool isOfTime = fault == "RequestExpired"_L1 || fault == "InvalidSignatureException"_L1;
    if (isOfTime && skew && std::abs(*skew) > maxSkewSeconds)
        return clockTrouble(*skew);
    if (const auto trouble = credentialsTrouble(fault, message, call))
        return *trouble;
    return call.service == AwsService::ParameterStore ? parameterFault(fault, message, call)
                                                      : permanentFault(fault, message, call);
}

} // namespace sb::agent
