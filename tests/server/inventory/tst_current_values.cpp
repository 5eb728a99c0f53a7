// The current values of plain settings: what agents are asked for, what is stored, and who sees it.
#include "server/inventory/current_values.h"
#include "tests/support/broker/secret_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PlayedAgent;
using test::SecretFixture;

namespace {

const QString level = u"LEVEL"_s;
const QString port = u"PORT"_s;
const QString url = u"URL"_s;
const QString token = u"TOKEN"_s;

/// Returns a report with these values. An empty one is reported as hidden.
QJsonObject reportWith(int version, const std::map<QString, QString> &values)
{
    QJsonArray entries;
    for (const auto &[key, text] : values) {
        QJsonObject entry{{u"key_name"_s, key}};
        if (!text.isEmpty()) {
            entry.insert(u"text"_s, text);
            entry.insert(u"type"_s, key == port ? u"number"_s : u"string"_s);
        }
        entries.append(entry);
    }
    QJsonObject state = test::secretWith(version, {level, port, token, url});
    state.insert(u"plain_values"_s, entries);
    return state;
}

} // namespace

class TestCurrentValues : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();

    void cleanupTestCase()
    {
        m_agent.reset();
        m_fixture.reset();
    }

    void valuesAreFormattedUnambiguously();
    void onlyRequestersAndApproversSeeValues();
    void onlyGetReturnsValues();
    void unlistedAndUnsafeValuesAreNotStored();
    void removingNameHidesValueAtOnce();
    void movingTargetHidesValueAtOnce();
    void lockingHidesValueAtOnce();
    void knownVersionIsReadAgainWhenListGrows();
    void valuesBelongToOneSecretAndVersion();
    void lateReportKeepsNewerValues();
    void comparisonsRereadWithinLimits();
    void knownValuesOmitOnlyShownKeys();
    void sweeperDeletesUnlistedValues();

private:
    void listKeys(const QStringList &keys)
    {
        m_workflow.insert(u"plain_keys"_s, QJsonArray::fromStringList(keys));
        m_workflow.remove(u"revision"_s);
        const auto reply =
            m_fixture->send("PUT", u"/workflows/"_s + m_workflow["id"_L1].toString(), m_workflow);
        QVERIFY2(reply.status == 204, reply.body.constData());
    }

    void setTarget(const QString &prefix)
    {
        const QJsonObject target{{u"provider_type"_s, u"vault"_s},
                                 {u"secret_ref_prefix"_s, prefix}};
        const QString id = m_fixture->value("SELECT id::text FROM environments");
        const auto reply = m_fixture->send("PUT", u"/environments/%1/targets"_s.arg(id),
                                           {{u"targets"_s, QJsonArray{target}}});
        QVERIFY2(reply.status / 100 == 2, reply.body.constData());
    }

    /// Returns the texts of the keys that have one, such as `LEVEL=info PORT=80`.
    QString shown(const QString &who = u"developer"_s)
    {
        QStringList texts;
        const QJsonValue details = m_fixture->read(m_path + u"/details"_s, who);
        for (const QJsonValue key : details["keys"_L1].toArray()) {
            if (key["value_text"_L1].isString() || key["value"_L1].isObject())
                texts.append(key["name"_L1].toString() + u'=' + key["value_text"_L1].toString());
        }
        return texts.join(u' ');
    }

    QJsonObject refreshAndClaim()
    {
        m_fixture->send("POST", m_path + u"/refresh"_s, {}, u"developer"_s);
        return m_agent->claim();
    }

    void letMinutePass()
    {
        m_fixture->sql("UPDATE secrets SET keys_known_at = keys_known_at - interval '1 minute'");
        m_fixture->sql("UPDATE sync_jobs SET created_at = created_at - interval '1 minute'");
    }

    [[nodiscard]] QString stored() const
    {
        return m_fixture->value("SELECT coalesce(encode(plain_values, 'hex'), '') FROM secrets " +
                                m_row);
    }

    std::unique_ptr<SecretFixture> m_fixture;
    std::unique_ptr<PlayedAgent> m_agent;
    QJsonObject m_workflow;
    QString m_ref;
    QString m_secret;
    QString m_path;
    QByteArray m_row;
    int m_secrets = 0;
    /// Applies to the next server that starts.
    bool m_sweeps = false;
};

void TestCurrentValues::initTestCase()
{
    m_fixture = std::make_unique<SecretFixture>([this](config::ServerConfig &config) {
        config.hasPeriodicWork = m_sweeps;
        config.sweeps.secretsStale = std::chrono::milliseconds(100);
    });
    m_agent = std::make_unique<PlayedAgent>(*m_fixture, test::servedVault(u"eu"_s, u"secret"_s));
    const QString project = m_fixture->watchShop({});
    m_workflow =
        m_fixture->create(u"/workflows"_s, {{u"name"_s, u"reads"_s}, {u"min_approvers"_s, 1}});
    const QJsonObject selector{{u"project_id"_s, project}, {u"type"_s, u"read"_s}};
    m_fixture->create(u"/policies"_s, {{u"name"_s, u"reads"_s},
                                       {u"workflow_id"_s, m_workflow.value("id"_L1)},
                                       {u"selector"_s, selector}});
}

/// Gives each test a new secret, whose values a patch has reported.
void TestCurrentValues::init()
{
    listKeys({level, port});
    m_ref = u"shop/app-%1"_s.arg(QChar(u'a' + m_secrets++));
    m_fixture->submitApproved(SecretFixture::patchOf(m_ref, {level, token, url}));
    const QJsonObject job = m_agent->claim(u"patch"_s);
    QCOMPARE(test::textsOf(job["payload"_L1]["plain_keys"_L1]), (QStringList{level, port}));
    m_agent->write(job, test::noSecret(), reportWith(1, {{level, u"info"_s}, {port, u"80"_s}}));
    m_secret = m_fixture->secretId(m_ref);
    m_path = u"/secrets/"_s + m_secret;
    m_row = "WHERE id = '" + m_secret.toLatin1() + '\'';
    QCOMPARE(shown(), u"LEVEL=info PORT=80"_s);
}

void TestCurrentValues::valuesAreFormattedUnambiguously()
{
    const std::map<QString, QString> cases{{u"a \"b\" C:\\new"_s, u"a \"b\" C:\\new"_s},
                                           {QString(), u"\"\""_s},
                                           {u"a "_s, u"\"a \""_s},
                                           {u"hidden"_s, u"\"hidden\""_s},
                                           {u"\u05d0"_s, u"\"\\u05d0\""_s},
                                           {u"1 → 2"_s, u"\"1 → 2\""_s},
                                           {u"1 (number)"_s, u"\"1 (number)\""_s},
                                           {u"\"a\\n\""_s, u"\"\\\"a\\\\n\\\"\""_s},
                                           {u"a\n\x1b"_s, u"\"a\\n\\u001b\""_s},
                                           {u"a\u200b\u00a0"_s, u"\"a\\u200b\\u00a0\""_s}};
    for (const auto &[text, expected] : cases)
        QCOMPARE(domain::plainValueText({.text = text}), expected);
    const api::PlainValue number{.text = u"80"_s, .type = api::ValueType::Number};
    QCOMPARE(domain::plainValueText(number, number), u"80"_s);
    QCOMPARE(domain::plainValueText({.text = u"80"_s}, number), u"80 (string)"_s);
}

void TestCurrentValues::onlyRequestersAndApproversSeeValues()
{
    QCOMPARE(shown(u"approver"_s), u"LEVEL=info PORT=80"_s);
    const QJsonValue details = m_fixture->read(m_path + u"/details"_s, u"developer"_s);
    QCOMPARE(details["keys"_L1][1]["value"_L1].toObject(),
             (QJsonObject{{u"text"_s, u"80"_s}, {u"type"_s, u"number"_s}}));
    QCOMPARE(shown(u"auditor"_s), QString());
    m_fixture->grant(m_fixture->addUser(u"elsewhere"_s, {u"auditor"_s}), u"developer"_s,
                     R"({"secret_ref_prefix":"hr/"})");
    QCOMPARE(shown(u"elsewhere"_s), QString());
}

void TestCurrentValues::onlyGetReturnsValues()
{
    for (const auto &reply :
         {m_fixture->send("POST", m_path + u"/refresh"_s, {}),
          m_fixture->send("PUT", m_path + u"/due"_s, {{u"never_due"_s, true}})}) {
        QVERIFY(reply.body.contains("LEVEL"));
        QVERIFY(!reply.body.contains("\"info\""));
    }
    QCOMPARE(shown(u"admin"_s), u"LEVEL=info PORT=80"_s);
}

void TestCurrentValues::unlistedAndUnsafeValuesAreNotStored()
{
    listKeys({level, port, url});
    const QString padding(300, u'x');
    m_fixture->inspect(*m_agent, m_secret,
                       reportWith(2, {{level, u"warn"_s},
                                      {port, QString()},
                                      {token, padding},
                                      {url, u"pg://app:pw@db/"_s + padding}}));
    // One step of padding, with a nonce and a tag.
    QCOMPARE(stored().size() / 2, 256 + 12 + 16);
    listKeys({level, port, url, token});
    QCOMPARE(shown(), u"LEVEL=warn PORT=hidden TOKEN=unknown URL=hidden"_s);
}

void TestCurrentValues::removingNameHidesValueAtOnce()
{
    listKeys({port});
    QCOMPARE(shown(), u"PORT=80"_s);
}

void TestCurrentValues::movingTargetHidesValueAtOnce()
{
    setTarget(u"other/"_s);
    const QString afterMove = shown();
    setTarget(u"shop/"_s);
    QCOMPARE(afterMove, QString());
}

void TestCurrentValues::lockingHidesValueAtOnce()
{
    const QByteArray agent = '\'' + m_agent->id().toLatin1() + '\'';
    const auto shownWith = [&](const QByteArray &members) {
        m_fixture->sql(R"(UPDATE agents SET abilities = abilities || '["orders"]' WHERE id = )" +
                       agent);
        m_fixture->sql(
            "INSERT INTO agent_locks VALUES (" + agent +
            R"(, '{"places": [{"provider_type": "vault", "cluster_name": "eu", "kv_mount": "secret", )" +
            members + "}]}')");
        const QString texts = shown();
        m_fixture->sql("DELETE FROM agent_locks");
        return texts;
    };
    QCOMPARE(shownWith(R"("secret_ref_prefix": "shop/")"), QString());
    QCOMPARE(shownWith(R"("secret_ref_prefix": "hr/")"), u"LEVEL=info PORT=80"_s);
    QCOMPARE(shownWith(R"("unsigned": ["read"])"), u"LEVEL=info PORT=80"_s);
}

void TestCurrentValues::knownVersionIsReadAgainWhenListGrows()
{
    letMinutePass();
    QJsonObject job = refreshAndClaim();
    QCOMPARE(job.value("payload"_L1)["known_version"_L1].toString(), u"1"_s);
    m_agent->complete(job,
                      {{u"secret"_s, QJsonObject{{u"exists"_s, true}, {u"version"_s, u"1"_s}}}});
    QCOMPARE(shown(), u"LEVEL=info PORT=80"_s);

    listKeys({level, port, url});
    QCOMPARE(shown(), u"LEVEL=info PORT=80 URL=unknown"_s);
    job = refreshAndClaim();
    QVERIFY(job.value("payload"_L1)["plain_keys"_L1].isArray());
    QVERIFY(job.value("payload"_L1)["known_version"_L1].isUndefined());
    // An older agent ignores the list. It isn't asked again right away.
    m_agent->complete(job, {{u"secret"_s, reportWith(1, {})}});
    QVERIFY(refreshAndClaim().isEmpty());
    m_fixture->inspect(*m_agent, m_secret, reportWith(1, {{url, u"https://example.org"_s}}));
    QVERIFY(shown().endsWith("URL=https://example.org"_L1));
}

void TestCurrentValues::valuesBelongToOneSecretAndVersion()
{
    const QString unknown = u"LEVEL=unknown PORT=unknown"_s;
    const QByteArray sealed = stored().toLatin1();
    m_fixture->sql("UPDATE secrets SET version = '7' " + m_row);
    QCOMPARE(shown(), unknown);

    init();
    m_agent->list({}, {{m_ref, 1}});
    QCOMPARE(shown(), u"LEVEL=info PORT=80"_s);
    m_fixture->sql("UPDATE secrets SET plain_values = decode('" + sealed + "', 'hex') " + m_row);
    QCOMPARE(shown(), unknown);

    m_agent->list({}, {{m_ref, 2}});
    QCOMPARE(stored(), QString());
}

void TestCurrentValues::lateReportKeepsNewerValues()
{
    letMinutePass();
    const QJsonObject late = refreshAndClaim();
    listKeys({level, port, url});
    m_fixture->submitApproved(SecretFixture::readOf(m_ref, {token}));
    const QJsonObject read = m_agent->claim(u"read"_s);
    m_agent->sendValue(read, token);
    m_agent->complete(
        read, {{u"secret"_s, reportWith(1, {{level, u"info"_s}, {port, u"80"_s}, {url, u"x"_s}})}});
    m_agent->complete(late, {{u"secret"_s, reportWith(1, {{level, u"info"_s}, {port, u"80"_s}})}});
    QCOMPARE(shown(), u"LEVEL=info PORT=80 URL=x"_s);
}

void TestCurrentValues::comparisonsRereadWithinLimits()
{
    const QString left = m_secret;
    init();
    const auto jobsAfterComparing = [&] {
        m_fixture->send("POST", u"/comparisons"_s, {{u"left"_s, left}, {u"right"_s, m_secret}},
                        u"approver"_s);
        std::vector<QJsonObject> jobs;
        for (QJsonObject job = m_agent->claim(); !job.isEmpty(); job = m_agent->claim())
            jobs.push_back(job);
        return jobs;
    };
    // Running jobs started too early for the second comparison, but a secret never has more than
    // two.
    std::vector<QJsonObject> jobs = jobsAfterComparing();
    QCOMPARE(jobs.size(), 2U);
    jobs.append_range(jobsAfterComparing());
    QCOMPARE(jobs.size(), 4U);
    QVERIFY(jobsAfterComparing().empty());
    for (const QJsonObject &job : jobs)
        m_agent->complete(job);

    m_fixture->sql("UPDATE call_rates SET full_again_at = now() + interval '1 hour' WHERE subject "
                   "LIKE 'reread:%'");
    QVERIFY(jobsAfterComparing().empty());
}

void TestCurrentValues::knownValuesOmitOnlyShownKeys()
{
    const auto knownKeys = [&] {
        QStringList keys;
        const QJsonValue report =
            m_fixture->read(u"/reports/known-values?user_id="_s +
                            m_fixture->idOf(u"developer"_s).toString(QUuid::WithoutBraces));
        for (const QJsonValue row : report["items"_L1].toArray()) {
            if (row["secret_id"_L1] == m_secret)
                keys.append(row["key"_L1].toString());
        }
        return keys;
    };
    listKeys({level, url});
    m_fixture->inspect(*m_agent, m_secret, reportWith(1, {{level, u"info"_s}, {url, QString()}}));
    QCOMPARE(knownKeys(), (QStringList{token, url}));
    listKeys({});
    QCOMPARE(knownKeys(), (QStringList{level, token, url}));
}

void TestCurrentValues::sweeperDeletesUnlistedValues()
{
    const QString before = stored();
    listKeys({port});
    m_sweeps = true;
    const auto sweeping = m_fixture->startAnother();
    QTRY_VERIFY(stored() != before);
    listKeys({level, port});
    QCOMPARE(shown(), u"LEVEL=unknown PORT=80"_s);
    listKeys({});
    QTRY_COMPARE(m_fixture->count("secrets WHERE plain_values IS NOT NULL"), 0);
    QVERIFY(m_fixture->count("audit_events WHERE action = 'secret.forget_values'") > 0);
}

QTEST_GUILESS_MAIN(TestCurrentValues)
#include "tst_current_values.moc"
