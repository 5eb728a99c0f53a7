// Audit events in words, and the ID of their call.
#include "server/audit/audit_phrases.h"
#include "server/audit/audit_sentences.h"
#include "shared/core/uuid_text.h"
#include "shared/model/audit_action.h"
#include "tests/architecture/source_tree.h"
#include "tests/support/broker/secret_fixture.h"

#include <QJsonDocument>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using api::AuditStatus;
using test::BrokerFixture;

namespace {

const QUuid ada(u"0a000000-0000-4000-8000-000000000001"_s);
const QUuid agent(u"0a000000-0000-4000-8000-000000000002"_s);
const QUuid request(u"0a000000-0000-4000-8000-000000000003"_s);
const QUuid role(u"0a000000-0000-4000-8000-000000000004"_s);
const QUuid gone(u"0b000000-0000-4000-8000-000000000005"_s);

/// Replaces `ADA`, `AGENT`, `REQUEST`, `ROLE` and `GONE` with their IDs.
QString withIds(QString text)
{
    for (const auto &[word, id] :
         {std::pair(u"ADA"_s, ada), std::pair(u"AGENT"_s, agent), std::pair(u"REQUEST"_s, request),
          std::pair(u"ROLE"_s, role), std::pair(u"GONE"_s, gone)})
        text.replace(word, core::toText(id));
    return text;
}

/// `head` has the actor, the action and the resource, and then maybe a status.
api::AuditEvent worded(const QString &head, const QString &metadata = {},
                       const QString &adaName = u"Ada"_s)
{
    const QStringList parts = withIds(head).split(u' ');
    api::AuditEvent event{
        .actor = parts.at(0),
        .action = parts.at(1),
        .resource = parts.at(2),
        .status = api::fromName<AuditStatus>(parts.value(3)).value_or(AuditStatus::Success),
        .metadata = QJsonDocument::fromJson(withIds(metadata).toUtf8()).object()};
    domain::addWords(event, {{ada, {.kind = u"user"_s, .name = adaName, .address = u"ada@x.org"_s}},
                             {agent, {.kind = u"agent"_s, .name = u"eu-1"_s}},
                             {role, {.kind = u"role"_s, .name = u"ops"_s}},
                             {request,
                              {.kind = u"request"_s,
                               .name = u"eu:shop/db"_s,
                               .requestId = request,
                               .request = {{u"request_type"_s, u"patch"_s}}}}});
    return event;
}

/// Returns `kind=text` for each name.
QStringList namesIn(const api::AuditEvent &event)
{
    QStringList names;
    for (const api::AuditName &name : event.names)
        names.append(name.kind + u'=' + event.text.mid(name.start, name.length));
    return names;
}

QStringList factsIn(const api::AuditEvent &event)
{
    QStringList facts;
    for (const api::AuditFact &fact : event.facts)
        facts.append(fact.label + u": "_s + fact.text);
    return facts;
}

QJsonArray eventsOf(BrokerFixture &fixture, const QString &query,
                    const QString &reader = u"auditor"_s)
{
    return fixture.get(u"/api/v1/audit-events?"_s + query, reader).json().toArray();
}

QString newestText(BrokerFixture &fixture, const QString &action,
                   const QString &reader = u"auditor"_s)
{
    return eventsOf(fixture, u"action="_s + action, reader).at(0)[u"text"].toString();
}

/// Returns the texts in the server and the migrations that look like an action.
QSet<QString> actionsInSources()
{
    static const QRegularExpression literal(
        uR"re((?:u"|Literal\(")([a-z_]{3,}\.[a-z_.]*[a-z])")re"_s);
    static const QRegularExpression inSql(uR"('system', '([a-z_]+\.[a-z_.]+)')"_s);
    static const QRegularExpression rollout(uR"re(observationEvent\(u"(\w+)")re"_s);
    static const QRegularExpression auditing(
        u"AuditEvent|[aA]udit(ed|Action|_event)|\\.events\\b"_s);
    QSet<QString> actions;
    for (const QString &path :
         test::sourcePaths({u"server"_s, u"sql"_s}, {u"cpp"_s, u"h"_s, u"sql"_s})) {
        const QString source = test::sourceText(path);
        if (!source.contains(u"\nnamespace sb::services {"_s) && !source.contains(auditing))
            continue;
        for (const QRegularExpression &pattern : {literal, inSql, rollout}) {
            for (const auto &match : pattern.globalMatch(source))
                actions.insert((pattern == rollout ? u"request.gitops_observation_"_s : QString()) +
                               match.captured(1));
        }
    }
    // Only the timeline of a request has it.
    actions.remove(u"request.undone"_s);
    return actions;
}

} // namespace

class TestAuditSentences : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void everyActionHasASentenceAndAName()
    {
        QSet<QString> phrased;
        for (const domain::AuditPhrase &phrase : domain::auditPhrases())
            phrased.insert(phrase.action.toString());
        QSet<QString> named;
        for (const model::AuditAction &action : model::auditActions())
            named.insert(action.action.toString());
        const QSet<QString> written = actionsInSources();
        QVERIFY(written.size() > 130);
        QCOMPARE((written - phrased).values(), QStringList());
        QCOMPARE((named - phrased).values(), QStringList());
        QCOMPARE((phrased - named).values(), QStringList());
    }

    void everyPhraseIsWellFormed()
    {
        static const QRegularExpression form(
            uR"(^((re-)?[a-z]+\|(re-)?[a-z]+|The)( [^{}|]*| ?\{(it|request|secret|key|job|store|#?\w+:\w+)\}|,[^{}|]*)*$)"_s);
        for (const domain::AuditPhrase &phrase : domain::auditPhrases())
            QVERIFY2(form.match(phrase.words.toString()).hasMatch(),
                     qPrintable(phrase.words.toString()));
    }

    void eventsAreRenderedAsSentences_data()
    {
        QTest::addColumn<QString>("head");
        QTest::addColumn<QString>("metadata");
        QTest::addColumn<QString>("text");
        const auto row = [](const char *head, const char *metadata, const char *text) {
            QTest::addRow("%s %s", head, metadata)
                << QString::fromUtf8(head) << QString::fromUtf8(metadata)
                << QString::fromUtf8(text).replace(u"ADA"_s, u"Ada (ada@x.org)"_s);
        };
        row("user:ADA auth.login user:ADA", "", "ADA signed in.");
        row("anonymous auth.login auth:login denied", R"({"user_id":"ADA"})",
            "Someone tried to sign in as ADA.");
        row("anonymous auth.login auth:login denied", "", "Someone tried to sign in.");
        row("anonymous auth.login user:ADA denied", "", "Someone tried to sign in as ADA.");
        row("user:ADA role.delete role:ROLE", R"({"name":"x”. Bob removed “y"})",
            "ADA removed the role “x'. Bob removed 'y”.");
        row("system agent.stale agent:AGENT", "", "The agent eu-1 went offline.");
        row("agent:AGENT discovery.upsert cluster:eu", R"({"count":40})",
            "The agent eu-1 found 40 secrets in the store eu.");
        row("agent:AGENT discovery.upsert cluster: denied", "",
            "The agent eu-1 tried to report the secrets in the unnamed store.");
        row("user:ADA request.submit request:REQUEST", R"({"key_count":2})",
            "ADA requested to change 2 keys in eu:shop/db.");
        row("user:ADA request.submit request:GONE",
            R"({"key_count":0,"request_type":"read","target_secret_ref":"a/b"})",
            "ADA requested to read all keys in a/b.");
        row("user:ADA request.submit request:GONE denied", "", "ADA tried to create a request.");
        row("user:ADA request.submit request:REQUEST", R"({"deletes_secret":true})",
            "ADA requested to delete eu:shop/db.");
        row("user:ADA request.submit request:REQUEST",
            R"({"restores_secret":true,"undoes_id":"GONE"})",
            "ADA requested to restore eu:shop/db.");
        row("user:ADA request.approve request:REQUEST", R"({"deletes_secret":true})",
            "ADA approved a request to delete eu:shop/db.");
        row("user:ADA request.approve request:REQUEST denied", "",
            "ADA tried to approve a change to eu:shop/db.");
        row("system request.approve request:REQUEST", "",
            "The server approved a change to eu:shop/db without a vote.");
        row("system request.approve request:REQUEST", R"({"access_request_id":"REQUEST"})",
            "The server allowed a change to eu:shop/db under timed access that was already "
            "approved.");
        row("user:ADA request.comment request:GONE", "", "ADA commented on a request.");
        row("user:ADA wrap.retrieve wrap:GONE", R"({"key_name":"K"})",
            "ADA revealed K in a secret.");
        row("agent:AGENT wrap.retrieve wrap:GONE", "",
            "The agent eu-1 fetched a value for a request.");
        row("agent:AGENT job.complete job:GONE failure", "",
            "The agent eu-1 failed to complete a job.");
        // The name that the role had then.
        row("user:ADA role.delete role:ROLE", R"({"name":"old"})", "ADA removed the role old.");
        row("user:GONE user.disable user:ADA", "", "0b000000 disabled ADA.");
        // A refused call can give any ID.
        row("user:ADA request.comment request:ROLE denied", "",
            "ADA tried to comment on a request.");
        row("user:ADA missing_permission user:ADA denied", R"({"error":"missing_permission"})",
            "ADA made a call that the server refused.");
        row("user:ADA user_role.grant user_role:GONE", "",
            "ADA performed the action “Grant role”.");
        row("system of.tomorrow x:1", "", "The server performed the action “of.tomorrow”.");
    }

    void eventsAreRenderedAsSentences()
    {
        QFETCH(QString, head);
        QFETCH(QString, metadata);
        QFETCH(QString, text);
        QCOMPARE(worded(head, metadata).text, text);
    }

    void namesAreInsertedVerbatimAndTheirPositionsRecorded()
    {
        const auto event =
            worded(u"user:ADA user_role.grant user_role:GONE"_s,
                   uR"({"user_id":"ADA","role":"🚀 {it} <b>%1","role_id":"ROLE"})"_s, u"{key}|"_s);
        QCOMPARE(namesIn(event),
                 (QStringList{u"user={key}|"_s, u"address=(ada@x.org)"_s, u"role=🚀 {it} <b>%1"_s,
                              u"user={key}|"_s, u"address=(ada@x.org)"_s}));
        QCOMPARE(event.names.front().id, ada);
        QCOMPARE(event.names.at(2).id, role);
        // A name cannot pass for the address of somebody else.
        QCOMPARE(worded(u"user:ADA auth.login user:ADA"_s, {}, u"boss@x.org"_s).text,
                 u"ada@x.org signed in."_s);
    }

    void personsNameIsNotQuoted()
    {
        QCOMPARE(worded(u"user:ADA auth.login user:ADA"_s, {}, u"Ada King"_s).text,
                 u"Ada King (ada@x.org) signed in."_s);
    }

    void onlyInternalIdsAreResolvedToNames()
    {
        const auto event = worded(u"system of.tomorrow x:1"_s, uR"({"external_id":"ADA",
            "kms_key_id":"GONE","role_id":"ROLE","subject":"ADA"})"_s);
        QCOMPARE(factsIn(event),
                 (QStringList{withIds(u"External ID: ADA"_s), withIds(u"Encryption key ID: GONE"_s),
                              u"Role: ops"_s, withIds(u"Subject: ADA"_s)}));
    }

    void remainingMetadataIsRenderedAsNotesAndFacts()
    {
        const auto edit = worded(u"user:ADA workflow.update workflow:GONE"_s, uR"({"name":"two",
            "before":{"min_approvers":1,"request_ttl_seconds":3600,"description":"{time:x}"},
            "after":{"min_approvers":2,"request_ttl_seconds":86400,"approver_role_id":"ROLE"},
            "effect":{"changed_secrets":8},"token_id":"GONE","token_name":"ci"})"_s);
        QCOMPARE(edit.note, u"The rule changed for 8 secrets."_s);
        QCOMPARE(factsIn(edit),
                 (QStringList{u"Approver role: none → ops"_s, u"Description: {{time:x} → none"_s,
                              u"Approvals needed: 1 → 2"_s,
                              u"Requests expire after: 1 hour → 1 day"_s, u"API token: ci"_s}));
        QCOMPARE(worded(u"user:ADA role.create role:ROLE"_s,
                        uR"({"permissions":["secret.approve","secret.list"]})"_s)
                     .note,
                 u"Approve requests, see secret names."_s);
        const auto refusal = worded(u"anonymous auth.login auth:login denied"_s,
                                    uR"({"error_kind":"wrong_password","address":"::1"})"_s);
        QCOMPARE(refusal.note, u"Wrong password."_s);
        QCOMPARE(factsIn(refusal), QStringList{u"Address: ::1"_s});
    }

    void sentencesOmitNamesThatReaderMayNotSee()
    {
        BrokerFixture fixture;
        test::PlayedAgent vault(fixture, test::servedVault(u"eu"_s, u"kv"_s));
        vault.discover({{u"pay/db"_s, 1}});
        const QString id = fixture.submitPatch();
        QCOMPARE(fixture
                     .post(u"/api/v1/requests/%1/comments"_s.arg(id), u"developer"_s,
                           R"({"text":"Please"})")
                     .status,
                 201);
        // A caller can choose the correlation ID, so it does not tell what a job is for.
        fixture.sql(R"(
            INSERT INTO audit_events (actor, action, resource, status, correlation_id)
            SELECT 'system', 'secret.changed_outside', 'secret:' || id, 'success', id FROM secrets WHERE secret_ref = 'pay/db'
            UNION ALL SELECT 'system', 'job.expire', 'job:' || gen_random_uuid(), 'success', id FROM access_requests;
            INSERT INTO roles (name, permissions) VALUES ('trail', '["audit.read"]'))");
        fixture.addUser(u"trail"_s, {u"trail"_s});
        const auto ends = [&](const QString &reader, const QString &action, const QString &end) {
            const QString text = newestText(fixture, action, reader);
            QVERIFY2(text.endsWith(end), qPrintable(text));
        };
        ends(u"admin"_s, u"request.comment"_s, u"app/db."_s);
        ends(u"admin"_s, u"wrap.create"_s, u"app/db."_s);
        ends(u"admin"_s, u"secret.changed_outside"_s,
             u"pay/db was changed outside Secret Broker."_s);
        ends(u"admin"_s, u"job.expire"_s,
             u"dropped a job because no agent picked it up in time."_s);
        ends(u"trail"_s, u"request.comment"_s, u"commented on a request."_s);
        ends(u"trail"_s, u"wrap.create"_s, u"stored K for a request."_s);
        ends(u"trail"_s, u"secret.changed_outside"_s,
             u"a secret was changed outside Secret Broker."_s);
        // The event itself has this path.
        ends(u"trail"_s, u"request.submit"_s, u"requested to change 1 key in app/db."_s);
    }

    void requestEventsIdentifyTheSecret()
    {
        test::SecretFixture fixture;
        test::PlayedAgent vault(fixture, test::servedVault(u"eu"_s, u"kv"_s));
        fixture.watchShop({});
        fixture.sql(R"(UPDATE environments SET type = 'prod';
                       INSERT INTO roles (name, permissions) VALUES ('trail', '["audit.read"]'))");
        fixture.addUser(u"trail"_s, {u"trail"_s});
        // The request names neither the store nor the mount.
        const QJsonObject read = test::SecretFixture::readOf(
            u"db"_s, {u"K"_s},
            {{u"target_provider_config"_s, QJsonObject{{u"kvPrefix"_s, u"shop/prod"_s}}}});
        const QString id = fixture.submitApproved(read);
        const QJsonObject job = vault.claim(u"read"_s);
        vault.sendValue(job, u"K"_s);
        vault.complete(job);
        const QString wrap = fixture.value("SELECT id FROM secret_wraps");
        QCOMPARE(
            fixture.get(u"/api/v1/requests/%1/wraps/%2"_s.arg(id, wrap), u"developer"_s).status,
            200);
        fixture.sql("UPDATE workflow_definitions SET min_approvers = 0");
        fixture.submit(read);

        QCOMPARE(
            fixture.value(R"(
            SELECT string_agg(concat_ws(':', action, metadata ->> 'target_secret_ref'), ' ' ORDER BY seq) FROM audit_events
            WHERE metadata ->> 'store_id' = (SELECT id::text FROM stores)
              AND metadata @> '{"target_provider_type": "vault", "cluster_name": "eu", "kv_mount": "kv",
                                "effective_ref": "shop/prod/db", "environment_type": "prod"}')"),
            u"request.submit:db request.approve:db wrap.retrieve request.submit:db request.approve"_s);
        const QJsonValue reveal = eventsOf(fixture, u"action=wrap.retrieve"_s, u"trail"_s).at(0);
        QVERIFY(reveal[u"text"].toString().endsWith(u"revealed K in shop/prod/db."));
        QCOMPARE(test::eachOf(reveal[u"facts"], u"label"_s),
                 (QStringList{u"Store"_s, u"Environment type"_s, u"KV mount"_s, u"Provider"_s}));
    }

    void serverAssignsCallIdEvenIfClientReusesRequestId()
    {
        BrokerFixture fixture;
        test::PlayedAgent vault(fixture, test::servedVault(u"eu"_s, u"kv"_s));
        vault.discover({{u"crm/prod/db"_s, 1}, {u"shop/prod/db"_s, 1}});
        const QByteArray chosen = ada.toByteArray(QUuid::WithoutBraces);
        for (const QByteArray &folder : {"crm/prod/"_ba, "shop/prod/"_ba}) {
            const test::Reply reply =
                fixture.post(u"/api/v1/protections"_s, u"admin"_s,
                             R"({"anyway":true,"approvers":["approver@example.org"],"folder":")" +
                                 folder + "\"}",
                             {{"X-Request-Id"_ba, chosen}});
            QVERIFY2(reply.status < 300, reply.body.constData());
        }
        const QString query = u"correlation_id="_s + QString::fromLatin1(chosen);
        const QJsonArray events = eventsOf(fixture, query);
        QMap<QString, int> calls;
        for (const QJsonValue &event : events) {
            ++calls[event[u"call_id"].toString()];
            QVERIFY2(!event[u"text"].toString().contains(u"the action"),
                     qPrintable(event[u"text"].toString()));
            QVERIFY(!event[u"metadata"].toObject().contains(u"call_id"));
        }
        QCOMPARE(calls.size(), 2);
        QVERIFY(calls.first() > 5 && calls.first() == calls.last());
        QVERIFY(!calls.contains(QString()) && !calls.contains(QString::fromLatin1(chosen)));
        QVERIFY(events[0][u"text"].toString().endsWith(u"protected the folder shop/prod/."));

        // An export has the ID, but no words, which depend on the reader and the day.
        const QByteArray lines = fixture
                                     .call("GET", u"/api/v1/audit-events?"_s + query, u"auditor"_s,
                                           {}, {{"Accept"_ba, "application/x-ndjson"_ba}})
                                     .body.trimmed();
        QJsonObject exported = QJsonDocument::fromJson(lines.split('\n').last()).object();
        exported.remove(u"position");
        QJsonObject listed = events[0].toObject();
        for (const QString &member : {u"text"_s, u"names"_s, u"note"_s, u"facts"_s})
            listed.remove(member);
        QCOMPARE(exported, listed);
    }
};

QTEST_GUILESS_MAIN(TestAuditSentences)
#include "tst_audit_sentences.moc"
