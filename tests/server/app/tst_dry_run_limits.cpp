// Limits of dry runs. tst_dry_run_routes covers their results.
#include "server/app/dry_run_routes.h"
#include "shared/contract/routes.h"
#include "tests/support/services/request_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::RequestFixture;

namespace {

/// Returns the response of a server whose only other route creates roles.
QByteArray dryRunBody(const handlers::DryRunParts &parts, const http::Request &request)
{
    handlers::Routes routes;
    routes.post(contract::routes::roles, {});
    addDryRunRoute(routes, parts);
    return routes.table.back().handler(request).value().body;
}

} // namespace

class TestDryRunLimits : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// Edits by others wait for a dry run, so a long list of calls ends early.
    void dryRunStopsAtTimeout()
    {
        RequestFixture fixture;
        const services::DryRun dryRun(fixture.db.database, fixture.auditLog);
        const services::PolicyAdmin policies(fixture.unitOfWork);
        const services::CoverageQuery coverage(fixture.unitOfWork);
        const http::Request request{.body =
                                        R"({"calls":[{"method":"POST","path":"/api/v1/roles"}]})",
                                    .call = fixture.as(fixture.addUser(u"Ada"_s, {u"admin"_s}))};
        const auto responseWithin = [&](std::chrono::milliseconds timeout) {
            return dryRunBody(
                {.dryRun = dryRun,
                 .policies = policies,
                 .coverage = coverage,
                 .refusal = [](const http::Request &) { return std::nullopt; },
                 .pipeline = [](http::Request &) { return http::Response::noContent(); },
                 .timeout = timeout},
                request);
        };
        QCOMPARE(
            responseWithin(std::chrono::minutes(1)),
            R"({"answers":[{"status":204}],"findings":[],"effect":{"is_weaker":false,)"
            R"("takes_from_environment":false,"weaker_secrets":0,"changed_secrets":0,"rows":[],)"
            R"("gains":[],"lines":[],"paths":[],"is_partial":false,"is_mixed":false}})"_ba);
        QCOMPARE(responseWithin(std::chrono::milliseconds(0)), R"({"answers":[]})"_ba);
    }

    /// A dry run that can change nothing waits for no other, and no other waits for it.
    void refusedCallsDoNotNeedDryRunSlot()
    {
        RequestFixture fixture;
        const services::DryRun dryRun(fixture.db.database, fixture.auditLog);
        const services::PolicyAdmin policies(fixture.unitOfWork);
        const services::CoverageQuery coverage(fixture.unitOfWork);
        const handlers::DryRunParts parts{
            .dryRun = dryRun,
            .policies = policies,
            .coverage = coverage,
            .refusal = [](const http::Request &) { return http::Response::json("{}", 403); },
            .pipeline = [](http::Request &) -> http::Response { qFatal("must not run"); }};
        const http::Request request{.body =
                                        R"({"calls":[{"method":"POST","path":"/api/v1/roles"}]})",
                                    .call = fixture.as(fixture.addUser(u"Ada"_s))};
        QByteArray response;
        QVERIFY(dryRun.perform(request.call, [&] { response = dryRunBody(parts, request); }));
        QCOMPARE(response, R"({"answers":[{"status":403}]})"_ba);
    }

    void callerMayRunOnlyOneDryRunAtATime()
    {
        RequestFixture fixture;
        const services::DryRun dryRun(fixture.db.database, fixture.auditLog);
        const auto ada = fixture.as(fixture.addUser(u"Ada"_s));
        bool hasRun = false;
        const auto outer = dryRun.perform(ada, [&] {
            const auto second = dryRun.perform(ada, [] { QFAIL("must not run"); });
            QVERIFY(!second);
            QCOMPARE(second.error().code, core::ErrorCode::Unavailable);
            QVERIFY(second.error().retryAfterSeconds > 0);
            hasRun = true;
        });
        QVERIFY(outer && hasRun);
        QVERIFY(dryRun.perform(ada, [] {}));
    }
};

QTEST_GUILESS_MAIN(TestDryRunLimits)
#include "tst_dry_run_limits.moc"
