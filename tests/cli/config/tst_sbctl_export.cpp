// Exports that are safe to commit, and what a pipeline sees of the configuration.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlExport : public QObject
{
    Q_OBJECT

private:
    // Nothing is sent to these URLs, because the test creates no requests or secrets.
    const QByteArray m_first = "'slack:https://127.0.0.1:1/hidden-1'";
    const QByteArray m_second = "'slack:https://127.0.0.1:1/hidden-2'";
    const QByteArray m_third = "'slack:https://127.0.0.1:1/hidden-3'";
    const QByteArray m_short = "'slack:https://127.0.0.1/…'";
    std::unique_ptr<SbctlFixture> m_fixture;
    QTemporaryDir m_dir;

    SbctlRun admin(const QString &line, const QByteArray &input = {})
    {
        return m_fixture->runLine(u"admin"_s, line, input);
    }

    static QByteArray workflowWith(const QByteArrayList &channels, const QByteArray &more = {})
    {
        return "workflows: [{name: chat, " + more + "notification_channels: [" +
               channels.join(", ") + "]}]\n";
    }

    static QByteArray watchWith(const QByteArrayList &channels, const QByteArray &more = {})
    {
        return "projects: [{name: shop, environments: [{name: prod, watch: {outside_changes: "
               "true, " +
               more + "notification_channels: [" + channels.join(", ") + "]}}]}]\n";
    }

    /// Runs sbctl with the API token of a new service account that has these grants.
    SbctlRun asPipeline(const QString &name, const QStringList &grants, const QString &line,
                        const QByteArray &input = {})
    {
        const QString token = m_dir.filePath(name);
        if (!QFile::exists(token)) {
            QStringList setUp{u"user add %1@example.org --service"_s.arg(name)};
            for (const QString &grant : grants)
                setUp.append(u"grant add %1@example.org %2"_s.arg(name, grant));
            setUp.append(u"token create %1@example.org ci --token-file %2"_s.arg(name, token));
            for (const QString &each : setUp) {
                if (const SbctlRun run = admin(each); run.exitCode != 0)
                    return run;
            }
        }
        m_fixture->variables[u"SB_TOKEN_FILE"_s] = token;
        const SbctlRun run = m_fixture->runLine(name, line, input);
        m_fixture->variables.clear();
        return run;
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        for (const QString &role : {u"admin"_s, u"developer"_s})
            m_fixture->login(role);
        QCOMPARE(admin(u"export"_s).ending(), u"0 "_s);
        QCOMPARE(admin(u"role create reader --permission agent.list"_s).exitCode, 0);
    }

    void init()
    {
        const QByteArrayList both{m_first, m_second};
        const SbctlRun applied = admin(u"apply --yes -f -"_s, workflowWith(both) + watchWith(both));
        QVERIFY2(applied.exitCode == 0, applied.error.constData());
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void exportPrintsFullUrlsOnlyIfAsked()
    {
        const SbctlRun usual = admin(u"export"_s);
        QCOMPARE(usual.ending(), u"0 "_s);
        QCOMPARE(usual.out.count("hidden"), 0);
        QCOMPARE(admin(u"export --shorten-urls"_s).out, usual.out);
        const SbctlRun whole = admin(u"export --full-urls"_s);
        QCOMPARE(whole.ending(), u"0 "_s);
        QCOMPARE(whole.out.count("hidden"), 4);
        QCOMPARE(admin(u"export --full-urls --shorten-urls"_s).exitCode, 2);
        const SbctlRun refused = m_fixture->runLine(u"developer"_s, u"export --full-urls"_s);
        QVERIFY2(refused.exitCode == 4 && refused.out.isEmpty(), refused.error.constData());
    }

    void applyingEditedExportKeepsFullUrls()
    {
        QByteArray file = admin(u"export"_s).out;
        QByteArray expected = admin(u"export --full-urls"_s).out;
        for (QByteArray *text : {&file, &expected})
            text->replace("name: chat\n", "name: chat\n    min_approvers: 2\n");
        VERIFY_MATCH(admin(u"apply --yes --prune -f -"_s, file).ending(), u"^0 "_s);
        QCOMPARE(admin(u"diff -f -"_s, expected).ending(), u"0 "_s);
        QCOMPARE(admin(u"export --full-urls"_s).out.count("hidden"), 4);
    }

    void anotherServerNeedsExportWithFullUrls()
    {
        SbctlFixture other;
        other.login(u"admin"_s);
        const auto copy = [&](const QString &exporting) {
            return other.runLine(u"admin"_s, u"apply --yes -f -"_s, admin(exporting).out).ending();
        };
        VERIFY_MATCH(copy(u"export"_s), u"^2 .*sbctl export --full-urls"_s);
        QVERIFY(!other.runLine(u"admin"_s, u"export"_s).out.contains("chat"));
        VERIFY_MATCH(copy(u"export --full-urls"_s), u"^0 "_s);
    }

    void exportWithShortenedUrlsProducesEmptyDiff()
    {
        for (const QString &form : {u"table"_s, u"json"_s}) {
            const SbctlRun exported = admin(u"export -o "_s + form);
            QCOMPARE(exported.ending(), u"0 "_s);
            QCOMPARE(exported.out.count("hidden"), 0);
            for (const QString &person : {u"admin"_s, u"developer"_s})
                QCOMPARE(m_fixture->runLine(person, u"diff --prune -f -"_s, exported.out).ending(),
                         u"0 "_s);
        }
    }

    void applyingFileWithShortenedUrlsPreservesFullUrls()
    {
        const QByteArrayList channels{"'slack:https://127.0.0.1/...'", m_second, m_third};
        const QByteArray age = "max_age_seconds: 90d, ";
        const QByteArray approvers = "min_approvers: 2, ";
        const QByteArray file = workflowWith(channels, approvers) + watchWith(channels, age);
        const SbctlRun applied = admin(u"apply --yes -f -"_s, file);
        QVERIFY2(applied.exitCode == 0, applied.error.constData());
        QVERIFY(!(applied.out + applied.error).contains("hidden"));
        QCOMPARE(admin(u"diff -f -"_s, file).ending(), u"0 "_s);
        const QByteArrayList all{m_first, m_second, m_third};
        QCOMPARE(admin(u"diff -f -"_s, workflowWith(all, approvers) + watchWith(all, age)).ending(),
                 u"0 "_s);
    }

    void shortenedUrlCountMustMatchStoredChannels_data()
    {
        QTest::addColumn<QByteArrayList>("channels");
        QTest::addColumn<QString>("error");
        QTest::newRow("too few") << QByteArrayList{m_short}
                                 << u"listed once, but matches 2 channels"_s;
        QTest::newRow("too many") << QByteArrayList{m_short, m_short, m_first}
                                  << u"listed 2 times, but matches 1 channel "_s;
        QTest::newRow("another kind")
            << QByteArrayList{"'teams:https://127.0.0.1/…'"} << u"matches no channel"_s;
        QTest::newRow("another host")
            << QByteArrayList{"'slack:https://127.0.0.2/…'"} << u"matches no channel"_s;
    }

    void shortenedUrlCountMustMatchStoredChannels()
    {
        QFETCH(QByteArrayList, channels);
        QFETCH(QString, error);
        const QByteArray before = admin(u"export --full-urls"_s).out;
        for (const QByteArray &file : {workflowWith(channels), watchWith(channels)}) {
            for (const QString &line : {u"diff -f -"_s, u"apply --yes -f -"_s}) {
                const SbctlRun run = admin(line, file);
                VERIFY_MATCH(run.ending(), u"^2 .*%1.*To add"_s.arg(error));
                QVERIFY(!(run.out + run.error).contains("hidden"));
            }
            // Someone who sees only shortened URLs gets an ordinary difference.
            QCOMPARE(m_fixture->runLine(u"developer"_s, u"diff -f -"_s, file).exitCode, 1);
        }
        QCOMPARE(admin(u"export --full-urls"_s).out, before);
    }

    void newWorkflowOrEnvironmentRequiresFullWebhookUrls()
    {
        for (QByteArray file : {workflowWith({m_short}), watchWith({m_short})}) {
            file.replace("name: ", "name: new-");
            VERIFY_MATCH(admin(u"diff -f -"_s, file).ending(),
                         u"^2 [^\n]*matches no channel[^\n]*\n$"_s);
            VERIFY_MATCH(m_fixture->runLine(u"developer"_s, u"diff -f -"_s, file).ending(),
                         u"^1 "_s);
        }
    }

    void diffHidesWebhookUrlsOfPrunedObjects()
    {
        for (const QString &form : {u"table"_s, u"json"_s}) {
            const SbctlRun run =
                admin(u"diff --prune -f - -o "_s + form, "{projects: [], workflows: []}");
            QVERIFY2(run.exitCode == 1 && !(run.out + run.error).contains("hidden"),
                     (run.out + run.error).constData());
        }
    }

    void exportAndDiffFailIfUserSeesOnlyPartOfConfig_data()
    {
        QTest::addColumn<QStringList>("grants");
        QTest::addColumn<QString>("error");
        const QString scoped = u"only see the projects and environments within"_s;
        QTest::newRow("none") << QStringList() << u"can't see any policies"_s;
        QTest::newRow("project") << QStringList{u"developer --scope project=shop"_s} << scoped;
        QTest::newRow("environment")
            << QStringList{u"developer --scope environment=dev"_s} << scoped;
        QTest::newRow("folder") << QStringList{u"developer --scope secret_ref_prefix=a/"_s}
                                << QString();
        QTest::newRow("both") << QStringList{u"developer --scope project=shop"_s, u"reader"_s}
                              << QString();
    }

    void exportAndDiffFailIfUserSeesOnlyPartOfConfig()
    {
        QFETCH(QStringList, grants);
        QFETCH(QString, error);
        const QString name = QString::fromLatin1(QTest::currentDataTag());
        const QByteArray file = admin(u"export"_s).out;
        const SbctlRun exported = asPipeline(name, grants, u"export"_s);
        const SbctlRun compared = asPipeline(name, grants, u"diff -f -"_s, file);
        if (error.isEmpty()) {
            QCOMPARE(exported.ending(), u"0 "_s);
            QCOMPARE(compared.ending(), u"0 "_s);
            return;
        }
        for (const SbctlRun &run :
             {exported, compared, asPipeline(name, grants, u"apply --yes -o json -f -"_s, file),
              asPipeline(name, grants, u"diff --prune --fail-if-weaker -f -"_s, "policies: []")}) {
            VERIFY_MATCH(run.ending(), u"^4 .*"_s + error);
            QCOMPARE(run.out, QByteArray());
        }
        QCOMPARE(asPipeline(name, grants, u"diff -f -"_s, "roles: []").ending(), u"0 "_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlExport)
#include "tst_sbctl_export.moc"
