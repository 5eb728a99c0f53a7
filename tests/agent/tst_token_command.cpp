// Logins at Azure and Google by a program that prints a token.
#include "agent/azure/azure_login.h"
#include "agent/config/store_config.h"
#include "agent/google/google_login.h"
#include "agent/providers/provider.h"
#include "shared/process/setting_source.h"

#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using namespace sb::agent;

class TestTokenCommand : public QObject
{
    Q_OBJECT

private:
    QString m_problems;

    StoreSettings storesWith(const QString &command, QProcessEnvironment environment = {})
    {
        environment.insert(u"SB_AZURE_VAULT_URL"_s, u"https://vault.example"_s);
        environment.insert(u"SB_AZURE_TOKEN_COMMAND"_s, command);
        environment.insert(u"SB_GCP_PROJECT"_s, u"shop"_s);
        environment.insert(u"SB_GCP_TOKEN_COMMAND"_s, command);
        process::SettingSource source(environment);
        StoreSettings stores;
        readStores(source, false, stores);
        m_problems = source.problems().join(u'\n');
        return stores;
    }

private Q_SLOTS:

    void trimmedCommandOutputIsUsedAsToken()
    {
        const StoreSettings stores = storesWith(uR"(printf " %s\r\n" $HOME)"_s);
        QCOMPARE(m_problems, QString());
        for (const auto &token :
             {logInAtAzure(stores.azure, {}), logInAtGoogle(stores.google, {})}) {
            QCOMPARE(token.value().text.view(), "$HOME");
            QCOMPARE(token.value().life, 600s);
        }
    }

    void gcloudFileLoggingIsDisabled()
    {
        const auto token =
            logInAtGoogle(storesWith(u"printenv CLOUDSDK_CORE_DISABLE_FILE_LOGGING"_s).google, {});
        QVERIFY(token.has_value());
        QCOMPARE(token->text.view(), "true");
    }

    void failedCommandOrInvalidOutputPausesStore_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("expectedError");
        QTest::newRow("missing") << u"/nonexistent/az"_s << u"/nonexistent/az in SB_"_s;
        QTest::newRow("failed") << uR"(sh -c "echo canary; exit 3")"_s << u"status 3"_s;
        QTest::newRow("empty") << u"echo"_s << u"nothing else"_s;
        QTest::newRow("two lines") << uR"(printf Welcome\ncanary)"_s << u"nothing else"_s;
        QTest::newRow("JSON") << uR"(printf \042canary\042)"_s << u"nothing else"_s;
    }

    void failedCommandOrInvalidOutputPausesStore()
    {
        QFETCH(QString, command);
        QFETCH(QString, expectedError);
        const StoreSettings stores = storesWith(command);
        for (const auto &token :
             {logInAtAzure(stores.azure, {}), logInAtGoogle(stores.google, {})}) {
            QVERIFY(!token && isStoreTrouble(token.error()));
            const QString &message = token.error().message;
            QVERIFY2(message.contains(expectedError) && !message.contains("canary"_L1),
                     qPrintable(message));
        }
    }

    void tokenCommandCannotBeCombinedWithOtherLoginMethods()
    {
        for (const QString &other : {u"SB_AZURE_CLIENT_SECRET"_s, u"AZURE_FEDERATED_TOKEN_FILE"_s,
                                     u"SB_AZURE_MANAGED_IDENTITY"_s,
                                     u"GOOGLE_APPLICATION_CREDENTIALS"_s, u"SB_GCP_METADATA"_s}) {
            QProcessEnvironment environment;
            environment.insert(other, u"true"_s);
            storesWith(u"echo token"_s, environment);
            QVERIFY2(m_problems.contains("another login method"_L1) && m_problems.contains(other),
                     qPrintable(other));
        }
    }

    void storeWithTokenCommandIgnoresSharedCredentials()
    {
        QTemporaryFile file;
        QVERIFY(file.open());
        file.write("stores:\n- {cluster_name: a, SB_GCP_PROJECT: shop, SB_GCP_TOKEN_COMMAND: x}\n"
                   "- {cluster_name: b, SB_AZURE_VAULT_URL: 'https://vault.example', "
                   "SB_AZURE_TOKEN_COMMAND: x}\n");
        QVERIFY(file.flush());
        QProcessEnvironment environment;
        environment.insert(u"SB_STORES_FILE"_s, file.fileName());
        environment.insert(u"GOOGLE_APPLICATION_CREDENTIALS"_s, u"/nonexistent"_s);
        environment.insert(u"AZURE_FEDERATED_TOKEN_FILE"_s, u"/nonexistent"_s);
        process::SettingSource source(environment);
        QCOMPARE(storesFromFile(source, environment, false).size(), 2U);
        QCOMPARE(source.problems(), QStringList());
    }
};

QTEST_GUILESS_MAIN(TestTokenCommand)
#include "tst_token_command.moc"
