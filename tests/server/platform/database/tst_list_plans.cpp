// A page of a list costs the same whatever the length of the list. With tens of thousands of rows,
// each list and filter reads about as many rows as it returns, through an index.
#include "server/agents/agent_repository.h"
#include "server/agents/job_repository.h"
#include "server/identity/roles/holding_repository.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/identity/users/user_repository.h"
#include "server/inventory/secret_identity_repository.h"
#include "server/inventory/secret_repository.h"
#include "server/maintenance/metrics_repository.h"
#include "server/platform/transactions/audit_event_repository.h"
#include "server/policies/policy_rule_repository.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/decide/voter_repository.h"
#include "server/requests/query/request_search.h"
#include "server/requests/request_transitions.h"
#include "tests/support/services/plan_fixture.h"

#include <utility>

#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using domain::PageCursor;
using domain::PageRequest;
using storage::AuditFilter;
using storage::JobFilter;
using storage::RequestFilter;
using storage::RequestViewer;
using storage::Transaction;

namespace {

constexpr int requests = 60'000;
constexpr int auditRows = 120'000;
/// Limit for a page of 100, counted over the large tables. It covers the page, its joined votes and
/// jobs, and the rows that a filter skips.
constexpr std::int64_t maxRowsRead = 3'000;

const QUuid manyRequester(u"0a000000-0000-4000-8000-000000000001"_s);
const QUuid fewRequester(u"0a000000-0000-4000-8000-000000000002"_s);
const QUuid approver(u"0a000000-0000-4000-8000-000000000003"_s);
const QUuid project(u"0a000000-0000-4000-8000-00000000000b"_s);
/// Of the first request: md5('1').
const QUuid secret(u"c4ca4238-a0b9-2382-0dcc-509a6f75849b"_s);
const QUuid busyAgent(u"0a000000-0000-4000-8000-0000000000a1"_s);

/// One year of requests by two users. One in 500 is pending. Each request has a job and two audit
/// rows.
QByteArray seed()
{
    return R"(
        INSERT INTO users (id, email) VALUES ('0a000000-0000-4000-8000-000000000001', 'many@example.org'),
                                             ('0a000000-0000-4000-8000-000000000002', 'few@example.org'),
                                             ('0a000000-0000-4000-8000-000000000003', 'approver@example.org');
        INSERT INTO user_roles (user_id, role_id, scope)
        VALUES ('0a000000-0000-4000-8000-000000000003', '5b000000-0000-4000-8000-000000000002', '{}'),
               ('0a000000-0000-4000-8000-000000000001', '5b000000-0000-4000-8000-000000000002', '{}');
        INSERT INTO agents (id, name, secret_hash)
        VALUES ('0a000000-0000-4000-8000-0000000000a1', 'busy', decode(repeat('00', 32), 'hex')),
               ('0a000000-0000-4000-8000-0000000000a2', 'idle', decode(repeat('00', 32), 'hex'));
        INSERT INTO access_requests (id, requester_id, type, status, target_provider_type, target_secret_ref, effective_ref,
            cluster_name, project_id, environment, workflow_id, workflow_name, min_approvers, allow_self_approval,
            require_justification, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds,
            request_ttl_seconds, expires_at, created_at, secret_id)
        SELECT gen_random_uuid(),
               CASE WHEN n % 2000 = 0 THEN '0a000000-0000-4000-8000-000000000002' ELSE '0a000000-0000-4000-8000-000000000001' END::uuid,
               CASE WHEN n % 1000 = 7 THEN 'read' ELSE 'patch' END,
               CASE WHEN n % 500 = 0 THEN 'pending' WHEN n % 700 = 1 THEN 'failed' ELSE 'executed' END,
               'vault', 'team/' || n, 'team/' || n, 'eu',
               CASE WHEN n % 900 = 3 THEN '0a000000-0000-4000-8000-00000000000b' END::uuid,
               CASE WHEN n % 900 = 3 THEN 'prod' END,
               gen_random_uuid(), 'standard', 1, false, true, 60, 60, 60, 60, now() + interval '1 day',
               now() - n * interval '8 minutes', md5(n::text)::uuid
        FROM generate_series(1, )" +
           QByteArray::number(requests) + R"() n;
        INSERT INTO secrets (id, cluster_name, provider_type, secret_ref, status, is_discovered)
        SELECT secret_id, cluster_name, target_provider_type, effective_ref, 'unknown', false FROM access_requests;
        INSERT INTO sync_jobs (job_type, status, request_id, correlation_id, claimed_by, created_at)
        SELECT type, CASE status WHEN 'pending' THEN 'queued' WHEN 'failed' THEN 'failed' ELSE 'succeeded' END, id, id,
               CASE WHEN status = 'failed' THEN '0a000000-0000-4000-8000-0000000000a2' ELSE '0a000000-0000-4000-8000-0000000000a1' END::uuid,
               created_at FROM access_requests;
        INSERT INTO audit_events (actor, action, resource, status, correlation_id, occurred_at)
        SELECT CASE WHEN n % 3000 = 0 THEN 'user:0a000000-0000-4000-8000-000000000002' ELSE 'user:0a000000-0000-4000-8000-000000000001' END,
               CASE WHEN n % 2500 = 0 THEN 'role.edit' ELSE 'request.submit' END, 'request:' || n, 'success', gen_random_uuid(),
               now() - n * interval '4 minutes'
        FROM generate_series(1, )" +
           QByteArray::number(auditRows) + R"() n;
        INSERT INTO secrets (cluster_name, provider_type, secret_ref, labels)
        SELECT CASE WHEN n % 3 = 0 THEN 'us' ELSE 'eu' END, 'vault', 'team/' || n || '/db', jsonb_build_object('team', 't' || n % 5000)
        FROM generate_series(1, 30000) n;
        INSERT INTO users (email, created_at) SELECT 'staff' || n || '@example.org', now() - n * interval '1 minute' FROM generate_series(1, 20000) n;
        INSERT INTO roles (name, permissions) SELECT 'team ' || n, '["secret.request"]' FROM generate_series(0, 199) n;
        INSERT INTO user_roles (user_id, role_id, scope, granted_at)
        SELECT u.id, r.id, '{"secret_ref_prefix": "staff/"}', u.created_at
        FROM users u JOIN roles r ON r.name = 'team ' || substring(u.email FROM '[0-9]+')::int % 200;
        INSERT INTO projects (id, name) VALUES ('0a000000-0000-4000-8000-00000000000b', 'shop');
        INSERT INTO environments (id, project_id, name)
        VALUES ('0a000000-0000-4000-8000-0000000000e1', '0a000000-0000-4000-8000-00000000000b', 'prod'),
               ('0a000000-0000-4000-8000-0000000000e2', '0a000000-0000-4000-8000-00000000000b', 'dev');
        INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
        SELECT CASE WHEN n = 88 THEN '0a000000-0000-4000-8000-0000000000e1' ELSE '0a000000-0000-4000-8000-0000000000e2' END::uuid, 'vault', 'team/' || n
        FROM generate_series(10, 99) n;
        VACUUM ANALYZE;)";
}

RequestViewer seeingAll()
{
    return {.userId = manyRequester,
            .readAll = true,
            .approveScopes = {QJsonObject()},
            .canVote = true};
}

} // namespace

class TestListPlans : public QObject, private test::PlanFixture
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        fill(seed(), {.large = "access_requests, sync_jobs, audit_events, approvals, secrets, "
                               "users, user_roles",
                      .endless = "access_requests, sync_jobs, audit_events",
                      .maxRowsRead = maxRowsRead});
    }

    void rowCountersDetectFullTableScan()
    {
        const std::int64_t scansBefore = wholeScansSoFar();
        const QString useBefore = indexUseSoFar();
        const std::int64_t read = rowsRead([](Transaction &tx) {
            tx.query(u"SELECT count(*) FROM access_requests WHERE justification = 'none'"_s);
        });
        QVERIFY2(read >= requests, qPrintable(QString::number(read)));
        QCOMPARE(wholeScansSoFar(), scansBefore + 1);
        QCOMPARE(indexUseSoFar(), useBefore);
    }

    /// The search for an inbox calls these functions for each pending request. PostgreSQL lists a
    /// plan only if it keeps it.
    void voterFunctionsReuseCachedPlans()
    {
        const QByteArray voter = approver.toByteArray(QUuid::WithoutBraces);
        QCOMPARE(test::sqlValue(
                     m_owner,
                     "SET LOCAL plan_cache_mode = force_custom_plan;"
                     "SELECT sb_may_vote(r, '" +
                         voter + "'), sb_may_review(r, '" + voter +
                         "') "
                         "FROM access_requests r WHERE status = 'pending' LIMIT 1;"
                         "SELECT count(*) FROM pg_backend_memory_contexts "
                         "WHERE name = 'CachedPlan' AND ident ~ 'FROM (held_roles|emergencies)'"),
                 u"2"_s);
    }

    void requestListsReadFewRows()
    {
        const auto few = [&](const char *name, std::size_t least, const RequestViewer &viewer,
                             const RequestFilter &filter, const PageRequest &page = {}) {
            checkFew(name, least, [&](Transaction &tx) {
                return storage::requests::list(tx, viewer, filter, page).items.size();
            });
        };
        const core::Timestamp monthsAgo{QDateTime::currentMSecsSinceEpoch() * 1000 -
                                        90LL * 86'400'000'000};
        few("requests", 100, seeingAll(), {});
        few("beginning of an id", 1, seeingAll(), {.ids = core::uuidsBeginningWith(u"d68")});
        few("far behind", 100, seeingAll(), {},
            {.after = PageCursor{.time = monthsAgo, .id = QUuid::createUuid()}});
        few("status", 100, seeingAll(), {.status = u"pending"_s});
        few("status failed", 80, seeingAll(), {.status = u"failed"_s});
        few("type", 60, seeingAll(), {.type = u"read"_s});
        few("requester", 30, seeingAll(), {.requesterId = fewRequester});
        few("requester and status", 50, seeingAll(),
            {.requesterId = manyRequester, .status = u"failed"_s}, {.limit = 50});
        few("project", 60, seeingAll(), {.projectId = project});
        few("environment", 60, seeingAll(), {.environment = u"prod"_s});
        few("secret", 1, seeingAll(), {.secretId = secret});
        few("open of a secret", 0, seeingAll(), {.secretId = secret, .isOpen = true});
        few("time", 100, seeingAll(), {.until = monthsAgo});
        few("may decide", 30, seeingAll(), {.mayDecide = true});
        few("never together", 0, seeingAll(), {.projectId = project, .environment = u"dev"_s});
        few("own", 30, {.userId = fewRequester}, {});
        few("own with status", 30, {.userId = fewRequester}, {.status = u"pending"_s});
    }

    /// An approver of one team with almost no own requests.
    void scopedApproverRequestListsReadFewRows()
    {
        const auto few = [&](const char *name, std::size_t least, const QJsonArray &scopes,
                             const RequestFilter &filter = {}) {
            const RequestViewer viewer{
                .userId = approver, .approveScopes = scopes, .canVote = true};
            checkFew(name, least, [&](Transaction &tx) {
                return storage::requests::list(tx, viewer, filter, {}).items.size();
            });
        };
        const QJsonObject team{{u"secret_ref_prefix"_s, u"team/599"_s}};
        const QJsonObject nothing{{u"secret_ref_prefix"_s, u"other/"_s}};
        const QJsonObject prod{{u"project_id"_s, project.toString(QUuid::WithoutBraces)},
                               {u"environment"_s, u"prod"_s}};
        // Half of all rows match this scope. The query reads them from the newest on.
        few("a cluster", 100, {QJsonObject{{u"cluster_name"_s, u"eu"_s}}});
        few("a team", 100, {team});
        few("nothing", 0, {nothing});
        few("an environment", 60, {prod});
        few("several", 100, {team, nothing, prod});
        few("what the team waits for", 0, {team}, {.mayDecide = true});
        few("status", 0, {team, prod}, {.status = u"pending"_s});
    }

    void auditListsReadFewRows()
    {
        const auto few = [&](const char *name, std::size_t least, const AuditFilter &filter,
                             const PageRequest &page = {}) {
            checkFew(name, least, [&](Transaction &tx) {
                return storage::audit_events::list(tx, filter, page).items.size();
            });
        };
        const core::Timestamp monthsAgo{QDateTime::currentMSecsSinceEpoch() * 1000 -
                                        90LL * 86'400'000'000};
        few("audit", 100, {});
        few("far behind", 100, {},
            {.after = PageCursor{.time = monthsAgo, .id = QUuid::createUuid()}});
        few("actor", 40, {.actor = u"user:0a000000-0000-4000-8000-000000000002"_s});
        few("nobody", 0, {.actor = u"user:nobody"_s});
        few("action", 40, {.action = u"role.edit"_s});
        few("resource", 1, {.resource = u"request:77"_s});
        few("correlation", 0, {.correlationId = QUuid::createUuid()});
        few("secret", 0, {.secretId = secret});
        few("until", 100, {.until = monthsAgo});
        few("since", 100, {.since = monthsAgo});
        few("actor and action", 8,
            {.actor = u"user:0a000000-0000-4000-8000-000000000002"_s, .action = u"role.edit"_s});
        checkFew("actors", 2, [&](Transaction &tx) {
            return storage::audit_events::listActors(tx, {.limit = 1000}).items.size();
        });
    }

    void requestCountsReadFewRows()
    {
        const core::Timestamp daysAgo{QDateTime::currentMSecsSinceEpoch() * 1000 -
                                      2LL * 86'400'000'000};
        const auto few = [&](const char *name, const RequestViewer &viewer,
                             const RequestFilter &filter, core::Timestamp since) {
            checkFew(name, 1, [&](Transaction &tx) {
                return storage::countRequests(tx, viewer, filter, {.periodStarts = {since}}).size();
            });
        };
        few("pending", seeingAll(), {.status = u"pending"_s}, {});
        few("two days", seeingAll(), {.since = daysAgo}, daysAgo);
        few("own", {.userId = manyRequester}, {.since = daysAgo}, daysAgo);
    }

    void jobListsReadFewRows()
    {
        const auto few = [&](const char *name, std::size_t least, const JobFilter &filter) {
            checkFew(name, least, [&](Transaction &tx) {
                return storage::jobs::list(tx, filter, {}).items.size();
            });
        };
        few("jobs", 100, {});
        few("beginning of an id", 1, {.ids = core::uuidsBeginningWith(u"d68")});
        few("status", 100, {.status = u"queued"_s});
        few("type", 60, {.jobType = u"read"_s});
        few("agent", 100, {.agentId = busyAgent});
        few("idle agent", 80, {.agentId = QUuid(u"0a000000-0000-4000-8000-0000000000a2"_s)});
        few("request", 0, {.requestId = QUuid::createUuid()});
    }

    /// The list returns its total, so only selective filters are cheap.
    void secretListsReadFewRows()
    {
        const auto few = [&](const char *name, std::size_t least,
                             const storage::SecretFilter &filter) {
            checkFew(name, least, [&](Transaction &tx) {
                return storage::secrets::list(tx, {.all = true}, filter, {}).items.size();
            });
        };
        few("label", 6, {.labels = {{u"team"_s, u"t77"_s}}});
        few("prefix", 1, {.refPrefix = u"team/777/"_s});
        few("nothing", 0, {.clusterName = u"ap"_s});
    }

    /// A user whose permission to list secrets has a scope.
    void scopedSecretListsReadFewRows()
    {
        const auto few = [&](const char *name, std::size_t least, const QJsonArray &scopes) {
            checkFew(name, least, [&](Transaction &tx) {
                return storage::secrets::list(tx, {.scopes = scopes}, {}, {}).items.size();
            });
        };
        const QJsonObject team{{u"secret_ref_prefix"_s, u"team/77"_s}};
        const QJsonObject prod{{u"project_id"_s, project.toString(QUuid::WithoutBraces)},
                               {u"environment"_s, u"prod"_s}};
        few("a team", 100, {team});
        few("an environment", 100, {prod});
        few("both", 100, {team, prod});
    }

    void userAndGrantListsReadFewRows()
    {
        const core::Timestamp daysAgo{QDateTime::currentMSecsSinceEpoch() * 1000 -
                                      7LL * 86'400'000'000};
        const PageRequest behind{.after = PageCursor{.time = daysAgo, .id = QUuid::createUuid()}};
        for (const PageRequest &page : {PageRequest(), behind}) {
            checkFew("users", 100,
                     [&](Transaction &tx) { return storage::users::list(tx, page).items.size(); });
            checkFew("grants", 100, [&](Transaction &tx) {
                return storage::holdings::list(tx, std::nullopt, page).items.size();
            });
        }
        checkFew("grants of one", 1, [&](Transaction &tx) {
            return storage::holdings::list(tx, approver, {}).items.size();
        });
    }

    /// Two of 20,000 users can approve.
    void approverListsReadFewRows()
    {
        const QUuid pending(test::sqlValue(
            m_owner, "SELECT id FROM access_requests WHERE status = 'pending' LIMIT 1"));
        checkFew("of a request", 1, [&](Transaction &tx) {
            return storage::voters::eligible(tx, pending, 50).size();
        });
        checkFew("of all policies", 2,
                 [](Transaction &tx) { return storage::policies::possibleVoters(tx).size(); });
    }

    /// The 20,000 users who cannot approve cost nothing.
    void quorumAndReminderQueriesReadFewRows()
    {
        const QByteArray id =
            test::sqlValue(m_owner,
                           "SELECT id FROM access_requests WHERE status = 'pending' LIMIT 1")
                .toLatin1();
        const QUuid pending(id);
        const auto submitted = [&](Transaction &tx) {
            return storage::requests::open(tx, pending, storage::RequestExtras::ForRequester)
                .value();
        };
        checkFew("a submission", 1, [&](Transaction &tx) {
            return submitted(tx).warnings.isQuorumReachable ? 1U : 0U;
        });
        checkFew("whom a reminder reaches", 1, [&](Transaction &tx) {
            return static_cast<std::size_t>(
                storage::voters::reminderFacts(tx, storage::requests::find(tx, pending).value(),
                                               true, storage::voters::Approvers::All)
                    .approvers.channels.size());
        });

        const auto change = [&](const QByteArray &columns) {
            test::runSql(m_owner, "SET LOCAL session_replication_role = replica; "
                                  "UPDATE access_requests SET " +
                                      columns + " WHERE id = '" + id + "'");
        };
        const auto restore =
            qScopeGuard([&] { change("min_approvers = 1, further_groups = '[]'"); });
        change("min_approvers = 3");
        checkFew("a submission with too few approvers", 1, [&](Transaction &tx) {
            return submitted(tx).warnings.isQuorumReachable ? 0U : 1U;
        });
        change("min_approvers = 1, further_groups = (SELECT jsonb_build_array(jsonb_build_object("
               "'role_id', id, 'role_name', name, 'min_approvers', 1)) FROM roles WHERE name = "
               "'team 7')");
        checkFew("a list with two groups", 1, [&](Transaction &tx) {
            return storage::requests::list(tx, seeingAll(), {.status = u"pending"_s},
                                           {.limit = 200})
                .items.size();
        });
    }

    /// Of 900 approvers, the lock file lets two sign. The others cost nothing.
    void signedOrderApproverQueriesReadFewRows()
    {
        const QByteArray id =
            test::sqlValue(m_owner,
                           "SELECT id FROM access_requests WHERE status = 'pending' LIMIT 1")
                .toLatin1();
        const auto change = [&](const QByteArray &columns) {
            test::runSql(m_owner, "SET LOCAL session_replication_role = replica; "
                                  "UPDATE access_requests SET " +
                                      columns + " WHERE id = '" + id + "'");
            test::runSql(m_owner, "SELECT pg_stat_force_next_flush()");
        };
        const auto restore = qScopeGuard([&] {
            test::runSql(m_owner,
                         "DELETE FROM agent_locks; UPDATE agents SET abilities = '[]'; "
                         R"(DELETE FROM user_roles WHERE scope = '{"cluster_name": "eu"}')");
            change("order_agent_id = NULL, emergency_role_id = NULL, "
                   "min_approvers = 1, further_groups = '[]'");
        });
        test::runSql(m_owner, R"(
            INSERT INTO user_roles (user_id, role_id, scope)
            SELECT id, '5b000000-0000-4000-8000-000000000002', '{"cluster_name": "eu"}' FROM users WHERE email ~ '^staff[0-9]{3}@';
            UPDATE agents SET abilities = '["orders"]' WHERE name = 'busy';
            INSERT INTO agent_locks SELECT id, '{
                "people": {"staff100@example.org": "key", "staff101@example.org": "key", "staff102@example.org": "key"},
                "places": [{"provider_type": "vault", "cluster_name": "eu", "emergency": "staff102@example.org",
                            "approve": ["staff100@example.org", "staff101@example.org"]}]}' FROM agents WHERE name = 'busy')");
        change("order_agent_id = '" + busyAgent.toByteArray(QUuid::WithoutBraces) +
               "', emergency_role_id = "
               "'5b000000-0000-4000-8000-000000000002', min_approvers = 3, further_groups = "
               "(SELECT jsonb_build_array(jsonb_build_object('role_id', id, 'role_name', name, "
               "'min_approvers', 1)) FROM roles WHERE name = 'approver')");

        const QUuid order(id);
        const std::int64_t read = rowsRead([&](Transaction &tx) {
            const auto opened =
                storage::requests::open(tx, order, storage::RequestExtras::ForRequester).value();
            QVERIFY(!opened.warnings.isQuorumReachable);
            QCOMPARE(storage::voters::eligible(tx, order, 50).size(), 2U);
            const auto facts = storage::voters::reminderFacts(tx, opened.request, true,
                                                              storage::voters::Approvers::All);
            QCOMPARE(facts.approvers.channels.size(), 2);
            QCOMPARE(facts.holders, QStringList{u"staff102@example.org"_s});
            QCOMPARE(
                tx.query(u"SELECT sb_all_voters(r) FROM access_requests r WHERE id = ?"_s, {order})
                    .size(),
                2U);
        });
        QVERIFY2(read < 900, qPrintable(QString::number(read)));
    }

    /// The inbox reads each pending request, but not the viewer's grants once for each.
    void inboxQuerySkipsRequestsAwaitingOtherRoles()
    {
        const auto waitFor = [&](const QByteArray &role) {
            test::runSql(m_owner,
                         "SET LOCAL session_replication_role = replica; UPDATE access_requests SET "
                         "approver_role_id = (SELECT id FROM roles WHERE name = '" +
                             role + "') WHERE status = 'pending'");
            // Its rows would otherwise be counted with those of the inbox.
            test::runSql(m_owner, "SELECT pg_stat_force_next_flush()");
        };
        const auto restore = qScopeGuard([&] { waitFor("no such role"); });
        constexpr std::size_t pending = requests / 500;
        std::size_t shown = 0;
        const auto loadInbox = [&](Transaction &tx) {
            const RequestViewer viewer{
                .userId = approver, .approveScopes = {QJsonObject()}, .canVote = true};
            shown = storage::searchRequests(tx, viewer, {.mayDecide = true}, {.limit = 200})
                        .items.size();
        };
        waitFor("approver");
        rowsRead(loadInbox);
        QCOMPARE(shown, pending);

        waitFor("team 7");
        const std::int64_t read = rowsRead(loadInbox);
        QCOMPARE(shown, 0U);
        QVERIFY2(std::cmp_less(read, 2 * pending), qPrintable(QString::number(read)));
    }

    /// These statements run every few seconds.
    void periodicWorkReadsOnlyOpenRows()
    {
        test::runSql(m_owner, "INSERT INTO stores (provider_type, name, default_mount) "
                              "VALUES ('vault', 'first', 'kv'), ('vault', 'second', 'kv')");
        const auto remove = qScopeGuard(
            [&] { test::runSql(m_owner, "DELETE FROM stores WHERE name IN ('first', 'second')"); });
        checkFew("metrics", 1,
                 [](Transaction &tx) { return storage::stats::read(tx).openRequests.size(); });

        const std::int64_t before = rowsReadSoFar();
        {
            Transaction tx(m_db->database.connection());
            QCOMPARE(storage::secret_identity::completePlaces(tx, std::nullopt, 5000), 0);
            QVERIFY(storage::requests::listOverdue(tx, 100).empty());
            QVERIFY(storage::requests::listAtQuorum(tx, 100).empty());
            QVERIFY(storage::jobs::listLapsed(tx, 100).empty());
            QVERIFY(storage::user_roles::removeEnded(tx, 100).empty());
            tx.commit();
        }
        // It makes PostgreSQL publish the counters.
        rowsRead([](Transaction &) {});
        const std::int64_t read = rowsReadSoFar() - before;
        QVERIFY2(read <= maxRowsRead, qPrintable(QString::number(read)));
    }

    /// PostgreSQL counts one scan for each process that takes part.
    void metricsQueryDoesNotUseParallelWorkers()
    {
        const QByteArray scans = "SELECT seq_scan + idx_scan FROM pg_stat_user_tables "
                                 "WHERE relname = 'access_requests'";
        // The scans of earlier statements could otherwise be counted later.
        test::runSql(m_owner, "SELECT pg_stat_force_next_flush()");
        const int before = test::sqlValue(m_owner, scans).toInt();
        rowsRead([](Transaction &tx) {
            // It plans as for a much larger table.
            tx.query(u"SELECT set_config('parallel_setup_cost', '0', true)"_s);
            QVERIFY(!storage::stats::readTotals(tx).endedRequests.empty());
        });
        QCOMPARE(test::sqlValue(m_owner, scans).toInt(), before + 1);
    }

    /// PostgreSQL plans the queries in a function of the language SQL again for every statement. It
    /// inlines those that return rows.
    void noScalarSqlFunctionQueriesATable()
    {
        QCOMPARE(test::sqlValue(m_owner, "SELECT string_agg(p.proname, ', ') FROM pg_proc p "
                                         "JOIN pg_language l ON l.oid = p.prolang "
                                         "WHERE p.proname LIKE 'sb@_%' ESCAPE '@' "
                                         "AND l.lanname = 'sql' AND NOT p.proretset AND p.prosrc "
                                         "~* 'FROM [a-z_]+ [a-z]\\M'"),
                 QString());
    }
};

QTEST_GUILESS_MAIN(TestListPlans)
#include "tst_list_plans.moc"
