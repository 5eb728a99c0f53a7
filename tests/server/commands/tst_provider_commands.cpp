// Commands for the administrator who connects an identity provider, or moves it to another address.
#include "tests/support/fakes/scripted_provider.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/services/postgres_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestProviderCommands : public QObject
{
    Q_OBJECT

private:
    ScriptedProvider m_provider;
    QString m_database = PostgresFixture::instance().freshDatabase();

    [[nodiscard]] Settings settings(const Settings &changed = {}) const
    {
        Settings all = changed;
        all.merge(Settings{
            {u"SB_ENV"_s, u"dev"_s},
            {u"API_ADDR"_s, u"127.0.0.1:0"_s},
            {u"DATABASE_URL"_s, m_database},
            {u"SB_JWT_SECRET"_s, u"0123456789abcdef0123456789abcdef"_s},
            {u"SB_WRAP_MASTER_KEY"_s, u"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="_s},
            {u"SB_PUBLIC_URL"_s, u"https://broker.example.org"_s},
            {u"SB_OIDC_ISSUER"_s, m_provider.issuer()},
            {u"SB_OIDC_CLIENT_ID"_s, ScriptedProvider::clientId},
            {u"SB_OIDC_CLIENT_SECRET"_s, QString::fromLatin1(ScriptedProvider::clientSecret)}});
        return all;
    }

    void runSqlOn(const QByteArray &text) const
    {
        runSql(PostgresFixture::ownerUrl(m_database), text);
    }

private Q_SLOTS:

    void doctorChecksOidcClientSettings_data()
    {
        QTest::addColumn<Settings>("changed");
        QTest::addColumn<QString>("error");
        QTest::addColumn<QByteArray>("line");
        QTest::newRow("right") << Settings() << QString()
                               << "ok    login        : the identity provider is responding."_ba;
        QTest::newRow("client ID")
            << Settings{{u"SB_OIDC_CLIENT_ID"_s, u"shop"_s}} << QString()
            << "rejected the client “shop” or its redirect URL https://broker"_ba;
        QTest::newRow("secret") << Settings{{u"SB_OIDC_CLIENT_SECRET"_s, u"old"_s}} << QString()
                                << "“invalid_client”"_ba;
        QTest::newRow("scope") << Settings() << u"invalid_scope"_s << "“invalid_scope”"_ba;
        QTest::newRow("nobody logged in")
            << Settings() << u"login_required"_s << "can only be verified by logging in"_ba;
    }

    void doctorChecksOidcClientSettings()
    {
        QFETCH(Settings, changed);
        QFETCH(QString, error);
        QFETCH(QByteArray, line);
        m_provider.behave({.error = error});
        const Ended doctor = runServer({u"doctor"_s}, settings(changed));
        QVERIFY2(doctor.out.contains(line), (doctor.out + doctor.error).constData());
    }

    void moveIdentitiesRelinksAccountsToNewIssuer()
    {
        const QString old = u"http://id.example.org/realms/main"_s;
        runSqlOn(
            "INSERT INTO users (email, display_name) VALUES ('ada@x.org', 'Ada'), ('bob@x.org', "
            "'Bob'), ('bob2@x.org', 'Bob');"
            "INSERT INTO user_identities (user_id, issuer, subject) SELECT id, '" +
            old.toLatin1() +
            "', split_part(email, '@', 1) FROM users WHERE email IN ('ada@x.org', 'bob@x.org')");
        const auto move = [&](const QString &from) {
            return runServer({u"move-identities"_s, u"--from"_s, from}, settings());
        };
        const Ended wrong = move(u"https://id.example.org"_s);
        QCOMPARE(wrong.exitCode, 1);
        QVERIFY2(wrong.error.contains("Existing accounts are linked to " + old.toLatin1()),
                 wrong.error.constData());
        QCOMPARE(move(m_provider.issuer()).exitCode, 2);

        // Bob has logged in at the new address before, and got another account.
        runSqlOn("INSERT INTO user_identities (user_id, issuer, subject) SELECT id, '" +
                 m_provider.issuer().toLatin1() + "', 'bob' FROM users WHERE email = 'bob2@x.org'");
        const Ended moved = move(old);
        QCOMPARE(moved.exitCode, 1);
        QVERIFY2(moved.out.contains("1 account is now linked"), moved.out.constData());
        QVERIFY2(moved.error.contains("bob@x.org") && !moved.error.contains("ada@x.org"),
                 moved.error.constData());
        runSqlOn("DELETE FROM user_identities WHERE issuer <> '" + old.toLatin1() + "'");
        const Ended rest = move(old);
        QVERIFY2(rest.exitCode == 0 && rest.out.contains("1 account is now linked"),
                 (rest.out + rest.error).constData());
        QCOMPARE(
            sqlValue(PostgresFixture::ownerUrl(m_database),
                     "SELECT count(*) FROM audit_events WHERE action = 'user.link' AND metadata "
                     "->> 'issuer_before' = '" +
                         old.toLatin1() + "'"),
            u"2"_s);
    }
};

QTEST_GUILESS_MAIN(TestProviderCommands)
#include "tst_provider_commands.moc"
