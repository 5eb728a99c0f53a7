// The parts of AwsProvider that delete and restore a secret.
#include "agent/aws/aws_provider.h"
#include "shared/codec/json_writer.h"
#include "shared/core/wording.h"

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;

WriteStep<void> AwsProvider::remove(const Target &target, const StoredSecret &before,
                                    const std::stop_token &stop)
{
    // The longest recovery window that AWS offers.
    constexpr int recoveryDays = 30;
    const auto refusal = [](const QString &why) {
        return notWritten(failure(ErrorCode::InvalidValue, why));
    };
    const auto facts = describe(target.secretRef, stop);
    if (!facts)
        return notWritten(failure(facts));
    if (!facts->owner.isEmpty())
        return refusal(
            u"This secret is managed by the AWS service %1. Delete it through that service."_s.arg(
                core::quoted(facts->owner)));
    if (!facts->primaryRegion.isEmpty() && facts->primaryRegion != m_region)
        return refusal(
            u"This is a replica of a secret in region %1, and AWS cannot restore deleted replicas. "
            u"Remove the replica directly in AWS."_s.arg(facts->primaryRegion));
    if (facts->hasReplicas)
        return refusal(u"This secret has replicas in other regions. Remove them in AWS, then "
                       u"request the deletion again."_s);
    if (facts->isDeleted || facts->current != before.shownVersion)
        return notWritten(changedMeanwhile());
    codec::JsonWriter json;
    json.beginObject().field(u"SecretId", target.secretRef);
    json.field(u"RecoveryWindowInDays", recoveryDays).endObject();
    return change(target, "DeleteSecret", json.take(), stop);
}

WriteStep<void> AwsProvider::restore(const Target &target, const StoredSecret &,
                                     const std::stop_token &stop)
{
    codec::JsonWriter json;
    json.beginObject().field(u"SecretId", target.secretRef).endObject();
    return change(target, "RestoreSecret", json.take(), stop);
}

WriteStep<void> AwsProvider::change(const Target &target, const QByteArray &operation,
                                    QByteArray body, const std::stop_token &stop)
{
    if (!maySend(target))
        return notWritten(claimEnded());
    if (const auto response = call(operation, std::move(body), stop); !response)
        return lostOrRefused(failure(response));
    return {};
}

} // namespace sb::agent
