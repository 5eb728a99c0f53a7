// The server checks new values, and only possible approvers learn the results.
#include "server/maintenance/archive_repository.h"
#include "shared/process/json_log.h"
#include "tests/server/locks/locked_broker.h"
#include "tests/server/requests/sets/set_broker.h"
#include "tests/support/broker/event_reader.h"
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/fakes/smtp_server.h"
#include "tests/support/sample_certificates.h"
#include "tests/support/sample_keys.h"
#include "tests/support/services/own_cluster.h"
#include "tests/support/signed_orders.h"

#include <unistd.h>

#include <QJsonDocument>
#include <QProcess>
#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::eachOf;
using test::Reply;
using test::SecretFixture;

namespace {

const QString requester = u"developer"_s;
const QString approver = u"approver"_s;
const QJsonObject checked{{u"check_values"_s, true}};
const QJsonObject kept{{u"keep"_s, true}};
const QJsonObject askedByLink{{u"ask"_s, QJsonObject{{u"link"_s, true}}}};
const QJsonObject askedOfCarla{{u"ask"_s, QJsonObject{{u"email"_s, u"carla@example.org"_s}}}};

QString expiredPem()
{
    return QString::fromLatin1(test::expiredCertificate());
}

QJsonObject withMember(QJsonObject object, const QString &name, const QJsonValue &value)
{
    object.insert(name, value);
    return object;
}

QJsonObject changeOf(const QJsonObject &values, const QJsonObject &more = {})
{
    QJsonObject body = SecretFixture::patchOf(u"shop/db"_s, {}, {{u"key_values"_s, values}});
    for (const QString &name : more.keys())
        body.insert(name, more[name]);
    return body;
}

/// Returns `KEY: code` for each finding.
QStringList findingsIn(const QJsonValue &request)
{
    QStringList lines;
    for (const QJsonValue one : request[u"value_checks"][u"findings"].toArray())
        lines.append(one[u"key_name"].toString() + u": "_s + one[u"code"].toString());
    return lines;
}

/// Returns `pointer: detail` for each problem in a refusal.
QStringList problemsIn(const Reply &reply)
{
    QStringList lines;
    for (const QJsonValue one : reply.json()[u"errors"].toArray())
        lines.append(one[u"pointer"].toString() + u": "_s + one[u"detail"].toString());
    return reply.status == 412 ? lines : QStringList{QString::fromUtf8(reply.body)};
}

/// Redirects the server's log to a file, at the most detailed level.
class CapturedLog
{
public:
    CapturedLog()
    {
        if (!m_file.open() || ::dup2(m_file.handle(), STDERR_FILENO) < 0)
            qFatal("cannot redirect the log");
        process::installJsonLog(process::LogLevel::Debug);
    }

    CapturedLog(const CapturedLog &) = delete;
    CapturedLog &operator=(const CapturedLog &) = delete;

    ~CapturedLog()
    {
        process::installJsonLog(process::LogLevel::Error);
        process::flushLog();
        ::dup2(m_standardError, STDERR_FILENO);
        ::close(m_standardError);
    }

    QByteArray text() const
    {
        process::flushLog();
        QFile file(m_file.fileName());
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private:
    int m_standardError = ::dup(STDERR_FILENO);
    QTemporaryFile m_file;
};

QByteArray dumpOf(const SecretFixture &fixture)
{
    QProcess dump;
    dump.start(u"pg_dump"_s,
               {u"--data-only"_s, u"-d"_s, test::PostgresFixture::ownerUrl(fixture.db.url)});
    if (!dump.waitForFinished(test::deadlineMs) || dump.exitCode() != 0)
        qFatal("pg_dump: %s", dump.readAllStandardError().constData());
    return dump.readAllStandardOutput();
}

QByteArray archiveOf(SecretFixture &fixture)
{
    storage::Transaction tx(fixture.db.database.connection());
    QByteArray text;
    for (const auto &one : storage::ArchiveRepository(QDate::currentDate().addDays(2))
                               .list(tx, domain::ArchiveKind::Request, {}, 100))
        text += one.record;
    return text;
}

QByteArray eventsUntil(test::EventReader &reader, const QByteArray &lastType)
{
    QByteArray text;
    while (const auto event = reader.next()) {
        text += QJsonDocument(event->data).toJson();
        if (event->type == lastType)
            break;
    }
    return text;
}

} // namespace

class TestValueCheckRoutes : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SecretFixture> m_fixture;

    QString submit(const QJsonObject &values, const QJsonObject &more = {},
                   const QString &who = requester)
    {
        return m_fixture->submit(changeOf(values, more), who).value(u"id").toString();
    }

    Reply step(const QString &id, const QString &verb, const QJsonObject &body, const QString &who)
    {
        return m_fixture->send("POST", u"/requests/%1/%2"_s.arg(id, verb), body, who);
    }

    Reply enterAsCarla(const QString &id, const QJsonObject &body)
    {
        return step(id, u"values"_s, withMember(body, u"key_name"_s, u"K"_s), u"carla"_s);
    }

    QString newLink(const QString &id)
    {
        const Reply made = step(id, u"links"_s, {{u"key_name"_s, u"K"_s}}, requester);
        return made.json()[u"url"].toString().section(u'#', 1);
    }

    Reply enterByLink(const QString &token, const QJsonObject &body)
    {
        return m_fixture->send("POST", u"/links/enter"_s, withMember(body, u"token"_s, token), {});
    }

    /// Counts the rows that a submission or an entered value would add or remove.
    QList<int> rowCounts() const
    {
        QList<int> counts;
        for (const char *table : {"access_requests", "secret_wraps", "audit_events", "secrets",
                                  "idempotency_keys", "notification_outbox"})
            counts.append(m_fixture->count(table));
        return counts;
    }

    /// Returns the bodies and ETags of everything that `who` can read about the request.
    QByteArray everythingFor(const QString &id, const QString &who)
    {
        QByteArray text;
        const QString one = u"/requests/"_s + id;
        for (const QString &path : QStringList{one, one + u"/explain"_s, one + u"/timeline"_s,
                                               u"/requests"_s, u"/requests?with_summary=true"_s,
                                               u"/requests?with_summary=true&may_decide=true"_s}) {
            const Reply reply = m_fixture->get(u"/api/v1"_s + path, who);
            text += reply.status == 200 ? reply.header("etag") + reply.body
                                        : QByteArray::number(reply.status);
        }
        return text;
    }

private Q_SLOTS:

    /// Events wait for open transactions of the whole cluster.
    void initTestCase()
    {
        test::useOwnCluster();
        m_fixture = std::make_unique<SecretFixture>(
            [](config::ServerConfig &config) { config.pagesUrl = u"https://sb.example.org"_s; });
        m_fixture->sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('on-call', '[]'), ('other', '["secret.approve"]');
            UPDATE workflow_definitions SET allow_self_approval = true,
                approver_role_id = (SELECT id FROM roles WHERE name = 'approver'),
                emergency_role_id = (SELECT id FROM roles WHERE name = 'on-call'))");
        m_fixture->addUser(u"olli"_s, {u"on-call"_s});
        m_fixture->addUser(u"outsider"_s, {u"other"_s});
        m_fixture->addUser(u"carla"_s, {u"approver"_s, u"on-call"_s});
        m_fixture->addUser(u"lead"_s, {u"developer"_s, u"approver"_s, u"on-call"_s});
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init() { m_fixture->sql("DELETE FROM access_requests"); }

    void mistakesAreDetectedInValuesFromRequesterColleagueOrLink_data()
    {
        QTest::addColumn<QByteArray>("value");
        const QByteArray pem = test::expiredCertificate();
        const qint64 now = QDateTime::currentSecsSinceEpoch();
        constexpr qint64 day = 24 * 3600;
        QTest::newRow("utf16") << QByteArray("\xff\xfex\0", 4);
        QTest::newRow("placeholder") << "changeme"_ba;
        QTest::newRow("malformed_json") << "{\"a\": 1,}"_ba;
        QTest::newRow("pem_missing_line_breaks") << "-----BEGIN A----- AAAA -----END A-----"_ba;
        QTest::newRow("pem_escaped_line_breaks") << QByteArray(pem).replace("\n", "\\n");
        QTest::newRow("leading_line_break") << "\nx"_ba;
        QTest::newRow("trailing_line_break") << "x\n"_ba;
        QTest::newRow("outer_space") << "x "_ba;
        QTest::newRow("invisible_characters") << u"x\u200b"_s.toUtf8();
        QTest::newRow("quoted") << "'x'"_ba;
        QTest::newRow("byte_order_mark") << u"\ufeffx"_s.toUtf8();
        QTest::newRow("certificate_expired") << pem;
        QTest::newRow("certificate_not_yet_valid")
            << test::pemOf({.notBefore = now + day, .notAfter = now + 90 * day});
        QTest::newRow("certificate_expires_soon")
            << test::pemOf({.notBefore = now - 89 * day, .notAfter = now + day});
    }

    void mistakesAreDetectedInValuesFromRequesterColleagueOrLink()
    {
        QFETCH(const QByteArray, value);
        const QString encoded = QString::fromLatin1(value.toBase64());
        const QJsonObject entered{{u"value_b64"_s, encoded}};
        // Only this store accepts values that aren't text.
        const QJsonObject inKubernetes{{u"target_provider_type"_s, u"kubernetes"_s}};
        const QString submitted = submit(
            {}, withMember(inKubernetes, u"key_values_b64"_s, QJsonObject{{u"K"_s, encoded}}));
        const QString byColleague = submit({{u"K"_s, askedOfCarla}}, inKubernetes);
        QCOMPARE(enterAsCarla(byColleague, withMember(entered, u"check_values"_s, true)).status,
                 412);
        QCOMPARE(enterAsCarla(byColleague, entered).status, 204);
        const QString byLink = submit({{u"K"_s, askedByLink}}, inKubernetes);
        const QString token = newLink(byLink);
        QCOMPARE(enterByLink(token, entered).status, 204);
        for (const QString &id : {submitted, byColleague, byLink})
            QCOMPARE(findingsIn(m_fixture->request(id)),
                     QStringList{u"K: "_s + QString::fromLatin1(QTest::currentDataTag())});
    }

    void valueProblemAddsTagToRequestButNoWarning()
    {
        const QString id = submit({{u"A"_s, u"fine"_s}, {u"B"_s, u""_s}, {u"C"_s, expiredPem()}});
        const QJsonValue request = m_fixture->request(id);
        QCOMPARE(findingsIn(request), (QStringList{u"B: empty"_s, u"C: certificate_expired"_s}));
        QCOMPARE(request[u"value_checks"][u"findings"][1][u"text"].toString(),
                 u"certificate expired on 2020-03-01"_s);
        QCOMPARE(eachOf(request[u"summary"][u"tags"], u"code"_s).first(), u"value_problem"_s);
        QVERIFY(!request[u"summary"][u"is_routine"].toBool());
        QCOMPARE(test::textsOf(request[u"warnings"]), QStringList{u"no_live_agent"_s});
        const QJsonValue listed = m_fixture->read(u"/requests?with_summary=true"_s, approver)[0];
        QCOMPARE(listed[u"value_checks"], request[u"value_checks"]);
        QCOMPARE(listed[u"summary"], request[u"summary"]);
        QVERIFY(m_fixture->read(u"/requests"_s, approver)[0][u"value_checks"].isUndefined());
        QCOMPARE(step(id, u"approve"_s, {{u"seen_warnings"_s, QJsonArray()}}, approver).status,
                 200);
        QVERIFY(!m_fixture->request(id).contains(u"value_checks"));
    }

    void requestWithOnlyInformationalFindingIsStillRoutine()
    {
        const QJsonObject values{{u"K"_s, u"a\r\nb\r\n"_s}};
        const QJsonValue request = m_fixture->request(submit(values, checked));
        QCOMPARE(findingsIn(request), QStringList{u"K: windows_line_endings"_s});
        QVERIFY(request[u"summary"][u"is_routine"].toBool());
    }

    void summaryShowsHowManyValuesWereChecked()
    {
        const QJsonObject generated{{u"generate"_s, QJsonObject()}};
        const QString mixed = submit({{u"A"_s, u"fine"_s},
                                      {u"B"_s, generated},
                                      {u"C"_s, askedOfCarla},
                                      {u"D"_s, QJsonObject{{u"remove"_s, true}}}},
                                     checked);
        const QJsonValue checks = m_fixture->request(mixed).value(u"value_checks");
        QCOMPARE(test::textsOf(checks[u"checked_keys"]), QStringList{u"A"_s});
        QCOMPARE(checks[u"summary_text"].toString(),
                 u"1 of 3 values was checked for common mistakes."_s);
        QVERIFY(!m_fixture->request(submit({{u"B"_s, generated}})).contains(u"value_checks"));
    }

    void eachSetMemberHasItsOwnCheckResults()
    {
        test::set_broker::SetBroker broker;
        const QJsonObject second =
            changeOf({{u"K"_s, u"changeme"_s}}, {{u"target_secret_ref"_s, u"shop/mail"_s}});
        const QString id = broker.submitMembers({changeOf({{u"K"_s, u"fine"_s}}), second}).first();
        const QJsonArray members = broker.members(id, approver);
        QCOMPARE(findingsIn(members[0]), QStringList{u"K: placeholder"_s});
        QCOMPARE(findingsIn(members[1]), QStringList());
        QVERIFY(!QJsonDocument(broker.members(id, requester)).toJson().contains("value_"));
    }

    void keyIsComparedWithCertificateInAnotherSetMember()
    {
        test::set_broker::SetBroker broker;
        const test::SampleKey own;
        const auto setWith = [&](const test::SampleKey &key, const QJsonObject &more = {}) {
            return QJsonArray{changeOf({{u"CRT"_s, QString::fromLatin1(own.certificate())}}, more),
                              changeOf({{u"KEY"_s, QString::fromLatin1(key.pem())}},
                                       withMember(more, u"target_secret_ref"_s, u"shop/key"_s))};
        };
        const auto findingsOfKey = [&](const QJsonArray &set) {
            QStringList findings;
            for (const QJsonValue each :
                 broker.members(broker.submitMembers(set).first(), approver))
                findings += findingsIn(each).filter(u"KEY"_s);
            return findings;
        };
        const test::SampleKey other;
        QCOMPARE(problemsIn(broker.trySubmitSet(setWith(other, checked))),
                 QStringList{u"/requests/1/key_values/KEY: private key does not match the "
                             u"certificate in this change"_s});
        QCOMPARE(findingsOfKey(setWith(other)), QStringList{u"KEY: key_mismatch"_s});
        QCOMPARE(findingsOfKey(setWith(own, checked)), QStringList());
    }

    void correctionIsComparedWithTheRestOfItsSet()
    {
        test::set_broker::SetBroker broker;
        const test::SampleKey own;
        const test::SampleKey other;
        const QStringList refs{u"shop/crt"_s, u"shop/key"_s, u"shop/user"_s};
        const auto member = [&](int at, const QJsonValue &value) {
            return changeOf({{u"K"_s, value}}, {{u"target_secret_ref"_s, refs[at]}});
        };
        const auto text = [](const QByteArray &pem) { return QString::fromLatin1(pem); };
        QStringList ids = broker.submitMembers(
            {member(0, text(own.certificate())), member(1, text(own.pem())), member(2, u"app"_s)});
        const auto mismatchesAfter = [&](int at, const QJsonValue &value) {
            ids[at] = broker.submitId(withMember(member(at, value), u"corrects_id"_s, ids[at]));
            return findingsIn(broker.request(ids[at], approver)).contains(u"K: key_mismatch"_s);
        };
        QVERIFY(mismatchesAfter(1, text(other.pem())));
        QVERIFY(mismatchesAfter(1, kept));
        QVERIFY(!mismatchesAfter(2, u"shop"_s));
        QVERIFY(!mismatchesAfter(1, text(own.pem())));
        QVERIFY(mismatchesAfter(0, text(other.certificate())));
    }

    void valuesOfLockedSecretsAreNotChecked()
    {
        using namespace test::locked_broker;
        LockedBroker broker;
        lock::Order order = test::orderBy(carl);
        order.set = std::exchange(order.remove, {});
        const QString sealed = QString::fromLatin1(QByteArray(40, ' ').toBase64());
        const Reply made =
            broker.submit(order, {{u"sealed_values"_s, QJsonObject{{u"K"_s, sealed}}}});
        QCOMPARE(made.status, 201);
        QCOMPARE(broker.count("secret_wraps WHERE check_result IS NULL"), 1);
    }

    void resultsAreVisibleOnlyToPossibleApprovers()
    {
        const QString id = submit({{u"A"_s, u"changeme"_s}, {u"K"_s, askedOfCarla}}, {}, u"lead"_s);
        QCOMPARE(enterAsCarla(id, {{u"value"_s, u"x\n"_s}}).status, 204);
        submit({{u"OTHER"_s, u"fine"_s}}, {}, u"lead"_s);
        for (const QString &who : {approver, u"olli"_s})
            QCOMPARE(findingsIn(m_fixture->request(id, who)),
                     (QStringList{u"A: placeholder"_s, u"K: trailing_line_break"_s}));

        // The requester and the supplier have every role that an approver could need.
        const QStringList others{u"lead"_s, u"carla"_s, u"outsider"_s, u"auditor"_s, u"admin"_s};
        QByteArrayList before;
        for (const QString &who : others) {
            QVERIFY(m_fixture->request(id, who).contains(u"summary"));
            before.append(everythingFor(id, who));
        }
        m_fixture->sql("UPDATE secret_wraps SET check_result = NULL WHERE key_name <> 'OTHER'");
        QVERIFY(!m_fixture->request(id).contains(u"value_checks"));
        for (qsizetype at = 0; at < others.size(); ++at)
            QCOMPARE(everythingFor(id, others[at]), before[at]);
    }

    void tokenWithoutTheApprovePermissionGetsNoResults()
    {
        const QString path = u"/api/v1/requests/"_s + submit({{u"K"_s, u"changeme"_s}});
        m_fixture->addUser(u"both"_s, {u"approver"_s, u"on-call"_s, u"auditor"_s});
        const QByteArray token = m_fixture->makeToken(u"both"_s, R"(["request.read_all"])");
        const Reply reply = m_fixture->http->send({.path = path, .headers = test::bearer(token)});
        QCOMPARE(reply.status, 200);
        QVERIFY(!reply.body.contains("value_checks"));
    }

    void requestPastItsExpiryTimeShowsNoCheckResults()
    {
        const QString id = submit({{u"K"_s, u"changeme"_s}});
        m_fixture->sql("UPDATE access_requests SET expires_at = now() - interval '1 minute'");
        QVERIFY(!m_fixture->request(id).contains(u"value_checks"));
    }

    void keptValuesKeepTheirFindingsButDoNotBlockCorrection()
    {
        const QString first = submit({{u"A"_s, u"changeme"_s}, {u"B"_s, u"todo"_s}});
        const QJsonObject more = withMember(checked, u"corrects_id"_s, first);
        QCOMPARE(
            problemsIn(m_fixture->trySubmit(changeOf({{u"A"_s, kept}, {u"B"_s, u"x "_s}}, more))),
            QStringList{u"/key_values/B: starts or ends with a space"_s});
        QCOMPARE(m_fixture->statusOf(first), u"pending"_s);
        const QString second = submit({{u"A"_s, kept}, {u"B"_s, u"fine"_s}}, more);
        QCOMPARE(findingsIn(m_fixture->request(second)), QStringList{u"A: placeholder"_s});
        QCOMPARE(m_fixture->count("secret_wraps WHERE check_result IS NOT NULL"), 2);

        // A server from before the checks stored no result.
        m_fixture->sql("UPDATE secret_wraps SET check_result = NULL");
        const QString third = submit({{u"A"_s, kept}}, {{u"corrects_id"_s, second}});
        QCOMPARE(findingsIn(m_fixture->request(third)), QStringList{u"A: placeholder"_s});
    }

    void keyIsComparedWithCertificateAgainInEachCorrection()
    {
        const test::SampleKey first;
        const test::SampleKey second;
        const QString certificate = QString::fromLatin1(first.certificate());
        const QJsonObject values{{u"CRT"_s, certificate},
                                 {u"KEY"_s, QString::fromLatin1(second.pem())}};
        QCOMPARE(
            problemsIn(m_fixture->trySubmit(changeOf(values, checked))),
            QStringList{
                u"/key_values/KEY: private key does not match the certificate in this change"_s});
        QString id = submit(values);
        // `check_values` never reports on kept values, so these corrections are all accepted.
        const auto correct = [&](const QJsonObject &next) {
            id = submit(next, withMember(checked, u"corrects_id"_s, id));
            return findingsIn(m_fixture->request(id));
        };
        const QStringList good{u"CRT: certificate_expiry"_s};
        const QStringList bad = good + QStringList{u"KEY: key_mismatch"_s};
        QCOMPARE(findingsIn(m_fixture->request(id)), bad);
        for (const char *verdict : {"key_mismatch", "does not match"}) {
            QVERIFY(everythingFor(id, approver).contains(verdict));
            QVERIFY(!everythingFor(id, requester).contains(verdict));
        }
        QCOMPARE(correct({{u"CRT"_s, kept}, {u"KEY"_s, kept}}), bad);
        QCOMPARE(correct({{u"CRT"_s, QString::fromLatin1(second.certificate())}, {u"KEY"_s, kept}}),
                 good);
        QCOMPARE(correct({{u"CRT"_s, certificate}, {u"KEY"_s, kept}}), bad);
        QCOMPARE(correct({{u"KEY"_s, kept}}), QStringList());
    }

    void checkValuesOptionRejectsBadSubmissionWithoutSideEffects()
    {
        const QJsonObject values{{u"A"_s, u"fine"_s}, {u"B"_s, u"'todo'\n"_s}, {u"C/D"_s, u""_s}};
        const auto post = [&](const QString &path, const QJsonObject &more) {
            return m_fixture->post(u"/api/v1"_s + path, requester,
                                   QJsonDocument(changeOf(values, more)).toJson(),
                                   {{"Idempotency-Key", "one-key-for-both-attempts"}});
        };
        (void)m_fixture->tokenOf(requester);
        const QList<int> before = rowCounts();
        const QStringList problems{u"/key_values/B: ends with a line break"_s,
                                   u"/key_values/B: is wrapped in quotes"_s,
                                   u"/key_values/C~1D: empty"_s};
        QCOMPARE(problemsIn(post(u"/requests"_s, checked)), problems);
        QCOMPARE(problemsIn(m_fixture->send("POST", u"/requests/check"_s, changeOf(values, checked),
                                            requester)),
                 problems);
        QCOMPARE(rowCounts(), before);
        const QJsonObject withoutReason = withMember(checked, u"justification"_s, u""_s);
        QCOMPARE(post(u"/requests"_s, withoutReason).error(), u"invalid_value"_s);
        QCOMPARE(post(u"/requests"_s, {}).status, 201);
    }

    void checkValuesOptionRejectsBadEnteredValueWithoutSideEffects()
    {
        const QString id = submit({{u"A"_s, u"changeme"_s}, {u"K"_s, askedOfCarla}});
        const QString token = newLink(submit({{u"A"_s, u"changeme"_s}, {u"K"_s, askedByLink}}));
        const auto entering = [](const QString &value) {
            return withMember(checked, u"value"_s, value);
        };
        (void)m_fixture->tokenOf(u"carla"_s);
        const QList<int> before = rowCounts();
        const QStringList problems{u"/value: ends with a line break"_s};
        QCOMPARE(problemsIn(enterAsCarla(id, entering(u"x\n"_s))), problems);
        QCOMPARE(problemsIn(enterByLink(token, entering(u"x\n"_s))), problems);
        QCOMPARE(rowCounts(), before);
        QCOMPARE(enterByLink(token, entering({})).error(), u"invalid_value"_s);
        QCOMPARE(enterAsCarla(id, entering(u"fine"_s)).status, 204);
        QCOMPARE(enterByLink(token, entering(u"fine"_s)).status, 204);
    }

    void resultsAreEncryptedAtFixedSizeAndDeletedWithValue()
    {
        const QString id = submit({{u"A"_s, u"x"_s}, {u"B"_s, u"x"_s}, {u"C"_s, expiredPem()}});
        QCOMPARE(m_fixture->value(
                     "SELECT count(DISTINCT check_result) || ' ' || "
                     "string_agg(DISTINCT length(check_result)::text, ',') FROM secret_wraps"),
                 u"3 48"_s);
        m_fixture->sql("UPDATE secret_wraps SET check_result = (SELECT check_result FROM "
                       "secret_wraps WHERE key_name = 'A') WHERE key_name = 'C'");
        QCOMPARE(test::textsOf(m_fixture->request(id).value(u"value_checks")[u"checked_keys"]),
                 (QStringList{u"A"_s, u"B"_s}));
        QCOMPARE(step(id, u"cancel"_s, {}, requester).status, 200);
        QCOMPARE(m_fixture->count("secret_wraps WHERE check_result IS NULL"), 3);
    }

    void resultsSurviveAKeyRotation()
    {
        bool isRotated = false;
        SecretFixture fixture([&](config::ServerConfig &config) {
            if (isRotated)
                config.wrapMasterKeyPrevious = std::exchange(
                    config.wrapMasterKey, core::SecretBytes::copyOf(std::string(32, 'n')));
        });
        const QString id = fixture.submitPatch(R"({"K":"changeme"})");
        isRotated = true;
        const auto rotated = fixture.startAnother();
        test::HttpCaller http{QUrl(rotated->url())};
        QCOMPARE(http.send({.method = "POST",
                            .path = u"/api/v1/kms/rewrap"_s,
                            .body = "{}",
                            .headers = test::bearer(fixture.tokenOf(u"admin"_s))})
                     .status,
                 200);
        const Reply reply = http.send({.path = u"/api/v1/requests/"_s + id,
                                       .headers = test::bearer(fixture.tokenOf(approver))});
        QCOMPARE(findingsIn(reply.json()), QStringList{u"K: placeholder"_s});
    }

    void valueChecksCanBeDisabledInServerConfig()
    {
        bool checksValues = false;
        SecretFixture fixture(
            [&](config::ServerConfig &config) { config.checksValues = checksValues; });
        const QJsonObject body = changeOf({{u"K"_s, u"changeme"_s}}, checked);
        QCOMPARE(fixture.trySubmit(body).status, 201);
        QCOMPARE(fixture.count("secret_wraps WHERE check_result IS NOT NULL"), 0);

        checksValues = true;
        const auto checking = fixture.startAnother();
        const Reply made =
            test::HttpCaller(QUrl(checking->url()))
                .send({.method = "POST",
                       .path = u"/api/v1/requests"_s,
                       .body = QJsonDocument(changeOf({{u"K"_s, u"todo"_s}})).toJson(),
                       .headers = test::bearer(fixture.tokenOf(requester))});
        QCOMPARE(fixture.count("secret_wraps WHERE check_result IS NOT NULL"), 1);
        QVERIFY(!fixture.request(made.json()[u"id"].toString()).contains(u"value_checks"));
    }

    void resultsDoNotLeakIntoLogsNotificationsOrDumps();
};

void TestValueCheckRoutes::resultsDoNotLeakIntoLogsNotificationsOrDumps()
{
    test::SmtpServer mail(test::receiverIdentity().configuration);
    test::ScriptedHttpServer hook(test::always(200), test::receiverIdentity().configuration);
    SecretFixture fixture([&](config::ServerConfig &config) {
        test::allowReceivers(config);
        config.notifications.mail.url = QUrl(u"smtp://localhost:%1"_s.arg(mail.port()));
        config.notifications.mail.from = u"sb@example.org"_s;
    });
    const CapturedLog log;
    fixture.sql("UPDATE workflow_definitions SET min_approvers = 2");
    test::setChannels(fixture,
                      {u"email:approvers"_s, test::hookAt(hook), test::hookAt(hook, u"slack"_s)});
    test::EventReader events(fixture.application->url(), fixture.tokenOf(approver));
    QVERIFY(events.isOpen());

    std::map<QByteArray, QByteArray> places;
    const Reply made = fixture.trySubmit(changeOf({{u"A"_s, u"x\n"_s}, {u"B"_s, expiredPem()}}));
    const QString id = made.json()[u"id"].toString();
    const QString path = u"/api/v1/requests/"_s + id;
    QCOMPARE(findingsIn(fixture.request(id)).size(), 2);
    QTRY_VERIFY(!mail.mails().empty() && hook.requests().size() >= 2);
    // The replay asks for more than was stored, so the server reads the request again.
    const client::HttpHeaders key{{"Idempotency-Key", "the-key-of-this-vote"}};
    client::HttpHeaders minimal = key;
    minimal.emplace_back("Prefer", "return=minimal");
    QCOMPARE(fixture.post(path + u"/approve"_s, approver, "{}", minimal).status, 200);
    places["responses to POST"] =
        made.body + fixture.post(path + u"/approve"_s, approver, "{}", key).body;
    QCOMPARE(places["responses to POST"].count("requester_id"), 2);
    QCOMPARE(findingsIn(fixture.request(id)).size(), 2);
    places["dump"] = dumpOf(fixture);
    for (const QString &other : QStringList{path + u"/timeline"_s, path + u"/explain"_s})
        places["other routes"] += fixture.get(other, approver).body;
    places["responses to POST"] +=
        fixture.post(path + u"/reject"_s, approver, R"({"reason":"no"})").body;
    places["events"] = eventsUntil(events, "request.reject");
    places["audit trail"] = fixture.get(u"/api/v1/audit-events"_s, u"auditor"_s).body;
    places["reports"] = fixture.get(u"/api/v1/reports/requests"_s, u"auditor"_s).body;
    QTRY_COMPARE(fixture.count("notification_outbox WHERE finished_at IS NULL"), 0);
    for (const test::ReceivedMail &one : mail.mails())
        places["emails"] += one.part("text/plain") + one.part("text/html");
    for (const test::ScriptedRequest &one : hook.requests())
        places["webhooks and chats"] += one.body;
    places["archive"] = archiveOf(fixture);
    places["log"] = log.text();

    // The last two are the certificate's expiry in microseconds, as a number and as stored bytes.
    const QByteArrayList traces{
        "value_checks", "value_problem", "value problem",
        "line break",   "line_break",    "certificate",
        "2020-03-01",   "1583064000",    QByteArray::number(1'583'064'000'000'000, 16)};
    for (const auto &[place, text] : places) {
        QVERIFY2(text.contains(place == "log" ? "/approve"_ba : id.left(8).toLatin1()),
                 place.constData());
        // The dump lists the migrations by name.
        const QByteArray content = QByteArray(text).replace("0133_value_checks", "");
        for (const QByteArray &trace : traces)
            QVERIFY2(!content.contains(trace), QByteArray(place + ": " + trace).constData());
    }
}

QTEST_GUILESS_MAIN(TestValueCheckRoutes)
#include "tst_value_check_routes.moc"
