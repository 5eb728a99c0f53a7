// What the server tells an inbox: summaries, threads, filters and previews.
#include "server/requests/query/summary_rules.h"
#include "tests/support/broker/event_reader.h"
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/services/own_cluster.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::eachOf;
using test::PlayedAgent;
using test::SecretFixture;
using test::secretWith;

namespace {

const QStringList keysOfDb{u"DB_PASSWORD"_s, u"DB_URL"_s};

} // namespace

class TestInboxResponses : public QObject
{
    Q_OBJECT

    std::unique_ptr<SecretFixture> m_fixture;
    std::unique_ptr<PlayedAgent> m_agent;
    const QString m_developer = u"developer"_s;
    const QString m_approver = u"approver"_s;
    const QString m_olli = u"olli"_s;

    QString submit(const QJsonObject &body) { return m_fixture->submit(body)[u"id"].toString(); }

    QString patch(const QString &key = u"DB_URL"_s, const QJsonObject &more = {})
    {
        return submit(SecretFixture::patchOf(u"shop/db"_s, {key}, more));
    }

    test::Reply step(const QString &id, const QString &verb, const QString &who,
                     const QJsonObject &body = {})
    {
        return m_fixture->send("POST", u"/requests/%1/%2"_s.arg(id, verb), body, who);
    }

    QStringList idsOf(const QString &query, const QString &who)
    {
        return eachOf(m_fixture->read(u"/requests?"_s + query, who), u"id"_s);
    }

    QJsonValue rowOf(const QString &id, const QString &who)
    {
        return m_fixture->read(u"/requests?with_summary=true&id_prefix="_s + id,
                               who)[0][u"summary"];
    }

    /// Returns the lines as `text > quote`.
    QStringList threadOf(const QString &id, const QString &who)
    {
        QStringList lines;
        for (const QJsonValue &event :
             m_fixture->read(u"/requests/%1/timeline"_s.arg(id), who).toArray()) {
            const QString quote = event[u"quote"].toString();
            if (event[u"text"].isString())
                lines.append(event[u"text"].toString() +
                             (quote.isEmpty() ? quote : u" > "_s + quote));
        }
        return lines;
    }

    void putOlliOnCall()
    {
        m_fixture->sql(R"(INSERT INTO roles (name, permissions) VALUES ('oncall', '[]');
            UPDATE workflow_definitions SET emergency_role_id = (SELECT id FROM roles WHERE name = 'oncall'))");
        m_fixture->grant(m_fixture->addUser(m_olli), u"oncall"_s,
                         R"({"secret_ref_prefix":"shop/"})");
    }

    QString changed()
    {
        return m_fixture->change(*m_agent, SecretFixture::patchOf(u"shop/db"_s, {u"DB_URL"_s}),
                                 secretWith(1, keysOfDb), secretWith(2, keysOfDb));
    }

private Q_SLOTS:

    /// Events wait for open transactions of the whole cluster.
    void initTestCase() { test::useOwnCluster(); }

    void init()
    {
        m_fixture = std::make_unique<SecretFixture>();
        m_agent =
            std::make_unique<PlayedAgent>(*m_fixture, test::servedVault(u"eu"_s, u"secret"_s));
        m_agent->discover({{u"shop/db"_s, 1}, {u"shop/web"_s, 1}});
        m_fixture->inspect(*m_agent, m_fixture->secretId(u"shop/db"_s), secretWith(1, keysOfDb));
    }

    void cleanup()
    {
        m_agent.reset();
        m_fixture.reset();
    }

    void listAndDetailHaveSameSummary()
    {
        const auto summary = [&](const QString &id) {
            const QJsonValue row = rowOf(id, m_approver);
            if (row != m_fixture->request(id).value(u"summary"))
                return u"differs"_s;
            return u"%1 [%2] %3%4"_s.arg(row[u"sentence"].toString(),
                                         eachOf(row[u"tags"], u"text"_s).join(u'|'),
                                         QString::number(row[u"urgency"].toInt()),
                                         row[u"is_routine"].toBool() ? u" routine"_s : QString());
        };
        const auto asks = [](const char *action, const char *rest) {
            return u"developer wants to %1 in shop/db. %2"_s.arg(QLatin1StringView(action),
                                                                 QLatin1StringView(rest));
        };
        const QString plain = patch();
        QCOMPARE(summary(plain), asks("change 1 key", "[] 2 routine"));
        // Other lists do not pay for the warnings.
        QVERIFY(!m_fixture->read(u"/requests"_s, m_approver)[0].toObject().contains(u"summary"));
        QCOMPARE(summary(patch(u"FRESH"_s)), asks("change 1 key", "[new key] 2 routine"));
        QCOMPARE(summary(patch(u"DB_PASWORD"_s)), asks("change 1 key", "[similar key|new key] 2"));
        QCOMPARE(summary(submit(SecretFixture::readOf(u"shop/db"_s, {}))),
                 asks("read all keys", "[all keys] 3"));
        QCOMPARE(summary(patch(u"DB_URL"_s, SecretFixture::removing(u"DB_PASSWORD"_s))),
                 asks("change 1 key and remove 1 key", "[competing request|removal] 2"));
        QCOMPARE(step(plain, u"cancel"_s, m_developer).status, 200);
        QCOMPARE(summary(plain), u"developer requested to change 1 key in shop/db. [] 0 routine"_s);
        m_fixture->sql("UPDATE agents SET status = 'stale'");
        const QString later = QDateTime::currentDateTimeUtc().addDays(1).toString(Qt::ISODate);
        QCOMPARE(summary(patch(u"LATE"_s, {{u"not_before"_s, later}})),
                 asks("change 1 key", "[new key|later|no agent online] 1 routine"));
    }

    void onlyLikelyMistakesGetDangerLevel()
    {
        const QString id = patch(u"DB_PASWORD"_s, SecretFixture::removing(u"DB_URL"_s));
        const QJsonValue request = m_fixture->request(id);
        QCOMPARE(eachOf(request[u"summary"][u"tags"], u"level"_s),
                 (QStringList{u"danger"_s, u"warning"_s, u"info"_s}));
        QCOMPARE(test::textsOf(request[u"warnings"]),
                 (QStringList{u"removes_keys"_s, u"similar_key"_s}));
        QCOMPARE(test::textsOf(request[u"warning_levels"]),
                 (QStringList{u"warning"_s, u"danger"_s}));
    }

    void unreviewedEmergencyIsTheFirstTag()
    {
        api::AccessRequest request;
        request.status = api::RequestStatus::Executed;
        request.environmentType = api::EnvironmentType::Prod;
        request.emergency.emplace();
        const auto tags = domain::summaryOf(request, {}).tags;
        QCOMPARE(tags.at(0).text, u"emergency to review"_s);
        QCOMPARE(tags.at(1).code, u"production"_s);
    }

    void parameterReadIsSummarizedAsReadingTheValue()
    {
        api::AccessRequest request;
        request.type = api::RequestType::Read;
        request.requesterName = request.requesterEmail = u"ada"_s;
        request.targetProviderType = u"aws-params"_s;
        request.secretName = u"/shop/KEY"_s;
        const api::RequestSummary summary = domain::summaryOf(request, {});
        QCOMPARE(summary.action, u"read the value"_s);
        QCOMPARE(summary.sentence, u"ada wants to read the value of /shop/KEY."_s);
        QVERIFY(summary.tags.empty());
    }

    void undoListsRestoredAndRemovedKeys()
    {
        const QString change =
            m_fixture->change(*m_agent,
                              SecretFixture::patchOf(u"shop/db"_s, {u"DB_URL"_s, u"FRESH"_s},
                                                     SecretFixture::removing(u"DB_PASSWORD"_s)),
                              test::secretWith(1, {u"DB_URL"_s, u"DB_PASSWORD"_s}),
                              test::secretWith(2, {u"DB_URL"_s, u"FRESH"_s}));
        const QString undo = m_fixture
                                 ->send("POST", u"/requests/%1/undo"_s.arg(change),
                                        {{u"justification"_s, u"broken"_s}}, m_developer)
                                 .object()[u"id"]
                                 .toString();
        const QJsonValue changes = m_fixture->request(undo).value(u"key_changes");
        QCOMPARE(eachOf(changes[u"keys"], u"key_name"_s),
                 (QStringList{u"DB_PASSWORD"_s, u"DB_URL"_s, u"FRESH"_s}));
        QCOMPARE(eachOf(changes[u"keys"], u"state"_s),
                 (QStringList{u"restored"_s, u"restored"_s, u"removed"_s}));
        QCOMPARE(changes[u"summary_text"].toString(),
                 u"Restored from version 1. No one sees the values."_s);
    }

    void competingRequestWarnsInPreviewAndShowsIdOnlyIfVisible()
    {
        const QString colleague = u"colleague"_s;
        m_fixture->addUser(colleague, {m_developer});
        const QString first = patch(u"DB_URL"_s);
        const auto preview = [&](const QString &key, const QString &who) {
            QJsonObject draft =
                SecretFixture::readOf(u"shop/db"_s, {key}, {{u"type"_s, u"patch"_s}});
            draft.remove(u"justification");
            return test::textsOf(m_fixture->send("POST", u"/requests/preview"_s, draft, who)
                                     .object()
                                     .value(u"warnings"));
        };
        QCOMPARE(preview(u"DB_URL"_s, colleague), QStringList{u"other_request_waits"_s});
        QCOMPARE(preview(u"DB_PASSWORD"_s, colleague), QStringList());
        // The requester may be correcting it.
        QCOMPARE(preview(u"DB_URL"_s, m_developer), QStringList());

        const QJsonValue second =
            m_fixture->submit(SecretFixture::patchOf(u"shop/db"_s, {u"DB_URL"_s}), colleague);
        QVERIFY(second[u"other_request_id"].isUndefined());
        QCOMPARE(m_fixture->request(second[u"id"].toString()).value(u"other_request_id"), first);
    }

    void tagsDoNotLeakKeyNamesWithoutListPermission()
    {
        m_fixture->sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('asker', '["secret.request"]'))");
        m_fixture->addUser(u"ann"_s, {u"asker"_s});
        const QString id =
            m_fixture
                ->submit(SecretFixture::patchOf(u"shop/db"_s, {u"DB_PASWORD"_s}), u"ann"_s)[u"id"]
                .toString();
        QCOMPARE(rowOf(id, u"ann"_s)[u"tags"], QJsonValue(QJsonArray()));
        QCOMPARE(rowOf(id, m_approver)[u"tags"].toArray().size(), 2);
    }

    void threadShowsVotesWithApproverRoles()
    {
        m_fixture->sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('security', '["secret.approve"]');
            UPDATE workflow_definitions SET approver_role_id = (SELECT id FROM roles WHERE name = 'approver'),
                further_groups = (SELECT jsonb_build_array(jsonb_build_object('role_id', id, 'role_name', name, 'min_approvers', 1))
                                  FROM roles WHERE name = 'security'))");
        m_fixture->addUser(u"sam"_s, {u"security"_s, m_approver});
        const QString id = patch();
        const QJsonValue leak =
            step(id, u"comments"_s, m_developer, {{u"text"_s, u"hunter2"_s}}).object()[u"id"];
        QCOMPARE(step(id, u"comments"_s, m_approver, {{u"text"_s, u"Why?"_s}}).status, 201);
        QCOMPARE(step(id, u"approve"_s, u"sam"_s, {{u"comment"_s, u"Fine"_s}}).status, 200);
        m_fixture->approve(id);
        QCOMPARE(step(id, u"redact"_s, u"admin"_s, {{u"comment_id"_s, leak}}).status, 204);
        QCOMPARE(
            threadOf(id, m_developer),
            (QStringList{u"developer created the request. > because"_s,
                         u"developer commented. > [Removed by an administrator]"_s,
                         u"approver (approver@example.org) commented. > Why?"_s,
                         u"sam (sam@example.org) approved for the “security” role. > Fine"_s,
                         u"approver (approver@example.org) approved for the “approver” role."_s,
                         u"admin removed some text."_s}));
        QCOMPARE(eachOf(m_fixture->request(id).value(u"approvals"), u"group_name"_s),
                 (QStringList{u"security"_s, m_approver}));
    }

    void displayNameCannotImpersonateColleagueInComments()
    {
        const QString id = patch();
        m_fixture->sql("UPDATE users SET display_name = 'Sam (sam@example.org)'");
        for (const QString &who : {m_developer, m_approver})
            QCOMPARE(step(id, u"comments"_s, who, {{u"text"_s, u"Fine"_s}}).status, 201);
        QCOMPARE(threadOf(id, m_approver).mid(1),
                 (QStringList{u"developer@example.org commented. > Fine"_s,
                              u"approver@example.org commented. > Fine"_s}));
    }

    void onCallUserReceivesEventsOnlyForVisibleRequests()
    {
        putOlliOnCall();
        const QString rejected = patch();
        QCOMPARE(step(rejected, u"reject"_s, m_approver, {{u"reason"_s, u"No"_s}}).status, 200);
        test::EventReader reader(m_fixture->application->url(), m_fixture->tokenOf(m_olli));
        QVERIFY(reader.isOpen());
        // One has ended, and the grant does not cover the other.
        QCOMPARE(step(rejected, u"redact"_s, u"admin"_s).status, 204);
        m_fixture->submitPatch();
        const QString id = patch();
        const auto nextIs = [&](const QByteArray &type) {
            auto event = reader.next();
            // The stream may begin with Olli's own login.
            while (event && event->data[u"request_id"].toString(id) == id && event->type != type)
                event = reader.next();
            return event && event->data[u"request_id"] == id;
        };
        QVERIFY(nextIs("request.submit"));
        QCOMPARE(step(id, u"emergency"_s, m_olli, {{u"reason"_s, u"Down"_s}}).status, 200);
        QVERIFY(nextIs("request.emergency"));
    }

    void onCallUserCanViewPendingUndoAndOriginalChange()
    {
        putOlliOnCall();
        const QString change = changed();
        const auto statusOfChange = [&] {
            return m_fixture->get(u"/api/v1/requests/"_s + change, m_olli).status;
        };
        m_fixture->submitPatch();
        QCOMPARE(statusOfChange(), 404);
        const auto askForUndo = [&] {
            return step(change, u"undo"_s, m_developer, {{u"justification"_s, u"Broken"_s}})
                .object()[u"id"]
                .toString();
        };
        QCOMPARE(step(askForUndo(), u"cancel"_s, m_developer).status, 200);
        QCOMPARE(statusOfChange(), 404);
        const QString undo = askForUndo();
        QCOMPARE(idsOf(u"may_use_emergency=true"_s, m_olli), QStringList{undo});
        QCOMPARE(idsOf(u"id_prefix="_s + undo.first(8), m_olli), QStringList{undo});
        QCOMPARE(idsOf(u"may_use_emergency=true"_s, u"admin"_s), QStringList());
        QCOMPARE(statusOfChange(), 200);
        QVERIFY(threadOf(change, m_olli).last().endsWith(u"” wrote 1 value."_s));
        // With secret.list too, he would be a teammate, who may undo any finished change.
        m_fixture->sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('blind', '["secret.request"]'))");
        m_fixture->grant(m_fixture->idOf(m_olli), u"blind"_s, "{}");
        QVERIFY(!m_fixture->request(change, m_olli).value(u"may_undo").toBool());
        QCOMPARE(step(change, u"undo"_s, m_olli, {{u"justification"_s, u"x"_s}}).status, 404);

        QCOMPARE(step(undo, u"emergency"_s, m_olli, {{u"reason"_s, u"Down"_s}}).status, 200);
        QCOMPARE(idsOf(u"may_use_emergency=true"_s, m_olli), QStringList());
        const QJsonValue row = rowOf(undo, m_approver);
        QCOMPARE(row[u"tags"][0][u"level"], u"danger"_s);
        QCOMPARE(row[u"urgency"], 4);
        QCOMPARE(step(undo, u"review"_s, m_approver, {{u"comment"_s, u"Needed"_s}}).status, 200);
        QCOMPARE(
            threadOf(undo, m_olli).mid(1),
            (QStringList{
                u"olli (olli@example.org) gave emergency approval without a vote. > Down"_s,
                u"approver (approver@example.org) reviewed the emergency approval. > Needed"_s}));
        m_fixture->sql("UPDATE access_requests SET status = 'executed', finished_at = now() WHERE "
                       "is_emergency;"
                       "UPDATE access_requests SET undone_by_id = '" +
                       undo.toLatin1() + "' WHERE id = '" + change.toLatin1() + '\'');
        QCOMPARE(threadOf(change, m_approver).last(),
                 u"The change was undone at the request of developer."_s);
        QCOMPARE(threadOf(change, m_olli).last(), u"The change was undone."_s);
    }

    void theThreadShowsHowARequestEnded()
    {
        const QString rejected = patch();
        QCOMPARE(step(rejected, u"reject"_s, m_approver, {{u"reason"_s, u"No"_s}}).status, 200);
        QCOMPARE(threadOf(rejected, m_developer).last(),
                 u"approver (approver@example.org) rejected the request. > No"_s);
        const QString first = patch();
        const QString second = patch(u"DB_URL"_s, {{u"corrects_id"_s, first}});
        QCOMPARE(threadOf(first, m_approver).last(),
                 u"developer replaced the request with a corrected one."_s);
        QCOMPARE(step(second, u"cancel"_s, m_developer).status, 200);
        QCOMPARE(threadOf(second, m_approver).last(), u"developer withdrew the request."_s);

        const QString failed = m_fixture->submitRead();
        m_fixture->approve(failed);
        const auto agent = m_fixture->mintAgent();
        const QString job =
            m_fixture->asAgent(agent, "POST", u"/jobs/claim"_s).object()[u"id"].toString();
        QCOMPARE(m_fixture
                     ->asAgent(agent, "POST", u"/jobs/%1/complete"_s.arg(job),
                               R"({"status":"failed","error":"sealed"})")
                     .status,
                 204);
        QVERIFY(threadOf(failed, m_developer)
                    .last()
                    .endsWith(u"” could not read the values. > sealed"_s));

        const QByteArray id = failed.toLatin1();
        m_fixture->sql(
            "INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata) "
            "SELECT 'user:' || requester_id, 'wrap.retrieve', 'request:' || id, 'success', id, "
            "jsonb_build_object('key_name', 'K' || n) FROM access_requests, generate_series(1, 2) "
            "n "
            "WHERE id = '" +
            id + '\'');
        QCOMPARE(threadOf(failed, m_approver).mid(3),
                 QStringList{u"developer revealed “K1” and “K2”."_s});
    }

    void decidedByMeListIsSortedByVoteTime()
    {
        const QString scoped = u"sue"_s;
        m_fixture->grant(m_fixture->addUser(scoped), m_approver,
                         R"({"secret_ref_prefix":"shop/"})");
        const QStringList ids{patch(), patch(), patch()};
        m_fixture->approve(ids[1]);
        QCOMPARE(step(ids[2], u"approve"_s, scoped).status, 200);
        QCOMPARE(step(ids[0], u"reject"_s, scoped, {{u"reason"_s, u"No"_s}}).status, 200);
        QCOMPARE(idsOf(u"decided_by_me=true"_s, scoped), (QStringList{ids[0], ids[2]}));
        QCOMPARE(idsOf(u"decided_by_me=true&status=approved&search=shop"_s, scoped),
                 QStringList{ids[2]});
        const QByteArray link =
            m_fixture->get(u"/api/v1/requests?decided_by_me=true&limit=1"_s, scoped).header("link");
        QCOMPARE(idsOf(QString::fromLatin1(link).section(u'?', 1).section(u'>', 0, 0), scoped),
                 QStringList{ids[2]});
        m_fixture->sql(
            R"(UPDATE user_roles SET scope = '{"secret_ref_prefix":"x/"}' WHERE scope <> '{}')");
        QCOMPARE(idsOf(u"decided_by_me=true"_s, scoped), QStringList());
    }

    void searchMatchesWordsAndResumesFromCursor()
    {
        const QString id = patch();
        m_fixture->sql("UPDATE access_requests SET justification = 'Leak, OPS-822'");
        m_fixture->submitPatch();
        for (const QString &words :
             {u"ops-822"_s, u"db_url"_s, u"secret/SHOP"_s, u"leak+developer"_s})
            QCOMPARE(idsOf(u"search="_s + words, m_approver), QStringList{id});
        for (const QString &words :
             {u"%25"_s, u"leak+app"_s, u"leak&type=read"_s, u"db_password"_s})
            QCOMPARE(idsOf(u"search="_s + words, m_approver), QStringList());
        QCOMPARE(idsOf(u"search=leak"_s, u"nobody"_s), QStringList());
        QCOMPARE(
            m_fixture->get(u"/api/v1/requests?search="_s + QString(201, u'x'), m_approver).status,
            400);

        m_fixture->sql(R"(INSERT INTO access_requests
            SELECT (jsonb_populate_record(r, jsonb_build_object('id', gen_random_uuid(), 'status', 'expired'))).*
            FROM access_requests r, generate_series(1, 2500) WHERE effective_ref = 'app/db')");
        const test::Reply first = m_fixture->get(u"/api/v1/requests?search=leak"_s, m_approver);
        QCOMPARE(first.body, "[]"_ba);
        QCOMPARE(
            idsOf(QString::fromLatin1(first.header("link")).section(u'?', 1).section(u'>', 0, 0),
                  m_approver),
            QStringList{id});
    }

    void previewShowsRequiredApprovals()
    {
        m_fixture->watchShop({{u"outside_changes"_s, true}});
        m_fixture->sql(
            "UPDATE workflow_definitions SET min_approvers = 2, max_access_seconds = 3600, "
            "justification_hint = 'A ticket'; UPDATE environments SET type = 'prod'");
        const QJsonObject preview = m_fixture
                                        ->send("POST", u"/requests/preview"_s,
                                               {{u"target_provider_type"_s, u"vault"_s},
                                                {u"target_secret_ref"_s, u"shop/new"_s}},
                                               m_developer)
                                        .object();
        QCOMPARE(preview[u"approval_text"].toString(),
                 u"This request belongs to “shop/prod” and needs 2 approvals from any approver."_s);
        QVERIFY(preview[u"is_production"].toBool() && preview[u"require_justification"].toBool());
        QCOMPARE(preview[u"max_access_seconds"], 3600);
        QCOMPARE(preview[u"justification_hint"], u"A ticket"_s);
        const QJsonValue tag = rowOf(patch(), m_approver)[u"tags"][0];
        QCOMPARE(tag[u"text"], u"Production"_s);
        QCOMPARE(tag[u"code"], u"production"_s);
    }

    void previewShowsNoRuleForWrongEnvironment()
    {
        m_fixture->sql(R"(INSERT INTO projects (name) VALUES ('lab');
            INSERT INTO environments (project_id, name, type) SELECT id, 'live', 'prod' FROM projects)");
        const auto preview = [&](const QString &environment) {
            return m_fixture
                ->send("POST", u"/requests/preview"_s,
                       {{u"target_provider_type"_s, u"vault"_s},
                        {u"target_secret_ref"_s, u"shop/db"_s},
                        {u"project_id"_s, m_fixture->value("SELECT id FROM projects")},
                        {u"environment"_s, environment}},
                       m_developer)
                .object();
        };
        const QJsonObject withoutTargets = preview(u"live"_s);
        m_fixture->sql(
            "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) "
            "SELECT id, 'vault', 'shop/' FROM environments");
        const QJsonObject live = preview(u"live"_s);
        QVERIFY(live[u"approval_text"].toString().contains(u"belongs to “lab/live”"_s));
        QVERIFY(live[u"is_production"].toBool());
        for (const QJsonObject &refused : {withoutTargets, preview(u"liv"_s)}) {
            QCOMPARE(test::textsOf(refused[u"secret_keys"]), keysOfDb);
            QVERIFY(!refused.contains(u"approval_text"));
        }
    }

    void commentIsFlaggedOnlyForRequesterAndOnlyUntilTheyReply()
    {
        const QString id = patch();
        const QString query = u"awaits_me=true"_s;
        const QJsonObject comment{{u"text"_s, u"Why?"_s}};
        QCOMPARE(idsOf(query, m_developer), QStringList());
        QCOMPARE(step(id, u"comments"_s, m_approver, comment).status, 201);
        QCOMPARE(idsOf(query, m_developer), QStringList{id});
        m_fixture->addUser(m_olli, {m_developer});
        QCOMPARE(idsOf(query, m_approver) + idsOf(query, m_olli), QStringList());
        QCOMPARE(step(id, u"comments"_s, m_developer, comment).status, 201);
        QCOMPARE(idsOf(query, m_developer), QStringList());
    }
};

QTEST_GUILESS_MAIN(TestInboxResponses)
#include "tst_inbox_responses.moc"
