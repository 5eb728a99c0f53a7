// Calls about secrets, stores and projects read about as many rows as they return, also beside a
// thousand other teams.
#include "server/agents/store_repository.h"
#include "server/inventory/secret_page_repository.h"
#include "server/inventory/secret_repository.h"
#include "server/inventory/secret_state_repository.h"
#include "server/projects/environment_repository.h"
#include "server/projects/project_repository.h"
#include "shared/core/clock.h"
#include "tests/support/services/plan_fixture.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using api::SecretOrder;
using storage::SecretFilter;
using storage::SecretViewer;
using storage::Transaction;

namespace {

constexpr int secretCount = 21'000;
constexpr std::int64_t maxRowsRead = 900;

/// 1,000 teams in 200 stores. A team has three environments with seven secrets each, and a pending
/// request. The secrets are a hundred days old, and overdue in prod. Team 0 has given one secret to
/// the last team.
const QByteArray seed = R"(
    INSERT INTO stores (id, provider_type, name, default_mount) SELECT md5('store' || n)::uuid, 'vault', 'store-' || n, 'kv' FROM generate_series(0, 199) n;
    INSERT INTO agents (id, name, secret_hash) SELECT id, name, sha256(name::bytea) FROM stores;
    INSERT INTO store_agents (agent_id, store_id, reported_name, meant_name) SELECT id, id, name, name FROM stores;
    INSERT INTO projects (id, name) SELECT md5('team' || n)::uuid, 'team' || lpad(n::text, 3, '0') FROM generate_series(0, 999) n;
    INSERT INTO environments (project_id, name) SELECT id, unnest('{dev,prod,uat}'::text[]) FROM projects;
    INSERT INTO environment_watches (environment_id, max_age_seconds, outside_changes) SELECT id, 86400, true FROM environments WHERE name = 'prod';
    INSERT INTO environment_targets (environment_id, provider_type, cluster_name, secret_ref_prefix)
    SELECT e.id, 'vault', 'store-' || right(p.name, 3)::int / 5, p.name || '/' || e.name || '/' FROM environments e JOIN projects p ON p.id = e.project_id;
    INSERT INTO secrets (id, store_id, cluster_name, provider_type, secret_ref, provider_config, changed_at, changed_outside_at)
    SELECT md5(t.secret_ref_prefix || n)::uuid, s.id, s.name, 'vault', t.secret_ref_prefix || n, '{"kvMount": "kv"}', now() - interval '100 days',
           CASE WHEN t.secret_ref_prefix = 'team007/dev/' THEN now() END
    FROM environment_targets t JOIN stores s ON s.name = t.cluster_name, generate_series(1, 7) n;
    INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
    SELECT id, 'vault', 'team000/dev/3' FROM environments WHERE project_id = md5('team999')::uuid AND name = 'prod';
    INSERT INTO users (id, email) VALUES (md5('user')::uuid, 'user@example.org');
    INSERT INTO access_requests (id, requester_id, type, status, target_provider_type, target_secret_ref, effective_ref, cluster_name, target_keys,
        workflow_id, workflow_name, min_approvers, allow_self_approval, require_justification, wrap_ttl_created_seconds, wrap_ttl_approved_seconds,
        wrap_ttl_claimed_seconds, request_ttl_seconds, expires_at, secret_id)
    SELECT id, md5('user')::uuid, 'patch', 'pending', 'vault', secret_ref, secret_ref, cluster_name, '["A"]',
           gen_random_uuid(), 'standard', 1, false, true, 60, 60, 60, 60, now() + interval '1 day', id
    FROM secrets WHERE secret_ref LIKE '%/prod/1';
    VACUUM ANALYZE)";

SecretViewer viewerOf(const QString &key, const QString &value)
{
    return {.scopes = {QJsonObject{{key, value}}}};
}

QStringList refsOf(const storage::SecretPage &page)
{
    QStringList refs;
    for (const storage::ListedSecret &secret : page.items)
        refs.append(secret.secretRef);
    return refs;
}

} // namespace

class TestInventoryPlans : public QObject, private test::PlanFixture
{
    Q_OBJECT

private:
    [[nodiscard]] QString idOf(const QByteArray &name) const
    {
        return test::sqlValue(m_owner, "SELECT md5('" + name + "')::uuid");
    }

    [[nodiscard]] storage::SecretPage listed(const SecretViewer &viewer, const SecretFilter &filter,
                                             const storage::SecretPageRequest &page) const
    {
        storage::SecretPage found;
        rowsRead(
            [&](Transaction &tx) { found = storage::secrets::list(tx, viewer, filter, page); });
        return found;
    }

private Q_SLOTS:

    void initTestCase()
    {
        fill(seed, {.large = "secrets, environment_targets, environments, environment_watches, "
                             "projects, access_requests",
                    .endless = "secrets, environment_targets, environments",
                    .maxRowsRead = maxRowsRead});
    }

    void scopedSecretListsReadFewRows()
    {
        const SecretViewer project = viewerOf(u"project_id"_s, idOf("team7"));
        const SecretViewer folder = viewerOf(u"secret_ref_prefix"_s, u"team007/"_s);
        const SecretViewer twoScopes{
            .scopes = {project.scopes.first(), QJsonObject{{u"cluster_name"_s, u"store-1"_s}}}};
        const core::Timestamp now = core::SystemClock().now();
        const auto few = [&](const char *name, std::size_t least, const SecretViewer &viewer,
                             const SecretFilter &filter, SecretOrder order) {
            checkFew(name, least, [&](Transaction &tx) {
                return storage::secrets::list(tx, viewer, filter, {.limit = 21, .order = order})
                    .items.size();
            });
        };
        for (const SecretOrder order :
             {SecretOrder::Name, SecretOrder::Project, SecretOrder::Due}) {
            few("a project", 21, project, {}, order);
            few("a folder", 21, folder, {}, order);
            few("overdue", 7, project, {.dueBefore = now}, order);
            few("a search", 7, project, {.words = {u"uat"_s}}, order);
            few("changed outside", 7, {.all = true}, {.changedOutside = true}, order);
        }
        few("a project and a store", 21, twoScopes, {}, SecretOrder::Name);
        checkFew("summary", 1, [&](Transaction &tx) {
            const auto summary = storage::secrets::summarise(tx, project, now);
            return summary.overdue == 7 && summary.overdueWithChange == 1 &&
                           summary.changedOutside == 7
                       ? 1U
                       : 0U;
        });
    }

    void singleSecretQueriesReadFewRows()
    {
        const SecretViewer project = viewerOf(u"project_id"_s, idOf("team7"));
        const QUuid id(idOf("team007/prod/1"));
        checkFew("the secret", 1, [&](Transaction &tx) {
            return storage::secrets::find(tx, project, id) ? 1U : 0U;
        });
        checkFew("its namesakes", 2, [&](Transaction &tx) {
            return storage::secret_pages::listNamesakes(tx, QUuid(idOf("team7")), u"prod"_s, u"1"_s)
                .size();
        });
        checkFew("its targets", 2, [](Transaction &tx) {
            return storage::environments::listClaimsOn(tx, {u"team000/dev/3"_s}).size();
        });
    }

    void recordingOutsideChangeReadsFewRows()
    {
        const QUuid id(idOf("team008/prod/2"));
        const std::int64_t before = rowsReadSoFar();
        {
            Transaction tx(m_db->database.connection());
            QCOMPARE(storage::secret_states::recordOutsideChanges(
                         tx, {{.secretId = id, .kind = u"changed"_s}}, QUuid::createUuid(), {})
                         .size(),
                     1U);
        }
        // It makes PostgreSQL publish the counters.
        rowsRead([](Transaction &) {});
        const std::int64_t read = rowsReadSoFar() - before;
        QVERIFY2(read > 0 && read <= maxRowsRead, qPrintable(QString::number(read)));
    }

    void storeAndProjectQueriesReadFewRows()
    {
        const QUuid store(idOf("store7"));
        checkFew("a store", 105, [&](Transaction &tx) {
            return static_cast<std::size_t>(storage::stores::find(tx, store).value().secretCount);
        });
        const std::vector<domain::Scope> everywhere(1);
        checkFew("projects", 100, [&](Transaction &tx) {
            return storage::projects::page(tx, everywhere, {}).items.size();
        });
        checkFew("environments", 100, [&](Transaction &tx) {
            return storage::environments::page(tx, everywhere, std::nullopt, {}).items.size();
        });
    }

    /// Only the total needs all secrets.
    void sortingByProjectScansOnceAndPagesCorrectly()
    {
        const std::int64_t before = rowsReadSoFar();
        const auto first = listed({.all = true}, {}, {.limit = 4, .order = SecretOrder::Project});
        const std::int64_t read = rowsReadSoFar() - before;
        QVERIFY2(read <= secretCount + maxRowsRead, qPrintable(QString::number(read)));
        QCOMPARE(first.total, secretCount);
        QCOMPARE(refsOf(first), (QStringList{u"team000/dev/1"_s, u"team000/dev/2"_s,
                                             u"team000/dev/4"_s, u"team000/dev/5"_s}));
        const auto after = [&](const QByteArray &ref) {
            return refsOf(
                listed({.all = true}, {},
                       {.limit = 2, .after = QUuid(idOf(ref)), .order = SecretOrder::Project}));
        };
        QCOMPARE(after("team000/uat/6"), (QStringList{u"team000/uat/7"_s, u"team001/dev/1"_s}));
        QCOMPARE(after("team999/dev/7"), (QStringList{u"team000/dev/3"_s, u"team999/prod/1"_s}));
        // The next environments do not fill this page.
        QCOMPARE(after("team999/uat/6"), QStringList{u"team999/uat/7"_s});
    }

    /// So many secrets get their environments in another way than those of a team.
    void environmentAndDueFiltersCountCorrectlyAtScale()
    {
        const core::Timestamp now = core::SystemClock().now();
        QCOMPARE(listed({.all = true}, {.dueBefore = now}, {}).total, 7001);
        QCOMPARE(listed(viewerOf(u"environment"_s, u"dev"_s), {}, {}).total, 6999);
        QCOMPARE(listed(viewerOf(u"project_id"_s, idOf("team0")), {}, {}).total, 20);
        QCOMPARE(listed(viewerOf(u"project_id"_s, idOf("team999")), {.dueBefore = now}, {}).total,
                 8);
    }
};

QTEST_GUILESS_MAIN(TestInventoryPlans)
#include "tst_inventory_plans.moc"
