// A list returns exactly the requests that the scopes of its viewer cover, whichever index finds
// them. Random viewers read random requests page by page. domain/scope_match computes the expected
// result.
#include "server/platform/common/scope_match.h"
#include "server/requests/query/request_search.h"
#include "tests/support/services/postgres_fixture.h"

#include <algorithm>
#include <random>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using storage::Access;
using storage::RequestFilter;
using storage::RequestViewer;
using storage::Transaction;

namespace {

constexpr int requests = 400;
const QUuid ada(u"0a000000-0000-4000-8000-000000000001"_s);
const QUuid ben(u"0a000000-0000-4000-8000-000000000002"_s);
const QString project = u"0a000000-0000-4000-8000-00000000000b"_s;

/// Several rows share one time, so that the id decides their order.
const QByteArray seed = R"(
    INSERT INTO users (id, email) VALUES ('0a000000-0000-4000-8000-000000000001', 'ada@example.org'),
                                         ('0a000000-0000-4000-8000-000000000002', 'ben@example.org');
    INSERT INTO access_requests (id, requester_id, type, status, target_provider_type, target_secret_ref, effective_ref,
        cluster_name, kv_mount, is_owned, is_default_mount, project_id, environment, environment_type, workflow_id, workflow_name, min_approvers,
        allow_self_approval, require_justification, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds,
        request_ttl_seconds, expires_at, created_at, secret_id)
    SELECT gen_random_uuid(),
           CASE WHEN n % 3 = 0 THEN '0a000000-0000-4000-8000-000000000001' ELSE '0a000000-0000-4000-8000-000000000002' END::uuid,
           CASE WHEN n % 5 = 0 THEN 'read' ELSE 'patch' END, CASE WHEN n % 2 = 0 THEN 'pending' ELSE 'executed' END,
           CASE WHEN n % 7 < 4 THEN 'vault' ELSE 'file' END, 'x',
           (ARRAY['pay/db', 'pay', 'payroll/x', 'it''s/x', 'p%y/z'])[1 + n % 5],
           CASE WHEN n % 4 = 0 THEN 'eu' END, CASE WHEN n % 6 = 0 THEN 'kv' END, n % 12 = 0, n % 18 = 0,
           CASE WHEN n % 3 < 2 THEN '0a000000-0000-4000-8000-00000000000b'::uuid END,
           CASE n % 11 % 3 WHEN 0 THEN 'prod' WHEN 1 THEN 'dev' END, (ARRAY['prod', 'uat'])[1 + n % 13 % 3],
           gen_random_uuid(), 'standard', 1, false, true, 60, 60, 60, 60, now() + interval '1 day',
           now() - n / 3 * interval '1 minute', gen_random_uuid()
    FROM generate_series(1, )" +
                        QByteArray::number(requests) + ") n";

class Chance
{
public:
    explicit Chance(unsigned start) : m_random(start) {}

    bool now(unsigned outOf) { return m_random() % outOf == 0; }

    QString oneOf(const QStringList &values)
    {
        return values.at(static_cast<qsizetype>(m_random() % static_cast<unsigned>(values.size())));
    }

private:
    std::mt19937 m_random;
};

QJsonObject randomScope(Chance &chance)
{
    QJsonObject scope;
    const auto maybe = [&](const QString &key, const QStringList &values) {
        if (chance.now(3))
            scope.insert(key, chance.oneOf(values));
    };
    maybe(u"project_id"_s, {project, project, project.toUpper()});
    maybe(u"environment"_s, {u"prod"_s, u"dev"_s, u""_s});
    maybe(u"environment_type"_s, {u"prod"_s, u"uat"_s});
    maybe(u"provider_type"_s, {u"vault"_s, u"file"_s});
    maybe(u"secret_ref_prefix"_s, {u"pay/"_s, u"pay"_s, u"p%"_s, u"it's"_s, u"p_y"_s});
    maybe(u"cluster_name"_s, {u"eu"_s, u"us"_s});
    maybe(u"kv_mount"_s, {u"kv"_s});
    if (chance.now(15))
        scope.insert(u"team"_s, u"pay"_s);
    return scope;
}

RequestViewer randomViewer(Chance &chance)
{
    RequestViewer viewer{.userId = chance.now(2) ? ada : QUuid::createUuid(),
                         .readAll = chance.now(10)};
    while (!chance.now(3))
        viewer.approveScopes.append(randomScope(chance));
    viewer.canVote = !viewer.approveScopes.isEmpty();
    return viewer;
}

RequestFilter randomFilter(Chance &chance)
{
    RequestFilter filter;
    if (chance.now(4))
        filter.requesterId = chance.now(2) ? ada : ben;
    if (chance.now(4))
        filter.status = chance.oneOf({u"pending"_s, u"executed"_s});
    if (chance.now(4))
        filter.type = u"read"_s;
    if (chance.now(4))
        filter.projectId = QUuid(project);
    if (chance.now(4))
        filter.environment = chance.oneOf({u"prod"_s, u"dev"_s});
    return filter;
}

bool maySee(const RequestViewer &viewer, const api::AccessRequest &request)
{
    return viewer.readAll || request.requesterId == viewer.userId ||
           std::any_of(viewer.approveScopes.begin(), viewer.approveScopes.end(),
                       [&](const QJsonValue &scope) {
                           return domain::scopeCovers(domain::scopeFromStored(scope.toObject()),
                                                      domain::placeOf(request));
                       });
}

bool isWanted(const RequestFilter &filter, const api::AccessRequest &request)
{
    return (!filter.requesterId || *filter.requesterId == request.requesterId) &&
           (!filter.status || *filter.status == domain::toName(request.status)) &&
           (!filter.type || *filter.type == domain::toName(request.type)) &&
           (!filter.projectId || filter.projectId == request.projectId) &&
           (!filter.environment || filter.environment == request.environment);
}

std::vector<api::AccessRequest> walk(Transaction &tx, const RequestViewer &viewer,
                                     const RequestFilter &filter, int limit)
{
    std::vector<api::AccessRequest> all;
    domain::PageRequest page{.limit = limit};
    do {
        auto found = storage::requests::list(tx, viewer, filter, page);
        all.insert(all.end(), found.items.begin(), found.items.end());
        page.after = found.next;
    } while (page.after);
    return all;
}

QList<QUuid> idsOf(const std::vector<api::AccessRequest> &views)
{
    QList<QUuid> ids;
    for (const api::AccessRequest &view : views)
        ids.append(view.id);
    return ids;
}

} // namespace

class TestRequestSearch : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void searchReturnsExactlyTheRequestsInViewersScope()
    {
        const unsigned given = qEnvironmentVariable("SB_TEST_SEED").toUInt();
        const unsigned start = given ? given : std::random_device()();
        qInfo("SB_TEST_SEED=%u", start);
        Chance chance(start);
        test::TestDatabase db;
        test::runSql(test::PostgresFixture::ownerUrl(db.url), seed + test::linkSecrets);

        Transaction tx(db.database.connection(), Access::ReadOnly);
        const auto everything = walk(tx, {.readAll = true}, {}, 1000);
        QCOMPARE(everything.size(), std::size_t(requests));
        std::size_t met = 0;
        for (int round = 0; round < 300; ++round) {
            const RequestViewer viewer = randomViewer(chance);
            const RequestFilter filter = randomFilter(chance);
            QList<QUuid> expected;
            for (const api::AccessRequest &view : everything) {
                if (maySee(viewer, view) && isWanted(filter, view))
                    expected.append(view.id);
            }
            QCOMPARE(idsOf(walk(tx, viewer, filter, chance.now(2) ? 7 : 100)), expected);
            qsizetype counted = 0;
            for (const storage::RequestCount &each :
                 storage::countRequests(tx, viewer, filter, {.periodStarts = {core::Timestamp()}}))
                counted += each.count;
            QCOMPARE(counted, expected.size());
            met += static_cast<std::size_t>(expected.size());
        }
        QVERIFY2(met > 1000, qPrintable(QString::number(met)));
    }

    /// The filter `may_decide` returns exactly the rows whose field `may_decide` is true.
    void mayDecideFilterReturnsRequestsViewerCanVoteOn()
    {
        test::TestDatabase db;
        const QString owner = test::PostgresFixture::ownerUrl(db.url);
        test::runSql(owner, seed);
        const QJsonObject team{{u"secret_ref_prefix"_s, u"pay"_s},
                               {u"provider_type"_s, u"vault"_s}};
        test::runSql(owner, R"(
            INSERT INTO user_roles (user_id, role_id, scope)
            VALUES ('0a000000-0000-4000-8000-000000000001', '5b000000-0000-4000-8000-000000000002',
                    '{"secret_ref_prefix": "pay", "provider_type": "vault"}');
            INSERT INTO approvals (request_id, approver_id, decision)
            SELECT id, '0a000000-0000-4000-8000-000000000001', 'approve' FROM access_requests
            WHERE status = 'pending' AND type = 'read')");

        Transaction tx(db.database.connection(), Access::ReadOnly);
        const RequestViewer viewer{.userId = ada, .approveScopes = {team}, .canVote = true};
        QList<QUuid> expected;
        for (const api::AccessRequest &view : walk(tx, viewer, {}, 1000)) {
            if (view.mayDecide)
                expected.append(view.id);
        }
        QVERIFY(expected.size() > 10);
        const auto found = walk(tx, viewer, {.mayDecide = true}, 7);
        QCOMPARE(idsOf(found), expected);
        QVERIFY(std::all_of(found.begin(), found.end(),
                            [](const api::AccessRequest &view) { return view.mayDecide; }));
        QVERIFY(walk(tx, viewer, {.status = u"executed"_s, .mayDecide = true}, 7).empty());
        QVERIFY(walk(tx, {.userId = ada, .readAll = true}, {.mayDecide = true}, 7).empty());
    }
};

QTEST_GUILESS_MAIN(TestRequestSearch)
#include "server/requests/request_permissions.h"
#include "tests/support/services/secret_rows.h"
#include "tst_request_search.moc"
