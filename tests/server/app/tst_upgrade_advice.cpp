// What the server says when one of our programs has another version.
#include "shared/core/version.h"
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestUpgradeAdvice : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase() { m_fixture = std::make_unique<test::BrokerFixture>(); }

    void cleanupTestCase() { m_fixture.reset(); }

    void unknownNameReportsBothVersions_data()
    {
        QTest::addColumn<QByteArray>("call");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("code");
        QTest::newRow("route") << "GET /nothing"_ba << QByteArray() << u"not_found"_s;
        QTest::newRow("method") << "DELETE /roles"_ba << QByteArray() << u"method_not_allowed"_s;
        QTest::newRow("parameter")
            << "GET /roles?color=red"_ba << QByteArray() << u"invalid_query"_s;
        QTest::newRow("field") << "POST /roles"_ba
                               << R"({"name":"a","permissions":[],"color":"red"})"_ba
                               << u"invalid_field"_s;
    }

    void unknownNameReportsBothVersions()
    {
        QFETCH(const QByteArray, call);
        QFETCH(const QByteArray, body);
        QFETCH(const QString, code);
        const QString plain = send("curl/8.5.0", call, body).json()[u"message"].toString();
        for (const auto &[userAgent, ending] :
             {std::pair("sbctl/0.9.0 (desk)"_ba, u"sbctl is version 0.9.0. Upgrade sbctl."_s),
              std::pair("sb-agent/0.10.0"_ba, u"sb-agent is version 0.10.0. Upgrade sb-agent."_s),
              std::pair("sb-console/99.0.0 (desk)"_ba,
                        u"sb-console is version 99.0.0. Upgrade the server."_s)}) {
            const test::Reply reply = send(userAgent, call, body);
            const QString advice =
                u"The server is version %1, but %2"_s.arg(QLatin1StringView(core::version), ending);
            QCOMPARE(reply.error(), code);
            QCOMPARE(reply.json()[u"message"].toString(), u"%1 %2"_s.arg(plain, advice));
            const QJsonArray details = reply.json()[u"errors"].toArray();
            QCOMPARE(details.last()[u"pointer"].toString(), u"User-Agent"_s);
            QCOMPARE(details.last()[u"detail"].toString(), advice);
        }
    }

    void sameVersionAndOtherProgramsGetNoAdvice()
    {
        for (const QByteArray &userAgent :
             QByteArrayList{"sbctl/"_ba + core::version, "sbctl"_ba, "sbctl/next"_ba,
                            "my-sbctl/0.9.0"_ba, "curl/8.5.0"_ba}) {
            const test::Reply reply = send(userAgent, "GET /nothing");
            QCOMPARE(reply.status, 404);
            QVERIFY2(!reply.body.contains("Upgrade"), userAgent.constData());
        }
    }

    void otherErrorsGetNoAdvice()
    {
        for (const char *call :
             {"GET /roles/7c9e6679-7425-40de-944b-e07fc1f90ae7", "GET /roles?limit=0"}) {
            const test::Reply reply = send("sbctl/0.9.0", call);
            QVERIFY2(reply.status >= 400 && !reply.body.contains("Upgrade"),
                     reply.body.constData());
        }
    }

    void disabledRoutesGetNoAdvice()
    {
        for (const char *userAgent : {"sbctl/0.9.0", "sbctl/99.0.0"}) {
            for (const char *call : {"GET /argocd-endpoints", "DELETE /gitops-app-mappings/1",
                                     "GET /requests/1/gitops"}) {
                const test::Reply reply = send(userAgent, call);
                QVERIFY2(reply.status == 404 && !reply.body.contains("Upgrade"),
                         reply.body.constData());
            }
            QVERIFY(send(userAgent, "GET /argocd-endpoints/1/nothing").body.contains("Upgrade"));
        }
    }

    void unknownKeyOnlyGetsAdviceIfTheProgramIsNewer()
    {
        const QByteArray body =
            R"({"name":"a","priority":1,"selector":{"color":"red"},"workflow_id":")" +
            m_fixture->value("SELECT id FROM workflow_definitions WHERE is_default").toUtf8() +
            R"("})";
        const QByteArray older = send("sbctl/0.9.0", "POST /policies", body).body;
        QVERIFY2(older.contains("Unknown key") && !older.contains("Upgrade"), older.constData());
        QVERIFY(send("sbctl/99.0.0", "POST /policies", body).body.contains("Upgrade the server."));
    }

    void noProgramIsRefusedForItsVersion()
    {
        QCOMPARE(send("sbctl/0.1.0", "GET /roles").status, 200);
        QCOMPARE(send("sbctl/99.0.0", "GET /roles").status, 200);
    }

private:
    test::Reply send(const QByteArray &userAgent, const QByteArray &call,
                     const QByteArray &body = {})
    {
        const QByteArrayList words = call.split(' ');
        return m_fixture->call(words.first(), u"/api/v1"_s + QString::fromLatin1(words.last()),
                               u"admin"_s, body, {{"User-Agent", userAgent}});
    }

    std::unique_ptr<test::BrokerFixture> m_fixture;
};

QTEST_GUILESS_MAIN(TestUpgradeAdvice)
#include "tst_upgrade_advice.moc"
