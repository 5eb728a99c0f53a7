// Which store a request is for, and which agents get its job when there are several stores.
#include "server/requests/submit/late_placement.h"
#include "server/requests/values/timed_access.h"
#include "shared/core/wording.h"
#include "tests/support/services/file_stores.h"
#include "tests/support/services/job_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using domain::AccessRequest;
using services::Submission;
using test::fileStores;
using test::JobFixture;
using test::quoted;

namespace {

Submission inStore(Submission submission, const QString &name)
{
    submission.clusterName = name.isEmpty() ? std::nullopt : std::optional(name);
    return submission;
}

} // namespace

class TestStoreRouting : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<JobFixture> m_fixture;

    /// `agent` is `STORES` or `STORES@SCOPE`, such as `eu@eu+us`.
    QUuid started(const QString &agent)
    {
        const QUuid id = m_fixture->mint(test::fileScope(agent.section(u'@', 1)));
        const storage::Heartbeat beat{.stores = fileStores(agent.section(u'@', 0, 0))};
        if (!m_fixture->lifecycle.heartbeat(JobFixture::asAgent(id), beat))
            qFatal("the heartbeat has failed");
        return id;
    }

    bool gets(const QUuid &id, const QString &agent)
    {
        return m_fixture->queue
            .claim(JobFixture::asAgent(id), {.stores = fileStores(agent.section(u'@', 0, 0))})
            .value()
            .has_value();
    }

    auto submit(const Submission &submission)
    {
        return m_fixture->submission.submit(m_fixture->as(m_fixture->dora), submission);
    }

    QUuid approved(const Submission &submission)
    {
        const QUuid id = submit(submission).value().id;
        (void)m_fixture->decision.approve(m_fixture->as(m_fixture->abe), id, {}).value();
        return id;
    }

    QStringList warningsOf(const QUuid &id)
    {
        return m_fixture->query.get(m_fixture->as(m_fixture->dora), id).value().warnings;
    }

    int place()
    {
        return services::placeWaitingRequests(m_fixture->unitOfWork,
                                              m_fixture->as(m_fixture->admin));
    }

    void addStrictPolicy()
    {
        m_fixture->sql(
            "INSERT INTO workflow_definitions (name, min_approvers) VALUES ('strict', 2);"
            "INSERT INTO policy_rules (name, selector, workflow_id, priority) "
            "SELECT 'prod', '{\"cluster_name\":\"prod\"}', id, 100 "
            "FROM workflow_definitions WHERE name = 'strict'");
    }

    void found(const QByteArray &store)
    {
        m_fixture->sql(test::listedSecret(store, "file", "app/db"));
    }

    AccessRequest corrected(const QUuid &id)
    {
        Submission correction = JobFixture::aPatch({});
        correction.correctsId = id;
        correction.values.push_back({.keyName = u"K"_s, .isKept = true});
        return submit(correction).value();
    }

    /// Returns the undo of a change that is made now.
    Submission undoOfAChange()
    {
        Submission undo = JobFixture::aPatch({});
        undo.undoesId = approved(JobFixture::aPatch());
        undo.undone = QJsonObject{{u"version_before"_s, u"1"_s}};
        undo.targetKeys = QStringList{u"K"_s};
        m_fixture->complete(*undo.undoesId);
        return undo;
    }

    QUuid runningAccess()
    {
        m_fixture->setWorkflow("max_access_seconds = 3600");
        Submission forAnHour = JobFixture::aRead({u"K"_s});
        forAnHour.accessSeconds = 3600;
        const QUuid id = approved(forAnHour);
        const QUuid wrap = m_fixture->postWrap(id, u"K"_s, "k");
        m_fixture->complete(id);
        (void)m_fixture->reveal.reveal(m_fixture->as(m_fixture->dora), id, wrap).value();
        return id;
    }

    AccessRequest revealedAgain(const QUuid &id)
    {
        const services::TimedAccess access(m_fixture->unitOfWork, m_fixture->submission,
                                           m_fixture->query);
        return access.revealAgain(m_fixture->as(m_fixture->dora), id).value();
    }

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<JobFixture>(); }

    void cleanup() { m_fixture.reset(); }

    void jobIsRoutedOnlyToAgentsOfItsStore_data()
    {
        QTest::addColumn<QString>("named");
        QTest::addColumn<QString>("agents");
        QTest::addColumn<QString>("takers");
        const auto row = [](const char *what, const char *named, const char *agents,
                            const char *takers) {
            QTest::newRow(what) << QString::fromLatin1(named) << QString::fromLatin1(agents)
                                << QString::fromLatin1(takers);
        };
        row("its own name", "eu", "-@eu eu us eu@eu", "-@eu eu eu@eu");
        row("nobody stands in for a reported name", "eu", "eu - us@us+eu", "eu");
        row("a further name in a scope", "ap", "eu - us@us+ap", "us@us+ap");
        row("a further name in two scopes", "ap", "eu@eu+ap us@us+ap", "");
        row("any name for the only store", "ap", "-", "-");
        row("a misspelt name", "ue", "eu us", "");
        row("a misspelt name beside a store without one", "ue", "eu -", "");
        row("an agent without stores", "eu", "eu old old@us old@eu", "eu old@eu");
        row("an agent without stores reads unknown names", "ap", "eu old", "old");
        row("no name, one store", "", "eu eu@eu", "eu eu@eu");
        row("no name, several stores", "", "eu us", "");
        row("no name, and the store without one", "", "- old", "- old");
        row("no name, and stores that only scopes name", "", "-@eu -@us", "");
    }

    void jobIsRoutedOnlyToAgentsOfItsStore()
    {
        QFETCH(QString, named);
        QFETCH(QString, agents);
        approved(inStore(JobFixture::aPatch(), named));
        std::vector<std::pair<QUuid, QString>> all;
        for (const QString &agent : agents.split(u' '))
            all.emplace_back(started(agent), agent);
        QStringList takers;
        for (const auto &[id, agent] : all) {
            if (gets(id, agent))
                takers.append(agent);
            m_fixture->sql("UPDATE sync_jobs SET status = 'queued', claimed_by = NULL, claim_id = "
                           "NULL, claim_expires_at = NULL WHERE status = 'claimed'");
        }
        QTEST(takers.join(u' '), "takers");
    }

    void jobsWaitForTheirStoreAfterItsAgentIsRevoked()
    {
        const QUuid other = started(u"-"_s);
        const QUuid dev = started(u"dev"_s);
        const QUuid before = approved(inStore(JobFixture::aPatch(), u"dev"_s));
        QVERIFY(m_fixture->lifecycle.revoke(m_fixture->as(m_fixture->admin), dev, {}));
        approved(inStore(JobFixture::aRead(), u"dev"_s));
        QVERIFY(!gets(other, u"-"_s));
        QVERIFY(warningsOf(before).contains(u"no_agent_for_store"_s));
        QVERIFY(gets(started(u"dev"_s), u"dev"_s));
    }

    void payloadUsesStoreNameKnownToAgent()
    {
        const QUuid agent = started(u"local"_s);
        m_fixture->sql("UPDATE stores SET name = 'eu'; INSERT INTO store_aliases SELECT 'file', "
                       "'local', id FROM stores");
        approved(inStore(JobFixture::aRead(), u"eu"_s));
        QCOMPARE(m_fixture->claimed(agent).payload.value("cluster_name"_L1), u"local"_s);
    }

    void newStoreReusingFormerNameDoesNotGetOldStoresJobs()
    {
        const QUuid agent = started(u"-"_s);
        for (const QString &stores : {u"prod"_s, u"-+prod"_s})
            QVERIFY(m_fixture->lifecycle.heartbeat(JobFixture::asAgent(agent),
                                                   {.stores = fileStores(stores)}));
        approved(inStore(JobFixture::aPatch(), u"prod"_s));
        QCOMPARE(m_fixture->claimed(agent).payload.value("cluster_name"_L1), u"prod"_s);
        QVERIFY(m_fixture->value("SELECT store_note FROM agents WHERE id = " + quoted(agent))
                    .contains(u"drop-alias"));
    }

    void requestHidesStoreNameNowUsedByAnotherStore()
    {
        started(u"-"_s);
        const QUuid change = approved(inStore(JobFixture::aPatch(), u"dev"_s));
        started(u"dev"_s);
        QCOMPARE(m_fixture->query.get(m_fixture->as(m_fixture->abe), change)->clusterName,
                 std::nullopt);
        m_fixture->complete(change);
        m_fixture->sql("UPDATE access_requests SET cluster_name = 'dev'");
        Submission undo = inStore(JobFixture::aPatch({}), u"dev"_s);
        undo.undoesId = change;
        undo.targetKeys = QStringList{u"K"_s};
        QCOMPARE(submit(undo).value().storeNames, QStringList{QString()});
        QCOMPARE(submit(undo).value().clusterName, std::nullopt);
    }

    void unnamedStoreGetsJobsForAnyStoreNameUntilARuleNamesAStore()
    {
        const QUuid agent = started(u"-"_s);
        const QUuid before = approved(inStore(JobFixture::aRead(), u"prdo"_s));
        QVERIFY(warningsOf(before).contains(u"store_has_no_name"_s));
        QVERIFY(gets(agent, u"-"_s));
        addStrictPolicy();
        approved(inStore(JobFixture::aRead(), u"prdo"_s));
        QVERIFY(!gets(agent, u"-"_s));
        QVERIFY(core::textOf(submit(JobFixture::aRead()).error()).contains(u"sbctl store rename"));
    }

    void removingStoreRuleFailsRequestInsteadOfRerouting_data()
    {
        QTest::addColumn<QByteArray>("scope");
        QTest::addColumn<QByteArray>("rule");
        QTest::addColumn<QByteArray>("removal");
        const auto row = [](const char *what, const char *scope, const char *rule,
                            const char *removal) {
            QTest::newRow(what) << QByteArray(scope) << QByteArray(rule) << QByteArray(removal);
        };
        row("a policy", "{}",
            "INSERT INTO workflow_definitions (name, min_approvers) VALUES ('easy', 0);"
            "INSERT INTO policy_rules (name, selector, workflow_id, priority) "
            "SELECT 'dev', '{\"cluster_name\":\"dev\"}', id, 100 "
            "FROM workflow_definitions WHERE name = 'easy'",
            "DELETE FROM policy_rules WHERE name = 'dev'");
        row("a target", R"({"environment":"dev"})",
            "INSERT INTO environment_targets (environment_id, provider_type, cluster_name, "
            "secret_ref_prefix) SELECT id, 'file', 'dev', 'app/' FROM environments",
            "DELETE FROM environment_targets");
        row("a grant", R"({"cluster_name":"dev"})", "",
            "DELETE FROM user_roles WHERE scope <> '{}'");
    }

    /// Without the last rule that names a store, every name means the store without one.
    void removingStoreRuleFailsRequestInsteadOfRerouting()
    {
        QFETCH(const QByteArray, scope);
        QFETCH(const QByteArray, rule);
        QFETCH(const QByteArray, removal);
        started(u"-"_s);
        m_fixture->addProject(u"shop"_s, {u"dev"_s});
        const QUuid limited = m_fixture->addUser(u"Lim"_s);
        m_fixture->grant(limited, u"developer"_s, scope);
        if (!rule.isEmpty())
            m_fixture->sql(rule);
        const QUuid id = m_fixture->submitted(limited, inStore(JobFixture::aRead(), u"dev"_s));
        QCOMPARE(place(), 0);
        m_fixture->sql(removal);
        QCOMPARE(place(), 1);
        QCOMPARE(m_fixture->value("SELECT status FROM access_requests WHERE id = " + quoted(id)),
                 u"failed"_s);
    }

    /// sb-agent sends such claims after a proxy or an old server has refused its list.
    void claimDefaultsToStoresFromHeartbeat()
    {
        const QUuid us = started(u"us"_s);
        approved(inStore(JobFixture::aRead(), u"eu"_s));
        QVERIFY(m_fixture->claim(us).id.isNull());
    }

    /// Its report names the store that the agent has listed.
    void discoveryDoesNotRequireStoreName()
    {
        const QUuid eu = started(u"eu"_s);
        started(u"us"_s);
        m_fixture->discover({{u"provider"_s, u"file"_s}, {u"cluster_name"_s, u"us"_s}});
        QVERIFY(!gets(eu, u"eu"_s));
        m_fixture->discover({{u"provider"_s, u"file"_s}});
        QVERIFY(gets(eu, u"eu"_s));
    }

    void omittedStoreIsInferredUnlessAmbiguous_data()
    {
        QTest::addColumn<QString>("agents");
        QTest::addColumn<QByteArray>("foundIn");
        QTest::addColumn<QString>("result");
        const auto row = [](const char *what, const char *agents, const char *foundIn,
                            const char *result) {
            QTest::newRow(what) << QString::fromLatin1(agents) << QByteArray(foundIn)
                                << QString::fromLatin1(result);
        };
        row("none is known", "", "", "none");
        row("another store was never listed", "eu us", "us", "cluster_ambiguous");
        row("found in two", "eu us -", "eu us", "cluster_ambiguous");
        row("the oldest has no name", "- eu", "", "none");
        row("a newer one has no name", "eu -", "", "cluster_ambiguous");
        row("the only one", "eu eu", "", "eu");
        row("several", "eu us", "", "cluster_ambiguous");
        row("several of one agent", "eu+us", "", "cluster_ambiguous");
        row("an agent without stores keeps its requests", "old eu", "", "none");
        row("a name that the scope excludes", "local@eu us", "", "us");
        row("a store that the scope excludes", "eu+us@eu", "", "eu");
        row("stores that only scopes name", "-@eu -@us", "", "cluster_ambiguous");
        row("one store for a whole scope", "eu@eu+us", "", "eu");
    }

    void omittedStoreIsInferredUnlessAmbiguous()
    {
        QFETCH(QString, agents);
        QFETCH(QByteArray, foundIn);
        for (const QString &agent : agents.split(u' ', Qt::SkipEmptyParts))
            started(agent);
        for (const QByteArray &store : foundIn.split(' ')) {
            if (!store.isEmpty())
                found(store);
        }
        const auto made = submit(JobFixture::aRead());
        QTEST(made ? made->clusterName.value_or(u"none"_s) : test::codeOf(made), "result");
        // Some agent can carry out every request that is accepted.
        if (made)
            QCOMPARE(made->warnings.contains(u"no_live_agent"_s), agents.isEmpty());
    }

    void ambiguousStoreErrorListsPermittedStores()
    {
        started(u"us"_s);
        started(u"eu"_s);
        QCOMPARE(core::textOf(submit(JobFixture::aRead()).error()),
                 u"There is more than one store of this type. Specify the store: “eu” or “us”."_s);
        const QUuid limited = m_fixture->addUser(u"Lim"_s);
        m_fixture->grant(limited, u"developer"_s, R"({"cluster_name":"eu"})");
        const auto asLimited = [&] {
            return m_fixture->submission.submit(m_fixture->as(limited), JobFixture::aRead());
        };
        QCOMPARE(test::codeOf(asLimited()), u"cluster_ambiguous"_s);
        QCOMPARE(core::textOf(asLimited().error()),
                 u"There is more than one store of this type. Specify the store: “eu”."_s);
        m_fixture->revokeGrants(limited);
        m_fixture->grant(limited, u"developer"_s, R"({"cluster_name":"ap"})");
        QCOMPARE(test::codeOf(asLimited()), u"missing_permission"_s);
    }

    void inferenceExcludesAStoreOnlyAfterCompleteDiscovery()
    {
        started(u"eu+us"_s);
        found("us");
        QCOMPARE(test::codeOf(submit(JobFixture::aRead())), u"cluster_ambiguous"_s);
        m_fixture->sql(test::finishedDiscovery("eu", "file"));
        QCOMPARE(submit(JobFixture::aRead()).value().clusterName, u"us"_s);
        found("eu");
        m_fixture->sql("UPDATE secrets SET status = 'missing' WHERE cluster_name = 'eu'");
        QCOMPARE(test::codeOf(submit(JobFixture::aRead())), u"cluster_ambiguous"_s);
    }

    void errorDoesNotLeakContentsOfOtherStores()
    {
        started(u"prod+staging"_s);
        const QUuid limited = m_fixture->addUser(u"Lim"_s);
        m_fixture->grant(limited, u"developer"_s, R"({"cluster_name":"staging"})");
        const auto errorText = [&] {
            return core::textOf(
                m_fixture->submission.submit(m_fixture->as(limited), JobFixture::aRead()).error());
        };
        const QString without = errorText();
        found("prod");
        QCOMPARE(errorText(), without);
        found("staging");
        QCOMPARE(
            m_fixture->submission.submit(m_fixture->as(limited), JobFixture::aRead())->clusterName,
            u"staging"_s);
    }

    void errorDoesNotLeakStoresOutsideEnvironment_data()
    {
        QTest::addColumn<QString>("other");
        QTest::addColumn<QByteArray>("claimed");
        QTest::newRow("the target names another store") << u"prod"_s << QByteArray("staging");
        QTest::newRow("the target names no known store") << u"-"_s << QByteArray("dev");
    }

    void errorDoesNotLeakStoresOutsideEnvironment()
    {
        QFETCH(const QString, other);
        QFETCH(const QByteArray, claimed);
        started(u"staging"_s);
        started(other);
        m_fixture->sql(test::finishedDiscovery("staging", "file"));
        Submission read = JobFixture::aRead();
        read.projectId = m_fixture->addProject(u"shop"_s, {u"dev"_s});
        read.environment = u"dev"_s;
        m_fixture->sql("INSERT INTO environment_targets (environment_id, provider_type, "
                       "cluster_name, secret_ref_prefix) SELECT id, 'file', '" +
                       claimed + "', 'app/' FROM environments");
        const QUuid limited = m_fixture->addUser(u"Lim"_s);
        m_fixture->grant(limited, u"developer"_s, R"({"environment":"dev"})");
        const auto errorText = [&] {
            return core::textOf(m_fixture->submission.submit(m_fixture->as(limited), read).error());
        };
        const QString without = errorText();
        found(other == u"-" ? QByteArray("") : other.toUtf8());
        QCOMPARE(errorText(), without);
    }

    void omittingStoreNameDoesNotBypassPolicy()
    {
        const QUuid agent = started(u"prod"_s);
        addStrictPolicy();
        QCOMPARE(submit(JobFixture::aRead())->requiredApprovals, 2);
        QVERIFY(m_fixture->lifecycle.revoke(m_fixture->as(m_fixture->admin), agent, {}));
        QCOMPARE(submit(JobFixture::aRead())->requiredApprovals, 2);
    }

    void requestCreatedBeforeItsStoreFailsIfStoreUsesAnotherWorkflow_data()
    {
        QTest::addColumn<QString>("agent");
        QTest::newRow("with stores") << u"prod"_s;
        QTest::newRow("without stores") << u"old@prod"_s;
    }

    void requestCreatedBeforeItsStoreFailsIfStoreUsesAnotherWorkflow()
    {
        QFETCH(const QString, agent);
        addStrictPolicy();
        const QUuid id = approved(JobFixture::aRead());
        QVERIFY(!gets(started(agent), agent));
        const auto failed = m_fixture->query.get(m_fixture->as(m_fixture->dora), id).value();
        QCOMPARE(failed.status, api::RequestStatus::Failed);
        QVERIFY(failed.failureReason.contains(u"a different workflow"));
    }

    void requestWarnsIfNoAgentServesItsStore()
    {
        const QString code = u"no_agent_for_store"_s;
        QVERIFY(!warningsOf(approved(JobFixture::aRead())).contains(code));
        started(u"eu+us"_s);
        const auto misspelt = submit(inStore(JobFixture::aRead(), u"ue"_s)).value();
        QVERIFY(misspelt.warningTexts.at(misspelt.warnings.indexOf(code))
                    .endsWith(u"You can use the store “eu” or “us”."));
        QVERIFY(warningsOf(misspelt.id).contains(code));
    }

    void requestThatIsOlderThanTheOnlyStoreHasNoWarning()
    {
        const QUuid older = submit(JobFixture::aRead()).value().id;
        started(u"eu"_s);
        QVERIFY(!warningsOf(older).contains(u"no_agent_for_store"_s));
    }

    void olderRequestIsAssignedToStoreBeforeNewerChangeRuns()
    {
        const QUuid older = submit(JobFixture::aPatch()).value().id;
        approved(JobFixture::aPatch());
        QVERIFY(gets(started(u"eu"_s), u"eu"_s));
        QVERIFY(warningsOf(older).contains(u"other_request_waits"_s));
        QCOMPARE(place(), 0);
    }

    void requestCreatedBeforeAnyStoreFailsIfSeveralStoresMatch()
    {
        const auto unnamed = submit(JobFixture::aRead()).value();
        started(u"eu+us"_s);
        QCOMPARE(place(), 1);
        const auto failed = m_fixture->query.get(m_fixture->as(m_fixture->dora), unnamed.id);
        QVERIFY2(failed->progressText.endsWith("Create a new request and specify the store."_L1),
                 qPrintable(failed->progressText));
    }

    void requestCreatedBeforeAnyStoreFailsIfItCouldBypassAStoreRule()
    {
        addStrictPolicy();
        const QUuid id = approved(JobFixture::aRead());
        const QUuid agent = started(u"-"_s);
        QCOMPARE(place(), 1);
        QVERIFY(!gets(agent, u"-"_s));
        const auto failed = m_fixture->query.get(m_fixture->as(m_fixture->dora), id);
        QVERIFY2(failed->progressText.contains("sbctl store rename"_L1),
                 qPrintable(failed->progressText));
    }

    void correctionThatChangesStoreRequiresReenteringValues()
    {
        const QUuid unnamed = submit(JobFixture::aPatch()).value().id;
        started(u"eu"_s);
        started(u"us"_s);
        auto keeping = inStore(JobFixture::aPatch({}), u"eu"_s);
        keeping.correctsId = unnamed;
        keeping.values.push_back({.keyName = u"K"_s, .isKept = true});
        const auto refused = submit(keeping);
        QVERIFY(!refused && refused.error().message.contains("cannot be carried over"_L1));
        auto entering = inStore(JobFixture::aPatch(), u"eu"_s);
        entering.correctsId = unnamed;
        QCOMPARE(submit(entering).value().warnings, QStringList());
    }

    void correctionKeepsStoreOfOriginalRequest()
    {
        const auto before = submit(JobFixture::aPatch()).value();
        const auto unchanged = corrected(before.id);
        QCOMPARE(unchanged.clusterName, std::nullopt);
        started(u"eu"_s);
        QCOMPARE(place(), 1);
        const auto after = submit(JobFixture::aPatch()).value();
        QVERIFY(after.warnings.contains(u"other_request_waits"_s));
        started(u"us"_s);
        found("us");
        QCOMPARE(corrected(unchanged.id).clusterName, u"eu"_s);
        QCOMPARE(corrected(after.id).clusterName, u"eu"_s);
    }

    void undoAndTimedAccessStillWorkAfterStoreIsNamed()
    {
        const QUuid agent = started(u"-"_s);
        const Submission undo = undoOfAChange();
        const QUuid id = runningAccess();
        QVERIFY(m_fixture->lifecycle.heartbeat(JobFixture::asAgent(agent),
                                               {.stores = fileStores(u"eu"_s)}));
        const Submission read = JobFixture::aRead({u"K"_s});
        QCOMPARE(submit(read).value().accessRequestId, id);
        // Nobody has approved the store that comes later.
        started(u"us"_s);
        found("us");
        QVERIFY(submit(inStore(JobFixture::aRead({u"K"_s}), u"us"_s))->isPending());
        QCOMPARE(revealedAgain(id).clusterName, u"eu"_s);
        QCOMPARE(submit(undo).value().clusterName, u"eu"_s);
    }

    void undoForUnnamedStoreIsNotRoutedToAnotherStore()
    {
        const QUuid agent = started(u"-"_s);
        const Submission undo = undoOfAChange();
        QVERIFY(m_fixture->lifecycle.revoke(m_fixture->as(m_fixture->admin), agent, {}));
        const QUuid other = started(u"eu"_s);
        found("eu");
        approved(undo);
        QVERIFY(!gets(other, u"eu"_s));
    }

    void changeWrittenToUnknownStoreCannotBeUndone()
    {
        const Submission undo = undoOfAChange();
        started(u"eu"_s);
        QVERIFY(
            core::textOf(submit(undo).error()).contains(u"The earlier request cannot be undone"));
    }
};

QTEST_GUILESS_MAIN(TestStoreRouting)
#include "tst_store_routing.moc"
