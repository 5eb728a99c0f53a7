// Ticket numbers: the rule of a workflow, and every way to make a request under it.
#include "server/policies/ticket_rules.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/executed_change.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

class TestTicketNumbers : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<BrokerFixture> m_fixture;
    QString m_workflow;

    QJsonObject workflow() { return m_fixture->get(m_workflow, u"admin"_s).object(); }

    /// Sends the workflow back without its rule for tickets, but with these members.
    Reply put(const QJsonObject &members)
    {
        QJsonObject body = workflow();
        body.remove(u"justification_pattern");
        body.remove(u"justification_hint");
        for (const QString &name : members.keys())
            body.insert(name, members[name]);
        return m_fixture->call("PUT", m_workflow, u"admin"_s, QJsonDocument(body).toJson());
    }

    Reply ask(const QString &route, const QString &justification, QJsonObject body = {},
              const QString &who = u"developer"_s)
    {
        body.insert(u"target_provider_type"_s, u"file"_s);
        body.insert(u"target_secret_ref"_s, QLatin1StringView(QTest::currentTestFunction()));
        body.insert(u"justification"_s, justification);
        if (route == u"requests")
            body.insert(u"key_values"_s, QJsonObject{{u"K"_s, u"value"_s}});
        return m_fixture->post(u"/api/v1/"_s + route, who, QJsonDocument(body).toJson());
    }

    Reply act(const Reply &request, const QString &verb, const QString &who,
              const QByteArray &body = "{}")
    {
        return m_fixture->post(u"/api/v1/requests/%1/%2"_s.arg(idOf(request), verb), who, body);
    }

    static QString idOf(const Reply &request) { return request.object()[u"id"].toString(); }

    static bool showsHint(const Reply &reply)
    {
        return reply.status == 422 && reply.body.contains("/justification") &&
               reply.body.contains(
                   "The reason must include a ticket number. Name it, such as OPS-1.");
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        m_workflow = u"/api/v1/workflows/"_s +
                     m_fixture->value("SELECT id FROM workflow_definitions WHERE is_default");
    }

    void init()
    {
        QCOMPARE(put({{u"justification_pattern"_s, u"[A-Z]+-[0-9]+"_s},
                      {u"justification_hint"_s, u"Name it, such as OPS-1"_s}})
                     .status,
                 204);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void firstPatternMatchInReasonBecomesTicketNumber_data()
    {
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("result");
        const QString usual = u"[A-Z][A-Z0-9]+-[0-9]+"_s;
        const QString longText(3990, u'A');
        const QString missing = u"The reason must include a ticket number."_s;
        const QString slow = u"The search for a ticket number timed out."_s;
        QTest::newRow("inside") << usual << u"see\nOPS-12, OPS-13"_s << u"OPS-12"_s;
        QTest::newRow("at the end of a long text")
            << usual << QString(longText + u" OPS-1"_s) << u"OPS-1"_s;
        QTest::newRow("none") << usual << u"ops-12"_s << missing;
        QTest::newRow("alternatives") << u"INC\\d+|CHG\\d+"_s << u"for CHG7"_s << u"CHG7"_s;
        QTest::newRow("anchor") << u"^#\\d+"_s << u"a #1"_s << missing;
        QTest::newRow("flag") << u"(?i)ops-\\d+"_s << u"OPS-1"_s << u"OPS-1"_s;
        QTest::newRow("empty match") << u"[0-9]*"_s << u"none"_s << missing;
        QTest::newRow("exponential") << u"(A+)+[0-9]"_s << longText << slow;
        QTest::newRow("slow at each start") << u"\\w{0,99}\\w{0,99}\\d"_s << longText << slow;
    }

    void firstPatternMatchInReasonBecomesTicketNumber()
    {
        QFETCH(QString, pattern);
        QFETCH(QString, text);
        QFETCH(QString, result);
        QCOMPARE(domain::validateTicketPattern(pattern), QString());
        const auto ticket = domain::ticketIn(text, {.justificationPattern = pattern});
        QCOMPARE(ticket ? *ticket : ticket.error().details.at(0).detail.left(result.size()),
                 result);
    }

    void workflowKeepsTicketPatternUntilExplicitlyCleared()
    {
        for (const QString &wrong : {u"[A-Z"_s, u"a)|(b"_s, u"(*LIMIT_MATCH=999999999)(a+)+b"_s,
                                     u"a\nb"_s, QString(201, u'a')}) {
            const Reply refused = put({{u"justification_pattern"_s, wrong}});
            QVERIFY2(refused.status >= 400 && refused.body.contains("/justification_pattern"),
                     refused.body.constData());
        }
        QCOMPARE(put({{u"description"_s, u"from an older client"_s}}).status, 204);
        QCOMPARE(workflow()[u"justification_pattern"], u"[A-Z]+-[0-9]+"_s);
        QCOMPARE(put({{u"justification_hint"_s, u""_s}}).status, 204);
        QVERIFY(ask(u"requests"_s, u"none"_s).body.contains("matches “[A-Z]+-[0-9]+”"));
        QCOMPARE(put({{u"justification_pattern"_s, u""_s}}).status, 204);
        const Reply free = ask(u"requests"_s, u"OPS-1"_s);
        QCOMPARE(free.status, 201);
        QVERIFY(!free.object().contains(u"ticket"));
    }

    void submissionsCorrectionsAndUndosNeedATicket()
    {
        QCOMPARE(put({{u"require_justification"_s, false}}).status, 204);
        for (const QString &route : {u"requests"_s, u"requests/read"_s}) {
            QVERIFY(showsHint(ask(route, {})));
            QVERIFY(showsHint(ask(route, u"because"_s)));
        }
        const Reply first = ask(u"requests"_s, u"for OPS-7, today"_s);
        QCOMPARE(first.object()[u"ticket"], u"OPS-7"_s);
        const QJsonObject corrects{{u"corrects_id"_s, idOf(first)}};
        QVERIFY(showsHint(ask(u"requests"_s, u"because"_s, corrects)));
        const Reply second = ask(u"requests"_s, u"OPS-8"_s, corrects);
        QCOMPARE(second.object()[u"ticket"], u"OPS-8"_s);
        test::executeInVault(*m_fixture, idOf(second));
        QVERIFY(showsHint(act(second, u"undo"_s, u"developer"_s, R"({"justification":"broken"})")));
        QCOMPARE(act(second, u"undo"_s, u"developer"_s, R"({"justification":"INC-9"})")
                     .object()[u"ticket"],
                 u"INC-9"_s);
    }

    void explainAndSimulateReflectTicketPattern()
    {
        const auto simulated = [&](const QString &text) {
            return ask(u"policies/simulate"_s, text, {}, u"admin"_s)
                .object()[u"warnings"]
                .toArray();
        };
        QVERIFY(simulated(u"because"_s).contains(u"justification_required"_s));
        QVERIFY(!simulated(u"OPS-1"_s).contains(u"justification_required"_s));
        const QString id = idOf(ask(u"requests/read"_s, u"OPS-1"_s));
        QCOMPARE(put({{u"justification_pattern"_s, u"other"_s}}).status, 204);
        const QJsonValue explanation =
            m_fixture->get(u"/api/v1/requests/%1/explain"_s.arg(id), u"developer"_s).json();
        QCOMPARE(explanation[u"workflow"][u"justification_pattern"], u"[A-Z]+-[0-9]+"_s);
        QCOMPARE(explanation[u"workflow"][u"justification_hint"], u"Name it, such as OPS-1"_s);
    }

    void emergencyReasonDoesNotRequireTicket()
    {
        const QString role = m_fixture->value("SELECT id FROM roles WHERE name = 'approver'");
        QCOMPARE(put({{u"emergency_role_id"_s, role}}).status, 204);
        const Reply approved = act(ask(u"requests"_s, u"OPS-1"_s), u"emergency"_s, u"approver"_s,
                                   R"({"reason":"the shop is down"})");
        QCOMPARE(approved.object()[u"status"], u"approved"_s);
    }

    void repeatRevealsKeepTheTicketUntilItIsRedacted()
    {
        QCOMPARE(put({{u"max_access_seconds"_s, 3600}}).status, 204);
        const Reply first =
            ask(u"requests/read"_s, u"HUNTER-2 by mistake"_s, {{u"access_seconds"_s, 600}});
        m_fixture->approve(idOf(first));
        m_fixture->sql("INSERT INTO request_accesses VALUES ('" + idOf(first).toUtf8() +
                       "', now(), now() + interval '1 hour')");
        QCOMPARE(act(first, u"reveal-again"_s, u"developer"_s).object()[u"ticket"], u"HUNTER-2"_s);
        QCOMPARE(ask(u"requests/read"_s, u"once more"_s).object()[u"ticket"], u"HUNTER-2"_s);
        QCOMPARE(ask(u"requests/read"_s, u"OPS-44"_s).object()[u"ticket"], u"OPS-44"_s);
        QCOMPARE(act(first, u"redact"_s, u"admin"_s).status, 204);
        QCOMPARE(m_fixture->count("access_requests r WHERE r::text LIKE '%HUNTER%'"), 0);
        QCOMPARE(m_fixture->count(
                     "access_requests WHERE justification = 'once more' OR ticket = 'OPS-44'"),
                 2);
    }
};

QTEST_GUILESS_MAIN(TestTicketNumbers)
#include "tst_ticket_numbers.moc"
