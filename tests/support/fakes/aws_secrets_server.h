// A fake AWS Secrets Manager for sb-agent: versions with staging labels, request tokens and errors
// as in the documentation of AWS's API. It checks only the access key of a call.
#pragma once

#include "tests/support/fakes/scripted_http_server.h"

#include <functional>
#include <map>
#include <optional>
#include <vector>

#include <QJsonObject>
#include <QString>
#include <QStringList>

namespace sb::test {

/// A fault of one call.
struct AwsFault
{
    enum class Kind {
        /// AWS refuses the call with `type` and `message`. Without `type`, the answer is a page of
        /// a
        /// proxy.
        Refused,
        /// The connection breaks before AWS has done anything.
        CutBefore,
        /// The connection breaks after AWS has done the call.
        CutAfter,
        /// The answer ends in its middle.
        Half,
    };
    Kind kind = Kind::Refused;
    QByteArray type = {};
    QByteArray message = {};
    int status = 400;
    /// Headers of the answer, such as a Date.
    client::HttpHeaders headers = {};
};

class AwsSecretsServer
{
public:
    AwsSecretsServer();

    [[nodiscard]] QUrl url() const { return m_server->url(); }

    /// Key of the only user, which may do everything.
    [[nodiscard]] static QString accessKey() { return QStringLiteral("AKIDEXAMPLE"); }

    /// Writes a new current version like another client.
    void put(const QString &name, const QByteArray &text);
    void putBytes(const QString &name, const QByteArray &bytes);
    /// Creates a secret without any version.
    void createEmpty(const QString &name);
    /// Moves a label to the current version.
    void labelCurrent(const QString &name, const QString &stage);
    void markDeleted(const QString &name);
    void setOwner(const QString &name, const QString &service);
    void setTags(const QString &name, const QJsonObject &tags);
    void setPrimaryRegion(const QString &name, const QString &region);
    void addReplica(const QString &name, const QString &region);
    /// Removes a secret for good, like the end of its recovery window.
    void destroy(const QString &name);

    /// Also true for a secret that is destroyed.
    [[nodiscard]] bool isDeleted(const QString &name) const;
    /// Returns the current value, text or bytes. Empty if there is none.
    [[nodiscard]] QByteArray content(const QString &name) const;
    [[nodiscard]] bool isBinary(const QString &name) const;
    /// Returns all values that were current, oldest first.
    [[nodiscard]] std::vector<QByteArray> history(const QString &name) const;
    [[nodiscard]] qsizetype versions(const QString &name) const;
    /// Returns how many versions have this label: 0 or 1.
    [[nodiscard]] int countLabel(const QString &name, const QString &label) const;
    [[nodiscard]] QString versionWith(const QString &name, const QString &label) const;

    /// Decides about a fault before each call. `operation` is a name such as `PutSecretValue`. The
    /// function may call methods of this object.
    void intercept(std::function<std::optional<AwsFault>(const QByteArray &operation)> fault);
    /// Returns how often this operation was called.
    [[nodiscard]] int count(const QByteArray &operation) const;

private:
    struct Version
    {
        QByteArray value = {};
        bool isBinary = false;
        QStringList labels = {};
        /// In seconds since 1970. Each version of a secret is a second younger than the one before.
        double created = 1'700'000'000.25;
    };

    struct Secret
    {
        std::map<QString, Version> versions = {};
        std::vector<QByteArray> history = {};
        QJsonObject tags = {};
        QString owner = {};
        QString primaryRegion = {};
        QString replicaRegion = {};
        bool isDeleted = false;
    };

    ScriptedResponse respond(const ScriptedRequest &request);
    ScriptedResponse perform(const QByteArray &operation, const QJsonObject &body);
    ScriptedResponse create(const QJsonObject &body);
    [[nodiscard]] ScriptedResponse get(const QString &name, const Secret &secret,
                                       const QString &id) const;
    [[nodiscard]] ScriptedResponse describe(const QString &name, const Secret &secret) const;
    [[nodiscard]] static ScriptedResponse listVersions(const Secret &secret,
                                                       const QJsonObject &body);
    [[nodiscard]] ScriptedResponse list(const QJsonObject &body) const;
    ScriptedResponse add(Secret &secret, const QJsonObject &body);
    ScriptedResponse moveLabel(Secret &secret, const QJsonObject &body);
    static void label(Secret &secret, const QString &version, const QString &label);
    static QString versionOf(const Secret &secret, const QString &label);
    void write(const QString &name, Version version);

    mutable std::recursive_mutex m_mutex;
    std::function<std::optional<AwsFault>(const QByteArray &)> m_fault;
    std::map<QString, Secret> m_secrets;
    std::map<QByteArray, int> m_calls;
    int m_written = 0;
    /// Destroyed first because it is the last member. No request can then use destroyed data.
    std::unique_ptr<ScriptedHttpServer> m_server;
};

} // namespace sb::test
