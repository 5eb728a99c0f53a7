// Which store a request is for, and which agents get its job when there are several stores.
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

    /// Renames the only store.
    void rename(const QByteArray &name)
    {
        m_fixture->sql("INSERT INTO store_aliases SELECT provider_type, name, id FROM stores; "
                       "UPDATE stores SET name = '" +
                       name + "'");
    }

    QString refusalOf(const Submission &submission)
    {
        const auto made = submit(submission);
        return made ? u"accepted"_s : core::textOf(made.error());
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
        row("its own name", "eu", "-@eu eu us@us eu@eu", "-@eu eu eu@eu");
        row("nobody stands in for a reported name", "eu", "eu -@default us@us+eu", "eu");
        row("nor for a name that is only in a scope", "ap", "eu -@default us@us+ap", "");
        row("an agent without stores", "eu", "eu old old@us old@eu", "eu old@eu");
        row("no name, one store", "", "eu eu@eu", "eu eu@eu");
        row("no name, and the default store", "", "- old", "- old");
        row("the default store by its name", "default", "- eu@eu old@default", "- old@default");
    }

    void jobIsRoutedOnlyToAgentsOfItsStore()
    {
        QFETCH(QString, named);
        QFETCH(QString, agents);
        std::vector<std::pair<QUuid, QString>> all;
        for (const QString &agent : agents.split(u' '))
            all.emplace_back(started(agent), agent);
        approved(inStore(JobFixture::aPatch(), named));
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
        const QUuid dev = started(u"dev@dev"_s);
        const QUuid before = approved(inStore(JobFixture::aPatch(), u"dev"_s));
        QVERIFY(m_fixture->lifecycle.revoke(m_fixture->as(m_fixture->admin), dev, {}));
        approved(inStore(JobFixture::aRead(), u"dev"_s));
        QVERIFY(!gets(other, u"-"_s));
        QVERIFY(warningsOf(before).contains(u"no_agent_for_store"_s));
        QVERIFY(gets(started(u"dev@dev"_s), u"dev"_s));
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
        rename("prod");
        for (const QString &stores : {u"prod"_s, u"-+prod"_s})
            QVERIFY(m_fixture->lifecycle.heartbeat(JobFixture::asAgent(agent),
                                                   {.stores = fileStores(stores)}));
        approved(inStore(JobFixture::aPatch(), u"prod"_s));
        QCOMPARE(m_fixture->claimed(agent).payload.value("cluster_name"_L1), u"prod"_s);
        QVERIFY(m_fixture->value("SELECT store_note FROM agents WHERE id = " + quoted(agent))
                    .contains(u"drop-alias"));
    }

    void unknownStoreNameIsRefusedWithChoices()
    {
        const Submission misspelt = inStore(JobFixture::aRead(), u"ue"_s);
        QCOMPARE(refusalOf(misspelt),
                 u"Unknown store “ue”. Check the name, or start an agent for that store first."_s);
        started(u"-"_s);
        QCOMPARE(refusalOf(misspelt), u"Unknown store “ue”. Use “default”."_s);
        started(u"eu@eu"_s);
        QCOMPARE(refusalOf(misspelt), u"Unknown store “ue”. Use “default” or “eu”."_s);
        QCOMPARE(m_fixture->count("stores"), 2);
    }

    void requestAddsStoreThatAnAgentWasCreatedFor()
    {
        started(u"eu"_s);
        const QUuid revoked = m_fixture->mint(test::fileScope(u"ap"_s));
        QVERIFY(m_fixture->lifecycle.revoke(m_fixture->as(m_fixture->admin), revoked, {}));
        QCOMPARE(test::codeOf(submit(inStore(JobFixture::aRead(), u"ap"_s))), u"invalid_target"_s);
        const QUuid agent = m_fixture->mint(test::fileScope(u"us"_s));
        const QUuid id = approved(inStore(JobFixture::aRead(), u"us"_s));
        QVERIFY(!warningsOf(id).contains(u"no_agent_for_store"_s));
        QCOMPARE(submit(JobFixture::aRead()).value().clusterName, u"eu"_s);
        QVERIFY(gets(agent, u"us"_s));
        QCOMPARE(test::codeOf(submit(JobFixture::aRead())), u"cluster_ambiguous"_s);
    }

    void agentWithoutScopeOrReportsGetsRequestsWithoutStoreName_data()
    {
        QTest::addColumn<bool>("isAgentFirst");
        QTest::newRow("the agent is first") << true;
        QTest::newRow("the request is first") << false;
    }

    void agentWithoutScopeOrReportsGetsRequestsWithoutStoreName()
    {
        QFETCH(const bool, isAgentFirst);
        const QUuid agent = m_fixture->mint();
        if (isAgentFirst)
            QVERIFY(m_fixture->lifecycle.heartbeat(JobFixture::asAgent(agent), {}));
        const QUuid id = approved(JobFixture::aRead());
        QCOMPARE(warningsOf(id).contains(u"no_live_agent"_s), !isAgentFirst);
        const api::Job job = m_fixture->claimed(agent);
        QCOMPARE(job.requestId, id);
        QVERIFY(!job.payload.contains("cluster_name"_L1));
    }

    void firstRequestGoesToTheStoreThatAllAgentsWereCreatedFor()
    {
        const QUuid agent = m_fixture->mint(test::fileScope(u"eu"_s));
        approved(JobFixture::aRead());
        m_fixture->mint(test::fileScope(u"us"_s));
        QCOMPARE(submit(JobFixture::aRead()).value().clusterName, u"default"_s);
        QVERIFY(gets(agent, u"eu"_s));
    }

    void defaultStoreWithoutAgentDoesNotAffectOtherStores()
    {
        const QUuid early = approved(JobFixture::aRead());
        QVERIFY(!gets(started(u"eu"_s), u"eu"_s));
        QVERIFY(warningsOf(early).contains(u"no_agent_for_store"_s));
        const AccessRequest later = submit(JobFixture::aRead()).value();
        QCOMPARE(later.clusterName, u"eu"_s);
        QCOMPARE(later.secretName, u"app/db"_s);
    }

    void defaultStoreRefusesOnlyRequestsThatARuleForAMissingStoreWouldMatch_data()
    {
        QTest::addColumn<bool>("hasAgent");
        QTest::newRow("with an agent") << true;
        QTest::newRow("before its first agent") << false;
    }

    void defaultStoreRefusesOnlyRequestsThatARuleForAMissingStoreWouldMatch()
    {
        QFETCH(const bool, hasAgent);
        if (hasAgent)
            started(u"-"_s);
        addStrictPolicy();
        QVERIFY(refusalOf(JobFixture::aRead()).contains(u"sbctl store rename"));
        m_fixture->sql(
            R"(UPDATE policy_rules SET selector = selector || '{"secret_ref_prefix":"pay/"}' WHERE name = 'prod')");
        QCOMPARE(refusalOf(JobFixture::aRead()), u"accepted"_s);

        // A requester can add the store, but that doesn't show which store the rule is meant for.
        m_fixture->mint(test::fileScope(u"prod"_s));
        const auto payIn = [](const QString &store) {
            Submission read = inStore(JobFixture::aRead(), store);
            read.targetSecretRef = u"pay/db"_s;
            return read;
        };
        QCOMPARE(submit(payIn(u"prod"_s)).value().requiredApprovals, 2);
        QVERIFY(refusalOf(payIn(u"default"_s)).contains(u"sbctl store rename"));
    }

    void requestBeforeFirstAgentNeedsMountIfItsRuleDependsOnIt()
    {
        addStrictPolicy();
        m_fixture->sql(
            R"(UPDATE policy_rules SET selector = '{"kv_mount":"kv"}' WHERE name = 'prod')");
        Submission read = JobFixture::aRead();
        read.targetProviderType = u"vault"_s;
        QVERIFY(refusalOf(read).endsWith(u"Specify the mount."));
        read.targetProviderConfig.insert(u"kvMount"_s, u"kv"_s);
        QCOMPARE(submit(read).value().requiredApprovals, 2);
    }

    /// sb-agent sends such claims after a proxy or an old server has refused its list.
    void claimDefaultsToStoresFromHeartbeat()
    {
        const QUuid us = started(u"us"_s);
        started(u"eu@eu"_s);
        approved(inStore(JobFixture::aRead(), u"eu"_s));
        QVERIFY(m_fixture->claim(us).id.isNull());
    }

    /// Its report names the store that the agent has listed.
    void discoveryDoesNotRequireStoreName()
    {
        const QUuid eu = started(u"eu"_s);
        started(u"us@us"_s);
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
        row("none is known", "", "", "default");
        row("another store was never listed", "eu us@us", "us", "cluster_ambiguous");
        row("found in two", "eu us@us -@default", "eu us", "cluster_ambiguous");
        row("the oldest is the default store", "- eu@eu", "", "cluster_ambiguous");
        row("the only one", "eu eu", "", "eu");
        row("several", "eu us@us", "", "cluster_ambiguous");
        row("several of one agent", "eu+us", "", "cluster_ambiguous");
        row("an agent without stores keeps its requests", "old eu", "", "default");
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
        QTEST(made ? made->clusterName.value() : test::codeOf(made), "result");
        // Some agent can carry out every request that is accepted.
        if (made)
            QCOMPARE(made->warnings.contains(u"no_live_agent"_s), agents.isEmpty());
    }

    void ambiguousStoreErrorListsPermittedStores()
    {
        started(u"us+eu"_s);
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
        QTest::newRow("the target names no known store") << u"default"_s << QByteArray("dev");
    }

    void errorDoesNotLeakStoresOutsideEnvironment()
    {
        QFETCH(const QString, other);
        QFETCH(const QByteArray, claimed);
        started(u"staging"_s);
        started(other + u'@' + other);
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
        found(other.toUtf8());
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

    void correctionThatChangesStoreRequiresReenteringValues()
    {
        const QUuid unnamed = submit(JobFixture::aPatch()).value().id;
        started(u"eu+us"_s);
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
        started(u"eu"_s);
        const auto after = submit(JobFixture::aPatch()).value();
        started(u"us@us"_s);
        found("us");
        QCOMPARE(corrected(before.id).clusterName, u"default"_s);
        QCOMPARE(corrected(after.id).clusterName, u"eu"_s);
    }

    void undoAndTimedAccessStillWorkAfterStoreIsRenamed()
    {
        const QUuid agent = started(u"-"_s);
        const Submission undo = undoOfAChange();
        const QUuid id = runningAccess();
        rename("eu");
        QVERIFY(m_fixture->lifecycle.heartbeat(JobFixture::asAgent(agent),
                                               {.stores = fileStores(u"eu"_s)}));
        const Submission read = JobFixture::aRead({u"K"_s});
        QCOMPARE(submit(read).value().accessRequestId, id);
        // Nobody has approved the store that comes later.
        started(u"us@us"_s);
        found("us");
        QVERIFY(submit(inStore(JobFixture::aRead({u"K"_s}), u"us"_s))->isPending());
        QCOMPARE(revealedAgain(id).clusterName, u"eu"_s);
        QCOMPARE(submit(undo).value().clusterName, u"eu"_s);
    }

    void undoForDefaultStoreIsNotRoutedToAnotherStore()
    {
        const QUuid agent = started(u"-"_s);
        const Submission undo = undoOfAChange();
        QVERIFY(m_fixture->lifecycle.revoke(m_fixture->as(m_fixture->admin), agent, {}));
        const QUuid other = started(u"eu@eu"_s);
        found("eu");
        approved(undo);
        QVERIFY(!gets(other, u"eu"_s));
    }

    void changeWrittenToUnknownStoreCannotBeUndone()
    {
        const Submission undo = undoOfAChange();
        m_fixture->sql("UPDATE access_requests SET store_id = NULL, cluster_name = NULL; UPDATE "
                       "secrets SET store_id = NULL, cluster_name = ''");
        started(u"eu"_s);
        QVERIFY(
            core::textOf(submit(undo).error()).contains(u"The earlier request cannot be undone"));
    }
};

QTEST_GUILESS_MAIN(TestStoreRouting)
#include "tst_store_routing.moc"
