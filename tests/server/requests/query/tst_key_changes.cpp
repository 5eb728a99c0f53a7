// What a request does to the keys of its secret, and who learns that.
#include "server/requests/query/key_change_rules.h"
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/cpu_time.h"
#include "tests/support/json_text.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::eachOf;
using test::PlayedAgent;
using test::SecretFixture;
using test::secretWith;
using test::textsOf;

namespace {

const QStringList knownKeys{u"DB_PASSWORD"_s, u"DB_URL"_s, u"OLD"_s, u"TOKEN_1"_s, u"api-key"_s};

} // namespace

class TestKeyChanges : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void cleanup()
    {
        m_agent.reset();
        m_fixture.reset();
    }

    void eachKeyIsShownAsReplacedNewOrRemoved();
    void warnsAboutSimilarKeyNames_data();
    void warnsAboutSimilarKeyNames();
    void combiningMarksDoNotSlowDownKeyComparison();
    void warnsAboutReadOfMissingKey();
    void previewRejectsSameInputAsSubmission();
    void viewingOtherKeysRequiresListPermission();
    void keysAreUnknownWithoutCurrentAgentReport();
    void newVersionRefreshesKeysAndKeepsSimilarKeyWarning();
    void keysAreRefreshedWhenVoterWithListPermissionViewsRequest();
    void setMembersShowThatKeysAreBeingLookedUp();
    void warnsThatAddingKeyToPlainValueSecretWillFail();
    void approversAreWarnedAboutMalformedJson();
    void warnsAboutBinaryValueForTextSecret();
    void keyRefreshIsThrottledAndNeedsCapableAgent();
    void keyRefreshesAreLimitedTo60PerCallerPerMinute();
    void tooManyOrInvalidKeysDoNotBlockChange();
    void anOlderReportDoesNotReplaceANewerOne();
    void executedRequestShowsActualKeyChanges();
    void changeDoesNotRecreateSecretDeletedSinceSubmission();

private:
    QString submit(const QStringList &keys, const QJsonObject &more = {},
                   const QString &who = u"developer"_s)
    {
        return m_fixture->submit(SecretFixture::patchOf(u"shop/db"_s, keys, more), who)
            .value("id"_L1)
            .toString();
    }

    test::Reply preview(const QString &ref, const QStringList &keys,
                        const QString &who = u"developer"_s)
    {
        return m_fixture->send("POST", u"/requests/preview"_s,
                               {{u"target_provider_type"_s, u"vault"_s},
                                {u"target_secret_ref"_s, ref},
                                {u"target_keys"_s, QJsonArray::fromStringList(keys)}},
                               who);
    }

    QJsonValue changesOf(const QString &id, const QString &who = u"approver"_s)
    {
        return m_fixture->request(id, who).value("key_changes"_L1);
    }

    QStringList warningsOf(const QString &id, const QString &who = u"approver"_s)
    {
        return textsOf(m_fixture->request(id, who).value("warnings"_L1));
    }

    std::unique_ptr<SecretFixture> m_fixture;
    std::unique_ptr<PlayedAgent> m_agent;
    QString m_secret;
};

void TestKeyChanges::init()
{
    m_fixture = std::make_unique<SecretFixture>();
    m_agent = std::make_unique<PlayedAgent>(*m_fixture, test::servedVault(u"eu"_s, u"secret"_s));
    m_agent->discover({{u"shop/db"_s, 1}, {u"shop/web"_s, 1}});
    m_secret = m_fixture->secretId(u"shop/db"_s);
    m_fixture->inspect(*m_agent, m_secret, secretWith(1, knownKeys));
}

void TestKeyChanges::eachKeyIsShownAsReplacedNewOrRemoved()
{
    m_fixture->change(*m_agent, SecretFixture::patchOf(u"shop/db"_s, {u"DB_URL"_s}),
                      secretWith(1, knownKeys), secretWith(2, knownKeys));
    m_fixture->sql("UPDATE access_requests SET finished_at = now() - interval '214 days 1 hour'");
    const QString id = submit({u"DB_URL"_s, u"FRESH"_s}, SecretFixture::removing(u"OLD"_s));
    const QJsonValue changes = changesOf(id);
    QCOMPARE(eachOf(changes["keys"_L1], u"key_name"_s),
             (QStringList{u"DB_URL"_s, u"FRESH"_s, u"OLD"_s}));
    QCOMPARE(eachOf(changes["keys"_L1], u"state"_s),
             (QStringList{u"replaced"_s, u"new"_s, u"removed"_s}));
    QCOMPARE(changes["keys"_L1][0]["note"_L1].toString(), u"last set by a request 214 days ago"_s);
    QCOMPARE(changes["summary_text"_L1].toString(), u"3 keys unchanged."_s);
    m_fixture->sql("UPDATE secrets SET keys_known_at = now() - interval '2 hours'");
    QVERIFY(changesOf(id)["summary_text"_L1].toString().startsWith(
        "3 keys unchanged. As of {time:"_L1));
    QCOMPARE(changes["is_result"_L1], QJsonValue(false));
}

void TestKeyChanges::warnsAboutSimilarKeyNames_data()
{
    QTest::addColumn<QStringList>("keys");
    QTest::addColumn<QString>("similar");
    QTest::newRow("letter left out") << QStringList{u"DB_PASWORD"_s} << u"DB_PASSWORD"_s;
    QTest::newRow("letter added") << QStringList{u"DB_URLS"_s} << u"DB_URL"_s;
    QTest::newRow("letter replaced") << QStringList{u"DB_URI"_s} << u"DB_URL"_s;
    QTest::newRow("last two swapped") << QStringList{u"DB_ULR"_s} << u"DB_URL"_s;
    QTest::newRow("case") << QStringList{u"db_password"_s} << u"DB_PASSWORD"_s;
    QTest::newRow("dash") << QStringList{u"API_KEY"_s} << u"api-key"_s;
    QTest::newRow("next number") << QStringList{u"TOKEN_2"_s} << QString();
    QTest::newRow("two letters") << QStringList{u"DB_PASWRD"_s} << QString();
    QTest::newRow("existing") << QStringList{u"DB_URL"_s} << QString();
}

void TestKeyChanges::warnsAboutSimilarKeyNames()
{
    QFETCH(const QStringList, keys);
    QFETCH(const QString, similar);
    const QJsonValue before = preview(u"shop/db"_s, keys).json();
    QCOMPARE(textsOf(before["secret_keys"_L1]), knownKeys);
    QCOMPARE(textsOf(before["warnings"_L1]).contains(u"similar_key"_s), !similar.isEmpty());
    const QString id = submit(keys);
    QCOMPARE(changesOf(id)["keys"_L1][0]["similar_key"_L1].toString(), similar);
    QCOMPARE(warningsOf(id).contains(u"similar_key"_s), !similar.isEmpty());
}

void TestKeyChanges::combiningMarksDoNotSlowDownKeyComparison()
{
    const QString marks = u'a' + QString(4000, u'\u0301') + QString(4000, u'\u0316');
    const auto compareWith = [](const QString &storedKey) {
        return domain::doneChanges({u"NEW"_s}, {storedKey}, std::nullopt);
    };
    QCOMPARE_LT(test::relativeCost(marks, compareWith), 20);
}

void TestKeyChanges::warnsAboutReadOfMissingKey()
{
    const QJsonValue wrong =
        m_fixture->submit(SecretFixture::readOf(u"shop/db"_s, {u"DB_URL"_s, u"NOPE"_s}));
    QCOMPARE(eachOf(wrong["key_changes"_L1]["keys"_L1], u"state"_s),
             (QStringList{u"present"_s, u"absent"_s}));
    QVERIFY(textsOf(wrong["warnings"_L1]).contains(u"absent_key"_s));
    const QJsonValue right = m_fixture->submit(SecretFixture::readOf(u"shop/db"_s, {u"OLD"_s}));
    QCOMPARE(textsOf(right["warnings"_L1]), QStringList());
}

void TestKeyChanges::previewRejectsSameInputAsSubmission()
{
    QCOMPARE(preview(u"shop/../db"_s, {}).error(), u"invalid_target"_s);
    QCOMPARE(preview(u"shop/db"_s, {u"a\nb"_s}).error(), u"invalid_value"_s);
    const PlayedAgent other(*m_fixture, test::servedVault(u"us"_s, u"secret"_s));
    QCOMPARE(preview(u"shop/new"_s, {}).error(), u"cluster_ambiguous"_s);
}

void TestKeyChanges::viewingOtherKeysRequiresListPermission()
{
    m_fixture->sql(R"(INSERT INTO roles (name, permissions) VALUES ('asker', '["secret.request"]'),
                      ('voter', '["secret.approve"]'), ('lister', '["secret.list"]'))");
    const QJsonValue project =
        m_fixture->create(u"/projects"_s, {{u"name"_s, u"mine"_s}}).value("id"_L1);
    m_fixture->grant(m_fixture->addUser(u"asker"_s, {u"asker"_s}), u"lister"_s,
                     test::jsonText({{u"project_id"_s, project}}));
    m_fixture->addUser(u"voter"_s, {u"voter"_s});

    // Older versions let a requester name any project, which proves nothing about the secret.
    const QString id = submit({u"DB_PASWORD"_s}, {}, u"asker"_s);
    m_fixture->sql("UPDATE access_requests SET is_owned = false, environment = NULL, "
                   "environment_type = NULL, project_id = '" +
                   project.toString().toLatin1() + "'");
    QVERIFY(changesOf(id, u"asker"_s).isUndefined());
    QVERIFY(!warningsOf(id, u"asker"_s).contains(u"similar_key"_s));
    QCOMPARE(preview(u"shop/db"_s, {u"A"_s}, u"asker"_s).status, 403);
    QCOMPARE(m_fixture->send("POST", u"/secrets/%1/refresh"_s.arg(m_secret), {}, u"asker"_s).status,
             404);
    QCOMPARE(m_fixture->listed(u"search=DB_PASS&with_keys=true"_s, u"asker"_s), QStringList());
    m_fixture->submit(SecretFixture::patchOf(u"shop/web"_s, {u"K"_s}), u"asker"_s);
    QCOMPARE(m_fixture->count("sync_jobs WHERE status = 'queued'"), 0);

    QVERIFY(warningsOf(id, u"voter"_s).contains(u"similar_key"_s));
    QCOMPARE(changesOf(id, u"voter"_s)["keys"_L1][0]["note"_L1].toString(),
             u"one letter away from another key"_s);
    QVERIFY(changesOf(id, u"voter"_s)["other_key_count"_L1].isUndefined());
    m_fixture->approve(id);
    m_agent->write(m_agent->claim(u"patch"_s), secretWith(1, knownKeys),
                   secretWith(2, knownKeys + QStringList{u"DB_PASWORD"_s}));
    for (const QString &who : {u"asker"_s, u"voter"_s}) {
        QVERIFY(!test::jsonText(m_fixture->request(id, who)).contains("DB_PASSWORD"));
        QVERIFY(!m_fixture->get(u"/api/v1/requests"_s, who).body.contains("DB_PASSWORD"));
    }
    QCOMPARE(m_fixture->count("audit_events WHERE metadata::text LIKE '%DB_PASSWORD%'"), 0);
    QCOMPARE(changesOf(id)["keys"_L1][0]["similar_key"_L1].toString(), u"DB_PASSWORD"_s);
}

void TestKeyChanges::keysAreUnknownWithoutCurrentAgentReport()
{
    const QString id = submit({u"DB_PASWORD"_s});
    const auto isUnknown = [&] {
        return changesOf(id)["summary_text"_L1].toString().contains("The secret's keys are "_L1) &&
               changesOf(id)["keys"_L1].toArray().isEmpty() &&
               !warningsOf(id).contains(u"similar_key"_s);
    };
    QVERIFY(!isUnknown());
    // The keys of a new version can be others.
    m_agent->discover({{u"shop/db"_s, 2}, {u"shop/web"_s, 1}});
    QVERIFY(isUnknown());

    m_fixture->inspect(*m_agent, m_secret, secretWith(2, knownKeys));
    QVERIFY(!isUnknown());
    m_fixture->submitApproved(SecretFixture::patchOf(u"shop/db"_s, {u"OTHER"_s}));
    // As an older agent reports.
    m_agent->complete(m_agent->claim(u"patch"_s));
    QVERIFY(isUnknown());
    // The approver's look has asked for the keys.
    m_agent->complete(m_agent->claim());

    const QString ofSealed = m_fixture->submit(SecretFixture::patchOf(u"shop/web"_s, {u"K"_s}))
                                 .value("id"_L1)
                                 .toString();
    QCOMPARE(changesOf(ofSealed)["is_refreshing"_L1], QJsonValue(true));
    m_agent->fail(m_agent->claim(), u"Vault is sealed"_s);
    QCOMPARE(changesOf(ofSealed)["summary_text"_L1].toString(),
             u"The secret's keys are unknown."_s);
}

void TestKeyChanges::newVersionRefreshesKeysAndKeepsSimilarKeyWarning()
{
    const QString id = submit({u"DB_PASWORD"_s});
    m_agent->discover({{u"shop/db"_s, 2}, {u"shop/web"_s, 2}});
    // Within the minute of the last answer, and only for the secret with a request.
    const QJsonObject job = m_agent->claim();
    QCOMPARE(job["payload"_L1]["secret_ref"_L1].toString(), u"shop/db"_s);
    QCOMPARE(m_agent->claim(), QJsonObject());
    m_agent->complete(job, {{u"secret"_s, secretWith(2, knownKeys)}});
    QVERIFY(warningsOf(id).contains(u"similar_key"_s));
}

void TestKeyChanges::setMembersShowThatKeysAreBeingLookedUp()
{
    const QJsonArray bodies{SecretFixture::patchOf(u"shop/web"_s, {u"K"_s}),
                            SecretFixture::patchOf(u"shop/mail"_s, {u"K"_s})};
    const QJsonObject set{{u"type"_s, u"patch"_s}, {u"requests"_s, bodies}};
    const QJsonArray made =
        m_fixture->send("POST", u"/request-sets"_s, set, u"developer"_s).json().toArray();
    const auto isRefreshing = [&] {
        const QString members =
            u"/requests?with_summary=true&set_id="_s + made[0][u"id"].toString();
        return m_fixture->read(members, u"approver"_s)[0][u"key_changes"][u"is_refreshing"];
    };
    QCOMPARE(isRefreshing(), QJsonValue(true));
    for (qsizetype left = bodies.size(); left > 0; --left)
        m_agent->complete(m_agent->claim(), {{u"secret"_s, secretWith(1, knownKeys)}});
    QCOMPARE(isRefreshing(), QJsonValue(false));
}

void TestKeyChanges::keysAreRefreshedWhenVoterWithListPermissionViewsRequest()
{
    m_fixture->sql(R"(INSERT INTO roles (name, permissions) VALUES ('asker', '["secret.request"]'),
                      ('voter', '["secret.approve"]'))");
    m_fixture->addUser(u"asker"_s, {u"asker"_s});
    m_fixture->addUser(u"voter"_s, {u"voter"_s});
    const QString id =
        m_fixture->submit(SecretFixture::patchOf(u"shop/web"_s, {u"DB_PASWORD"_s}), u"asker"_s)
            .value("id"_L1)
            .toString();
    for (const QString &who : {u"asker"_s, u"voter"_s})
        QVERIFY(!changesOf(id, who)["is_refreshing"_L1].toBool());
    QCOMPARE(m_agent->claim(), QJsonObject());
    QCOMPARE(changesOf(id)["is_refreshing"_L1], QJsonValue(true));
    m_agent->complete(m_agent->claim(), {{u"secret"_s, secretWith(1, knownKeys)}});
    QVERIFY(warningsOf(id).contains(u"similar_key"_s));
    QCOMPARE(m_agent->claim(), QJsonObject());
}

void TestKeyChanges::warnsThatAddingKeyToPlainValueSecretWillFail()
{
    QJsonObject plain = secretWith(1, {u"value"_s});
    plain.insert(u"form"_s, u"text"_s);
    m_fixture->inspect(*m_agent, m_secret, plain);
    for (const QString &key : {u"PASSWORD"_s, u"value"_s}) {
        const bool fails = key != "value"_L1;
        const QString id = submit({key});
        const QJsonValue changes = changesOf(id);
        QCOMPARE(changes["keys"_L1][0]["state"_L1].toString(), fails ? u"absent"_s : u"replaced"_s);
        QCOMPARE(changes["summary_text"_L1].toString().contains("will fail"_L1), fails);
        QCOMPARE(warningsOf(id).contains(u"absent_key"_s), fails);
    }
}

void TestKeyChanges::approversAreWarnedAboutMalformedJson()
{
    QJsonObject state = secretWith(1, {u"value"_s});
    state.insert(u"form"_s, u"text"_s);
    state.insert(u"json_error"_s, u"line 2: Invalid value"_s);
    m_fixture->inspect(*m_agent, m_secret, state);
    const QString oneKey = submit({u"PASSWORD"_s});
    const QString whole = submit({u"value"_s});
    QCOMPARE(warningsOf(oneKey), QStringList{u"malformed_json"_s});
    QVERIFY(changesOf(oneKey)["summary_text"_L1].toString().contains(
        "JSON, so this request will fail"_L1));
    const QJsonValue read = m_fixture->submit(SecretFixture::readOf(u"shop/db"_s, {u"USER"_s}));
    QCOMPARE(textsOf(read["warnings"_L1]), QStringList{u"malformed_json"_s});
    QVERIFY(read["key_changes"_L1]["keys"_L1][0]["is_suspicious"_L1].toBool());
    QCOMPARE(warningsOf(whole), QStringList{u"replaces_whole_secret"_s});
    QVERIFY(m_fixture->details(m_secret)
                .value("keys_text"_L1)
                .toString()
                .contains("malformed JSON (line 2: Invalid value)"_L1));

    state.remove(u"json_error"_s);
    m_fixture->inspect(*m_agent, m_secret, state);
    QCOMPARE(warningsOf(whole), QStringList());
}

void TestKeyChanges::warnsAboutBinaryValueForTextSecret()
{
    PlayedAgent aws(*m_fixture, {{u"provider_type"_s, u"aws-sm"_s}});
    const auto request = [&](const QString &base64) {
        return m_fixture
            ->submit({{u"target_provider_type"_s, u"aws-sm"_s},
                      {u"target_secret_ref"_s, u"shop/key"_s},
                      {u"justification"_s, u"because"_s},
                      {u"key_values_b64"_s, QJsonObject{{u"value"_s, base64}}}})
            .value("id"_L1)
            .toString();
    };
    const QString binary = request(u"/wD/"_s);
    const QString text = request(u"dGV4dA=="_s);
    const auto warns = [&](const QString &id) {
        return warningsOf(id).contains(u"binary_for_text"_s);
    };
    QVERIFY(!warns(binary));
    QJsonObject state = secretWith(1, {u"value"_s});
    state.insert(u"form"_s, u"text"_s);
    aws.complete(aws.claim(), {{u"secret"_s, state}});
    QVERIFY(warns(binary));
    QVERIFY(!warns(text));
    state.insert(u"form"_s, u"binary"_s);
    m_fixture->inspect(aws, m_fixture->secretId(u"shop/key"_s), state);
    QVERIFY(!warns(binary));
}

void TestKeyChanges::keyRefreshIsThrottledAndNeedsCapableAgent()
{
    PlayedAgent older(*m_fixture, test::servedVault(u"eu"_s, u"secret"_s), {u"versions"_s});
    QCOMPARE(preview(u"shop/web"_s, {}).status, 200);
    m_fixture->submit(SecretFixture::patchOf(u"shop/web"_s, {u"K"_s}));
    QCOMPARE(older.claim(), QJsonObject());
    const QJsonObject job = m_agent->claim();
    QCOMPARE(job["payload"_L1]["secret_ref"_L1].toString(), u"shop/web"_s);
    m_agent->fail(job, u"permission denied"_s);
    QCOMPARE(preview(u"shop/web"_s, {}, u"approver"_s).status, 200);
    QCOMPARE(m_fixture->count("sync_jobs WHERE payload ->> 'secret_ref' = 'shop/web'"), 1);
    QCOMPARE(m_fixture->value("SELECT actor FROM audit_events WHERE action = 'secret.inspect' AND "
                              "metadata ->> 'secret_ref' = 'shop/web'"),
             u"user:"_s + m_fixture->idOf(u"developer"_s).toString(QUuid::WithoutBraces));
    QCOMPARE(m_fixture->listed(u"status=missing"_s), QStringList());
}

void TestKeyChanges::keyRefreshesAreLimitedTo60PerCallerPerMinute()
{
    PlayedAgent::Listing many;
    for (int number = 0; number < 150; ++number)
        many.emplace(u"many/%1"_s.arg(number), 1);
    m_agent->discover(many);
    for (const auto &[ref, version] : many)
        QCOMPARE(preview(ref, {}).status, 200);
    // The calls can fall into two minutes.
    const int asked = m_fixture->count("sync_jobs WHERE status = 'queued'");
    QVERIFY2(asked >= 60 && asked <= 120, QByteArray::number(asked).constData());
}

void TestKeyChanges::tooManyOrInvalidKeysDoNotBlockChange()
{
    QStringList keys{u"a\nb"_s, u"\t"_s, u"<b>{time:x}"_s, u" "_s, QString(600, u'x')};
    while (keys.size() < 1000)
        keys.append(u"KEY_%1"_s.arg(keys.size()));
    m_fixture->inspect(*m_agent, m_secret, secretWith(1, keys));
    QVERIFY(m_fixture->details(m_secret)
                .value("keys_text"_L1)
                .toString()
                .endsWith("4 of them cannot be used in requests."_L1));
    const QString id = submit({u"KEY_999"_s});
    QCOMPARE(changesOf(id)["other_key_count"_L1].toInt(), 999);

    m_fixture->approve(id);
    m_agent->write(m_agent->claim(u"patch"_s), secretWith(1, keys),
                   secretWith(2, keys + QStringList{u"MORE"_s}));
    QCOMPARE(m_fixture->statusOf(id), u"executed"_s);
    QCOMPARE(m_fixture->details(m_secret).value("keys_text"_L1).toString(),
             u"The secret's keys are unknown."_s);
}

void TestKeyChanges::anOlderReportDoesNotReplaceANewerOne()
{
    const QString web = m_fixture->secretId(u"shop/web"_s);
    for (const QJsonObject &late : {secretWith(1, {u"STALE"_s}), test::noSecret()}) {
        m_fixture->sql("UPDATE secrets SET key_names = NULL");
        m_fixture->sql("DELETE FROM sync_jobs WHERE is_automatic");
        m_fixture->submitApproved(SecretFixture::patchOf(u"shop/web"_s, {u"K"_s}));
        const QJsonObject inspection = m_agent->claim();
        m_agent->write(m_agent->claim(u"patch"_s), secretWith(1, {u"STALE"_s}),
                       secretWith(2, {u"K"_s}));
        m_agent->complete(inspection, {{u"secret"_s, late}});
        const QJsonObject details = m_fixture->details(web);
        QCOMPARE(eachOf(details["keys"_L1], u"name"_s), QStringList{u"K"_s});
        QCOMPARE(details["version"_L1].toString(), u"2"_s);
        QCOMPARE(details["state"_L1].toString(), u"present"_s);
    }
}

void TestKeyChanges::executedRequestShowsActualKeyChanges()
{
    const QString id = submit({u"DB_URL"_s, u"FRESH"_s});
    m_fixture->approve(id);
    m_agent->write(m_agent->claim(u"patch"_s), secretWith(2, {u"FRESH"_s, u"X"_s}),
                   secretWith(3, {u"DB_URL"_s, u"FRESH"_s, u"X"_s}));
    const QJsonValue done = changesOf(id);
    QCOMPARE(eachOf(done["keys"_L1], u"state"_s), (QStringList{u"new"_s, u"replaced"_s}));
    QCOMPARE(done["is_result"_L1], QJsonValue(true));
    QCOMPARE(done["summary_text"_L1].toString(), u"1 key unchanged."_s);
}

void TestKeyChanges::changeDoesNotRecreateSecretDeletedSinceSubmission()
{
    const QString first = submit({u"DB_URL"_s});
    const QString second = submit({u"OLD"_s});
    const QJsonObject create{{u"version"_s, u"0"_s}, {u"exists"_s, false}};
    for (const QString &id : {first, second}) {
        m_fixture->approve(id);
        const QJsonObject job = m_agent->claim(u"patch"_s);
        QCOMPARE(m_agent->call(job, u"write"_s, create).error(), u"wrong_state"_s);
        m_agent->fail(job, u"The secret was deleted."_s, {{u"wrote_nothing"_s, true}});
        QCOMPARE(m_fixture->listed(u"status=missing"_s), QStringList{u"shop/db"_s});
    }
    const QString third = submit({u"DB_URL"_s});
    QVERIFY(
        changesOf(third)["summary_text"_L1].toString().contains("this change will create it"_L1));
    m_fixture->approve(third);
    m_agent->write(m_agent->claim(u"patch"_s), test::noSecret(), secretWith(1, {u"DB_URL"_s}));
    QCOMPARE(m_fixture->listed(u"status=missing"_s), QStringList());
}

QTEST_GUILESS_MAIN(TestKeyChanges)
#include "tst_key_changes.moc"
