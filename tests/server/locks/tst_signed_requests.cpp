// What an honest server does with orders. tests/e2e/test_dishonest_server.py has the agent's
// checks.
#include "tests/server/locks/locked_broker.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/signed_orders.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::locked_broker;
using lock::Role;
using test::Reply;

namespace {

QString requestIn(const QJsonObject &job)
{
    return job[u"payload"][u"request_id"].toString();
}

lock::Order setting(const QString &key)
{
    lock::Order order = test::orderBy(carl);
    order.remove.clear();
    order.set = {key};
    return order;
}

QJsonObject sealedValues(const QString &key, qsizetype bytes)
{
    return {{u"sealed_values"_s,
             QJsonObject{{key, QString::fromLatin1(QByteArray(bytes, '\xff').toBase64())}}}};
}

QStringList approversIn(const Reply &explanation)
{
    QStringList names;
    for (const QJsonValue person : explanation.object().value(u"eligible_approvers").toArray())
        names.append(person[u"display_name"].toString().toLower().section(u'@', 0, 0));
    return names;
}

const QByteArray plainTarget =
    R"("target_provider_type":"vault","target_provider_config":{"kvMount":"kv"},"target_secret_ref":"prod/db","justification":"j")";

} // namespace

class TestSignedRequests : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void pathWithSpecialCharactersWaitsForCapableAgent()
    {
        LockedBroker broker;
        lock::Order order = test::orderBy(carl);
        order.secret.effectiveRef += u"#1"_s;
        QCOMPARE(broker.claim(order), QJsonObject());
        const auto claim = [&](const QByteArray &claimBody) {
            return broker.asAgent(broker.agent, "POST", u"/jobs/claim"_s, claimBody).status;
        };
        QCOMPARE(claim(QByteArray(abilities).replace("orders", "any_names")), 204);
        QCOMPARE(claim(QByteArray(abilities).replace("orders", R"(orders","any_names)")), 200);
    }

    void jobIsPinnedToOneAgentAndTargetIsOnlyInSignedOrder()
    {
        LockedBroker broker;
        const auto other = broker.mintAgent();
        QCOMPARE(broker.asAgent(other, "POST", u"/heartbeat"_s, abilities).status, 204);
        QCOMPARE(broker
                     .asAgent(other, "PUT", u"/lock"_s,
                              jsonOf({{u"lock"_s, test::lockFor({carl, ana})}}))
                     .status,
                 204);
        const lock::Order order = setting(u"K"_s);
        // The largest value, with its seal. It is no text, and only the client can check that.
        const QString id = idIn(broker.submit(order, sealedValues(u"K"_s, 1024 * 1024 + 28)));
        QCOMPARE(broker
                     .step(id, u"approve"_s, ana,
                           {{u"signature"_s, test::signatureOf(ana, Role::Approve, order)}})
                     .status,
                 200);
        QCOMPARE(broker.asAgent(other, "POST", u"/jobs/claim"_s, abilities).status, 204);
        QCOMPARE(broker
                     .asAgent(broker.agent, "POST", u"/jobs/claim"_s,
                              R"({"abilities":["versions","generate"]})")
                     .status,
                 204);
        const QJsonObject job =
            broker.asAgent(broker.agent, "POST", u"/jobs/claim"_s, abilities).object();
        const QJsonObject payload = job[u"payload"].toObject();
        QVERIFY(!payload.contains(u"target_secret_ref"));
        QCOMPARE(payload[u"order"].toString().toUtf8(), lock::toText(order));
        QVERIFY(lock::checkApproved(lock::lockFileFrom(test::lockFor({carl, ana})).value(), order,
                                    payload[u"signatures"].toVariant().toStringList()));
        QCOMPARE(broker.count("access_requests WHERE expires_at <= to_timestamp(" +
                              QByteArray::number(order.until.seconds()) + ")"),
                 1);
        QCOMPARE(broker.complete(job, R"(,"receipt":"AAEC","unchanged_keys":["K"])"), 204);
        QCOMPARE(broker.count("unchanged_keys"), 0);
        QCOMPARE(broker.request(id)[u"receipt"], u"AAEC"_s);
        QCOMPARE(
            broker.value(
                "SELECT metadata ->> 'order_id' FROM audit_events WHERE action = 'request.submit'"),
            lock::idOf(order));
    }

    void unsignedRequestsForLockedSecretAreRejected()
    {
        LockedBroker broker;
        const QByteArray patch = '{' + plainTarget + R"(,"key_values":{"K":"v"}})";
        const Reply refused = broker.post(u"/api/v1/requests"_s, carl, patch);
        QCOMPARE(refused.error(), u"signature_required"_s);
        QVERIFY(refused.body.contains("choose a new one"));
        QCOMPARE(broker.post(u"/api/v1/requests/check"_s, carl, patch).error(), refused.error());
        QCOMPARE(broker.post(u"/api/v1/requests/read"_s, carl, '{' + plainTarget + '}').error(),
                 u"signature_required"_s);
        const QByteArray set = R"({"type":"patch","requests":[)" + patch + ',' + patch + "]}";
        QCOMPARE(broker.post(u"/api/v1/request-sets"_s, carl, set).error(), refused.error());
        const QJsonValue member =
            broker.post(u"/api/v1/request-sets/check"_s, u"admin"_s, set).json()[u"members"][0];
        QCOMPARE(member[u"problem"][u"error"], refused.error());
        QCOMPARE(member[u"preview"][u"is_locked"], true);
        const QString id = idIn(broker.submit(setting(u"K"_s), sealedValues(u"K"_s, 30)));
        const QString details =
            u"/api/v1/secrets/%1/details"_s.arg(broker.request(id)[u"secret_id"].toString());
        QVERIFY(broker.get(details, u"admin"_s).object()[u"is_locked"].toBool());
        QVERIFY(
            broker
                .post(
                    u"/api/v1/requests/preview"_s, u"admin"_s,
                    R"({"type":"read","target_provider_type":"vault","target_provider_config":{"kvMount":"kv"},"target_secret_ref":"prod/db"})")
                .object()[u"is_locked"]
                .toBool());

        QCOMPARE(broker.asAgent(broker.agent, "POST", u"/heartbeat"_s, "{}").status, 204);
        QVERIFY(!broker.get(details, u"admin"_s).object()[u"is_locked"].toBool(true));
        QCOMPARE(broker.submit(test::orderBy(carl)).error(), u"not_in_lock"_s);
        const Reply kept =
            broker.post(u"/api/v1/requests"_s, carl,
                        '{' + plainTarget + R"(,"key_values":{"K":{"keep":true}},"corrects_id":")" +
                            id.toLatin1() + "\"}");
        QVERIFY2(kept.body.contains("not supported for locked secrets"), kept.body.constData());
        QCOMPARE(broker.post(u"/api/v1/requests"_s, carl, patch).status, 201);
    }

    void lockAppliesOnlyToStoresOfItsAgent_data()
    {
        QTest::addColumn<QByteArray>("scope");
        QTest::addColumn<QByteArray>("heartbeat");
        QTest::newRow("limited to files") << R"({"provider":"file"})"_ba << abilities;
        QTest::newRow("limited to another store") << R"({"cluster":"lab"})"_ba << abilities;
        QTest::newRow("serves only files")
            << "{}"_ba << QByteArray('{' + withOrders + R"(,"stores":[{"provider_type":"file"}]})");
    }

    void lockAppliesOnlyToStoresOfItsAgent()
    {
        QFETCH(const QByteArray, scope);
        QFETCH(const QByteArray, heartbeat);
        LockedBroker broker;
        QCOMPARE(broker.report(withUnsigned(test::lockFor({carl, ana}), u"preview/"_s, u"read"_s))
                     .status,
                 204);
        const QByteArray copied = jsonOf(test::lockFor({carl, ana})).replace("prod/", "pr");
        const auto lab = broker.start(scope, heartbeat, QJsonDocument::fromJson(copied).object());
        broker.sql("UPDATE agents SET created_at = '2020-01-01' WHERE id = '" + lab.id.toLatin1() +
                   "'");
        QCOMPARE(broker.ask(u"preview/db"_s, true, {{u"cluster_name"_s, u"default"_s}}).status,
                 201);
        QVERIFY(broker.claim(test::orderBy(carl))[u"payload"].toObject().contains(u"order"));
        QVERIFY(broker.vault()[u"lock_text"].toString().endsWith(u"” locks “kv/prod/”."));
        QCOMPARE(broker.vault()[u"lock_text"].toString().count(u"locks"), 1);
    }

    void lockStillAppliesWhileAgentIsPausedOrStale()
    {
        LockedBroker broker;
        const QByteArray sealed =
            QByteArray(abilities).replace(R"("kv")", R"("kv","paused":"all")");
        QCOMPARE(broker.asAgent(broker.agent, "POST", u"/heartbeat"_s, sealed).status, 204);
        broker.sql("UPDATE agents SET status = 'stale', last_seen_at = now() - interval '3 days'");
        QCOMPARE(broker.ask(u"prod/db"_s).error(), u"signature_required"_s);
        // The lock file has no name for this store.
        QCOMPARE(broker.ask(u"prod/db"_s, true, {{u"cluster_name"_s, u"default"_s}}).error(),
                 u"signature_required"_s);
        QCOMPARE(broker.submit(test::orderBy(carl)).status, 201);
    }

    void orderIsRejectedIfRequesterChoseAnotherStore()
    {
        LockedBroker broker;
        broker.start(R"({"cluster":"default-2"})", '{' + ofVault + '}');
        const auto submitFor = [&](const QString &store) {
            return broker.submit(test::orderBy(carl), {{u"cluster_name"_s, store}});
        };
        QCOMPARE(submitFor(u"default-2"_s).error(), u"invalid_target"_s);
        QCOMPARE(submitFor(u"default"_s).status, 201);
    }

    void previewReportsLockEvenIfRequestWouldBeRefused()
    {
        LockedBroker broker;
        const auto preview = [&](const QString &store, const QString &ref) {
            return broker.post(u"/api/v1/requests/preview"_s, carl,
                               jsonOf({{u"type"_s, u"patch"_s},
                                       {u"target_provider_type"_s, u"vault"_s},
                                       {u"target_secret_ref"_s, ref},
                                       {u"cluster_name"_s, store}}));
        };
        const Reply mistyped = preview(u"defualt"_s, u"prod/db"_s);
        QVERIFY(mistyped.object().value(u"is_locked").toBool());
        QVERIFY(mistyped.body.contains("Unknown store"));
        QVERIFY(!preview(u"defualt"_s, u"dev/db"_s).object().value(u"is_locked").toBool());

        broker.sql(R"(INSERT INTO policy_rules (name, selector, workflow_id)
                      SELECT 'eu', '{"cluster_name":"eu"}', id FROM workflow_definitions WHERE is_default)");
        QVERIFY(preview(u"default"_s, u"prod/db"_s).object().value(u"is_locked").toBool());
        QCOMPARE(preview(u"default"_s, u"dev/db"_s).error(), u"cluster_ambiguous"_s);
    }

    void askedValueUsesLockFilesStoreNameOnceSecretIsLocked()
    {
        LockedBroker broker;
        const QJsonObject file = test::lockFor({carl, ana});
        QCOMPARE(broker.report(withUnsigned(file, u"dev/"_s, u"patch"_s)).status, 204);
        broker.tokenOf(ana);
        const QJsonObject asked{{u"ask"_s, QJsonObject{{u"email"_s, u"approver@example.org"_s}}}};
        const QJsonObject request{{u"target_provider_type"_s, u"vault"_s},
                                  {u"target_secret_ref"_s, u"dev/db"_s},
                                  {u"justification"_s, u"j"_s},
                                  {u"key_values"_s, QJsonObject{{u"K"_s, asked}}}};
        QCOMPARE(broker.post(u"/api/v1/requests"_s, carl, jsonOf(request)).status, 201);
        const auto wanted = [&] { return broker.get(u"/api/v1/wanted-values"_s, ana).body; };
        QVERIFY(wanted().contains(R"("cluster_name":"default")"));

        const QByteArray moved = jsonOf(file).replace("prod/", "dev/");
        QCOMPARE(broker.report(QJsonDocument::fromJson(moved).object()).status, 204);
        QVERIFY(wanted().contains("dev/db"));
        QVERIFY(!wanted().contains("cluster_name"));
    }

    void aLockedSecretCannotBeDeleted()
    {
        LockedBroker broker;
        const Reply refused = broker.post(
            u"/api/v1/requests"_s, carl,
            R"({"target_provider_type":"vault","target_secret_ref":"prod/db","deletes_secret":true})");
        QCOMPARE(refused.error(), u"wrong_state"_s);
        QVERIFY(refused.body.contains("This secret is locked"));
    }

    void oversizedLockFileIsRejected()
    {
        LockedBroker broker;
        const auto withPlaces = [](int count) {
            QJsonObject file = test::lockFor({carl, ana});
            for (int at = 0; at < count; ++at)
                file = withUnsigned(file, u"%1/%2"_s.arg(at).arg(QString(900, u'x')), u"read"_s);
            return file;
        };
        QCOMPARE(broker.report(withPlaces(500)).status, 204);
        QCOMPARE(broker.submit(test::orderBy(carl)).status, 201);
        QCOMPARE(broker.report(withPlaces(600)).status, 413);
    }

    void requestIsRejectedIfNoAgentsLockAllowsIt()
    {
        LockedBroker broker;
        QCOMPARE(
            broker
                .report(withUnsigned(test::lockFor({carl, ana}), u"dev/"_s, QJsonArray{u"read"_s}))
                .status,
            204);
        const Reply refused = broker.ask(u"stage/db"_s);
        QCOMPARE(refused.error(), u"not_in_lock"_s);
        QVERIFY2(refused.body.contains("does not allow you to read vault kv/stage/db"),
                 refused.body.constData());
        QCOMPARE(broker.ask(u"dev/db"_s, false).error(), u"not_in_lock"_s);
        const QByteArray read =
            R"({"target_provider_type":"vault","justification":"j","target_secret_ref":)";
        QCOMPARE(broker
                     .post(u"/api/v1/request-sets"_s, carl,
                           R"({"type":"read","requests":[)" + read + R"("dev/db"},)" + read +
                               R"("stage/db"}]})")
                     .error(),
                 u"not_in_lock"_s);
        const QJsonObject otherMount{
            {u"target_provider_config"_s, QJsonObject{{u"kvMount"_s, u"team"_s}}}};
        QCOMPARE(broker.ask(u"dev/db"_s, true, otherMount).error(), u"not_in_lock"_s);
        QCOMPARE(broker.count("access_requests"), 0);
        QCOMPARE(broker.ask(u"dev/db"_s).status, 201);

        broker.start("{}", '{' + ofVault + '}');
        QCOMPARE(broker.ask(u"stage/db"_s).status, 201);
        QCOMPARE(broker.ask(u"prod/db"_s).error(), u"signature_required"_s);
    }

    void previewAndSimulationWarnIfLockForbidsRequest()
    {
        LockedBroker broker;
        QCOMPARE(
            broker.report(withUnsigned(test::lockFor({carl, ana}), u"dev/"_s, u"read"_s)).status,
            204);
        const auto ask = [&](const QString &path, const QString &type, const QString &ref) {
            return broker
                .post(u"/api/v1/"_s + path, u"admin"_s,
                      jsonOf({{u"type"_s, type},
                              {u"target_provider_type"_s, u"vault"_s},
                              {u"target_secret_ref"_s, ref}}))
                .object();
        };
        for (const QString &path : {u"requests/preview"_s, u"policies/simulate"_s}) {
            const auto warns = [&](const QString &type, const QString &ref) {
                return ask(path, type, ref).value(u"warnings").toArray().contains(u"not_in_lock"_s);
            };
            QVERIFY(warns(u"read"_s, u"stage/db"_s));
            QVERIFY(warns(u"patch"_s, u"dev/db"_s));
            QVERIFY(!warns(u"read"_s, u"dev/db"_s));
            QVERIFY(!warns(u"patch"_s, u"prod/db"_s));
        }
        const QJsonObject preview = ask(u"requests/preview"_s, u"patch"_s, u"dev/db"_s);
        QVERIFY(preview[u"warning_texts"][0].toString().contains(
            u"does not allow you to change vault kv/dev/db"));
        const QByteArray patch =
            R"({"target_provider_type":"vault","target_secret_ref":"dev/db","key_values":{"K":""}})";
        QCOMPARE(broker.post(u"/api/v1/requests/check"_s, carl, patch).error(), u"not_in_lock"_s);
    }

    void warnsIfSecondLockFileAllowsUnsignedAccess()
    {
        LockedBroker broker;
        broker.start("{}", abilities, withUnsigned({}, u"dev/"_s, u"read"_s));
        // Its file has a fault, so it does no job.
        broker.start("{}", abilities);
        QVERIFY(broker.vault()[u"lock_note"].isUndefined());
        broker.start("{}", abilities, withUnsigned({}, u"prod/db"_s, u"read"_s));
        QVERIFY(broker.vault()[u"lock_note"].toString().contains(u"revoke that agent"));
    }

    void onlyUsersWithSigningKeyAreAskedToApprove()
    {
        LockedBroker broker;
        QCOMPARE(
            broker
                .report(QJsonDocument::fromJson(
                            jsonOf(test::lockFor({carl, ana})).replace("approver@", "Approver@"))
                            .object())
                .status,
            204);
        broker.sql("UPDATE workflow_definitions SET emergency_role_id = (SELECT id FROM roles "
                   "WHERE name = 'approver')");
        broker.addUser(u"zoe"_s, {u"approver"_s});
        const QString id = idIn(broker.submit(test::orderBy(carl)));
        const Reply explained = broker.get(u"/api/v1/requests/%1/explain"_s.arg(id), carl);
        QCOMPARE(approversIn(explained), QStringList{ana});
        QCOMPARE(explained.object()[u"emergency_approvers"].toArray().size(), 1);
        QCOMPARE(approversIn(broker.post(u"/api/v1/policies/simulate"_s, u"admin"_s,
                                         '{' + plainTarget + '}')),
                 QStringList{ana});
        for (const QString &who : {ana, u"zoe"_s}) {
            const bool canSign = who == ana;
            QCOMPARE(broker.listed(u"may_decide"_s, who), canSign ? 1 : 0);
            QCOMPARE(broker.listed(u"may_use_emergency"_s, who), canSign ? 1 : 0);
            const QJsonObject request = broker.request(id, who);
            QCOMPARE(request[u"may_decide"].toBool(), canSign);
            QCOMPARE(request[u"may_use_emergency"].toBool(), canSign);
            QVERIFY(request[u"may_reject"].toBool());
        }
        QCOMPARE(broker.step(id, u"reject"_s, u"zoe"_s, {{u"reason"_s, u"no"_s}}).status, 200);
        QCOMPARE(broker.count("approvals WHERE counted"), 1);
    }

    void approverRemovedFromLockNoLongerCounts()
    {
        LockedBroker broker;
        broker.sql("UPDATE workflow_definitions SET min_approvers = 2, allow_self_approval = true");
        broker.grant(broker.idOf(carl), u"approver"_s, "{}");
        for (const QString &name : {u"olli"_s, u"zoe"_s})
            broker.addUser(name, {u"approver"_s});
        const lock::Order order = test::orderBy(carl);
        const QString id = idIn(broker.submit(order));
        const auto approve = [&](const QString &who) {
            return broker
                .step(id, u"approve"_s, who,
                      {{u"signature"_s, test::signatureOf(who, Role::Approve, order)}})
                .object()[u"status"]
                .toString();
        };
        const auto warningsIn = [](const QJsonObject &requestJson) {
            return requestJson[u"warnings"].toVariant().toStringList();
        };
        const QStringList tooFew{u"quorum_unreachable"_s};
        QCOMPARE(approve(ana), u"pending"_s);
        QCOMPARE(warningsIn(broker.request(id)), QStringList());

        QCOMPARE(broker.report(test::lockFor({carl, u"olli"_s}, 2)).status, 204);
        QCOMPARE(warningsIn(broker.request(id)), tooFew);
        QCOMPARE(warningsIn(broker.get(u"/api/v1/requests/%1/explain"_s.arg(id), carl).object()),
                 tooFew);
        QCOMPARE(approve(u"olli"_s), u"pending"_s);

        QCOMPARE(broker.report(test::lockFor({carl, u"olli"_s, u"zoe"_s}, 2)).status, 204);
        QCOMPARE(approve(u"zoe"_s), u"approved"_s);
        QCOMPARE(broker.request(id)[u"approve_count"], 2);

        QCOMPARE(broker.report(test::lockFor({carl})).status, 204);
        QVERIFY(warningsIn(broker.submit(test::orderBy(carl)).object()).contains(tooFew.first()));

        // YAML makes null of a name without a value.
        const QString open =
            broker.value("SELECT id FROM access_requests WHERE status = 'pending'");
        for (const char *people :
             {"null", R"({"approver@example.org":null})", R"({"olli@example.org":[]})"}) {
            const QByteArray file = R"({"agent":")" + test::lockedAgentKey.toBase64() +
                                    R"(","people":)" + people +
                                    R"(,"places":[{"provider_type":"vault",
                "kv_mount":"kv","request":null,"approve":null,"emergency":null,"approvals":0}]})";
            QCOMPARE(broker.report(QJsonDocument::fromJson(file).object()).status, 204);
            QCOMPARE(broker.get(u"/api/v1/requests?may_decide=true"_s, ana).status, 200);
            QVERIFY(warningsIn(broker.request(open)).contains(tooFew.first()));
        }
    }

    void approvalIsValidOnlyWhileItsSigningKeyIsInLockFile()
    {
        LockedBroker broker;
        broker.sql("UPDATE workflow_definitions SET min_approvers = 2");
        broker.addUser(u"olli"_s, {u"approver"_s});
        const lock::Order order = test::orderBy(carl);
        const QString id = idIn(broker.submit(order));
        const auto approve = [&](const QString &who) {
            return broker
                .step(id, u"approve"_s, who,
                      {{u"signature"_s, test::signatureOf(who, Role::Approve, order)}})
                .object()
                .value(u"status")
                .toString();
        };
        const auto giveAna = [&](const QStringList &machines) {
            QJsonArray keys;
            for (const QString &name : machines)
                keys.append(u"%1 %2"_s.arg(
                    lock::toText(lock::publicKeyOf(test::signingKeyOf(name))), name));
            QJsonObject file = test::lockFor({carl, ana, u"olli"_s}, 2);
            QJsonObject people = file.value(u"people").toObject();
            people.insert(u"approver@example.org"_s, keys);
            file.insert(u"people"_s, people);
            return broker.report(file).status;
        };
        QCOMPARE(approve(ana), u"pending"_s);
        QCOMPARE(giveAna({u"laptop"_s, ana}), 204);
        QCOMPARE(broker.request(id)[u"approve_count"], 1);

        QCOMPARE(giveAna({u"laptop"_s}), 204);
        QCOMPARE(broker.request(id)[u"approve_count"], 0);
        QVERIFY(broker.request(id)[u"warnings"].toArray().contains(u"quorum_unreachable"_s));
        QCOMPARE(approve(u"olli"_s), u"pending"_s);
    }

    void timedAccessEndsWhenSecretBecomesLocked()
    {
        LockedBroker broker;
        broker.sql("UPDATE agents SET abilities = '[]'; UPDATE workflow_definitions SET "
                   "max_access_seconds = 7200");
        const QString id = idIn(broker.post(u"/api/v1/requests/read"_s, carl,
                                            '{' + plainTarget + R"(,"access_seconds":3600})"));
        broker.approve(id);
        QCOMPARE(broker.step(id, u"approve"_s, u"admin"_s, {{u"signature"_s, u"x"_s}}).status, 409);
        const QJsonObject job = broker.asAgent(broker.agent, "POST", u"/jobs/claim"_s).object();
        const Reply wrap = broker.asAgent(
            broker.agent, "POST", u"/wraps"_s,
            jsonOf({{u"request_id"_s, id}, {u"key_name"_s, u"K"_s}, {u"value"_s, u"dg=="_s}}));
        QCOMPARE(broker.complete(job), 204);
        QCOMPARE(
            broker.step(id, u"wraps/%1/consume"_s.arg(wrap.object()[u"wrap_id"].toString()), carl)
                .status,
            200);
        QCOMPARE(broker.asAgent(broker.agent, "POST", u"/heartbeat"_s, abilities).status, 204);
        QCOMPARE(broker.step(id, u"reveal-again"_s, carl).error(), u"signature_required"_s);
        lock::Order order = test::orderBy(carl);
        order.read = std::exchange(order.remove, {});
        QCOMPARE(broker.submit(order).object()[u"status"], u"pending"_s);

        QJsonObject file = test::lockFor({carl, ana});
        file.remove(u"places"_s);
        QCOMPARE(broker.report(withUnsigned(file, u"dev/"_s, QJsonArray{u"read"_s})).status, 204);
        QCOMPARE(broker.step(id, u"reveal-again"_s, carl).error(), u"not_in_lock"_s);
    }

    void undoIsRejectedAfterLocationIsRemovedFromLock()
    {
        LockedBroker broker;
        const QJsonObject file = test::lockFor({carl, ana});
        QCOMPARE(broker.report(withUnsigned(file, u"dev/"_s, QJsonArray{u"patch"_s})).status, 204);
        const QString id = idIn(broker.post(
            u"/api/v1/requests"_s, carl,
            R"({"target_provider_type":"vault","target_secret_ref":"dev/db","justification":"j",
                "key_values":{"K":{"generate":{}}}})"));
        broker.approve(id);
        const QJsonObject job =
            broker.asAgent(broker.agent, "POST", u"/jobs/claim"_s, abilities).object();
        QCOMPARE(broker.complete(job, R"(,"version_before":"1","version_after":"2")"), 204);

        QCOMPARE(broker.report(file).status, 204);
        QCOMPARE(broker.step(id, u"undo"_s, carl, {{u"justification"_s, u"j"_s}}).error(),
                 u"not_in_lock"_s);
    }

    void lockFileChangeIsAuditedOnce()
    {
        LockedBroker broker;
        QCOMPARE(broker.report(test::lockFor({carl, ana})).status, 204);
        QCOMPARE(broker.report(test::lockFor({carl, ana})).status, 204);
        QCOMPARE(broker.report(test::lockFor({carl}, 2)).error(), u"invalid_value"_s);
        QCOMPARE(broker.count("audit_events WHERE action = 'agent.lock.set'"), 2);
        QCOMPARE(broker.report(test::lockFor({carl, u"zoe"_s})).status, 204);
        QCOMPARE(
            broker.count(R"(audit_events WHERE metadata -> 'keys_added_for' = '["zoe@example.org"]'
                                 AND metadata -> 'keys_removed_for' = '["approver@example.org"]')"),
            1);
    }

    void voteRequiresSignatureAcceptedByLock()
    {
        LockedBroker broker;
        broker.addUser(u"zoe"_s, {u"approver"_s});
        broker.sql("INSERT INTO roles (name, permissions) VALUES ('oncall', '[]'); UPDATE "
                   "workflow_definitions SET emergency_role_id = (SELECT id FROM roles WHERE name "
                   "= 'oncall')");
        broker.addUser(u"olli"_s, {u"oncall"_s});
        const lock::Order order = test::orderBy(carl);
        const QString id = idIn(broker.submit(order));
        const auto approve = [&](const QString &who, const QString &signature) {
            return broker.step(id, u"approve"_s, who, {{u"signature"_s, signature}}).error();
        };
        QCOMPARE(broker.step(id, u"approve"_s, ana).error(), u"signature_required"_s);
        const auto decide = [&](const QString &signature) {
            const QJsonObject body{{u"action"_s, u"approve"_s},
                                   {u"request_ids"_s, QJsonArray{id}},
                                   {u"signature"_s, signature}};
            return broker.post(u"/api/v1/decisions"_s, ana, QJsonDocument(body).toJson()).error();
        };
        QCOMPARE(decide({}), u"signature_required"_s);
        QCOMPARE(decide(test::signatureOf(ana, Role::Emergency, order)), u"not_in_lock"_s);
        QCOMPARE(approve(u"zoe"_s, test::signatureOf(u"zoe"_s, Role::Approve, order)),
                 u"not_in_lock"_s);
        QCOMPARE(approve(u"zoe"_s, test::signatureOf(ana, Role::Approve, order)), u"not_in_lock"_s);
        QCOMPARE(approve(ana, test::signatureOf(ana, Role::Emergency, order)), u"not_in_lock"_s);
        QCOMPARE(approve(ana, test::signatureOf(ana, Role::Approve, test::orderBy(carl))),
                 u"not_in_lock"_s);
        QCOMPARE(broker.step(broker.submitPatch(), u"approve"_s, ana, {{u"signature"_s, u"x"_s}})
                     .error(),
                 u"invalid_value"_s);
        const auto inEmergency = [&](const QString &signature) {
            return broker.step(id, u"emergency"_s, u"olli"_s,
                               {{u"reason"_s, u"down"_s}, {u"signature"_s, signature}});
        };
        QCOMPARE(inEmergency({}).error(), u"signature_required"_s);
        QCOMPARE(inEmergency(test::signatureOf(u"olli"_s, Role::Approve, order)).error(),
                 u"not_in_lock"_s);
        QCOMPARE(broker.count("approvals") + broker.count("sync_jobs WHERE job_type = 'patch'"), 0);
        QCOMPARE(inEmergency(test::signatureOf(u"olli"_s, Role::Emergency, order))
                     .object()[u"signatures"]
                     .toArray()
                     .size(),
                 2);
        QCOMPARE(broker.count("sync_jobs WHERE jsonb_array_length(payload -> 'signatures') = 2"),
                 1);
    }

    void consumingSealedValueRequiresSealedQueryParameter()
    {
        LockedBroker broker;
        lock::Order order = test::orderBy(carl);
        order.read = std::exchange(order.remove, {});
        const QJsonObject job = broker.claim(order);
        const QString sealed = QString::fromLatin1(QByteArray(1024 * 1024 + 28, 'x').toBase64());
        const Reply wrap = broker.asAgent(broker.agent, "POST", u"/wraps"_s,
                                          jsonOf({{u"request_id"_s, requestIn(job)},
                                                  {u"key_name"_s, u"K"_s},
                                                  {u"value"_s, sealed}}));
        QCOMPARE(broker.complete(job), 204);
        const QString path = u"/api/v1/requests/%1/wraps/%2"_s.arg(
            requestIn(job), wrap.object()[u"wrap_id"].toString());
        QCOMPARE(broker.get(path, carl).error(), u"signature_required"_s);
        QCOMPARE(broker.post(path + u"/consume"_s, carl).error(), u"signature_required"_s);
        const QByteArray selected =
            R"({"requests":[{"id":")" + path.section(u'/', 4, 4).toLatin1() + R"("}]})";
        QCOMPARE(broker.post(u"/api/v1/reveals"_s, carl, selected).error(),
                 u"signature_required"_s);
        QVERIFY(broker.post(path + u"/consume?sealed=true"_s, carl).object()[u"value"] == sealed);
    }

    void undoMustReferenceOriginalSignedOrder()
    {
        LockedBroker broker;
        const lock::Order first = test::orderBy(carl);
        const QJsonObject job = broker.claim(first);
        const QJsonObject undoes{{u"undoes_id"_s, requestIn(job)}};
        lock::Order undo = test::orderBy(carl);
        undo.remove.clear();
        undo.undo = lock::idOf(first);
        QCOMPARE(broker.submit(undo, undoes).error(), u"wrong_state"_s);
        QCOMPARE(broker.complete(job, R"(,"version_before":"3","version_after":"4")"), 204);
        QCOMPARE(
            broker.step(requestIn(job), u"undo"_s, carl, {{u"justification"_s, u"j"_s}}).error(),
            u"signature_required"_s);
        QCOMPARE(broker.submit(undo).error(), u"invalid_value"_s);
        QCOMPARE(broker.submit(undo, undoes).object()[u"target_keys"].toArray(),
                 QJsonArray{u"K"_s});
        undo.undo = lock::idOf(undo);
        QCOMPARE(broker.submit(undo, undoes).error(), u"invalid_value"_s);
    }

    void redactingJustificationRemovesSignedOrder()
    {
        LockedBroker broker;
        const QString approved = requestIn(broker.claim(test::orderBy(carl)));
        const lock::Order order = test::orderBy(carl);
        const QString pending = idIn(broker.submit(order));
        for (const QString &id : {approved, pending})
            QVERIFY(
                broker.step(id, u"redact"_s, u"admin"_s, {{u"part"_s, u"justification"_s}}).status <
                300);
        QCOMPARE(broker.count("access_requests r WHERE r::text LIKE '%rotation%'") +
                     broker.count("sync_jobs j WHERE j::text LIKE '%rotation%'"),
                 0);
        QCOMPARE(broker
                     .step(pending, u"approve"_s, ana,
                           {{u"signature"_s, test::signatureOf(ana, Role::Approve, order)}})
                     .error(),
                 u"wrong_state"_s);
    }

    void invalidSubmissionReturnsSpecificError()
    {
        LockedBroker broker;
        const lock::Order order = test::orderBy(carl);
        const auto changed = [&](auto change) {
            lock::Order other = order;
            change(other);
            return broker.submit(other).error();
        };
        QCOMPARE(broker.submit(order, {{u"order"_s, u"set: K"_s}}).error(), u"invalid_value"_s);
        QCOMPARE(broker.submit(order, sealedValues(u"K"_s, 30)).error(), u"invalid_value"_s);
        QCOMPARE(broker.submit(setting(u"K"_s), sealedValues(u"K"_s, 27)).error(),
                 u"invalid_value"_s);
        QCOMPARE(broker.submit(setting(u"K"_s), sealedValues(u"K"_s, 1024 * 1024 + 29)).error(),
                 u"invalid_value"_s);
        QCOMPARE(
            changed([](lock::Order &late) { late.made = late.from = late.from.plusSeconds(1800); }),
            u"invalid_value"_s);
        QCOMPARE(changed([](lock::Order &other) { other.by = u"approver@example.org"_s; }),
                 u"not_in_lock"_s);
        QCOMPARE(changed([](lock::Order &other) { other.secret.effectiveRef = u"dev/db"_s; }),
                 u"not_in_lock"_s);
        QCOMPARE(changed([](lock::Order &other) { other.secret.effectiveRef = u"prod/../db"_s; }),
                 u"invalid_target"_s);
        QCOMPARE(broker
                     .submit(order, {{u"corrects_id"_s,
                                      QUuid::createUuid().toString(QUuid::WithoutBraces)}})
                     .error(),
                 u"not_found"_s);
        const QString id = idIn(broker.submit(order));
        broker.grant(broker.idOf(ana), u"developer"_s, "{}");
        QCOMPARE(broker.submit(test::orderBy(ana), {{u"corrects_id"_s, id}}, ana).error(),
                 u"forbidden"_s);
        QCOMPARE(broker.submit(test::orderBy(carl), {{u"corrects_id"_s, id}}).status, 201);
        QCOMPARE(broker.submit(test::orderBy(carl), {{u"corrects_id"_s, id}}).error(),
                 u"not_pending"_s);

        QCOMPARE(broker.report(test::lockFor({carl, ana}, 2)).status, 204);
        QVERIFY(broker.submit(order).body.contains("fewer approvals (1) than the lock file (2)"));
        broker.sql("DELETE FROM policy_rules");
        broker.sql("UPDATE workflow_definitions SET is_default = false");
        QCOMPARE(broker.submit(order).error(), u"no_workflow"_s);
        broker.sql("WITH p AS (INSERT INTO projects (name) VALUES ('shop') RETURNING id), "
                   "e AS (INSERT INTO environments (project_id, name, type) SELECT id, 'prod', "
                   "'prod' FROM p RETURNING id) "
                   "INSERT INTO environment_targets (environment_id, provider_type, "
                   "secret_ref_prefix) SELECT id, 'vault', 'prod/' FROM e");
        QCOMPARE(broker
                     .submit(order, {{u"project_id"_s, broker.value("SELECT id FROM projects")},
                                     {u"environment"_s, u"dev"_s}})
                     .error(),
                 u"environment_mismatch"_s);
        broker.sql("UPDATE environment_targets SET cluster_name = 'eu'");
        QCOMPARE(broker.submit(order).error(), u"cluster_ambiguous"_s);
    }
};

QTEST_GUILESS_MAIN(TestSignedRequests)
#include "tst_signed_requests.moc"
