// The watch of an environment, by command and in configuration files.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/fakes/tls_identity.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlWatch : public QObject
{
    Q_OBJECT

private:
    ScriptedHttpServer m_webhook{[](const ScriptedRequest &) { return ScriptedResponse(); },
                                 makeTlsIdentity(u"127.0.0.1"_s).configuration};
    std::unique_ptr<SbctlFixture> m_fixture;

    SbctlRun admin(const QString &line, const QByteArray &input = {})
    {
        return m_fixture->runLine(u"admin"_s, line, input);
    }

    QString shown(const QString &line) { return m_fixture->shownBy(u"admin"_s, line); }

    QJsonValue watch() { return admin(u"environment list -o json"_s).json()[0][u"watch"]; }

    static QByteArray fileWith(const QByteArray &members)
    {
        return "projects: [{name: shop, environments: [{name: prod, " + members + "}]}]";
    }

    QByteArray watched() const
    {
        return fileWith("type: prod, watch: {max_age_seconds: 90d, notification_channels: "
                        "['webhook:" +
                        m_webhook.url().toEncoded() + "/hidden-token', email:Shop@example.org]}");
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        for (const QString &role : {u"admin"_s, u"developer"_s})
            m_fixture->login(role);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void applyCreatesMonitoredEnvironment()
    {
        const SbctlRun applied = admin(u"apply --yes -f -"_s, watched());
        QVERIFY2(applied.exitCode == 0 && !applied.error.contains("The server checked"),
                 applied.error.constData());
        QVERIFY2(applied.out.contains("webhook:https") && !applied.out.contains("hidden-token"),
                 applied.out.constData());
        QCOMPARE(watch()[u"max_age_seconds"], 90 * 86'400);
        QCOMPARE(watch()[u"notification_channels"].toArray().size(), 2);
        QCOMPARE(admin(u"diff -f -"_s, watched()).ending(), u"0 "_s);
        const QByteArray exported = admin(u"export --full-urls"_s).out;
        QVERIFY2(exported.contains("hidden-token"), exported.constData());
        QCOMPARE(admin(u"diff -f -"_s, exported).ending(), u"0 "_s);
    }

    void diffIsEmptyForUserWhoSeesShortenedUrls()
    {
        QCOMPARE(m_fixture->runLine(u"developer"_s, u"diff -f -"_s, watched()).ending(), u"0 "_s);
    }

    void fileWithoutWatchKeyLeavesMonitoringUnchanged()
    {
        const QJsonValue before = watch();
        QCOMPARE(admin(u"diff --prune -f -"_s, fileWith("type: prod")).ending(), u"0 "_s);
        const QByteArray moved =
            fileWith("type: staging, targets: [{provider_type: file, secret_ref_prefix: a/}]");
        QCOMPARE(admin(u"apply --yes --prune -f -"_s, moved).exitCode, 0);
        QCOMPARE(watch(), before);
    }

    void applyUpdatesAndDisablesMonitoring()
    {
        VERIFY_MATCH(admin(u"diff -f -"_s, fileWith("watch: {max_age_seconds: 1h}")).ending(),
                     u"^2 .*shop/prod.*1 day"_s);
        VERIFY_MATCH(admin(u"diff -f -"_s, fileWith("watch: {max_age: 1d}")).ending(),
                     u"^2 .*Unknown key “max_age”"_s);
        const SbctlRun changed = admin(u"apply --yes -o json -f -"_s,
                                       fileWith("type: prod, watch: {outside_changes: true}"));
        QVERIFY2(changed.exitCode == 0 && !changed.out.contains("hidden-token"),
                 (changed.out + changed.error).constData());
        QCOMPARE(changed.json()[u"changes"].toArray().size(), 3);
        QCOMPARE(watch()[u"outside_changes"], true);
        QCOMPARE(watch()[u"max_age_seconds"], 0);
        QCOMPARE(admin(u"apply --yes -f -"_s, fileWith("type: prod, watch: {}")).exitCode, 0);
        QVERIFY(watch().isUndefined());
        QVERIFY(!admin(u"export"_s).out.contains("watch"));
    }

    void setWatchChangesOnlySpecifiedOptions()
    {
        const QString set = u"environment set-watch shop/prod "_s;
        VERIFY_MATCH(shown(set + u"--max-age 90d --outside-changes"_s),
                     u"due for rotation 90 days after.*Outside changes are reported. No one will "
                     u"be notified"_s);
        VERIFY_MATCH(shown(set + u"--notify email:shop@example.org"_s),
                     u"90 days.*are reported.*1 channel"_s);
        VERIFY_MATCH(shown(u"environment list"_s), u"prod +90 days +yes"_s);
        QCOMPARE(admin(set + u"--no-outside-changes"_s).out, "updated\n"_ba);
        QCOMPARE(watch()[u"outside_changes"], false);
        for (const QString &wrong : {u""_s, u"--off --max-age 1d"_s, u"--max-age soon"_s,
                                     u"--outside-changes --no-outside-changes"_s})
            QCOMPARE(admin(set + wrong).exitCode, 2);
        QCOMPARE(m_fixture->runLine(u"developer"_s, set + u"--off"_s).exitCode, 4);
        QCOMPARE(watch()[u"max_age_seconds"], 90 * 86'400);
        VERIFY_MATCH(shown(set + u"--off"_s), u"“shop/prod” is not monitored"_s);
        QVERIFY(watch().isUndefined());
    }
};

QTEST_GUILESS_MAIN(TestSbctlWatch)
#include "tst_sbctl_watch.moc"
