// A fake Google Secret Manager with the logins before it, as Google's REST reference describes
// them: numbered versions with states, a `latest` that can lag, checksums, pages, and no
// conditional write.
#pragma once

#include "tests/support/fakes/scripted_http_server.h"

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include <QDateTime>
#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <QUrlQuery>

namespace sb::test {

/// A fault of one call.
struct GoogleFault
{
    enum class Kind {
        /// Google refuses the call. Without `name`, the answer is a page of a proxy.
        Refused,
        /// Google does the call, and then answers as for Refused.
        RefusedAfter,
        /// The connection breaks before Google has done anything.
        CutBefore,
        /// The connection breaks after Google has done the call.
        CutAfter,
        /// The answer ends in its middle.
        Half,
        /// One bit of the value changes on its way, in either direction.
        Damaged,
    };
    Kind kind = Kind::Refused;
    int status = 400;
    /// `error.status`, such as `RESOURCE_EXHAUSTED`.
    QString name = {};
    /// Reason of the ErrorInfo, such as `SERVICE_DISABLED`.
    QString reason = {};
};

class GoogleSecretsServer
{
public:
    /// With a location, it has the regional secrets of that location and no others.
    explicit GoogleSecretsServer(QString location = {});
    ~GoogleSecretsServer();

    [[nodiscard]] QUrl url() const { return m_server->url(); }

    [[nodiscard]] static QString project() { return QStringLiteral("shop-prod"); }

    /// Settings of an agent that gets its token from this server as from a machine's metadata.
    [[nodiscard]] std::map<QString, QString> settings() const;
    /// Returns the key file of a service account. The first call takes a moment.
    [[nodiscard]] QJsonObject keyFile();
    /// Returns the file of an external account, whose token is at `/subject` of this server.
    [[nodiscard]] QJsonObject externalAccount() const;
    [[nodiscard]] QString impersonationUrl() const;
    /// Sets the only token that the exchange accepts. At first it is `subject-1`.
    void setSubjectToken(const QByteArray &token);
    /// Only the token of the impersonated account then has rights.
    void requireImpersonation();
    void setTokenSeconds(int seconds);
    /// Makes all tokens invalid that it has given out.
    void expireTokens();

    /// Adds a version like another client, and creates the secret if necessary.
    void put(const QString &name, const QByteArray &bytes);
    /// Creates a secret without a version, or changes its members, such as `labels`.
    void setMembers(const QString &name, const QJsonObject &members = {});
    /// `state` is ENABLED, DISABLED or DESTROYED.
    void setState(const QString &name, int version, const QString &state);
    void setCreated(const QString &name, int version, const QDateTime &time);
    void remove(const QString &name);
    /// `latest` then ignores so many of the newest versions.
    void setLag(int versions);

    /// Returns the newest value. Empty if there is none.
    [[nodiscard]] QByteArray content(const QString &name) const;
    /// Returns the values of all versions, oldest first.
    [[nodiscard]] std::vector<QByteArray> history(const QString &name) const;
    /// Returns the members with which the secret was created, or nullopt if it does not exist.
    [[nodiscard]] std::optional<QJsonObject> members(const QString &name) const;

    /// Decides about a fault before each call. `operation` is `token`, or the right that the call
    /// needs, such as `versions.add`. The function may call methods of this object.
    void intercept(std::function<std::optional<GoogleFault>(const QByteArray &operation)> fault);
    /// Returns how often this operation was called.
    [[nodiscard]] int count(const QByteArray &operation) const;

    [[nodiscard]] ScriptedHttpServer &server() { return *m_server; }

private:
    struct Version
    {
        QByteArray value = {};
        QString state = QStringLiteral("ENABLED");
        QDateTime created = QDateTime::currentDateTimeUtc();
    };

    struct Secret
    {
        QJsonObject members = {};
        std::vector<Version> versions = {};
        QDateTime created = QDateTime::currentDateTimeUtc();
    };

    struct Call
    {
        /// Empty if Google has no such call.
        QByteArray operation = {};
        QString secret = {};
        QString version = {};
        QUrlQuery query = {};
        QJsonObject body = {};
        bool isDamaged = false;
    };

    struct Key;

    ScriptedResponse respond(const ScriptedRequest &request);
    [[nodiscard]] Call callOf(const ScriptedRequest &request) const;
    ScriptedResponse logIn(const ScriptedRequest &request);
    ScriptedResponse grant(const QUrlQuery &form);
    ScriptedResponse exchange(const QUrlQuery &form);
    ScriptedResponse impersonate(const ScriptedRequest &request);
    QString newToken(bool hasRights);
    ScriptedResponse perform(const ScriptedRequest &request, const Call &call);
    ScriptedResponse create(const Call &call);
    ScriptedResponse add(const Call &call, Secret &secret) const;
    [[nodiscard]] ScriptedResponse get(const Call &call, const Secret &secret) const;
    [[nodiscard]] ScriptedResponse list(const QUrlQuery &query) const;
    /// Has the project's number, as all names in answers.
    [[nodiscard]] QString fullName(const QString &secret) const;
    [[nodiscard]] QJsonObject resourceOf(const QString &name, const Secret &secret) const;

    const QString m_location;
    mutable std::recursive_mutex m_mutex;
    std::function<std::optional<GoogleFault>(const QByteArray &)> m_fault;
    std::map<QString, Secret> m_secrets;
    std::map<QByteArray, int> m_calls;
    /// Whether each valid token has rights, by its header.
    std::map<QByteArray, bool> m_tokens;
    std::unique_ptr<Key> m_key;
    QByteArray m_subjectToken = "subject-1";
    bool m_needsImpersonation = false;
    int m_tokenSeconds = 3599;
    int m_issued = 0;
    int m_lag = 0;
    /// Destroyed first because it is the last member. No request can then use destroyed data.
    std::unique_ptr<ScriptedHttpServer> m_server;
};

} // namespace sb::test
