// Checks docs/monitoring. The alert rules pass their own tests, and every alert has a test. Rules,
// dashboard and page use only series that /metrics exports.
#include "agent/app/agent_metrics.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/test_authority.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QRegularExpression>
#include <QSet>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::BrokerFixture;

namespace {

QString directory()
{
    return qEnvironmentVariable("SB_SOURCE_DIR") + u"/docs/monitoring"_s;
}

QString textOf(const QString &name)
{
    QFile file(directory() + u'/' + name);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

/// Returns the names of all series in a text, without the suffixes of histograms.
QSet<QString> seriesIn(const QString &text)
{
    static const QRegularExpression name(u"\\b(?:sb|process)_[a-z_]+[a-z]\\b"_s);
    static const QRegularExpression suffix(u"_(bucket|sum|count)$"_s);
    QSet<QString> names;
    for (auto matches = name.globalMatch(text); matches.hasNext();)
        names.insert(matches.next().captured().remove(suffix));
    return names;
}

/// Returns the values of all members `expr` and `definition` at any depth.
QString expressionsIn(const QJsonValue &value)
{
    QString all;
    if (value.isArray()) {
        for (const QJsonValue &item : value.toArray())
            all += expressionsIn(item);
    }
    const QJsonObject object = value.toObject();
    for (auto member = object.begin(); member != object.end(); ++member) {
        if (member.key() == "expr"_L1 || member.key() == "definition"_L1)
            all += member.value().toString() + u'\n';
        else
            all += expressionsIn(member.value());
    }
    return all;
}

QByteArray promtool(const QStringList &arguments)
{
    QProcess process;
    process.setWorkingDirectory(directory());
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(QStandardPaths::findExecutable(u"promtool"_s), arguments);
    if (!process.waitForFinished(-1) || process.exitCode() != 0)
        return "failed: " + process.readAll();
    return process.readAll();
}

} // namespace

class TestMonitoringFiles : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// Collects the series of an agent and of a server after one call of most features.
    void initTestCase()
    {
        QVERIFY2(!QStandardPaths::findExecutable(u"promtool"_s).isEmpty(),
                 "the package prometheus is needed (scripts/test-packages.txt)");
        const QTemporaryDir files;
        const test::TestAuthority authority;
        const test::Issued issued = authority.issueLocal();
        BrokerFixture fixture(
            [&](config::ServerConfig &config) {
                config.hasPeriodicWork = true;
                config.metricsRefresh = 100ms;
                config.tls = config::TlsSettings{
                    .certificateFile = test::writeFile(files.path(), u"cert"_s, issued.certificate),
                    .keyFile = test::writeFile(files.path(), u"key"_s, issued.key)};
            },
            client::TransportSettings{.caCertificates = authority.certificates()});
        fixture.application->reloadTls();
        fixture.approve(fixture.submitPatch());
        const auto everything = [&] {
            m_served = seriesIn(QString::fromUtf8(fixture.get(u"/metrics"_s, {}).body));
            return m_served.contains(u"sb_requests"_s) && m_served.contains(u"sb_jobs"_s) &&
                   m_served.contains(u"sb_sweeper_changes_total"_s);
        };
        QVERIFY(test::waitUntil(everything));
        agent::AgentMetrics agent;
        agent.countJob(u"patch"_s, u"succeeded"_s);
        agent.countClaim(u"job"_s);
        agent.countHeartbeat(u"ok"_s);
        agent.setStore(u"file"_s, true);
        m_served.unite(seriesIn(QString::fromUtf8(agent.text())));
    }

    void rulesAreWellFormed()
    {
        const QByteArray output = promtool({u"check"_s, u"rules"_s, u"alerts.yml"_s});
        QVERIFY2(output.contains("SUCCESS"), output.constData());
    }

    void alertRulesPassPromtoolTests()
    {
        const QByteArray output = promtool({u"test"_s, u"rules"_s, u"alerts_test.yml"_s});
        QVERIFY2(output.contains("SUCCESS"), output.constData());
    }

    void everyAlertHasATest()
    {
        static const QRegularExpression alert(u"- alert: (\\w+)"_s);
        const QString tests = textOf(u"alerts_test.yml"_s);
        int alerts = 0;
        for (auto matches = alert.globalMatch(textOf(u"alerts.yml"_s)); matches.hasNext();
             ++alerts) {
            const QString name = matches.next().captured(1);
            const QRegularExpression fires(
                u"alertname: %1\\n\\s+exp_alerts:\\n\\s+- exp_labels"_s.arg(name));
            QVERIFY2(tests.contains(fires), qPrintable(name));
        }
        QVERIFY(alerts >= 10);
    }

    void everyAlertHasDescription()
    {
        static const QRegularExpression advice(u"description: \"[^\"]{40,}\""_s);
        const QStringList alerts = textOf(u"alerts.yml"_s).split(u"- alert: "_s).sliced(1);
        for (const QString &alert : alerts)
            QVERIFY2(alert.contains(advice), qPrintable(alert.section(u'\n', 0, 0)));
    }

    void alertRulesUseOnlyExportedMetrics()
    {
        static const QRegularExpression expression(u"expr: (.+)"_s);
        QString expressions;
        for (auto matches = expression.globalMatch(textOf(u"alerts.yml"_s)); matches.hasNext();)
            expressions += matches.next().captured(1) + u'\n';
        for (const QString &name : seriesIn(expressions))
            QVERIFY2(m_served.contains(name), qPrintable(name));
    }

    void dashboardUsesOnlyExportedMetrics()
    {
        const auto dashboard = QJsonDocument::fromJson(textOf(u"dashboard.json"_s).toUtf8());
        QVERIFY(dashboard.isObject());
        const QSet<QString> shown = seriesIn(expressionsIn(dashboard.object()));
        QVERIFY(shown.size() > 15 && shown.contains(u"sb_emergency_reviews_open"_s));
        for (const QString &name : shown)
            QVERIFY2(m_served.contains(name), qPrintable(name));
        QSet<int> ids;
        for (const QJsonValue &panel : dashboard.object().value(u"panels"_s).toArray()) {
            QVERIFY(!ids.contains(panel[u"id"].toInt()));
            ids.insert(panel[u"id"].toInt());
            QVERIFY(!panel[u"title"].toString().isEmpty());
        }
    }

    /// A pattern for “All” would also match the `process_` series of other programs.
    void dashboardInstanceFilterListsOnlyBrokerServers()
    {
        const auto dashboard = QJsonDocument::fromJson(textOf(u"dashboard.json"_s).toUtf8());
        const QJsonValue servers = dashboard[u"templating"][u"list"][1];
        QCOMPARE(servers[u"definition"].toString(), u"label_values(sb_build_info, instance)"_s);
        QVERIFY(servers[u"allValue"].isUndefined());
    }

    void readmeDocumentsEverySeries()
    {
        const QString page = textOf(u"README.md"_s);
        const QSet<QString> documented = seriesIn(page);
        for (const QString &name : m_served) {
            if (!name.startsWith("process_"_L1))
                QVERIFY2(documented.contains(name), qPrintable(name));
        }
        for (const QString &name : documented)
            QVERIFY2(m_served.contains(name), qPrintable(name));
    }

private:
    QSet<QString> m_served;
};

QTEST_GUILESS_MAIN(TestMonitoringFiles)
#include "tst_monitoring_files.moc"
