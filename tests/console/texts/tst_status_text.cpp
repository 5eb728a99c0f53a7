// Status texts of requests and agents.
#include "console/pages/records.h"
#include "console/requests/decision_text.h"
#include "console/requests/request_columns.h"
#include "console/requests/timeline_text.h"
#include "console/style/time_text.h"
#include "console/texts/audit_action_text.h"
#include "console/texts/link_text.h"
#include "shared/api/generated_text.h"
#include "shared/core/uuid_text.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::console;

class TestStatusText : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void whoLetARequestExpireIsTold()
    {
        api::AccessRequest request{.status = api::RequestStatus::Expired};
        QCOMPARE(outcomeText(request), u"Expired. Nobody decided in time."_s);
        // A request has a job as soon as it is approved.
        request.jobId = QUuid::createUuid();
        QVERIFY2(outcomeText(request).contains(u"no agent"_s), qPrintable(outcomeText(request)));
    }

    void aPendingRequestCanHaveAllApprovals()
    {
        api::AccessRequest request{.status = api::RequestStatus::Pending};
        request.requiredApprovals = request.approveCount = 2;
        QVERIFY(progressText(request, false).text.endsWith(u"It has all approvals."_s));
    }

    void anUnknownOutcomeSaysWhatToCheck()
    {
        api::AccessRequest request{.status = api::RequestStatus::Failed,
                                   .jobId = QUuid::createUuid(),
                                   .failureReason = u"Vault did not respond."_s,
                                   .outcome = u"unknown"_s,
                                   .whatToCheck = u"Look at the secret."_s};
        QCOMPARE(outcomeText(request), u"Approved. The agent could not confirm the change: Vault "
                                       u"did not respond.\nLook at the secret."_s);
        request.status = api::RequestStatus::Expired;
        QCOMPARE(outcomeText(request), u"Expired. An agent has taken the values, but reported no "
                                       u"result.\nLook at the secret."_s);
    }

    void versionsAroundAChange()
    {
        api::AccessRequest request;
        QCOMPARE(versionText(request), QString());
        request.versionBefore = u"3"_s;
        QCOMPARE(versionText(request), u"3 before the change"_s);
        request.versionAfter = u"4"_s;
        QCOMPARE(versionText(request), u"3 → 4"_s);
        request.versionBefore.clear();
        QCOMPARE(versionText(request), u"4 after the change"_s);
        request.targetProviderType = u"file"_s;
        QCOMPARE(versionText(request), QString());
    }

    void onlyPlainWebAddressesAreLinks_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("links");
        const auto row = [](const char *name, const QString &text, const QString &links = {}) {
            QTest::newRow(name) << text << links;
        };
        row("two", u"http://a.example:81/x?y=1#z\nHTTPS://b.example"_s,
            u"http://a.example:81/x?y=1#z HTTPS://b.example"_s);
        row("in a sentence", u"(See https://a.example/OPS-1)."_s, u"https://a.example/OPS-1"_s);
        row("own brackets", u"https://a.example/A_(b), “https://a.example/ü”"_s,
            u"https://a.example/A_(b) https://a.example/ü"_s);
        row("other schemes",
            u"file:///tmp/a javascript:a() sbroker://request/1 xhttp://a.example"_s);
        row("user name", u"https://a.example@b.example/ https://a.example\\@b.example/"_s);
        row("look-alike host", u"https://\u0430.example/"_s);
        row("hidden character", u"https://a.example/"_s + QChar(0x202e) + u"b"_s);
        row("no host", u"https:// https://... https:///a"_s);
    }

    void onlyPlainWebAddressesAreLinks()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, links);
        QStringList found;
        for (const TextLink &link : linksIn(text))
            found.append(text.mid(link.from, link.size));
        QCOMPARE(found.join(u' '), links);
    }

    void randomValuesAreDescribed()
    {
        const QString usual = u"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"_s;
        QCOMPARE(api::generatedText({}), QString());
        // Names and characters may look like places in a text.
        QCOMPARE(api::generatedText(
                     {{u"A%2"_s, QJsonObject{{u"length"_s, 32}, {u"alphabet"_s, usual}}},
                      {u"PIN"_s, QJsonObject{{u"length"_s, 8}, {u"alphabet"_s, u"%123"_s}}}}),
                 u"A%2 (32 letters and digits), PIN (8 characters of %123)"_s);
    }

    void anApprovalStatesWhatItCauses_data()
    {
        QTest::addColumn<api::AccessRequest>("request");
        QTest::addColumn<QString>("effect");
        const api::AccessRequest patch{.requesterName = u"Dora"_s,
                                       .targetKeys = {u"A"_s, u"B"_s},
                                       .environment = u"prod"_s,
                                       .requiredApprovals = 2};
        const auto row = [](const char *name, const api::AccessRequest &request,
                            const QString &effect) { QTest::newRow(name) << request << effect; };
        const auto with = [](api::AccessRequest request, auto change) {
            change(request);
            return request;
        };
        row("first of two", patch,
            u"This is approval 1 of 2. Nothing is written before the last one."_s);
        const auto last = with(patch, [](auto &request) { request.approveCount = 1; });
        row("last", last, u"This is the last approval. An agent writes 2 values to “prod” now."_s);
        row("without an agent",
            with(last, [](auto &request) { request.warnings = QStringList{u"no_live_agent"_s}; }),
            u"This is the last approval. No agent is online. The first one that connects writes 2 "
            u"values to “prod”."_s);
        row("for a disabled account",
            with(last,
                 [](auto &request) { request.warnings = QStringList{u"requester_disabled"_s}; }),
            u"This is the last approval. Nothing happens until the account of the requester is "
            u"enabled again."_s);
        row("read",
            with(last,
                 [](auto &request) {
                     request.type = api::RequestType::Read;
                     request.targetKeys.clear();
                 }),
            u"This is the last approval. An agent reads all values for Dora now."_s);
    }

    void anApprovalStatesWhatItCauses()
    {
        QFETCH(const api::AccessRequest, request);
        QFETCH(const QString, effect);
        QCOMPARE(approvalEffect(request), effect);
    }

    void theTimelineShowsCommentsAndFewFacts()
    {
        const QUuid abe = QUuid::createUuid();
        const api::AccessRequest request{
            .approvals = std::vector{api::Approval{.approverId = abe, .comment = u"by phone"_s}}};
        const EventText approved = eventText(
            {.type = u"request.approve"_s,
             .actor = u"user:"_s + core::toText(abe),
             .actorDisplay = u"Abe"_s,
             .data = {{u"approves"_s, 1}, {u"required"_s, 2}, {u"became_approved"_s, false}}},
            request);
        QCOMPARE(approved.title, u"Abe approved"_s);
        QCOMPARE(approved.detail, u"1 of 2 approvals  ·  “by phone”"_s);
        const EventText ended = eventText(
            {.type = u"request.transition"_s, .data = {{u"target"_s, u"executed"_s}}}, request);
        QCOMPARE(ended.title, u"The status changed to “executed”"_s);
        // Nothing is in the store yet.
        const EventText entered = eventText({.type = u"wrap.create"_s,
                                             .actor = u"user:"_s + core::toText(abe),
                                             .actorDisplay = u"Abe"_s,
                                             .data = {{u"key_name"_s, u"PASSWORD"_s}}},
                                            request);
        QCOMPARE(entered.title, u"Abe entered a value"_s);
        QCOMPARE(entered.detail, u"PASSWORD"_s);
    }

    void theTimelineHasWordsForEveryAction()
    {
        QCOMPARE(eventText({.type = u"job.write"_s, .actorDisplay = u"eu-1"_s}, {}).title,
                 u"eu-1 began to write"_s);
        for (const auto &[action, name] : auditActions())
            QVERIFY2(!eventText({.type = action}, {}).title.contains(action), qPrintable(action));
    }

    void aNoticeHasTheNoteOfTheAgent()
    {
        const ProgressText news = progressText(
            {.status = api::RequestStatus::Executed, .note = u"Added DB_PASWORD."_s}, true);
        QVERIFY2(news.text.endsWith(u". Added DB_PASWORD."_s), qPrintable(news.text));
    }

    void readValuesWaitForALimitedTime()
    {
        const auto at = core::Timestamp::fromSeconds(1'780'000'000);
        const auto event = [at](const QString &type, const QString &key,
                                const QString &status = u"success"_s) {
            return api::TimelineEvent{.type = type,
                                      .at = at,
                                      .status = status,
                                      .data = {{u"key_name"_s, key}, {u"ttl_seconds"_s, 3600}}};
        };
        std::vector<api::TimelineEvent> events{
            event(u"wrap.create"_s, u"A"_s), event(u"wrap.create"_s, u"B"_s),
            event(u"wrap.retrieve"_s, u"A"_s), event(u"wrap.retrieve"_s, u"B"_s, u"denied"_s)};
        const auto textAfter = [&](int seconds) {
            return revealText(readValuesIn(events).value(), at.plusSeconds(seconds));
        };
        QCOMPARE(textAfter(60), u"You can reveal each value once, within 59 min."_s);
        QVERIFY2(textAfter(3600).contains(u"is over"_s), qPrintable(textAfter(3600)));
        events.push_back(event(u"wrap.retrieve"_s, u"B"_s));
        QCOMPARE(textAfter(60), u"All values have been revealed."_s);
        QVERIFY(!readValuesIn({}));
    }

    void anAgentThatIsOfflineTellsSinceWhen()
    {
        api::Agent agent{.status = api::AgentStatus::Active};
        QCOMPARE(agentStatusText(agent), u"never connected"_s);
        agent.lastSeenAt = currentTime().plusSeconds(-3 * 3600 - 60);
        QCOMPARE(agentStatusText(agent), u"online"_s);
        agent.stores = {{.providerType = u"file"_s},
                        {.providerType = u"vault"_s,
                         .clusterName = u"eu-1"_s,
                         .trouble = u"Vault is sealed."_s}};
        QCOMPARE(agentStatusText(agent), u"online, 1 store in trouble"_s);
        QCOMPARE(storesText(agent), u"file\nvault · eu-1 is in trouble: Vault is sealed."_s);
        agent.status = api::AgentStatus::Stale;
        QCOMPARE(agentStatusText(agent), u"offline for 3 h"_s);
        agent.status = api::AgentStatus::Revoked;
        QCOMPARE(agentStatusText(agent), u"revoked"_s);
    }

    void whatAnAgentServesIsToldInWords()
    {
        api::Agent agent;
        QCOMPARE(agentScopeText(agent), u"all providers"_s);
        agent.scope = {{u"providers"_s, QJsonArray{u"vault"_s, u"file"_s}},
                       {u"clusters"_s, QJsonArray{u"eu-1"_s}}};
        QCOMPARE(agentScopeText(agent), u"vault, file in eu-1"_s);
        agent.scope = {{u"cluster_name"_s, u"eu-1"_s}};
        QCOMPARE(agentScopeText(agent), u"all providers in eu-1"_s);
    }
};

QTEST_MAIN(TestStatusText)
#include "tst_status_text.moc"
