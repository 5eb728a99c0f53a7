// Connection settings from DATABASE_URL, and error messages that contain no password.
#include "server/platform/database/conninfo.h"

#include <QSqlDatabase>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestConninfo : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// Poolers reject settings that come with the connection, or drop some of them without a word.
    void sessionDefaultsAreSetAfterConnectUnlessInUrl()
    {
        const QString name = u"form"_s;
        const storage::DatabaseOptions plain{.url = u"postgresql://db.example/app"_s};
        const storage::DatabaseOptions chosen{
            .url = u"postgresql://db.example/app?options=-c%20timezone%3DCET"_s};
        {
            QSqlDatabase database = QSqlDatabase::addDatabase(u"QPSQL"_s, name);
            storage::applyConninfo(plain, database);
            QVERIFY2(!database.connectOptions().contains(u";options"_s),
                     qPrintable(database.connectOptions()));
            storage::applyConninfo(chosen, database);
            QVERIFY2(database.connectOptions().contains("options='-c timezone=CET'"_L1),
                     qPrintable(database.connectOptions()));
        }
        QSqlDatabase::removeDatabase(name);
        QVERIFY(storage::sessionStatements(plain).contains("timezone"));
        const QByteArray rest = storage::sessionStatements(chosen);
        QVERIFY(rest.contains("statement_timeout = '8000'") && !rest.contains("timezone"));
    }

    void urlTimeoutsOverrideDefaults_data()
    {
        QTest::addColumn<QString>("query");
        QTest::addColumn<QString>("option");
        QTest::newRow("connecting, default") << QString() << u"connect_timeout=2"_s;
        QTest::newRow("connecting") << u"?connect_timeout=30"_s << u"connect_timeout='30'"_s;
        for (const char *value : {"", "0", "-1", "10s"})
            QTest::addRow("connecting, unusable %s", value)
                << u"?connect_timeout="_s + QString::fromLatin1(value) << u"connect_timeout=2"_s;
        QTest::newRow("silence, default") << QString() << u"keepalives_idle=5"_s;
        QTest::newRow("silence") << u"?keepalives_idle=30"_s << u"keepalives_idle='30'"_s;
    }

    void urlTimeoutsOverrideDefaults()
    {
        QFETCH(const QString, query);
        QFETCH(const QString, option);
        const QString name = u"form"_s;
        QStringList options;
        {
            QSqlDatabase database = QSqlDatabase::addDatabase(u"QPSQL"_s, name);
            storage::applyConninfo({.url = u"postgresql://db.example/app"_s + query}, database);
            options = database.connectOptions().split(u';');
        }
        QSqlDatabase::removeDatabase(name);
        QCOMPARE(options.filter(option.section(u'=', 0, 0)), QStringList{option});
    }

    void detectsRemoteHostsWithoutTlsVerification_data()
    {
        QTest::addColumn<bool>("isUnverified");
        for (const char *url :
             {"postgresql://db.example/app", "host=db.example sslmode=require",
              "host=db.example sslmode=verify-ca", "postgresql://localhost,db.example/app",
              "host=localhost hostaddr=192.0.2.1", "hostaddr=::1,192.0.2.1"})
            QTest::newRow(url) << true;
        for (const char *url :
             {"postgresql://db.example/app?sslmode=verify-full", "postgresql:///app",
              "host=/run/postgresql,@socket", "postgresql://LocalHost,127.0.0.1,[::1]/app",
              "host=db.example hostaddr=127.0.0.1"})
            QTest::newRow(url) << false;
    }

    void detectsRemoteHostsWithoutTlsVerification()
    {
        QTEST(storage::hasUnverifiedRemoteHost(QString::fromUtf8(QTest::currentDataTag())),
              "isUnverified");
    }

    void errorsRevealNoPartOfAPassword_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<bool>("quotesLibpq");
        QTest::newRow("plain") << u"postgresql://app:pw@db.example/app?sslmode=require"_s << true;
        QTest::newRow("an @ in the query")
            << u"postgresql://db.example/app?user=app@corp"_s << true;
        QTest::newRow("a ? in the password") << u"postgresql://app:p?w@db.example/app"_s << true;
        QTest::newRow("an @ in the password") << u"postgresql://app:p@w@db.example/app"_s << false;
        QTest::newRow("a / in the password") << u"postgresql://app:1/w@db.example/app"_s << false;
        QTest::newRow("a ? and an @") << u"postgresql://app:p?w@x@db.example/app"_s << false;
    }

    void errorsRevealNoPartOfAPassword()
    {
        QFETCH(QString, url);
        QFETCH(bool, quotesLibpq);
        QCOMPARE(storage::validateConninfo(url), QString());
        const QString fault = storage::connectErrorOf(url, u"what libpq says"_s);
        QVERIFY2(fault.contains("what libpq says"_L1) == quotesLibpq, qPrintable(fault));
    }
};

QTEST_GUILESS_MAIN(TestConninfo)
#include "tst_conninfo.moc"
