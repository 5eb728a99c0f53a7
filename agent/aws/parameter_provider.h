// AWS Systems Manager Parameter Store. Each parameter is one secret. Writes can't be conditional,
// but versions are numbered, so the response shows whether another writer got there first.
#pragma once

#include "agent/aws/aws_settings.h"
#include "agent/providers/cloud_provider.h"
#include "shared/codec/json_reader.h"
#include "shared/outbound/aws/json_client.h"

#include <map>

namespace sb::agent {

class ParameterProvider final : public CloudProvider
{
public:
    /// Doesn't contact AWS. `random` must outlive this object.
    ParameterProvider(ParameterSettings settings, crypto::RandomSource &random);

    [[nodiscard]] core::Result<Settled>
    settle(const Target &target, const QString &version, const StoredSecret &now,
           const std::function<Holds(const StoredSecret &)> &holds,
           const std::stop_token &stop) override;
    /// Lists parameters without fetching their values. Retries each page while AWS throttles the
    /// agent.
    [[nodiscard]] core::Result<std::vector<ListedSecret>>
    list(const ListTarget &target, const std::stop_token &stop) override;
    /// Checks that AWS accepts the credentials. Needs no permission.
    [[nodiscard]] core::Result<void> probe(const std::stop_token &stop) override;

private:
    /// What an overwrite must preserve. The defaults are for a new parameter.
    struct Attributes
    {
        qint64 version = 0;
        /// The name as AWS spells it, which may lack the leading slash.
        QString name = {};
        /// String stands for SecureString.
        api::ValueType type = api::ValueType::String;
        QString kmsKey = {};
        bool isAdvanced = false;
        QString description = {};
        QString allowedPattern = {};
        /// The quoted labels of each version that has any. A write doesn't move them to the new
        /// version.
        std::map<qint64, QStringList> labels = {};
        /// Empty unless the parameter has an expiration policy.
        QString expiryNote = {};
    };

    [[nodiscard]] core::Result<StoredSecret> readNewest(const Target &target,
                                                        const std::stop_token &stop) override;
    [[nodiscard]] core::Result<StoredSecret> readVersion(const Target &target,
                                                         const EarlierVersion &version,
                                                         const std::stop_token &stop) override;
    [[nodiscard]] WriteStep<Settled> addVersion(const Target &target, const StoredSecret &before,
                                                const core::SecretBytes &bytes,
                                                const std::stop_token &stop) override;

    /// Sends the call, then wipes its body and the response. Errors come from awsRefusal().
    /// `mayHaveWritten` is false if AWS definitely refused the call.
    [[nodiscard]] WriteStep<codec::JsonDocument> call(aws::Call wanted);
    [[nodiscard]] core::Result<codec::JsonDocument>
    query(const QByteArray &operation, QByteArray body, const std::stop_token &stop);
    /// Reads one version: `version` is its number, or empty for the latest. Sets `exists` to false
    /// if there is no such version.
    [[nodiscard]] core::Result<StoredSecret> fetch(const Target &target, const QString &version,
                                                   const std::stop_token &stop);
    /// Returns when a version was created, without decrypting its value. Returns NotFound if there
    /// is no such version.
    [[nodiscard]] core::Result<core::Timestamp>
    creationTimeOf(const QString &name, const QString &version, const std::stop_token &stop);
    /// Returns the attributes that a write must preserve. Fails with Conflict if the parameter has
    /// changed since `before` was read.
    [[nodiscard]] core::Result<Attributes>
    attributesToKeep(const Target &target, const StoredSecret &before, const std::stop_token &stop);
    /// Returns the attributes of the latest version in the history, ignoring versions after
    /// `maxVersion`.
    [[nodiscard]] core::Result<Attributes> latestInHistory(const QString &name, qint64 maxVersion,
                                                           const std::stop_token &stop);
    /// Returns the notes about labels and expiry as of version `read`, or a note that they couldn't
    /// be checked.
    [[nodiscard]] QString lookUpHistoryNote(const QString &name, const QString &read,
                                            const std::stop_token &stop);
    [[nodiscard]] static QString historyNoteOf(const Attributes &kept);
    [[nodiscard]] static QByteArray putBody(const Attributes &kept, const core::SecretBytes &value);

    const QString m_region;
    const QString m_kmsKey;
    aws::JsonClient m_aws;
};

} // namespace sb::agent
