// sb-agent as a process: discovery in a directory and in a KV version 2 store.
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/kv2_server.h"

#include <atomic>
#include <fstream>

#include <QDir>
#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb::test;

namespace {

/// Returns the reported items by secret_ref.
std::map<QString, QJsonObject> itemsOf(const QJsonObject &report)
{
    std::map<QString, QJsonObject> items;
    for (const QJsonValue &item : report.value(u"items"_s).toArray())
        items.emplace(item[u"secret_ref"].toString(), item.toObject());
    return items;
}

QStringList refsOf(const QJsonObject &report)
{
    QStringList refs;
    for (const auto &[ref, item] : itemsOf(report))
        refs.append(ref);
    return refs;
}

QStringList leftOutOf(const QJsonObject &report)
{
    QStringList places = report.value(u"not_listed"_s).toVariant().toStringList();
    places.sort();
    return places;
}

} // namespace

class TestAgentDiscovery : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<Kv2Server> m_vault;
    std::unique_ptr<AgentFixture> m_fixture;

    void writeFile(const QString &ref, const QByteArray &content = R"({"K":"canary-of-content"})")
    {
        QDir(m_fixture->root.path()).mkpath(QFileInfo(ref).path());
        m_fixture->writeSecret(ref, content);
    }

    QUuid addDiscovery(const QJsonObject &payload)
    {
        return m_fixture->plane.addJob(u"discover"_s, payload);
    }

    /// Returns the single report of the job, or an empty object when the job failed.
    QJsonObject discovered(const QJsonObject &payload)
    {
        const std::size_t before = m_fixture->plane.reports().size();
        const QUuid job = addDiscovery(payload);
        if (!m_fixture->agent)
            m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        const auto reports = m_fixture->plane.reports();
        if (end.status != u"succeeded"_s || reports.size() != before + 1)
            qWarning("%s: %s", qPrintable(end.status), qPrintable(end.error));
        return end.status == u"succeeded"_s && reports.size() == before + 1 ? reports.back()
                                                                            : QJsonObject();
    }

private Q_SLOTS:

    void init()
    {
        m_vault = std::make_unique<Kv2Server>();
        m_fixture = std::make_unique<AgentFixture>();
        m_fixture->variables[u"SB_CLUSTER_NAME"_s] = u"prod-eu"_s;
        m_fixture->variables[u"SB_VAULT_ADDR"_s] = m_vault->url().toString();
        m_fixture->variables[u"SB_VAULT_TOKEN"_s] = QString::fromLatin1(m_vault->token());
    }

    void cleanup()
    {
        m_fixture.reset();
        m_vault.reset();
    }

    void discoveryListsOnlySecretFilesAndOmitsTheirContent()
    {
        writeFile(u"web"_s);
        writeFile(u"pay/db"_s);
        writeFile(u"pay/deep/er/queue"_s);
        writeFile(u"payroll/x"_s);
        // None of these files is a secret.
        QVERIFY(QFile(m_fixture->root.filePath(u".lock"_s)).open(QIODevice::WriteOnly));
        QVERIFY(QFile(m_fixture->root.filePath(u"pay/.db.json.new"_s)).open(QIODevice::WriteOnly));
        QVERIFY(QFile(m_fixture->root.filePath(u"pay/notes.txt"_s)).open(QIODevice::WriteOnly));
        QTemporaryDir outside;
        QVERIFY(QFile(outside.filePath(u"leak.json"_s)).open(QIODevice::WriteOnly));
        QVERIFY(QFile::link(outside.path(), m_fixture->root.filePath(u"linked"_s)));
        QVERIFY(QFile::link(outside.filePath(u"leak.json"_s),
                            m_fixture->root.filePath(u"link.json"_s)));

        const QJsonObject all = discovered({{u"target_provider_type"_s, u"file"_s}});
        QCOMPARE(all.value(u"cluster_name"_s).toString(), u"prod-eu"_s);
        QCOMPARE(all.value(u"provider_type"_s).toString(), u"file"_s);
        QCOMPARE(refsOf(all),
                 (QStringList{u"pay/db"_s, u"pay/deep/er/queue"_s, u"payroll/x"_s, u"web"_s}));
        QTRY_VERIFY(
            m_fixture->agent->probe(u"/metrics"_s)
                .second.contains("sb_agent_jobs_total{outcome=\"succeeded\",type=\"discover\"} 1"));
        const QJsonObject web = itemsOf(all).at(u"web"_s);
        const QDateTime changed =
            QDateTime::fromString(web.value(u"updated_at_source"_s).toString(), Qt::ISODateWithMs);
        QVERIFY2(qAbs(changed.secsTo(QDateTime::currentDateTimeUtc())) < 120,
                 qPrintable(web.value(u"updated_at_source"_s).toString()));
        QVERIFY(!web.value(u"version"_s).toString().isEmpty());
        // A changed file has a new version.
        QTest::qWait(20);
        writeFile(u"web"_s, "{}");
        const QJsonObject again =
            discovered({{u"target_provider_type"_s, u"file"_s}, {u"scope"_s, u"w"_s}});
        QCOMPARE(refsOf(again), QStringList{u"web"_s});
        QVERIFY(itemsOf(again).at(u"web"_s).value(u"version"_s) != web.value(u"version"_s));
        QCOMPARE(
            refsOf(discovered({{u"target_provider_type"_s, u"file"_s}, {u"scope"_s, u"pay/"_s}})),
            (QStringList{u"pay/db"_s, u"pay/deep/er/queue"_s}));
        // Reports contain no content.
        for (const ScriptedRequest &request : m_fixture->plane.server().requests())
            QVERIFY(!request.body.contains("canary-of-content"));
    }

    void symlinksAreReportedInListingsAndErrors()
    {
        writeFile(u"shop/db"_s);
        const QDir root(m_fixture->root.path());
        QVERIFY(QFile::link(u"shop"_s, root.filePath(u"mail"_s)));
        QVERIFY(QFile::link(u"db.json"_s, root.filePath(u"shop/current.json"_s)));
        QVERIFY(QFile::link(u"shop/db.json"_s, root.filePath(u"notes.txt"_s)));
        const QJsonObject all = discovered({{u"target_provider_type"_s, u"file"_s}});
        QCOMPARE(refsOf(all), QStringList{u"shop/db"_s});
        QCOMPARE(leftOutOf(all), (QStringList{u"mail/"_s, u"shop/current"_s}));
        const QUuid ofMail =
            addDiscovery({{u"target_provider_type"_s, u"file"_s}, {u"scope"_s, u"mail/a"_s}});
        QCOMPARE(m_fixture->endOf(ofMail).note,
                 u"0 secrets found. Not listed: mail/ (is a link)"_s);
        for (const auto &[ref, expectedError] :
             {std::pair(u"mail/db"_s, u"“mail” is a link"_s),
              std::pair(u"shop/current"_s, u"“current.json” is a link"_s)}) {
            const JobEnd end = m_fixture->endOf(m_fixture->plane.addRead(u"file"_s, ref, {}));
            QVERIFY2(end.error.contains(expectedError), qPrintable(end.error));
        }
    }

    void filesWithUnsupportedNamesAreReportedAsNotListed()
    {
        const QString longName = QString(250, u'x') + u'/';
        for (const QString &ref : {u"büro/a\nb"_s, u".old/deep/db"_s, u"folder.json/db"_s,
                                   QString(longName.repeated(5) + u"db"_s), u"web"_s})
            writeFile(ref);
        QVERIFY(std::ofstream(m_fixture->root.path().toStdString() + "/gr\xfcn.json").good());
        QVERIFY(QDir(m_fixture->root.path()).mkpath(u".git/objects"_s));
        const QJsonObject all = discovered({{u"target_provider_type"_s, u"file"_s}});
        QCOMPARE(refsOf(all), QStringList{u"web"_s});
        QCOMPARE(leftOutOf(all),
                 (QStringList{u".old/"_s, u"büro/a%0Ab.json"_s, u"folder"_s, u"gr\uFFFDn.json"_s,
                              longName.repeated(2).left(300) + u'…'}));
    }

    void unsupportedVaultNamesAreReportedAsNotListed()
    {
        m_vault->put("kv/data/app/db", "{}");
        m_vault->intercept([](const ScriptedRequest &request) {
            return request.target.endsWith("/app/?list=true")
                       ? std::optional(
                             ScriptedResponse{.body = R"({"data":{"keys":["db","a\tb","/",""]}})"})
                       : std::nullopt;
        });
        const QJsonObject all = discovered({{u"target_provider_type"_s, u"vault"_s}});
        QCOMPARE(refsOf(all), QStringList{u"app/db"_s});
        QCOMPARE(leftOutOf(all), (QStringList{u"app/."_s, u"app//"_s, u"app/a%09b"_s}));
    }

    void outOfRangeCreationTimeIsOmitted()
    {
        m_vault->put("kv/data/db", "{}");
        m_vault->intercept([](const ScriptedRequest &request) {
            const QByteArray body =
                R"({"data":{"current_version":1,"created_time":"0001-01-01T00:00:00Z"}})";
            return request.target.endsWith("/metadata/db")
                       ? std::optional(ScriptedResponse{.body = body})
                       : std::nullopt;
        });
        const auto items = itemsOf(discovered({{u"target_provider_type"_s, u"vault"_s}}));
        QCOMPARE(items.size(), 1U);
        QVERIFY(!items.at(u"db"_s).contains(u"created_at_source"_s));
    }

    void vaultIsListedWithItsMetadata()
    {
        for (const QByteArray &path :
             {"kv/data/web"_ba, "kv/data/pay/db"_ba, "kv/data/pay/db/replica"_ba,
              "kv/data/pay/gone"_ba, "kv/data/payroll"_ba, "kv/data/odd name/50% off"_ba,
              "other/data/x"_ba})
            m_vault->put(path, R"({"K":"canary-of-content"})");
        m_vault->put("kv/data/pay/db", "{}");
        m_vault->describe("kv/data/pay/db", R"({"team":"pay","tier":"gold"})");
        m_vault->describe("kv/data/payroll", R"({"team":"pay"})");
        m_vault->remove("kv/data/pay/gone");

        const QJsonObject all = discovered({{u"target_provider_type"_s, u"vault"_s}});
        QVERIFY(!all.contains(u"provider_config"_s));
        QCOMPARE(refsOf(all), (QStringList{u"odd name/50% off"_s, u"pay/db"_s, u"pay/db/replica"_s,
                                           u"payroll"_s, u"web"_s}));
        QCOMPARE(
            itemsOf(all).at(u"pay/db"_s),
            (QJsonObject{{u"secret_ref"_s, u"pay/db"_s},
                         {u"labels"_s, QJsonObject{{u"team"_s, u"pay"_s}, {u"tier"_s, u"gold"_s}}},
                         {u"version"_s, u"2"_s},
                         {u"version_created_at"_s, u"2026-05-30T10:11:12.1Z"_s},
                         {u"created_at_source"_s, u"2026-05-30T10:11:12.123456Z"_s},
                         {u"updated_at_source"_s, u"2026-06-30T10:11:12Z"_s}}));
        // A prefix may end within a directory name.
        QCOMPARE(
            refsOf(discovered({{u"target_provider_type"_s, u"vault"_s}, {u"scope"_s, u"pay/d"_s}})),
            (QStringList{u"pay/db"_s, u"pay/db/replica"_s}));
        QCOMPARE(refsOf(discovered({{u"target_provider_type"_s, u"vault"_s},
                                    {u"label_selector"_s,
                                     QJsonObject{{u"team"_s, u"pay"_s}, {u"tier"_s, u"gold"_s}}}})),
                 QStringList{u"pay/db"_s});
        const QJsonObject other =
            discovered({{u"target_provider_type"_s, u"vault"_s},
                        {u"target_provider_config"_s, QJsonObject{{u"kvMount"_s, u"other"_s}}}});
        QCOMPARE(refsOf(other), QStringList{u"x"_s});
        QCOMPARE(other.value(u"provider_config"_s).toObject(),
                 (QJsonObject{{u"kvMount"_s, u"other"_s}}));
        // The payload's prefix is part of the refs, as in a request. A scope replaces it.
        const QJsonObject prefixed{
            {u"target_provider_type"_s, u"vault"_s},
            {u"target_provider_config"_s, QJsonObject{{u"kvPrefix"_s, u"pay"_s}}}};
        QCOMPARE(refsOf(discovered(prefixed)), (QStringList{u"pay/db"_s, u"pay/db/replica"_s}));
        QJsonObject scoped = prefixed;
        scoped.insert(u"scope"_s, u"we"_s);
        QCOMPARE(refsOf(discovered(scoped)), QStringList{u"web"_s});
        QCOMPARE(
            refsOf(discovered({{u"target_provider_type"_s, u"vault"_s}, {u"scope"_s, u"none/"_s}})),
            QStringList());
        for (const ScriptedRequest &request : m_fixture->plane.server().requests())
            QVERIFY(!request.body.contains("canary-of-content"));
    }

    void agentKvPrefixIsStrippedFromRefs()
    {
        m_vault->put("kv/data/team/pay/db", "{}");
        m_vault->put("kv/data/elsewhere", "{}");
        m_fixture->variables[u"SB_VAULT_KV_PREFIX"_s] = u"team"_s;
        QCOMPARE(refsOf(discovered({{u"target_provider_type"_s, u"vault"_s}})),
                 QStringList{u"pay/db"_s});
        QCOMPARE(
            refsOf(discovered({{u"target_provider_type"_s, u"vault"_s}, {u"scope"_s, u"pay/"_s}})),
            QStringList{u"pay/db"_s});
        // The payload's prefix cannot leave the agent's own prefix.
        const QJsonObject pay{{u"kvPrefix"_s, u"pay"_s}};
        QCOMPARE(refsOf(discovered({{u"target_provider_type"_s, u"vault"_s},
                                    {u"target_provider_config"_s, pay}})),
                 QStringList{u"pay/db"_s});
    }

    void invalidOrUnsupportedDiscoveryJobFails_data()
    {
        QTest::addColumn<QJsonObject>("payload");
        QTest::addColumn<QString>("words");
        QTest::newRow("no type") << QJsonObject{} << u"target_provider_type"_s;
        QTest::newRow("a type it does not serve")
            << QJsonObject{{u"target_provider_type"_s, u"aws-sm"_s}}
            << u"does not serve stores of type aws-sm"_s;
        QTest::newRow("scope is an object")
            << QJsonObject{{u"target_provider_type"_s, u"file"_s}, {u"scope"_s, QJsonObject{}}}
            << u"scope must be a string"_s;
        QTest::newRow("label without text")
            << QJsonObject{{u"target_provider_type"_s, u"file"_s},
                           {u"label_selector"_s, QJsonObject{{u"k"_s, 1}}}}
            << u"label_selector"_s;
        QTest::newRow("configuration that it does not know")
            << QJsonObject{{u"target_provider_type"_s, u"vault"_s},
                           {u"target_provider_config"_s, QJsonObject{{u"address"_s, u"x"_s}}}}
            << u"only supports kvMount and kvPrefix"_s;
        QTest::newRow("mount that leaves its place")
            << QJsonObject{{u"target_provider_type"_s, u"vault"_s},
                           {u"target_provider_config"_s, QJsonObject{{u"kvMount"_s, u"../sys"_s}}}}
            << u"must not contain “.”"_s;
    }

    void invalidOrUnsupportedDiscoveryJobFails()
    {
        QFETCH(QJsonObject, payload);
        QFETCH(QString, words);
        // The real server sends no job for a store that the agent lacks.
        m_fixture->plane.ignoreClaimFilters();
        const QUuid job = addDiscovery(payload);
        m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        QCOMPARE(end.status, u"failed"_s);
        QVERIFY2(end.error.contains(words), qPrintable(end.error));
        QVERIFY(m_fixture->plane.reports().empty());
    }

    /// Missing secrets count as deleted, unless the report names their directory as inaccessible.
    void forbiddenDirectoryIsReportedAsNotListed()
    {
        m_vault->put("kv/data/open/a", "{}");
        m_vault->put("kv/data/shut/b", "{}");
        m_vault->intercept([](const ScriptedRequest &request) {
            return request.target.contains("/shut") ? std::optional(ScriptedResponse{.status = 403})
                                                    : std::nullopt;
        });
        const QUuid job = addDiscovery({{u"target_provider_type"_s, u"vault"_s}});
        m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        QCOMPARE(end.status, u"succeeded"_s);
        QCOMPARE(end.note, u"1 secret found. Not listed: shut/ (403)"_s);
        const QJsonObject report = m_fixture->plane.reports().back();
        QCOMPARE(refsOf(report), QStringList{u"open/a"_s});
        QCOMPARE(report.value(u"not_listed"_s).toArray(), QJsonArray{u"shut/"_s});
    }

    void listingIsRetriedWhileVaultIsUnavailable()
    {
        m_vault->put("kv/data/a", "{}");
        const auto calls = std::make_shared<std::atomic<int>>(0);
        m_vault->intercept([calls](const ScriptedRequest &) {
            return ++*calls <= 2 ? std::optional(ScriptedResponse{.status = 503}) : std::nullopt;
        });
        QCOMPARE(refsOf(discovered({{u"target_provider_type"_s, u"vault"_s}})),
                 QStringList{u"a"_s});
    }

    void aReportIsRetriedWhileTheServerIsDown()
    {
        writeFile(u"web"_s);
        const auto calls = std::make_shared<std::atomic<int>>(0);
        m_fixture->plane.intercept([calls](const ScriptedRequest &request) {
            return request.target.endsWith("/secrets/bulk") && ++*calls <= 2
                       ? std::optional(ScriptedResponse{.status = 503})
                       : std::nullopt;
        });
        QCOMPARE(refsOf(discovered({{u"target_provider_type"_s, u"file"_s}})),
                 QStringList{u"web"_s});
        QCOMPARE(calls->load(), 3);
    }

    void leaseIsRenewedWhileVaultIsSlow()
    {
        m_fixture->plane.setLease(3s);
        m_vault->put("kv/data/a", "{}");
        m_vault->intercept([](const ScriptedRequest &request) {
            return request.target.endsWith("?list=true")
                       ? std::optional(
                             ScriptedResponse{.body = R"({"data":{"keys":["a"]}})", .delay = 5s})
                       : std::nullopt;
        });
        QCOMPARE(refsOf(discovered({{u"target_provider_type"_s, u"vault"_s}})),
                 QStringList{u"a"_s});
        QVERIFY(m_fixture->plane.count("/renew") >= 2);
    }

    void noReportIsSentAfterClaimIsLost()
    {
        m_fixture->plane.setLease(2s);
        m_vault->put("kv/data/a", "{}");
        const auto isListed = std::make_shared<std::atomic<bool>>(false);
        m_vault->intercept([isListed](const ScriptedRequest &request) {
            if (!request.target.endsWith("?list=true"))
                return std::optional<ScriptedResponse>();
            *isListed = true;
            return std::optional(
                ScriptedResponse{.body = R"({"data":{"keys":["a"]}})", .delay = 4s});
        });
        const QUuid job = addDiscovery({{u"target_provider_type"_s, u"vault"_s}});
        m_fixture->start();
        QVERIFY(waitUntil([&] { return isListed->load(); }));
        m_fixture->plane.takeAway(job);
        QTRY_VERIFY(m_fixture->agent->probe(u"/metrics"_s).second.contains("{outcome=\"lost\","));
        QVERIFY(m_fixture->plane.reports().empty());
        QVERIFY(!m_fixture->plane.endOf(job));
    }

    /// Each part passes a proxy that accepts 1 MiB.
    void largeListingIsSplitIntoSeveralReports()
    {
        constexpr int count = 15;
        QByteArrayList names;
        for (int at = 0; at < count; ++at)
            names.append("\"s" + QByteArray::number(at) + "\"");
        const QByteArray big(90'000, 'x');
        m_vault->intercept([names, big](const ScriptedRequest &request) {
            if (!request.target.contains("/metadata/"))
                return std::optional<ScriptedResponse>();
            return std::optional(ScriptedResponse{
                .body = request.target.endsWith("?list=true")
                            ? R"({"data":{"keys":[)" + names.join(',') + "]}}"
                            : R"({"data":{"current_version":1,"custom_metadata":{"k":")" + big +
                                  R"("}}})"});
        });
        const QUuid job = addDiscovery({{u"target_provider_type"_s, u"vault"_s}});
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        const auto reports = m_fixture->plane.reports();
        QCOMPARE(reports.size(), std::size_t(2));
        QCOMPARE(itemsOf(reports[0]).size() + itemsOf(reports[1]).size(), std::size_t(count));
        for (const ScriptedRequest &request : m_fixture->plane.server().requests())
            QVERIFY(request.body.size() <= 1024 * 1024);
    }
};

QTEST_GUILESS_MAIN(TestAgentDiscovery)
#include "tst_agent_discovery.moc"
