// A server with short forms of the calls about secrets in a Vault.
#pragma once

#include "tests/support/broker/played_agent.h"

namespace sb::test {

/// A call that is refused ends the test, unless the function returns the reply.
class SecretFixture : public BrokerFixture
{
public:
    using BrokerFixture::BrokerFixture;

    /// Returns the body of a patch. `more` adds members.
    [[nodiscard]] static QJsonObject patchOf(const QString &ref, const QStringList &keys,
                                             QJsonObject more = {});
    [[nodiscard]] static QJsonObject readOf(const QString &ref, const QStringList &keys,
                                            QJsonObject more = {});
    /// Returns the member that names a mount.
    [[nodiscard]] static QJsonObject inMount(const QString &mount);
    /// Returns the member that removes a key.
    [[nodiscard]] static QJsonObject removing(const QString &key);

    Reply trySubmit(const QJsonObject &body, const QString &who = QStringLiteral("developer"));
    /// Returns the request.
    QJsonObject submit(const QJsonObject &body, const QString &who = QStringLiteral("developer"));
    /// Returns the ID of the request.
    QString submitApproved(const QJsonObject &body);
    /// Lets a patch be approved and written. Returns the ID of the request.
    QString change(PlayedAgent &agent, const QJsonObject &body, const QJsonObject &before,
                   const QJsonObject &after);
    /// Asks for the keys of a secret, and lets the agent report `state`.
    void inspect(PlayedAgent &agent, const QString &secretId, const QJsonObject &state);

    /// `path` follows /api/v1.
    Reply send(const QByteArray &method, const QString &path, const QJsonObject &body,
               const QString &who = QStringLiteral("admin"));
    QJsonObject create(const QString &path, const QJsonObject &body);
    [[nodiscard]] QJsonValue read(const QString &path,
                                  const QString &who = QStringLiteral("admin"));
    [[nodiscard]] QJsonObject request(const QString &id,
                                      const QString &who = QStringLiteral("approver"));
    [[nodiscard]] QJsonObject details(const QString &secretId);
    /// Returns the names that GET /secrets lists with this query.
    [[nodiscard]] QStringList listed(const QString &query = {},
                                     const QString &who = QStringLiteral("admin"));
    /// Returns the ID of the only listed secret with this name.
    [[nodiscard]] QString secretId(const QString &ref);
    /// Makes the production environment of the project "shop" the owner of shop/, and watches it.
    /// Returns the ID of the project.
    QString watchShop(const QJsonObject &rule);
};

/// Returns one member of each object.
[[nodiscard]] QStringList eachOf(const QJsonValue &objects, const QString &member);
[[nodiscard]] QStringList textsOf(const QJsonValue &array);

} // namespace sb::test
