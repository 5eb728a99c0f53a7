// Typed API of workflows and policies.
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

    void updateSendsClearedSettings()
    {
        const QByteArray sent = R"({"id":"7d444840-9dc0-11d1-b245-5ffdce74fad2",)"
                                R"("fresh_login_seconds":900,"reveal_ttl_seconds":60})"_ba;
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
        // Without the member, the server would keep the old time.
        QVERIFY(body.contains(R"("fresh_login_seconds":0)"));
        QVERIFY(body.contains(R"("reveal_ttl_seconds":7200)"));
    }
};

QTEST_GUILESS_MAIN(TestRuleApi)
#include "tst_rule_api.moc"
