// An agent keeps its stores: which jobs it gets after it has reported other names.
#include "server/agents/store_link_repository.h"
#include "tests/support/services/file_stores.h"
#include "tests/support/services/job_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::fileStores;
using test::JobFixture;

class TestKeptStores : public QObject
{
    Q_OBJECT

    std::unique_ptr<JobFixture> m_fixture;

    void report(const QUuid &agent, const QString &stores)
    {
        QVERIFY(m_fixture->lifecycle.heartbeat(JobFixture::asAgent(agent),
                                               {.stores = fileStores(stores)}));
    }

    /// `agent` is `STORES` or `STORES@SCOPE`.
    QUuid started(const QString &agent)
    {
        const QUuid id = m_fixture->mint(test::fileScope(agent.section(u'@', 1)));
        report(id, agent.section(u'@', 0, 0));
        return id;
    }

    /// `change` is `OLD>NEW`.
    void rename(const QString &change)
    {
        const QString from = change.startsWith(u"->") ? u""_s : change.section(u'>', 0, 0);
        QVERIFY(m_fixture->unitOfWork.write(
            m_fixture->as(m_fixture->admin),
            [&](storage::Transaction &tx) -> core::Result<services::Audited<bool>> {
                const QUuid id = storage::store_links::findHolder(tx, u"file"_s, from).value();
                storage::store_links::rename(tx, id, change.section(u'>', 1));
                return services::Audited<bool>(
                    true, {.action = u"store.rename"_s, .resource = u"store"_s});
            }));
    }

    /// `-` stands for the store `default`.
    QString storeNames()
    {
        return m_fixture->value("SELECT string_agg(replace(name, 'default', '-'), ' ' ORDER BY "
                                "name <> 'default', name) FROM stores");
    }

    QUuid approvedReadIn(const QString &store)
    {
        services::Submission read = JobFixture::aRead();
        if (store == u"-")
            read.unnamedStore = true;
        else
            read.clusterName = store;
        const QUuid id =
            m_fixture->submission.submit(m_fixture->as(m_fixture->dora), read).value().id;
        (void)m_fixture->decision.approve(m_fixture->as(m_fixture->abe), id, {}).value();
        return id;
    }

    std::optional<api::Job> claim(const QUuid &agent, const QString &stores)
    {
        return m_fixture->queue.claim(JobFixture::asAgent(agent), {.stores = fileStores(stores)})
            .value();
    }

    /// Requests a read in each store. Returns the stores whose reads the agent gets.
    QString storesWithJobsFor(const QUuid &agent, const QString &stores)
    {
        QHash<QUuid, QString> asked;
        for (const QString &store : storeNames().split(u' ', Qt::SkipEmptyParts))
            asked.insert(approvedReadIn(store), store);
        QStringList served;
        while (const auto job = claim(agent, stores))
            served.append(asked.value(job->requestId.value()));
        served.sort();
        return served.join(u' ');
    }

    QString noteOf(const QUuid &agent) { return m_fixture->lifecycle.get(agent).value().storeNote; }

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<JobFixture>(); }

    void cleanup() { m_fixture.reset(); }

    void anAgentGetsOnlyTheJobsOfItsStores_data()
    {
        QTest::addColumn<QString>("others");
        QTest::addColumn<QString>("scope");
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QString>("stores");
        QTest::addColumn<QString>("served");
        QTest::addColumn<QString>("note");
        // `steps` are the agent's reports, and renames. `stores` are all that exist afterwards.
        const auto row = [](const char *what, const char *others, const char *scope,
                            const char *steps, const char *stores, const char *served,
                            const char *note) {
            QTest::newRow(what) << QString::fromUtf8(others) << QString::fromUtf8(scope)
                                << QString::fromUtf8(steps) << QString::fromUtf8(stores)
                                << QString::fromUtf8(served) << QString::fromUtf8(note);
        };
        const char *prodIsNotDev = "store “prod” because it is assigned to the store “dev”.";
        const char *noneIsNotDev = "without a name because it is assigned to the store “dev”.";
        row("another agent's identity", "prod@prod", "dev", "dev prod", "dev prod", "",
            prodIsNotDev);
        row("the same at the first report", "prod@prod dev@dev", "dev", "prod", "dev prod", "",
            prodIsNotDev);
        row("a name that no store has", "", "dev", "dev prod", "dev", "", prodIsNotDev);
        row("a store that it has dropped is not taken for a new name", "", "dev+prod",
            "prod+dev prod prod-eu", "dev prod", "",
            "“prod-eu” because it is assigned to the store");
        row("another name of its scope", "", "dev+prod", "dev prod", "dev", "", prodIsNotDev);
        row("no scope, another name", "", "", "dev prod", "dev", "", prodIsNotDev);
        row("no scope, a refused name and then the only store's", "prod@prod", "", "dev prod",
            "prod", "prod", "");
        row("no scope, no name", "", "", "dev -", "dev", "", noneIsNotDev);
        row("a wrong name twice", "", "", "dev stage prod prod", "dev", "", prodIsNotDev);
        row("an empty report before a wrong name", "", "", "dev none prod", "dev", "",
            prodIsNotDev);
        row("a wrong name beside one of two stores", "", "", "dev+eu prod+eu", "dev eu", "eu",
            prodIsNotDev);
        row("the right name again", "", "dev", "dev prod dev", "dev", "dev", "");

        row("only its scope names the store", "", "dev", "- -", "dev", "dev",
            "set its SB_CLUSTER_NAME to “dev”");
        row("the same with a second agent", "-@dev", "dev", "-", "dev", "dev", "reports no name");
        row("no name after a name", "", "dev", "dev -", "dev", "", noneIsNotDev);
        row("no name after a refused name", "", "dev", "- prod -", "dev", "", noneIsNotDev);
        row("no name after a name and an empty report", "", "dev", "dev none -", "dev", "",
            noneIsNotDev);
        row("no name for a store that another agent names", "dev@dev", "dev", "- -", "dev", "",
            noneIsNotDev);
        row("no name, and several in its scope", "dev", "dev+prod", "-", "dev", "",
            "the store “dev” and the store “prod”");
        row("an older agent that begins to send stores", "dev@dev", "dev", "old -", "dev", "dev",
            "reports no name");
        row("an older agent that begins to send a name", "-", "", "old prod", "-", "-",
            "reports the name “prod” but receives jobs for the file store “default”");
        row("its first name replaces the guess if it is the only agent", "", "", "old prod", "prod",
            "prod", "");
        row("but not its second name", "", "", "old prod dev", "prod", "",
            "“dev” because it is assigned to the store “prod”.");
        row("no name, after it has left the store without one", "", "", "-+prod prod -", "- prod",
            "", "without a name because it is assigned to the store “prod”.");
        row("no name again after a refused name", "dev", "default", "- prod -", "- dev", "-", "");

        row("a rename, then the new name", "", "dev", "dev dev>test test", "test", "test", "");
        row("the new name, then the rename", "", "dev", "dev test dev>test test", "test", "test",
            "");
        row("a rename, and the former name", "", "dev", "dev dev>test dev", "test", "test", "");
        row("the default store takes no name from its agent", "", "", "- prod", "-", "",
            "“prod” because it is assigned to the store “default”.");
        row("but gets the name by a rename", "", "", "- prod ->prod prod", "prod", "prod", "");
        row("a renamed default store keeps its agent", "", "", "- ->prod -", "prod", "prod", "");
        const char *mayBeEu = "might be connected to the store “eu”";
        row("no scope, a second name for the only store", "eu", "", "eu-2", "eu", "", mayBeEu);
        row("no scope, no name beside a named store", "eu", "", "-", "eu", "", mayBeEu);
        row("no scope, one of two stores", "eu us@us", "", "us", "eu us", "", mayBeEu);
        row("no scope, the only store", "eu", "", "eu", "eu", "eu", "");
        row("no scope, all stores and a new one", "eu", "", "eu+us", "eu us", "eu us", "");
        row("created for the default store", "eu", "default", "-", "- eu", "-", "");
        row("a further store of its scope", "", "eu+us", "eu eu+us", "eu us", "eu us", "");
        row("a further store without a scope", "", "", "eu eu+us", "eu us", "eu us", "");
        row("a further store outside its scope", "", "dev", "dev dev+prod", "dev", "dev",
            prodIsNotDev);
        row("a store is dropped", "", "", "eu+us eu", "eu us", "eu", "");
        row("and comes back", "", "", "eu+us eu us+eu", "eu us", "eu us", "");
    }

    void anAgentGetsOnlyTheJobsOfItsStores()
    {
        QFETCH(const QString, others);
        QFETCH(const QString, scope);
        QFETCH(const QString, steps);
        QFETCH(const QString, note);
        for (const QString &other : others.split(u' ', Qt::SkipEmptyParts))
            started(other);
        const QUuid agent = m_fixture->mint(test::fileScope(scope));
        for (const QString &step : steps.split(u' ')) {
            if (step.contains(u'>'))
                rename(step);
            else
                report(agent, step);
        }
        QTEST(storesWithJobsFor(agent, steps.section(u' ', -1)), "served");
        QTEST(storeNames(), "stores");
        const QString actualNote = noteOf(agent);
        QVERIFY2(note.isEmpty() ? actualNote.isEmpty() : actualNote.contains(note),
                 qPrintable(actualNote));
    }

    void onlyReplicaWithCorrectStoreNameGetsJobs_data()
    {
        QTest::addColumn<QString>("scope");
        QTest::addColumn<QString>("wrong");
        QTest::newRow("another name") << u"dev"_s << u"prod"_s;
        QTest::newRow("no name") << u"dev"_s << u"-"_s;
        QTest::newRow("no scope") << QString() << u"prod"_s;
    }

    void onlyReplicaWithCorrectStoreNameGetsJobs()
    {
        QFETCH(const QString, scope);
        QFETCH(const QString, wrong);
        const QUuid agent = started(u"dev@"_s + scope);
        for (const QString &lastHeartbeat : {u"dev"_s, wrong}) {
            const QUuid read = approvedReadIn(u"dev"_s);
            report(agent, lastHeartbeat);
            QVERIFY(!claim(agent, wrong));
            report(agent, lastHeartbeat);
            QCOMPARE(claim(agent, u"dev"_s).value().requestId, read);
        }
        QCOMPARE(storeNames(), u"dev"_s);
    }

    void refusedUnnamedAgentDoesNotInheritRevokedAgentsStore()
    {
        const QUuid named = started(u"dev@dev"_s);
        const QUuid nameless = started(u"-@dev"_s);
        QVERIFY(m_fixture->lifecycle.revoke(m_fixture->as(m_fixture->admin), named, {}));
        QCOMPARE(storesWithJobsFor(nameless, u"-"_s), QString());
    }

    void defaultStoreDoesNotGetJobsForNameInRefusedAgentsScope()
    {
        const QUuid unnamed = started(u"-"_s);
        const QUuid refused = started(u"deb@dev"_s);
        const QUuid read = approvedReadIn(u"dev"_s);
        QVERIFY(!claim(unnamed, u"-"_s));
        QVERIFY(!claim(refused, u"deb"_s));
        QCOMPARE(claim(refused, u"dev"_s).value().requestId, read);
    }

    void secondNameInScopeIsAnotherStore()
    {
        const QUuid agent = started(u"eu@eu+eu-old"_s);
        const QUuid read = approvedReadIn(u"eu-old"_s);
        QVERIFY(!claim(agent, u"eu"_s));
        QCOMPARE(claim(agent, u"eu+eu-old"_s).value().requestId, read);
    }
};

QTEST_GUILESS_MAIN(TestKeptStores)
#include "tst_kept_stores.moc"
