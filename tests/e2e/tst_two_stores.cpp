// Two stores with two agents each, as real processes. Every agent's scope allows both stores.
// Changes and reads of few keys are approved in bursts.
#include "shared/core/clock.h"
#include "shared/core/timestamp_text.h"
#include "tests/support/programs/agent_process.h"
#include "tests/support/programs/program_fixture.h"

#include <random>

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::Reply;

class TestTwoStores : public QObject
{
    Q_OBJECT

private:
    struct Asked
    {
        QString id = {};
        QString store = {};
        QString key = {};
        /// Empty for a read.
        QString value = {};
    };

    const QStringList m_stores{u"staging"_s, u"prod"_s};
    const QStringList m_keys{u"A"_s, u"B"_s};
    test::ProgramFixture m_fixture;
    std::vector<std::unique_ptr<test::AgentProcess>> m_agents;

    [[nodiscard]] QString rootOf(const QString &store) const
    {
        return m_fixture.directory() + u'/' + store;
    }

    Reply post(const QString &path, const QString &role, const QJsonObject &body = {})
    {
        const Reply reply =
            m_fixture.call("POST", u"/api/v1/"_s + path, role, QJsonDocument(body).toJson());
        if (reply.status / 100 != 2)
            qFatal("%s: %d %s", qPrintable(path), reply.status, reply.body.constData());
        return reply;
    }

    void startAgent(const QString &store)
    {
        QDir().mkdir(rootOf(store), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        const QJsonObject scope{{u"clusters"_s, QJsonArray::fromStringList(m_stores)}};
        const QJsonObject minted =
            post(u"agents"_s, u"admin"_s,
                 {{u"name"_s, u"agent-%1"_s.arg(m_agents.size())}, {u"scope"_s, scope}})
                .object();
        m_agents.push_back(std::make_unique<test::AgentProcess>(
            std::map<QString, QString>{{u"SB_CP_ENDPOINT"_s, m_fixture.url().toString()},
                                       {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                                       {u"SB_AGENT_ID"_s, minted[u"id"].toString()},
                                       {u"SB_AGENT_SECRET"_s, minted[u"agent_secret"].toString()},
                                       {u"SB_CLUSTER_NAME"_s, store},
                                       {u"SB_FILE_ROOT"_s, rootOf(store)},
                                       {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s}}));
    }

    Asked submit(Asked asked, const std::optional<core::Timestamp> &time = {})
    {
        QJsonObject body{{u"target_provider_type"_s, u"file"_s},
                         {u"target_secret_ref"_s, u"app/db"_s},
                         {u"cluster_name"_s, asked.store},
                         {u"justification"_s, u"test"_s}};
        const bool isRead = asked.value.isEmpty();
        if (isRead)
            body.insert(u"target_keys"_s, QJsonArray{asked.key});
        else
            body.insert(u"key_values"_s, QJsonObject{{asked.key, asked.value}});
        if (time && !isRead)
            body.insert(u"not_before"_s, QString::fromLatin1(core::toTextTn(*time)));
        asked.id = post(isRead ? u"requests/read"_s : u"requests"_s, u"developer"_s, body)
                       .object()[u"id"]
                       .toString();
        return asked;
    }

    QString revealed(const QString &id)
    {
        const QString wraps = u"/api/v1/requests/%1/wraps"_s.arg(id);
        const QJsonArray list = m_fixture.call("GET", wraps, u"developer"_s).json().toArray();
        const Reply reply =
            m_fixture.call("GET", wraps + u'/' + list.first()[u"id"].toString(), u"developer"_s);
        return QString::fromUtf8(
            QByteArray::fromBase64(reply.object()[u"value"].toString().toLatin1()));
    }

    /// Approves in this order, and compares the stores with the last approved values.
    void approveAndCheck(const std::vector<Asked> &burst, std::map<QString, QJsonObject> &expected)
    {
        for (const Asked &asked : burst) {
            post(u"requests/%1/approve"_s.arg(asked.id), u"approver"_s);
            if (!asked.value.isEmpty())
                expected[asked.store].insert(asked.key, asked.value);
        }
        for (const Asked &asked : burst) {
            QCOMPARE(m_fixture.waitForStatus(asked.id, {u"executed"_s, u"failed"_s}),
                     u"executed"_s);
            if (asked.value.isEmpty())
                QCOMPARE(revealed(asked.id).section(u' ', 0, 0), asked.store);
        }
        for (const QString &store : m_stores) {
            QFile file(rootOf(store) + u"/app/db.json"_s);
            QVERIFY(file.open(QIODevice::ReadOnly));
            QCOMPARE(QJsonDocument::fromJson(file.readAll()).object(), expected[store]);
        }
    }

private Q_SLOTS:

    void eachStoreEndsWithItsLastApprovedValues()
    {
        const unsigned seed = qEnvironmentVariable("SB_TEST_SEED").toUInt();
        qInfo("SB_TEST_SEED=%u", seed);
        std::mt19937 random(seed);
        const auto oneOf = [&](const QStringList &two) { return random() % 2 ? two[0] : two[1]; };
        m_fixture.startServer();
        std::vector<Asked> burst;
        for (const QString &store : m_stores) {
            startAgent(store);
            startAgent(store);
            for (const QString &key : m_keys)
                burst.push_back(submit({.store = store, .key = key, .value = store + u" first"_s}));
        }
        std::map<QString, QJsonObject> expected;
        approveAndCheck(burst, expected);

        for (int round = 0; round < 10 && !QTest::currentTestFailed(); ++round) {
            burst.clear();
            // Two rounds name one time for all their changes. A slow machine needs a new one.
            std::optional<core::Timestamp> time;
            for (int number = 0; number < 20; ++number) {
                const core::Timestamp now = core::SystemClock().now();
                if (round % 5 == 4 && (!time || *time < now.plusSeconds(3)))
                    time = now.plusSeconds(6);
                const QString store = oneOf(m_stores);
                const QString value = u"%1 %2.%3"_s.arg(store).arg(round).arg(number);
                burst.push_back(submit({.store = store,
                                        .key = oneOf(m_keys),
                                        .value = number % 4 == 0 ? QString() : value},
                                       time));
            }
            approveAndCheck(burst, expected);
        }
    }

    void cleanupTestCase() { m_agents.clear(); }
};

QTEST_GUILESS_MAIN(TestTwoStores)
#include "tst_two_stores.moc"
