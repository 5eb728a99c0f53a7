// The lint reads the whole company, so a series must not run it after each call.
#include "server/app/apply_routes.h"
#include "server/app/dry_run_routes.h"
#include "server/policies/routes.h"
#include "tests/support/deadline.h"
#include "tests/support/services/request_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// The real routes, with time limits that a busy machine does not reach.
class Series : public test::RequestFixture
{
public:
    Series()
    {
        const auto perform = [this](http::Request &request) {
            http::Response response = request.route->handler(request).value();
            lintedCalls += response.body.contains("prefix_without_slash") ? 1 : 0;
            return response;
        };
        const std::chrono::milliseconds timeout(test::deadlineMs);
        addPolicyRoutes(m_routes, m_policies);
        addDryRunRoute(m_routes, {.dryRun = m_dryRun,
                                  .policies = m_policies,
                                  .coverage = m_coverage,
                                  .refusal = [](const http::Request &) { return std::nullopt; },
                                  .pipeline = perform,
                                  .timeout = timeout});
        addApplyRoute(m_routes,
                      {.unitOfWork = unitOfWork,
                       .check = [](const http::Request &) { return core::Result<void>(); },
                       .perform = perform,
                       .timeout = timeout});
    }

    QJsonObject tryPolicies(int number, const QByteArray &prefer)
    {
        return send(m_routes.table.at(m_routes.table.size() - 2), number, prefer);
    }

    void applyPolicies(int number) { send(m_routes.table.back(), number, {}); }

    int lintedCalls = 0;

private:
    /// The lint warns of each of these policies.
    QJsonObject send(const http::Route &route, int number, const QByteArray &prefer)
    {
        const QString workflow =
            test::sqlValue(db.url, "SELECT id FROM workflow_definitions WHERE is_default");
        QStringList calls;
        for (int at = 0; at < number; ++at)
            calls.append(
                uR"({"method":"POST","path":"/api/v1/policies","body":{"name":"p%1","workflow_id":"%2",
                              "priority":500,"selector":{"secret_ref_prefix":"app-%1-db"}}})"_s
                    .arg(at)
                    .arg(workflow));
        const http::Request request{.headers = {{"prefer", prefer}},
                                    .body = uR"({"calls":[%1]})"_s.arg(calls.join(u',')).toUtf8(),
                                    .call = m_call};
        return QJsonDocument::fromJson(route.handler(request).value().body).object();
    }

    services::DryRun m_dryRun{db.database, auditLog};
    services::PolicyAdmin m_policies{unitOfWork};
    services::CoverageQuery m_coverage{unitOfWork};
    domain::CallContext m_call = as(addUser(u"Ada"_s, {u"admin"_s}));
    handlers::Routes m_routes;
};

/// Without the IDs, which differ from one dry run to the next.
QStringList findingsOf(const QJsonObject &dryRun)
{
    QStringList texts;
    for (const QJsonValue &finding : dryRun[u"findings"].toArray())
        texts.append(finding[u"policy_name"].toString() + u' ' + finding[u"code"].toString());
    texts.sort();
    return texts;
}

} // namespace

class TestSeriesLint : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void lintOnceOptionGivesSameFindingsAndEffect()
    {
        Series series;
        const QJsonObject once = series.tryPolicies(3, "return=representation, lint-once");
        QCOMPARE(series.lintedCalls, 0);
        const QJsonObject each = series.tryPolicies(3, "return=representation");
        QCOMPARE(series.lintedCalls, 3);
        QCOMPARE(findingsOf(once), findingsOf(each));
        QVERIFY(once[u"effect"].isObject());
        // New policies have other IDs in each dry run, and so another order.
        const auto effectOf = [](const QJsonObject &run) {
            QJsonObject effect = run[u"effect"].toObject();
            effect.insert(u"decisions", effect.value(u"decisions").toArray().size());
            return effect;
        };
        QCOMPARE(effectOf(once), effectOf(each));
    }

    void noFindingsOptionKeepsWarningsAndEffect()
    {
        Series series;
        const QJsonObject result = series.tryPolicies(1, "no-findings");
        QVERIFY(!result.contains(u"findings"));
        QCOMPARE(series.lintedCalls, 1);
        QCOMPARE(result[u"effect"][u"decisions"].toArray().size(), 1);
    }

    void aDryRunLintsAHundredPoliciesOnce()
    {
        Series series;
        const QJsonObject result = series.tryPolicies(100, "lint-once");
        QCOMPARE(series.lintedCalls, 0);
        QCOMPARE(result[u"answers"].toArray().size(), 100);
        QCOMPARE(findingsOf(result).filter(u"prefix_without_slash"_s).size(), 100);
    }

    void applySavesAHundredPoliciesWithoutLintingEachCall()
    {
        Series series;
        series.applyPolicies(100);
        QCOMPARE(series.lintedCalls, 0);
        QCOMPARE(series.count("policy_rules WHERE priority = 500"), 100);
    }
};

QTEST_GUILESS_MAIN(TestSeriesLint)
#include "tst_series_lint.moc"
