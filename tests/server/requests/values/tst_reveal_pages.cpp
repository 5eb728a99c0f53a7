// Revealing many values in one call (invariant S3).
#include "server/requests/values/reveal_page_rules.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/services/job_fixture.h"
#include "tests/support/services/race.h"

#include <atomic>
#include <future>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::JobFixture;
using test::Reply;

namespace {

const QString path = u"/api/v1/reveals"_s;
const QByteArray consumed = "secret_wraps WHERE consumed_at IS NOT NULL";

using Values = std::vector<std::pair<QString, QByteArray>>;

QJsonObject selection(const QString &id, const QStringList &keys = {})
{
    QJsonObject selected{{u"id"_s, id}};
    if (!keys.isEmpty())
        selected.insert(u"keys"_s, QJsonArray::fromStringList(keys));
    return selected;
}

QByteArray bodyOf(const QJsonArray &selections)
{
    return QJsonDocument(QJsonObject{{u"requests"_s, selections}}).toJson();
}

Values valuesIn(const Reply &reply)
{
    Values values;
    for (const QJsonArray all = reply.object().value("values"_L1).toArray();
         const QJsonValue &each : all)
        values.emplace_back(each["key_name"_L1].toString(),
                            QByteArray::fromBase64(each["value"_L1].toString().toLatin1()));
    return values;
}

QUuid executedRead(JobFixture &fixture, const QStringList &keys)
{
    const QUuid id = fixture.submitted(fixture.dora, JobFixture::aRead(keys));
    (void)fixture.decision.approve(fixture.as(fixture.abe), id, {}).value();
    for (const QString &key : keys)
        fixture.postWrap(id, key, "value");
    fixture.complete(id);
    return id;
}

} // namespace

class TestRevealPages : public QObject
{
    Q_OBJECT

    std::unique_ptr<BrokerFixture> m_fixture;
    BrokerFixture::BenchAgent m_agent;

    /// `keys` is the JSON list of the keys that the request names.
    QString executed(const Values &values, const QByteArray &keys = "[]")
    {
        QString id = m_fixture->submitRead(keys);
        execute(id, values);
        return id;
    }

    void execute(const QString &id, const Values &values)
    {
        m_fixture->approve(id);
        const QJsonObject job = m_fixture->asAgent(m_agent, "POST", u"/jobs/claim"_s).object();
        for (const auto &[key, value] : values) {
            const QJsonObject wrap{{u"request_id"_s, id},
                                   {u"key_name"_s, key},
                                   {u"value"_s, QString::fromLatin1(value.toBase64())}};
            (void)m_fixture->asAgent(m_agent, "POST", u"/wraps"_s, QJsonDocument(wrap).toJson());
        }
        (void)m_fixture->asAgent(m_agent, "POST",
                                 u"/jobs/%1/complete"_s.arg(job.value("id"_L1).toString()),
                                 R"({"status":"succeeded"})");
    }

    Reply reveal(const QJsonArray &selections, const QByteArray &key = "key",
                 const QString &as = u"developer"_s)
    {
        return m_fixture->post(path, as, bodyOf(selections), {{"Idempotency-Key"_ba, key}});
    }

    int audited(const QByteArray &action)
    {
        return m_fixture->count("audit_events WHERE status = 'success' AND action = '" + action +
                                "' AND correlation_id IN (SELECT id FROM access_requests)");
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        m_agent = m_fixture->mintAgent();
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init() { m_fixture->sql("DELETE FROM access_requests"); }

    void revealsSelectedValuesOfSeveralRequestsOnce()
    {
        const QString first = executed({{u"A"_s, "a"}, {u"B"_s, "b"}});
        const QString second = executed({{u"A"_s, "other"}, {u"EMPTY"_s, ""}});
        m_fixture->sql("UPDATE secret_wraps SET value_type = 'number' WHERE key_name = 'A'");
        const Reply page = reveal({selection(second), selection(first, {u"B"_s})});
        QCOMPARE(page.status, 200);
        QVERIFY(valuesIn(page) == Values({{u"A"_s, "other"}, {u"EMPTY"_s, ""}, {u"B"_s, "b"}}));
        QCOMPARE(page.object()[u"values"].toArray().first().toObject()[u"type"].toString(),
                 u"number"_s);
        QVERIFY(page.object()[u"remaining"].toArray().isEmpty());
        QCOMPARE(audited("wrap.retrieve"), 3);
        QCOMPARE(reveal({selection(second)}, "another").error(), u"wrap_consumed"_s);

        // Without an idempotency key, no copy is kept for a retry.
        const Reply last =
            m_fixture->post(path, u"developer"_s, bodyOf({selection(first, {u"A"_s})}));
        QVERIFY(valuesIn(last) == Values({{u"A"_s, "a"}}));
        QCOMPARE(m_fixture->count("secret_wraps WHERE encrypted_value IS NULL"), 1);
    }

    void listsTheValuesOfAWholeSet()
    {
        QJsonArray members;
        for (const QString &ref : {u"app/a"_s, u"app/b"_s, u"app/c"_s})
            members.append(QJsonObject{{u"target_provider_type"_s, u"file"_s},
                                       {u"target_secret_ref"_s, ref},
                                       {u"justification"_s, u"because"_s}});
        const QJsonObject body{{u"type"_s, u"read"_s}, {u"requests"_s, members}};
        const Reply set = m_fixture->post(u"/api/v1/request-sets"_s, u"developer"_s,
                                          QJsonDocument(body).toJson());
        QCOMPARE(set.status, 201);
        QStringList ids;
        for (const QJsonArray all = set.json().toArray(); const QJsonValue &each : all)
            ids.append(each["id"_L1].toString());
        execute(ids[2], {{u"A"_s, "last"}});
        execute(ids[0], {{u"A"_s, "first"}});
        const QString alone = executed({{u"B"_s, "b"}});
        const auto list = [&](const QString &id, const QString &query) {
            const QString wraps = u"/api/v1/requests/%1/wraps%2"_s.arg(id, query);
            QStringList found;
            for (const QJsonArray all = m_fixture->get(wraps, u"developer"_s).json().toArray();
                 const QJsonValue &each : all)
                found.append(each["key_name"_L1].toString() + each["request_id"_L1].toString());
            return found;
        };
        const QString withSet = u"?with_set=true"_s;
        // A member that is still pending stands for its set too.
        QCOMPARE(list(ids[1], withSet), QStringList({u'A' + ids[0], u'A' + ids[2]}));
        QCOMPARE(list(ids[0], {}), QStringList{u"A"_s});
        QCOMPARE(list(alone, withSet), QStringList{u'B' + alone});
        QCOMPARE(m_fixture->get(u"/api/v1/requests/%1/wraps%2"_s.arg(ids[0], withSet), u"admin"_s)
                     .status,
                 403);
        QCOMPARE(m_fixture->count(consumed), 0);
    }

    void revealsNothingUnlessEverythingCanBeRevealed()
    {
        const QString good = executed({{u"GOOD"_s, "g"}});
        const QString other = executed({{u"USED"_s, "u"}, {u"OLD"_s, "o"}, {u"LEFT"_s, "l"}},
                                       R"(["USED","OLD","LEFT","GONE"])");
        QCOMPARE(reveal({selection(other, {u"USED"_s})}, "earlier").status, 200);
        m_fixture->sql("UPDATE secret_wraps SET expires_at = now() WHERE key_name = 'OLD'");
        const auto refuses = [&](const QJsonObject &bad, int status, const QString &words) {
            const Reply reply = reveal({selection(good), bad});
            const QString body = QString::fromUtf8(reply.body);
            QVERIFY2(reply.status == status && body.contains(words), reply.body.constData());
            QCOMPARE(m_fixture->count(consumed), 1);
        };
        refuses(selection(other, {u"LEFT"_s, u"USED"_s}), 410,
                u"“USED” in “app/db”. This value has already"_s);
        refuses(selection(other, {u"OLD"_s}), 410, u"“OLD” in “app/db”. This value has expired"_s);
        refuses(selection(other), 404, u"did not find the key “GONE” in “app/db”"_s);
        refuses(selection(other, {u"X"_s}), 404, u"does not include the key “X”"_s);
        refuses(selection(m_fixture->submitRead()), 409, u"not_ready"_s);
        refuses(selection(m_fixture->submitPatch()), 404, u"Only read requests"_s);
        refuses(selection(QUuid::createUuid().toString(QUuid::WithoutBraces)), 404, u"not_found"_s);
        refuses(selection(good), 400, u"more than once"_s);
        refuses(selection(other, {u"LEFT"_s, u"LEFT"_s}), 400, u"duplicates"_s);
        refuses({{u"id"_s, other}, {u"keys"_s, QJsonArray()}}, 400, u"/requests/1/keys"_s);
        QCOMPARE(reveal({}).status, 400);
        QCOMPARE(reveal({selection(good)}, "key", u"admin"_s).status, 403);
        const QByteArray ofRequester =
            " WHERE user_id = '" + m_fixture->idOf(u"developer"_s).toByteArray() + '\'';
        m_fixture->sql(R"(UPDATE user_roles SET scope = '{"secret_ref_prefix": "elsewhere/"}')" +
                       ofRequester);
        refuses(selection(other, {u"LEFT"_s}), 403, u"missing_permission"_s);
        m_fixture->sql("UPDATE user_roles SET scope = '{}'" + ofRequester);

        m_fixture->sql("UPDATE access_requests SET fresh_login_seconds = 60 WHERE id = '" +
                       other.toLatin1() +
                       "'; UPDATE sessions SET proven_at = now() - interval '1 hour'");
        refuses(selection(other, {u"LEFT"_s}), 401, u"fresh_login_required"_s);
        QCOMPARE(reveal({selection(good)}).status, 200);
    }

    void lostPageCanBeRepeatedOnAnyServerForOneMinute()
    {
        Values large;
        for (const char letter : {'A', 'B', 'C', 'D', 'E'})
            large.emplace_back(QString(QLatin1Char(letter)), QByteArray(1024 * 1024, letter));
        const QString id = executed(large);
        const Reply first = reveal({selection(id)});
        QVERIFY(valuesIn(first) == Values(large.begin(), large.begin() + 2));
        QVERIFY(first.body.size() <= 4 * 1024 * 1024);
        QCOMPARE(first.object()[u"remaining"].toArray(),
                 QJsonArray{selection(id, {u"C"_s, u"D"_s, u"E"_s})});
        QCOMPARE(m_fixture->count(consumed), 2);

        // The retry doesn't depend on the values of later pages.
        m_fixture->sql("UPDATE secret_wraps SET expires_at = now() WHERE key_name = 'E'");
        const auto another = m_fixture->startAnother();
        client::HttpHeaders headers = test::bearer(m_fixture->tokenOf(u"developer"_s));
        headers.emplace_back("Idempotency-Key"_ba, "key"_ba);
        const Reply again = test::HttpCaller(QUrl(another->url()))
                                .send({.method = "POST",
                                       .path = path,
                                       .body = bodyOf({selection(id)}),
                                       .headers = headers});
        QVERIFY(again.body == first.body);
        QCOMPARE(audited("wrap.retrieve"), 2);
        QCOMPARE(audited("wrap.refetch"), 2);
        QCOMPARE(m_fixture->count("idempotency_keys"), 0);
        QCOMPARE(reveal({selection(id)}, "another").error(), u"wrap_consumed"_s);

        QVERIFY(valuesIn(reveal({selection(id, {u"C"_s, u"D"_s})})) ==
                Values(large.begin() + 2, large.begin() + 4));
        QCOMPARE(m_fixture->count(consumed + " AND expires_at <= now() + interval '1 minute'"), 4);
        m_fixture->sql("UPDATE secret_wraps SET expires_at = now()");
        QCOMPARE(reveal({selection(id)}).error(), u"wrap_consumed"_s);
    }

    void refusesRequestsWithTooManyValues()
    {
        const QString id = executed({{u"A"_s, "a"}});
        m_fixture->sql(
            "INSERT INTO secret_wraps (id, request_id, key_name, kms_key_id, byte_length, "
            "expires_at, shredded_at) SELECT gen_random_uuid(), request_id, 'K' || n, "
            "kms_key_id, 1, now(), now() FROM secret_wraps, generate_series(1, 10000) n");
        QCOMPARE(reveal({selection(id)}).error(), u"invalid_value"_s);
    }

    void pageIsLimitedByDataKeysNotByValues()
    {
        std::vector<domain::SecretWrap> wraps(1000, {.keyName = u"K"_s, .byteLength = 40});
        QCOMPARE(domain::revealPageSize(wraps), 1000U);
        for (std::size_t at = 0; at < wraps.size(); ++at)
            wraps[at].dataKeyCiphertext = QByteArray::number(at / 2);
        QCOMPARE(domain::revealPageSize(wraps), 200U);
    }

    void keyServiceOutageConsumesNothing()
    {
        JobFixture fixture;
        const std::vector<api::RevealSelection> all{{executedRead(fixture, {u"A"_s, u"B"_s})}};
        fixture.kms.available = false;
        QCOMPARE(fixture.reveal.revealPage(fixture.as(fixture.dora), all, {}).error().code,
                 core::ErrorCode::Unavailable);
        QCOMPARE(fixture.count(consumed), 0);
    }

    void exactlyOneOfConcurrentRevealsGetsAllValues()
    {
        JobFixture fixture;
        std::vector<std::vector<api::RevealSelection>> pairs;
        for (int round = 0; round < test::rounds; ++round)
            pairs.push_back({{executedRead(fixture, {u"A"_s, u"B"_s})},
                             {executedRead(fixture, {u"A"_s, u"B"_s})}});
        const auto dora = fixture.loggedIn(fixture.dora);
        std::atomic<int> winners = 0;
        std::atomic<int> strange = 0;
        test::race(fixture, [&](int racer, int round) {
            auto both = pairs[static_cast<std::size_t>(round)];
            if (racer % 2 == 1)
                std::ranges::reverse(both);
            const auto page = fixture.reveal.revealPage(dora, both, QByteArray::number(racer));
            winners += page && page->values.size() == 4;
            strange += page ? page->values.size() != 4
                            : page.error().code != core::ErrorCode::WrapConsumed;
        });
        QCOMPARE(winners.load(), test::rounds);
        QCOMPARE(strange.load(), 0);
    }

    /// Otherwise, it could deadlock with a call that stops the same requests in another order.
    void revealHoldsNoLockWhileItWaits()
    {
        const QString ids[] = {executed({{u"A"_s, "a"}}), executed({{u"B"_s, "b"}}),
                               executed({{u"C"_s, "c"}})};
        const QByteArray body = bodyOf({selection(ids[0]), selection(ids[1]), selection(ids[2])});
        const auto headers = test::bearer(m_fixture->tokenOf(u"developer"_s));
        std::future<Reply> reply;
        {
            storage::Transaction tx(m_fixture->db.database.connection());
            tx.execute(u"SELECT FROM secret_wraps WHERE key_name = 'B' FOR UPDATE"_s);
            reply = std::async(std::launch::async, [&] {
                return test::HttpCaller(QUrl(m_fixture->application->url()))
                    .send({.method = "POST", .path = path, .body = body, .headers = headers});
            });
            QTRY_VERIFY_WITH_TIMEOUT(
                tx.queryRow(
                    u"SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))"_s),
                60'000);
            QCOMPARE(tx.query(u"SELECT FROM secret_wraps FOR UPDATE SKIP LOCKED"_s).size(), 3U);
        }
        // The server needs this thread's event loop to respond.
        QTRY_VERIFY_WITH_TIMEOUT(
            reply.wait_for(std::chrono::seconds(0)) == std::future_status::ready, 60'000);
        QCOMPARE(valuesIn(reply.get()).size(), 3U);
    }
};

QTEST_GUILESS_MAIN(TestRevealPages)
#include "tst_reveal_pages.moc"
