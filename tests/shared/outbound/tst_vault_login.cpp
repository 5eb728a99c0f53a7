// When a refused login at Vault is tried again. The agent and the key service share this.
#include "shared/core/private_file.h"
#include "shared/outbound/vault/session.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;

namespace {

/// A login by AppRole, with a clock and a Vault that the test controls.
struct RoleLogin
{
    explicit RoleLogin(const QString &nameSpace = {})
        : session({.settings = u"SB_VAULT_"_s,
                   .appRoleId = u"role"_s,
                   .appRoleSecretIdFile = folder.filePath(u"id"_s)},
                  nameSpace, {}, 15s, [this] {
                      return std::chrono::steady_clock::time_point(std::chrono::seconds(second));
                  })
    {
        setSecretId("first");
    }

    void setSecretId(const QByteArray &id) const
    {
        QFile::remove(folder.filePath(u"id"_s));
        QVERIFY(core::writePrivateFile(folder.filePath(u"id"_s), id));
    }

    /// Asks for a token. Empty if there is one.
    QString fault()
    {
        const auto token = session.token(
            [this](const auto &, const auto &, const auto &) {
                tries.append(second);
                return vault::Response{.status = status,
                                       .body = core::SecretBytes::copyOf(
                                           R"({"auth":{"client_token":"t","lease_duration":10}})")};
            },
            {});
        return token ? QString() : token.error().message;
    }

    void askEachSecondUntil(int end)
    {
        for (; second < end; ++second)
            fault();
    }

    QTemporaryDir folder;
    int status = 400;
    int second = 0;
    /// The seconds at which Vault got a login.
    QList<int> tries;
    vault::Session session;
};

} // namespace

class TestVaultLogin : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void secretIdInUtf16WithoutAMarkIsNotSent()
    {
        RoleLogin login;
        login.setSecretId(QByteArray("i\0d\0", 4));
        const QString fault = login.fault();
        QVERIFY2(fault.contains(u"Save it as UTF-8."_s), qPrintable(fault));
        QVERIFY(login.tries.isEmpty());
    }

    void rejectedSecretIdBacksOffToAvoidLockout()
    {
        RoleLogin login;
        QVERIFY(login.fault().contains(u"Retrying at 2"));
        login.askEachSecondUntil(3600);
        QCOMPARE(login.tries, (QList<int>{0, 30, 150, 1110, 2070, 3030}));
    }

    void aChangedSecretIdIsTriedAtOnce()
    {
        RoleLogin login;
        login.askEachSecondUntil(200);
        login.setSecretId("second");
        login.status = 200;
        QCOMPARE(login.fault(), QString());
    }

    void outageIsRetriedQuicklyWithoutResettingBackoff()
    {
        RoleLogin login;
        login.askEachSecondUntil(30);
        login.status = 503;
        login.askEachSecondUntil(32);
        login.status = 400;
        login.askEachSecondUntil(200);
        QCOMPARE(login.tries, (QList<int>{0, 30, 31, 32, 152}));
    }

    void successfulLoginResetsBackoff()
    {
        RoleLogin login;
        login.askEachSecondUntil(30);
        login.status = 200;
        login.askEachSecondUntil(31);
        login.status = 400;
        login.askEachSecondUntil(100);
        QCOMPARE(login.tries, (QList<int>{0, 30, 39, 69}));
    }

    void lockedRoleErrorPointsToLockedUsersList()
    {
        RoleLogin login;
        login.status = 403;
        QVERIFY(login.fault().contains(u"vault read sys/locked-users"));
    }

    void errorSuggestsNamespaceOnlyIfUnset()
    {
        QVERIFY(RoleLogin().fault().contains(u"SB_VAULT_NAMESPACE"));
        QVERIFY(!RoleLogin(u"admin"_s).fault().contains(u"NAMESPACE"));
    }
};

QTEST_APPLESS_MAIN(TestVaultLogin)
#include "tst_vault_login.moc"
