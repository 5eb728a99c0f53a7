// Status texts of requests and agents.
#include "console/agents/agents.h"
#include "console/pages/records.h"
#include "console/requests/text/decision_text.h"
#include "console/requests/text/request_words.h"
#include "console/requests/text/timeline_text.h"
#include "console/style/time_text.h"
#include "console/texts/link_text.h"
#include "shared/api/generated_text.h"
#include "shared/api/later_text.h"
#include "shared/api/request_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/audit_action.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::console;

class TestStatusText : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void outcomeUsesServerProvidedText()
    {
        api::AccessRequest request{.status = api::RequestStatus::Failed,
                                   .whatToCheck = u"Look at the secret."_s,
                                   .progressText = u"Failed: {{ at {time:1970-01-01T00:00:00Z}"_s,
                                   .approvals =
                                       std::vector{api::Approval{.approverName = u"Abe"_s}}};
        QCOMPARE(
            outcomeText(request),
            u"Approved by Abe. Failed: { at %1\nLook at the secret."_s.arg(api::laterText({})));
        request.status = api::RequestStatus::Expired;
        request.progressText = u"Expired."_s;
        QCOMPARE(outcomeText(request), u"Expired.\nLook at the secret."_s);
    }

    void fallbackTextsAreUsedIfResponseHasNone()
    {
        api::AccessRequest request{.requiredApprovals = 2, .warnings = {u"no_live_agent"_s}};
        QCOMPARE(submissionNotice(request), u"Request created. Status: pending."_s);
        QCOMPARE(api::warningLines(request).join(u'\n'),
                 u"No online agent can handle this request."_s);
        QCOMPARE(approvalEffect(request), u"More approvals are needed after yours."_s);
        request.approveCount = 1;
        QCOMPARE(approvalEffect(request), u"Yours is the last approval needed."_s);
    }

    void versionTextShowsVersionsBeforeAndAfterChange()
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

    void randomValueTextShowsLengthAndAlphabet()
    {
        const QString usual = u"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"_s;
        QCOMPARE(api::generatedText({}), QString());
        // Names and characters may look like places in a text.
        QCOMPARE(api::generatedText(
                     {{u"A%2"_s, QJsonObject{{u"length"_s, 32}, {u"alphabet"_s, usual}}},
                      {u"PIN"_s, QJsonObject{{u"length"_s, 8}, {u"alphabet"_s, u"%123"_s}}}}),
                 u"A%2 (32 letters and digits), PIN (8 characters from %123)"_s);
    }

    void timelineEntriesShowActorCommentAndBriefDetail()
    {
        const QUuid abe = QUuid::createUuid();
        const api::AccessRequest request{
            .approvals = std::vector{api::Approval{.approverId = abe, .comment = u"by phone"_s}}};
        const TimelineEntry approved = timelineEntry(
            {.type = u"request.approve"_s,
             .actor = u"user:"_s + core::toText(abe),
             .actorDisplay = u"Abe"_s,
             .data = {{u"approves"_s, 1}, {u"required"_s, 2}, {u"became_approved"_s, false}}},
            request);
        QCOMPARE(approved.title.text, u"Abe approved"_s);
        QCOMPARE(approved.detail, u"1 of 2 approvals  ·  “by phone”"_s);
        const TimelineEntry ended = timelineEntry(
            {.type = u"request.transition"_s, .data = {{u"target"_s, u"executed"_s}}}, request);
        QCOMPARE(ended.title.text, u"Status changed to “executed”"_s);
        // Nothing is in the store yet.
        const TimelineEntry entered = timelineEntry({.type = u"wrap.create"_s,
                                                     .actor = u"user:"_s + core::toText(abe),
                                                     .actorDisplay = u"Abe"_s,
                                                     .data = {{u"key_name"_s, u"PASSWORD"_s}}},
                                                    request);
        QCOMPARE(entered.title.text, u"Abe entered a value"_s);
        QCOMPARE(entered.detail, u"PASSWORD"_s);
    }

    void timelineHasReadableTitleForEveryAction()
    {
        QCOMPARE(timelineEntry({.type = u"job.write"_s, .actorDisplay = u"eu-1"_s}, {}).title.text,
                 u"eu-1 started writing"_s);
        for (const model::AuditAction &each : model::auditActions()) {
            const QString action = each.action.toString();
            QVERIFY2(!timelineEntry({.type = action}, {}).title.text.contains(action),
                     qPrintable(action));
        }
    }

    void progressTextIncludesAgentNote()
    {
        const ProgressText progress = progressText(
            {.status = api::RequestStatus::Executed, .note = u"Added DB_PASWORD."_s}, true);
        QVERIFY2(progress.text.endsWith(u". Added DB_PASWORD."_s), qPrintable(progress.text));
    }

    void unrevealedCountAndExpiryAreDerivedFromTimeline()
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
        QCOMPARE(readValuesIn(events).value().waiting, 1);
        QCOMPARE(readValuesIn(events).value().end, at.plusSeconds(3600));
        events.push_back(event(u"wrap.retrieve"_s, u"B"_s));
        QCOMPARE(readValuesIn(events).value().waiting, 0);
        QVERIFY(!readValuesIn({}));
    }

    void agentStatusTextShowsStateAndOfflineDuration()
    {
        api::Agent agent{.status = api::AgentStatus::Active};
        QCOMPARE(agentStatusText(agent), u"never connected"_s);
        agent.lastSeenAt = currentTime().plusSeconds(-3 * 3600 - 60);
        QCOMPARE(agentStatusText(agent), u"online"_s);
        agent.stores = {{.providerType = u"file"_s},
                        {.providerType = u"vault"_s,
                         .clusterName = u"eu-1"_s,
                         .trouble = u"Vault is sealed."_s}};
        QCOMPARE(agentStatusText(agent), u"online, problems with 1 store"_s);
        QCOMPARE(storesText(agent), u"Files\nVault · eu-1 has a problem: Vault is sealed."_s);
        agent.status = api::AgentStatus::Stale;
        QCOMPARE(agentStatusText(agent), u"offline for 3 h"_s);
        agent.status = api::AgentStatus::Revoked;
        QCOMPARE(agentStatusText(agent), u"revoked"_s);
    }

    void agentScopeTextListsProvidersAndStores()
    {
        api::Agent agent;
        QCOMPARE(agentScopeText(agent), u"all providers"_s);
        agent.scope = {{u"providers"_s, QJsonArray{u"vault"_s, u"file"_s}},
                       {u"clusters"_s, QJsonArray{u"eu-1"_s}}};
        QCOMPARE(agentScopeText(agent), u"Vault, Files in eu-1"_s);
        agent.scope = {{u"cluster_name"_s, u"eu-1"_s}};
        QCOMPARE(agentScopeText(agent), u"all providers in eu-1"_s);
    }
};

QTEST_MAIN(TestStatusText)
#include "tst_status_text.moc"
