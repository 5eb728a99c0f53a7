// Typed API of workflows and policies, with servers of other versions.
#include "shared/client/await.h"
#include "shared/client/rule_api.h"
#include "tests/support/fakes/scripted_http_server.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ScriptedHttpServer;
using test::ScriptedRequest;
using test::ScriptedResponse;

class TestRuleApi : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// A server of version 0.1.0 rejects members that it does not know.
    void updateOmitsFieldsUnknownToOlderServer_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::addColumn<bool>("sendsNewMembers");
        QTest::newRow("older server")
            << R"({"id":"7d444840-9dc0-11d1-b245-5ffdce74fad2"})"_ba << false;
        QTest::newRow("newer server") << R"({"id":"7d444840-9dc0-11d1-b245-5ffdce74fad2",)"
                                         R"("fresh_login_seconds":900,"reveal_ttl_seconds":60})"_ba
                                      << true;
    }

    void updateOmitsFieldsUnknownToOlderServer()
    {
        QFETCH(const QByteArray, sent);
        QFETCH(const bool, sendsNewMembers);
        ScriptedHttpServer server([&sent](const ScriptedRequest &request) {
            return request.method == "GET" ? ScriptedResponse{.body = sent}
                                           : ScriptedResponse{.status = 204};
        });
        client::HttpClient http{client::TransportSettings{}};
        const client::BrokerClient broker{http, server.url()};
        const client::RuleApi rules{broker};
        const auto read =
            client::await<client::Versioned<api::Workflow>>([&](QObject *context, auto callback) {
                rules.workflow(QUuid::createUuid(), context, callback);
            });
        QVERIFY2(read, qPrintable(read ? QString() : read.error().toText()));
        api::Workflow workflow = read->value;
        workflow.freshLoginSeconds = 0;
        workflow.revealTtlSeconds = 7200;
        const auto changed = client::await<void>([&](QObject *context, auto callback) {
            rules.replaceWorkflow(workflow, {}, context, callback);
        });
        QVERIFY2(changed, qPrintable(changed ? QString() : changed.error().toText()));
        const QByteArray body = server.requests().at(1).body;
        QVERIFY2(body.contains(R"("min_approvers":1)"), body.constData());
        // Without the member, a newer server would keep the old time.
        QCOMPARE(body.contains(R"("fresh_login_seconds":0)"), sendsNewMembers);
        QCOMPARE(body.contains(R"("reveal_ttl_seconds":7200)"), sendsNewMembers);
    }
};

QTEST_GUILESS_MAIN(TestRuleApi)
#include "tst_rule_api.moc"
