// What a secret's team learns about a colleague's changes, and how it can undo them.
#include "tests/server/locks/locked_broker.h"
#include "tests/server/requests/sets/set_broker.h"
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/fakes/smtp_server.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::eachOf;
using test::Reply;

namespace {

/// A developer for the secrets below `app/`.
const QString mia = u"mia"_s;

QJsonObject withReason(QJsonObject body, const QString &reason)
{
    body.insert(u"justification"_s, reason);
    return body;
}

QJsonObject withValue(const QJsonValue &value)
{
    return {{u"key_values"_s, QJsonObject{{u"K"_s, value}}}};
}

class TeamBroker : public SetBroker
{
public:
    explicit TeamBroker(const std::function<void(config::ServerConfig &)> &adjust = {})
        : SetBroker(adjust)
    {
        grant(addUser(mia), developer, R"({"secret_ref_prefix":"app/"})");
    }

    /// Approves the requests, and lets the agent write them.
    void execute(const QStringList &ids)
    {
        for (const QString &id : ids)
            approve(id);
        for (const QJsonObject &job : claimAll())
            write(job);
    }

    QString executed(const QJsonObject &body)
    {
        QString id = submitId(body);
        execute({id});
        return id;
    }

    QString historyPath(const QString &id)
    {
        return u"/secrets/%1/history"_s.arg(request(id)[u"secret_id"].toString());
    }

    /// Returns the request's entry in the history of its secret, or an empty object.
    QJsonObject entry(const QString &id, const QString &who = mia)
    {
        for (const QJsonValue each : read(historyPath(id), who).toArray()) {
            if (each[u"id"] == id)
                return each.toObject();
        }
        return {};
    }

    /// Returns the reason that the teammate sees.
    QString reason(const QString &id)
    {
        const QJsonObject found = entry(id);
        return found.isEmpty() ? u"no entry"_s : found[u"justification"].toString(u"hidden"_s);
    }

    /// Corrects the change of app/db, executes the correction, and returns its ID.
    QString correct(const QString &id, const QString &reason, const QJsonValue &value)
    {
        QJsonObject body = withReason(patchOf(u"app/db"_s, {}, withValue(value)), reason);
        body.insert(u"corrects_id"_s, id);
        return executed(body);
    }

    QJsonValue changes(const QString &query, const QString &who = mia)
    {
        return read(u"/changes?"_s + query, who);
    }

    Reply undo(const QString &id, const QString &who = mia)
    {
        return act(u"undo"_s, id, who, {{u"justification"_s, u"the shop times out"_s}});
    }
};

} // namespace

class TestTeamHistory : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<TeamBroker> m_broker;

    /// Returns the status of every way to reach the change, and how many changes were listed.
    QString accessOf(const QString &id, const QByteArray &token)
    {
        QStringList results;
        for (const QString &path :
             QStringList{m_broker->historyPath(id), u"/changes?id_prefix="_s + id,
                         u"/requests/%1/undo"_s.arg(id)}) {
            const Reply reply = m_broker->call("GET", u"/api/v1"_s + path, {}, {},
                                               {{"Authorization", "Bearer " + token}});
            results.append(reply.json().isArray()
                               ? u"%1 listed"_s.arg(reply.json().toArray().size())
                               : QString::number(reply.status));
        }
        return results.join(u", "_s);
    }

private Q_SLOTS:

    void init() { m_broker = std::make_unique<TeamBroker>(); }

    void cleanup() { m_broker.reset(); }

    void teammateSeesFinishedChangeButNotItsRequest()
    {
        const QString id = m_broker->executed(changeOf(u"app/db"_s));
        const QJsonObject entry = m_broker->entry(id);
        QCOMPARE(entry[u"text"], u"developer changed “K”."_s);
        QCOMPARE(entry[u"justification"], u"because"_s);
        QCOMPARE(entry[u"approval_text"], u"Approved by approver."_s);
        QCOMPARE(entry[u"may_undo"], true);
        QCOMPARE(entry[u"may_open_request"], false);
        QCOMPARE(m_broker->entry(id, developer)[u"may_open_request"], true);
        for (const QString &part : {u""_s, u"/comments"_s, u"/timeline"_s, u"/explain"_s})
            QCOMPARE(m_broker->get(u"/api/v1/requests/"_s + id + part, mia).status, 404);
        for (const QString &query : QStringList{u"id_prefix="_s + id.first(8), u"search=because"_s})
            QCOMPARE(m_broker->read(u"/requests?"_s + query, mia), QJsonValue(QJsonArray()));
        QCOMPARE(m_broker->changes(u"id_prefix="_s + id.first(4))[0].toObject().keys().join(u' '),
                 u"cluster_name deletes_secret id location may_undo requester_email requester_name "
                 u"secret_name "
                 u"target_keys target_provider_config target_provider_type target_scope "
                 u"target_secret_ref version_before"_s);
    }

    void readsAndUnfinishedChangesStayHidden()
    {
        const QString read = m_broker->submitApproved(TeamBroker::readOf(u"app/db"_s, {u"K"_s}));
        const QJsonObject job = m_broker->agent.claim(u"read"_s);
        m_broker->agent.sendValue(job, u"K"_s);
        m_broker->agent.complete(job);
        const QString failed = m_broker->submitApproved(changeOf(u"app/db"_s));
        m_broker->agent.fail(m_broker->agent.claim(u"patch"_s), u"denied"_s,
                             {{u"wrote_nothing"_s, true}});
        const QString rejected = m_broker->submitId(changeOf(u"app/db"_s));
        QCOMPARE(m_broker->reject(rejected).status, 200);
        const QString pending = m_broker->submitId(changeOf(u"app/db"_s));
        QCOMPARE(m_broker->statuses({read, failed}), u"executed failed"_s);
        for (const QString &id : {read, failed, rejected, pending}) {
            QCOMPARE(accessOf(id, m_broker->tokenOf(mia)), u"0 listed, 0 listed, 404"_s);
            QCOMPARE(m_broker->undo(id).status, 404);
        }

        m_broker->update(failed, "outcome = 'unknown'");
        QCOMPARE(accessOf(failed, m_broker->tokenOf(mia)), u"1 listed, 1 listed, 409"_s);
    }

    void teammateNeedsBothPermissionsForTheSecret()
    {
        const QString id = m_broker->executed(changeOf(u"app/db"_s));
        m_broker->sql(R"(INSERT INTO roles (name, permissions)
                         VALUES ('lister', '["secret.list"]'), ('asker', '["secret.request"]'))");
        const QByteArray elsewhere = R"({"secret_ref_prefix":"hr/"})";
        m_broker->grant(m_broker->addUser(u"outsider"_s), developer, elsewhere);
        m_broker->grant(m_broker->addUser(u"lister"_s, {u"lister"_s}), developer, elsewhere);
        m_broker->grant(m_broker->addUser(u"asker"_s, {u"asker"_s}), developer, elsewhere);

        QCOMPARE(accessOf(id, m_broker->tokenOf(mia)), u"1 listed, 1 listed, 200"_s);
        QCOMPARE(accessOf(id, m_broker->tokenOf(u"lister"_s)), u"0 listed, 0 listed, 404"_s);
        for (const QString &who : {u"outsider"_s, u"asker"_s}) {
            QCOMPARE(accessOf(id, m_broker->tokenOf(who)), u"404, 0 listed, 404"_s);
            QCOMPARE(m_broker->undo(id, who).status, 404);
        }
        QCOMPARE(accessOf(id, m_broker->makeToken(developer, R"(["secret.list"])")),
                 u"0 listed, 403, 403"_s);
        m_broker->addUser(u"max"_s, {developer});
        QCOMPARE(accessOf(id, m_broker->makeToken(u"max"_s, R"(["secret.request"])")),
                 u"403, 0 listed, 404"_s);
    }

    void historyFollowsTheSecretToItsNewTeam()
    {
        const QString shop = m_broker->watchShop({{u"outside_changes"_s, true}});
        const QString crm =
            m_broker->create(u"/projects"_s, {{u"name"_s, u"crm"_s}})[u"id"].toString();
        for (const auto &[name, project] : {std::pair(u"old"_s, shop), {u"new"_s, crm}})
            m_broker->grant(m_broker->addUser(name), developer,
                            R"({"project_id":")" + project.toUtf8() + "\"}");
        const QString id = m_broker->executed(changeOf(u"shop/db"_s));
        m_broker->sql("UPDATE environments SET project_id = '" + crm.toUtf8() + "'");

        QCOMPARE(accessOf(id, m_broker->tokenOf(u"old"_s)), u"404, 0 listed, 404"_s);
        QCOMPARE(accessOf(id, m_broker->tokenOf(u"new"_s)), u"1 listed, 1 listed, 200"_s);
        QCOMPARE(
            m_broker->changes(u"id_prefix="_s + id, u"new"_s)[0][u"target_scope"][u"project_id"],
            crm);
    }

    void secretWithUnknownMountShowsNoChangesOfOtherMounts()
    {
        const QString id = m_broker->executed(changeOf(u"app/db"_s, TeamBroker::inMount(u"hr"_s)));
        const QString provisional = m_broker->value(
            "INSERT INTO secrets (cluster_name, provider_type, secret_ref, store_id) "
            "SELECT cluster_name, provider_type, secret_ref, store_id FROM secrets RETURNING id");
        const QString path = u"/secrets/%1/history"_s.arg(provisional);
        QCOMPARE(eachOf(m_broker->read(path), u"id"_s), QStringList{id});
        QCOMPARE(m_broker->read(path, mia), QJsonValue(QJsonArray()));
    }

    void keyFilterNamesTheKeyFirst()
    {
        const QStringList keys{u"A"_s, u"B"_s, u"C"_s, u"TIMEOUT"_s};
        const auto change = [&](const QStringList &changed) {
            return m_broker->change(m_broker->agent, TeamBroker::patchOf(u"app/db"_s, changed),
                                    test::secretWith(1, keys), test::secretWith(2, keys));
        };
        const QString path = m_broker->historyPath(change(keys));
        change({u"A"_s});
        QCOMPARE(eachOf(m_broker->read(path + u"?key=TIMEOUT"_s, mia), u"text"_s),
                 QStringList{u"developer changed “TIMEOUT”, “A”, “B” and 1 more key."_s});
        QCOMPARE(m_broker->read(path + u"?key=A"_s, mia).toArray().size(), 2);
        QCOMPARE(m_broker->read(path + u"?key=TIME"_s, mia).toArray().size(), 0);
    }

    void olderRedactedAndCopiedReasonsAreLimited()
    {
        const QString older = m_broker->executed(changeOf(u"app/db"_s));
        m_broker->update(older, "shares_reason = DEFAULT");
        QCOMPARE(m_broker->reason(older), u"hidden"_s);
        QCOMPARE(m_broker->entry(older, approver)[u"justification"], u"because"_s);

        const QString reason = u"OPS-3 (copy from staging (eu)/db)"_s;
        const QString copy = m_broker->executed(withReason(changeOf(u"app/db"_s), reason));
        QCOMPARE(m_broker->reason(copy), u"OPS-3"_s);
        QCOMPARE(m_broker->entry(copy, approver)[u"justification"], reason);

        QVERIFY(
            m_broker->act(u"redact"_s, copy, u"admin"_s, {{u"part"_s, u"justification"_s}}).status <
            300);
        QCOMPARE(m_broker->reason(copy), m_broker->request(copy)[u"justification"].toString());
        QVERIFY(!m_broker->reason(copy).contains(u"OPS-3"));
    }

    void correctionSharesOnlyAReasonThatWasChecked()
    {
        const QJsonObject keep{{u"keep"_s, true}};
        const auto pending = [&] { return m_broker->submitId(changeOf(u"app/db"_s)); };
        QCOMPARE(m_broker->reason(m_broker->correct(pending(), u"because"_s, keep)), u"because"_s);
        QCOMPARE(m_broker->reason(m_broker->correct(pending(), u"new"_s, u"w"_s)), u"new"_s);
        QCOMPARE(m_broker->reason(m_broker->correct(pending(), u"new"_s, keep)), u"hidden"_s);

        const QString older = pending();
        m_broker->update(older, "shares_reason = DEFAULT");
        QCOMPARE(m_broker->reason(m_broker->correct(older, u"because"_s, u"w"_s)), u"hidden"_s);
    }

    void reasonIsHiddenIfAValueArrivesLater()
    {
        const QJsonObject ask{{u"ask"_s, QJsonObject{{u"email"_s, u"colleague@example.org"_s}}}};
        const QString id = m_broker->submitId(TeamBroker::patchOf(u"app/db"_s, {}, withValue(ask)));
        QVERIFY(
            m_broker
                ->act(u"values"_s, id, colleague, {{u"key_name"_s, u"K"_s}, {u"value"_s, u"v"_s}})
                .status < 300);
        m_broker->execute({id});
        QCOMPARE(m_broker->reason(id), u"hidden"_s);
    }

    void setSharesOnlyAReasonThatWasCheckedAgainstAllValues()
    {
        const QStringList same = m_broker->submitSet(twoSecrets);
        m_broker->execute(same);
        QCOMPARE(m_broker->reason(same[0]), u"because"_s);
        m_broker->update(same[1], "shares_reason = false");
        QCOMPARE(m_broker->reason(same[0]), u"hidden"_s);

        const QString password = u"s3cret-of-the-other"_s;
        const QStringList different =
            m_broker->submitMembers({withReason(changeOf(u"app/a"_s), password),
                                     TeamBroker::patchOf(u"other/b"_s, {}, withValue(password))});
        m_broker->execute(different);
        QCOMPARE(m_broker->reason(different[0]), u"hidden"_s);
    }

    void lockedSecretSharesNoReasonAndNoOrder()
    {
        using namespace test::locked_broker;
        LockedBroker broker;
        broker.addUser(mia, {developer});
        const QJsonObject job = broker.claim(test::orderBy(carl));
        QCOMPARE(broker.complete(job, R"(,"version_before":"3","version_after":"4")"), 204);
        const QString id = broker.value("SELECT id FROM access_requests");
        const QString path =
            u"/api/v1/secrets/%1/history"_s.arg(broker.request(id)[u"secret_id"].toString());
        const auto entry = [&] { return broker.get(path, mia).json()[0].toObject(); };
        QCOMPARE(entry()[u"may_undo"], false);
        QVERIFY(!entry().contains(u"justification"));
        QCOMPARE(broker.count("access_requests WHERE shares_reason"), 0);
        const Reply refused = broker.get(u"/api/v1/requests/%1/undo"_s.arg(id), mia);
        QVERIFY2(refused.body.contains("Ask its requester"), refused.body.constData());

        // As for a change from before the secret was locked.
        broker.sql("UPDATE access_requests SET shares_reason = true");
        QVERIFY(!entry().contains(u"justification"));
    }

    void teammateUndoesChangeAndIsNamed()
    {
        const QString id = m_broker->executed(changeOf(u"app/db"_s));
        const Reply made = m_broker->undo(id);
        QCOMPARE(made.status, 201);
        QVERIFY(!made.body.contains("because"));
        QCOMPARE(made.json()[u"undone"][u"is_hidden"], true);
        const QString undo = made.object()[u"id"].toString();
        QVERIFY(m_broker->entry(undo, developer).isEmpty());
        m_broker->execute({undo});

        const QJsonObject undone = m_broker->entry(id, developer)[u"undo"].toObject();
        QCOMPARE(undone[u"requester_name"], mia);
        QVERIFY(!undone.contains(u"request_id"));
        QCOMPARE(m_broker->entry(undo, developer)[u"justification"], u"the shop times out"_s);
        QCOMPARE(m_broker->entry(id)[u"may_undo"], false);
    }

    void teammatesUndoNeedsApprovalIfRuleWasWeakened()
    {
        const QString id = m_broker->executed(changeOf(u"app/db"_s));
        m_broker->sql(
            "UPDATE workflow_definitions SET min_approvers = 0, emergency_role_id = NULL");
        const QJsonObject undo = m_broker->undo(id).object();
        QCOMPARE(undo[u"status"], u"pending"_s);
        QCOMPARE(undo[u"required_approvals"], 1);
        QVERIFY(undo[u"warnings"].toArray().contains(u"weaker_rule"_s));
        m_broker->execute({undo[u"id"].toString()});
        QCOMPARE(m_broker->statuses({undo[u"id"].toString()}), u"executed"_s);
        QCOMPARE(m_broker->undo(id, developer).object()[u"status"], u"approved"_s);

        const QString unapproved = m_broker->submitId(changeOf(u"app/web"_s));
        m_broker->execute({});
        QCOMPARE(m_broker->undo(unapproved).object()[u"status"], u"approved"_s);
    }

    void setListsOnlyFinishedMembersInScope()
    {
        const QStringList ids = m_broker->submitApprovedSet(threeSecrets);
        const QString query = u"set_id="_s + ids[0];
        const auto jobs = m_broker->claimAll();
        m_broker->write(jobs[ids[0]]);
        m_broker->write(jobs[ids[2]]);
        QCOMPARE(eachOf(m_broker->changes(query), u"id"_s), ids.first(1));
        QCOMPARE(m_broker->changes(query)[0][u"set"].toObject(),
                 QJsonObject({{u"id"_s, ids[0]}, {u"size"_s, 3}, {u"is_open"_s, true}}));
        m_broker->write(jobs[ids[1]]);
        QCOMPARE(eachOf(m_broker->changes(query), u"id"_s), ids.first(2));
        QCOMPARE(m_broker->changes(query)[0][u"set"][u"is_open"], false);
        QCOMPARE(m_broker->entry(ids[1])[u"request_set_id"], ids[0]);
        QCOMPARE(m_broker->entry(ids[1])[u"set_size"], 3);

        const Reply refused =
            m_broker->trySubmitSet({undoOf(ids[0]), undoOf(ids[2])}, u"undo"_s, mia);
        QCOMPARE(refused.status, 404);
        const Reply made = m_broker->trySubmitSet({undoOf(ids[0]), undoOf(ids[1])}, u"undo"_s, mia);
        QCOMPARE(made.status, 201);
        QVERIFY(!refused.body.contains("other/c") && !made.body.contains("other/c"));
    }

    void changesNeedExactlyOneNarrowFilter()
    {
        const QString set = u"set_id="_s + QUuid::createUuid().toString(QUuid::WithoutBraces);
        for (const QString &query :
             QStringList{u""_s, u"id_prefix=abc"_s, u"id_prefix=abcd&"_s + set})
            QCOMPARE(m_broker->get(u"/api/v1/changes?"_s + query, mia).error(), u"invalid_query"_s);
    }

    void originalRequesterIsEmailedOncePerUndo()
    {
        test::SmtpServer mail(test::receiverIdentity().configuration);
        TeamBroker broker([&](config::ServerConfig &config) {
            test::allowReceivers(config);
            config.notifications.mail.url = QUrl(u"smtp://localhost:%1"_s.arg(mail.port()));
            config.notifications.mail.from = u"sb@example.org"_s;
        });
        test::setChannels(broker, QStringList());
        const QStringList ids = broker.submitSet(twoSecrets);
        broker.execute(ids);
        const auto text = [&] { return mail.mails().back().part("text/plain"); };

        const QString undo = broker.undo(ids[0]).object()[u"id"].toString();
        QTRY_COMPARE(mail.mails().size(), 1U);
        QCOMPARE(mail.mails().back().to, "<developer@example.org>");
        QVERIFY2(text().startsWith("mia asked to undo your change to app/user.") &&
                     text().contains(ids[0].toLatin1()) && !text().contains(undo.toLatin1()) &&
                     !text().contains("times out"),
                 text().constData());
        QCOMPARE(broker.trySubmitSet({undoOf(ids[0]), undoOf(ids[1])}, u"undo"_s, mia).status, 201);
        QTRY_COMPARE(mail.mails().size(), 2U);
        QVERIFY2(text().startsWith("mia asked to undo your changes to 2 secrets."),
                 text().constData());

        const int queued = broker.count("notification_outbox");
        QCOMPARE(broker.undo(ids[0], developer).status, 201);
        broker.setEnabled(developer, false);
        QCOMPARE(broker.undo(ids[0]).status, 201);
        broker.setEnabled(developer, true);
        broker.sql("DELETE FROM user_roles WHERE user_id = '" +
                   broker.idOf(developer).toByteArray(QUuid::WithoutBraces) + "'");
        QCOMPARE(broker.undo(ids[0]).status, 201);
        QCOMPARE(broker.count("notification_outbox"), queued);
    }
};

QTEST_GUILESS_MAIN(TestTeamHistory)
#include "tst_team_history.moc"
