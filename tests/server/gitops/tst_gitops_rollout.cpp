// Rollout of a patch with a complete server and an ArgoCD over TLS, from the request to the final
// state.
#include "tests/support/broker/gitops_fixture.h"

#include <QDateTime>
#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ArgocdApp;
using test::ArgocdMood;
using test::ArgocdServer;
using test::GitopsFixture;
using test::Reply;

namespace {

QString inSeconds(int seconds)
{
    return QDateTime::currentDateTimeUtc().addSecs(seconds).toString(Qt::ISODate);
}

} // namespace

class TestGitopsRollout : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void init()
    {
        m_fixture = std::make_unique<GitopsFixture>();
        m_fixture->argocd.set(u"shop"_s, {});
    }

    void cleanup() { m_fixture.reset(); }

    void successfulSyncMarksRolloutApplied();
    void newRevisionAloneDoesNotMarkRolloutApplied();
    void newHealthyWorkloadMarksRolloutApplied();
    void rolloutIsMarkedAppliedAfterOneMinuteAndThreeStablePolls();
    void syncErrorAfterChangeMarksRolloutFailed();
    void driftBackToOldRevisionKeepsRolloutActive();
    void timeoutMarksRolloutUnverified();
    void argocdErrorsKeepRolloutActive();
    void disabledEndpointPausesObservation();
    void deletedEndpointEndsObservation();
    void observationUsesMappedNamespaceAndProject();
    void eachMatchingApplicationIsObservedOnce();
    void onlyExecutedPatchesStartObservation();
    void tokenIsNeverStoredInPlaintext();

private:
    QString watched()
    {
        m_fixture->addMapping(m_fixture->addEndpoint());
        return m_fixture->executedPatch();
    }

    QStringList timeline(const QString &request, QLatin1StringView member = "type"_L1)
    {
        QStringList types;
        for (const QJsonValue &event :
             m_fixture->get(u"/api/v1/requests/"_s + request + u"/timeline"_s, u"developer"_s)
                 .json()
                 .toArray())
            types.append(event.toObject().value(member).toString());
        return types;
    }

    [[nodiscard]] QString finished(const QString &request, const QByteArray &member) const
    {
        return m_fixture->value("SELECT metadata->>'" + member +
                                "' FROM audit_events WHERE action = "
                                "'request.gitops_observation_finished' AND resource = 'request:" +
                                request.toUtf8() + "' AND actor = 'system'");
    }

    std::unique_ptr<GitopsFixture> m_fixture;
};

void TestGitopsRollout::successfulSyncMarksRolloutApplied()
{
    const QString id = watched();
    QJsonObject seen = m_fixture->polled(id);
    QCOMPARE(seen.value("polling_state"_L1).toString(), u"active"_s);
    QCOMPARE(seen.value("status"_L1), seen.value("polling_state"_L1));
    QCOMPARE(seen.value("request_id"_L1).toString(), id);
    QCOMPARE(seen.value("application_name"_L1).toString(), u"shop"_s);
    QVERIFY(seen.contains("created_at"_L1) && seen.contains("updated_at"_L1));
    QVERIFY(seen.contains("timeout_at"_L1) && !seen.contains("terminal_at"_L1));

    m_fixture->argocd.set(u"shop"_s, {.phase = u"Succeeded"_s, .finishedAt = inSeconds(5)});
    seen = m_fixture->inState(id, u"applied"_s);
    QCOMPARE(seen.value("polling_state"_L1).toString(), u"applied"_s);
    QCOMPARE(seen.value("evidence"_L1).toString(), u"operation_finished"_s);
    QVERIFY(seen.contains("terminal_at"_L1));
    QCOMPARE(seen.value("observed_state"_L1).toObject().value("operation_phase"_L1).toString(),
             u"Succeeded"_s);
    QCOMPARE(finished(id, "evidence"), u"operation_finished"_s);
    const QStringList events = timeline(id);
    QVERIFY(events.indexOf(u"request.gitops_observation_started"_s) >
            events.indexOf(u"request.transition"_s));
    QCOMPARE(events.last(), u"request.gitops_observation_finished"_s);
    // The server stops polling after the final state.
    const std::size_t calls = m_fixture->argocd.requests().size();
    QTest::qWait(500);
    QCOMPARE(m_fixture->argocd.requests().size(), calls);
}

void TestGitopsRollout::newRevisionAloneDoesNotMarkRolloutApplied()
{
    const QString id = watched();
    QVERIFY(!m_fixture->polled(id).isEmpty());
    m_fixture->argocd.set(u"shop"_s, {.revision = u"r2"_s});
    QCOMPARE(m_fixture->polled(id, 3).value("polling_state"_L1).toString(), u"active"_s);
    // Earlier versions have stored this evidence.
    m_fixture->sql("UPDATE gitops_observations SET polling_state = 'applied', evidence = "
                   "'new_revision', terminal_at = now() WHERE request_id = '" +
                   id.toLatin1() + "'");
    QCOMPARE(m_fixture->inState(id, u"applied"_s).value("evidence"_L1).toString(),
             u"new_revision"_s);
}

void TestGitopsRollout::newHealthyWorkloadMarksRolloutApplied()
{
    const QString id = watched();
    QVERIFY(!m_fixture->polled(id).isEmpty());
    ArgocdApp app;
    app.resources = {
        {.kind = u"Pod"_s, .name = u"p"_s, .health = u"Healthy"_s, .createdAt = inSeconds(5)}};
    m_fixture->argocd.set(u"shop"_s, app);
    const QJsonObject seen = m_fixture->inState(id, u"applied"_s);
    QCOMPARE(seen.value("evidence"_L1).toString(), u"workload_created"_s);
    QCOMPARE(seen.value("observed_state"_L1).toObject().value("resource_count"_L1).toInt(), 1);
}

void TestGitopsRollout::rolloutIsMarkedAppliedAfterOneMinuteAndThreeStablePolls()
{
    const QString id = watched();
    QCOMPARE(m_fixture->polled(id, 5).value("polling_state"_L1).toString(), u"active"_s);
    m_fixture->shiftExecution(id, 61);
    const QJsonObject seen = m_fixture->inState(id, u"applied"_s);
    QCOMPARE(seen.value("evidence"_L1).toString(), u"stable_polls"_s);
    QVERIFY(seen.value("polls_count"_L1).toInt() >= 8);
    QCOMPARE(timeline(id, "text"_L1).last(), u"Argo CD rolled out “shop”."_s);
}

void TestGitopsRollout::syncErrorAfterChangeMarksRolloutFailed()
{
    const QString id = watched();
    // A failure from before the patch is no evidence against it.
    m_fixture->argocd.set(u"shop"_s, {.phase = u"Failed"_s, .finishedAt = inSeconds(-3600)});
    QCOMPARE(m_fixture->polled(id, 2).value("polling_state"_L1).toString(), u"active"_s);
    const QString path = u"/api/v1/requests/"_s + id;
    QVERIFY(!m_fixture->get(path, u"approver"_s).body.contains("rollout_fail"));
    m_fixture->argocd.set(u"shop"_s, {.phase = u"Error"_s, .finishedAt = inSeconds(5)});
    const QJsonObject seen = m_fixture->inState(id, u"failed"_s);
    // Approvers learn of the failure, but only the requester may know the application.
    for (const QJsonValue &request :
         {QJsonValue(m_fixture->get(path, u"approver"_s).json()),
          QJsonValue(
              m_fixture->get(u"/api/v1/requests?with_summary=true"_s, u"approver"_s).json()[0])}) {
        const QString failure = request[u"rollout_failure"].toString();
        QVERIFY(!failure.isEmpty() && !failure.contains("shop"_L1));
        QCOMPARE(request[u"summary"][u"tags"][0][u"code"].toString(), u"rollout_failed"_s);
        QCOMPARE(request[u"summary"][u"tags"][0][u"level"].toString(), u"danger"_s);
    }
    QCOMPARE(seen.value("polling_state"_L1).toString(), u"failed"_s);
    QVERIFY(!seen.contains("evidence"_L1));
    QCOMPARE(m_fixture->count("audit_events WHERE action = 'request.gitops_observation_finished' "
                              "AND status = 'failure' AND correlation_id = '" +
                              id.toUtf8() + "'"),
             1);
    QCOMPARE(timeline(id, "text"_L1).last(), u"The rollout of “shop” failed."_s);
    // The request itself was executed.
    QCOMPARE(m_fixture->statusOf(id), u"executed"_s);
}

void TestGitopsRollout::driftBackToOldRevisionKeepsRolloutActive()
{
    const QString id = watched();
    QVERIFY(!m_fixture->polled(id, 2).isEmpty());
    m_fixture->argocd.set(u"shop"_s, {.sync = u"OutOfSync"_s, .revision = u"r2"_s});
    QVERIFY(!m_fixture->polled(id, 2).isEmpty());
    m_fixture->argocd.set(u"shop"_s, {.phase = u"Succeeded"_s, .finishedAt = inSeconds(5)});
    m_fixture->shiftExecution(id, 300);
    QCOMPARE(m_fixture->polled(id, 5).value("polling_state"_L1).toString(), u"active"_s);
    m_fixture->argocd.set(
        u"shop"_s, {.revision = u"r3"_s, .phase = u"Succeeded"_s, .finishedAt = inSeconds(5)});
    QCOMPARE(m_fixture->inState(id, u"applied"_s).value("evidence"_L1).toString(),
             u"operation_finished"_s);
}

void TestGitopsRollout::timeoutMarksRolloutUnverified()
{
    const QString id = watched();
    m_fixture->argocd.set(u"shop"_s, {.health = u"Degraded"_s});
    QCOMPARE(m_fixture->polled(id, 3).value("polling_state"_L1).toString(), u"active"_s);
    QCOMPARE(m_fixture->count("gitops_observations WHERE timeout_at - executed_at = "
                              "interval '30 minutes'"),
             1);
    m_fixture->sql("UPDATE gitops_observations SET timeout_at = now() - interval '1 second'");
    const QJsonObject seen = m_fixture->inState(id, u"applied_unverified"_s);
    QCOMPARE(seen.value("polling_state"_L1).toString(), u"applied_unverified"_s);
    QCOMPARE(finished(id, "polling_state"), u"applied_unverified"_s);
    QCOMPARE(finished(id, "reason"), u"no verdict in time"_s);
    QCOMPARE(timeline(id, "text"_L1).last(), u"The rollout of “shop” could not be confirmed."_s);
}

void TestGitopsRollout::argocdErrorsKeepRolloutActive()
{
    const QString id = watched();
    m_fixture->shiftExecution(id, 3600);
    for (const auto &[mood, expectedError] : std::vector<std::pair<ArgocdMood, QString>>{
             {ArgocdMood::Broken, u"status 502"_s},
             {ArgocdMood::Silent, u"timed out"_s},
             {ArgocdMood::Huge, u"too large"_s},
             {ArgocdMood::Redirecting, u"redirect"_s},
             {ArgocdMood::Forbidding, u"403"_s},
             {ArgocdMood::Garbage, u"invalid response"_s}}) {
        m_fixture->argocd.setMood(mood);
        const QJsonObject seen = m_fixture->polled(id, 2);
        QCOMPARE(seen.value("polling_state"_L1).toString(), u"active"_s);
        QVERIFY2(seen.value("last_error"_L1).toString().contains(expectedError),
                 qPrintable(seen.value("last_error"_L1).toString()));
        QCOMPARE(seen.value("observed_state"_L1).toObject(), QJsonObject());
    }
    m_fixture->argocd.setMood(ArgocdMood::Well);
    const QJsonObject seen = m_fixture->inState(id, u"applied"_s);
    QCOMPARE(seen.value("evidence"_L1).toString(), u"stable_polls"_s);
    QVERIFY(!seen.contains("last_error"_L1));
}

void TestGitopsRollout::disabledEndpointPausesObservation()
{
    const QString endpoint = m_fixture->addEndpoint();
    m_fixture->addMapping(endpoint);
    const QString path = u"/api/v1/argocd-endpoints/"_s + endpoint + u"/enabled"_s;
    QCOMPARE(m_fixture->call("PUT", path, u"admin"_s, R"({"enabled":false})").status, 204);
    const QString id = m_fixture->executedPatch();
    const QJsonObject seen = m_fixture->polled(id, 2);
    QCOMPARE(seen.value("polling_state"_L1).toString(), u"active"_s);
    QCOMPARE(seen.value("last_error"_L1).toString(), u"endpoint disabled"_s);
    QVERIFY(m_fixture->argocd.requests().empty());
    QCOMPARE(m_fixture->call("PUT", path, u"admin"_s, R"({"enabled":true})").status, 204);
    m_fixture->argocd.set(u"shop"_s, {.phase = u"Succeeded"_s, .finishedAt = inSeconds(5)});
    QCOMPARE(m_fixture->inState(id, u"applied"_s).value("polling_state"_L1).toString(),
             u"applied"_s);
}

void TestGitopsRollout::deletedEndpointEndsObservation()
{
    const QString endpoint = m_fixture->addEndpoint();
    m_fixture->addMapping(endpoint);
    const QString id = m_fixture->executedPatch();
    QVERIFY(!m_fixture->polled(id).isEmpty());
    QCOMPARE(
        m_fixture->call("DELETE", u"/api/v1/argocd-endpoints/"_s + endpoint, u"admin"_s).status,
        204);
    const QJsonObject seen = m_fixture->inState(id, u"applied_unverified"_s);
    QCOMPARE(seen.value("last_error"_L1).toString(), u"endpoint deleted"_s);
    QCOMPARE(finished(id, "reason"), u"endpoint deleted"_s);
    // New patches are not observed at a deleted endpoint.
    QVERIFY(timeline(m_fixture->executedPatch()).contains(u"request.gitops_observation_skipped"_s));
}

void TestGitopsRollout::observationUsesMappedNamespaceAndProject()
{
    const QString endpoint = m_fixture->addEndpoint();
    m_fixture->argocd.set(u"shop"_s, {.appNamespace = u"team-a"_s});
    m_fixture->addMapping(endpoint, "shop",
                          R"(,"application_namespace":"team-a","project_name":"other")");
    const QString id = m_fixture->executedPatch();
    QJsonObject seen = m_fixture->polled(id, 2);
    QCOMPARE(seen.value("application_namespace"_L1).toString(), u"team-a"_s);
    QCOMPARE(seen.value("last_error"_L1).toString(),
             u"The application belongs to another Argo CD project."_s);
    QVERIFY(m_fixture->argocd.count("/api/v1/applications/shop?appNamespace=team-a&project=other") >
            0);
    m_fixture->argocd.set(u"shop"_s, {.phase = u"Succeeded"_s,
                                      .finishedAt = inSeconds(5),
                                      .project = u"other"_s,
                                      .appNamespace = u"team-a"_s});
    seen = m_fixture->inState(id, u"applied"_s);
    QCOMPARE(seen.value("polling_state"_L1).toString(), u"applied"_s);
}

void TestGitopsRollout::eachMatchingApplicationIsObservedOnce()
{
    const QString first = m_fixture->addEndpoint("first");
    const QString second = m_fixture->addEndpoint("second");
    for (const char *name : {"a", "b"})
        m_fixture->argocd.set(QString::fromLatin1(name), {});
    m_fixture->addMapping(first, "a");
    // This mapping names the same application, which is observed only once.
    QCOMPARE(m_fixture
                 ->post(u"/api/v1/gitops-app-mappings"_s, u"admin"_s,
                        R"({"argocd_endpoint_id":")" + first.toUtf8() +
                            R"(","application_name":"a","provider_type":"file"})")
                 .status,
             201);
    m_fixture->addMapping(first, "b");
    m_fixture->addMapping(second, "a");
    m_fixture->addMapping(second, "elsewhere", R"(,"environment":"prod")");
    const QString id = m_fixture->executedPatch();
    const Reply reply = m_fixture->get(u"/api/v1/requests/"_s + id + u"/gitops"_s, u"developer"_s);
    QStringList names;
    for (const QJsonValue &observation : reply.json().toArray())
        names.append(observation.toObject().value("application_name"_L1).toString());
    QCOMPARE(names, (QStringList{u"a"_s, u"a"_s, u"b"_s}));
    QCOMPARE(m_fixture->value("SELECT metadata->>'applications_observed' FROM audit_events WHERE "
                              "action = 'request.gitops_observation_started'"),
             u"3"_s);
    QTRY_COMPARE(m_fixture->count("gitops_observations WHERE polls_count > 1"), 3);
}

void TestGitopsRollout::onlyExecutedPatchesStartObservation()
{
    m_fixture->addMapping(m_fixture->addEndpoint());
    const auto agent = m_fixture->mintAgent();
    const auto run = [&](const QString &request, const QByteArray &outcome) {
        m_fixture->approve(request);
        const Reply job = m_fixture->asAgent(agent, "POST", u"/jobs/claim"_s);
        const QString id = job.object().value("id"_L1).toString();
        QCOMPARE(
            m_fixture->asAgent(agent, "POST", u"/jobs/"_s + id + u"/complete"_s, outcome).status,
            204);
    };
    run(m_fixture->submitRead(R"(["K"])"), R"({"status":"succeeded"})");
    run(m_fixture->submitPatch(), R"({"status":"failed","error":"no"})");
    QCOMPARE(m_fixture->count("gitops_observations"), 0);
    QCOMPARE(m_fixture->count("audit_events WHERE action LIKE 'request.gitops%'"), 0);
    // An executed patch starts one observation.
    const QString id = m_fixture->executedPatch();
    QCOMPARE(m_fixture->count("gitops_observations"), 1);
    QCOMPARE(m_fixture->statusOf(id), u"executed"_s);
}

void TestGitopsRollout::tokenIsNeverStoredInPlaintext()
{
    const QString endpoint = m_fixture->addEndpoint();
    m_fixture->addMapping(endpoint);
    QCOMPARE(
        m_fixture
            ->get(u"/api/v1/argocd-endpoints/"_s + endpoint + u"/discovered-apps"_s, u"admin"_s)
            .status,
        200);
    const QString id = m_fixture->executedPatch();
    QVERIFY(!m_fixture->polled(id, 2).isEmpty());
    m_fixture->argocd.setMood(ArgocdMood::Broken);
    QVERIFY(!m_fixture->polled(id, 2).isEmpty());
    // ArgoCD received requests, so the token was in use.
    QVERIFY(!m_fixture->argocd.requests().empty());
    const QByteArray token = ArgocdServer::token;
    const QString tables = m_fixture->value("SELECT string_agg(quote_ident(tablename), ' ') FROM "
                                            "pg_tables WHERE schemaname = 'public'");
    QVERIFY(tables.contains(u"argocd_endpoints"_s) && tables.contains(u"idempotency_keys"_s));
    for (const QString &table : tables.split(u' ')) {
        for (const QByteArray &form :
             {token, token.toBase64(), token.toHex(), token.toBase64().toHex()})
            QVERIFY2(m_fixture->count(table.toUtf8() + " t WHERE t::text LIKE '%" + form + "%'") ==
                         0,
                     qPrintable(table));
    }
}

QTEST_GUILESS_MAIN(TestGitopsRollout)
#include "tst_gitops_rollout.moc"
