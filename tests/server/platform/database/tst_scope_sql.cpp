// The SQL function sb_scope_covers returns the same result as domain/scope_match, for all written
// cases and thousands of random ones. The lookup keys miss no grant or policy that applies.
#include "server/platform/common/scope_match.h"
#include "server/policies/policy_resolution.h"
#include "server/policies/workflow_repository.h"
#include "shared/api/provider_types.h"
#include "tests/support/services/postgres_fixture.h"

#include <algorithm>
#include <random>

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PostgresFixture;

namespace {

QByteArray literal(const auto &json)
{
    const QByteArray text = QJsonDocument(json).toJson(QJsonDocument::Compact);
    return "'" + QByteArray(text).replace("'", "''") + "'";
}

QByteArray requestAt(const QJsonObject &place)
{
    QJsonObject row = place;
    row.insert(u"target_provider_type"_s, row.take(u"provider_type"_s));
    return "jsonb_populate_record(NULL::access_requests, " + literal(row) + ")";
}

/// Returns the SQL call of the function for one request.
QByteArray coversCall(const QJsonObject &scope, const QJsonObject &place)
{
    return "sb_scope_covers(" + literal(scope) + "::jsonb, " + requestAt(place) + ")";
}

std::optional<QString> textOf(const QJsonObject &place, const char *key)
{
    const QJsonValue value = place.value(QLatin1StringView(key));
    return value.isString() ? std::optional(value.toString()) : std::nullopt;
}

bool coversInCode(const QJsonObject &scope, const QJsonObject &place)
{
    const auto project = textOf(place, "project_id");
    return domain::scopeCovers(
        domain::scopeFromStored(scope),
        {.projectId = project ? std::optional(QUuid(*project)) : std::nullopt,
         .environment = textOf(place, "environment"),
         .location = {.providerType = place[u"provider_type"_s].toString(),
                      .clusterName = textOf(place, "cluster_name"),
                      .kvMount = textOf(place, "kv_mount"),
                      .effectiveRef = place[u"effective_ref"_s].toString()},
         .isOwned = place[u"is_owned"_s].toBool(),
         .environmentType =
             api::fromName<api::EnvironmentType>(place[u"environment_type"_s].toString()),
         .isDefaultMount = place[u"is_default_mount"_s].toBool()});
}

QJsonArray casesOfContract()
{
    QFile file(qEnvironmentVariable("SB_SOURCE_DIR") + u"/tests/contract/scope_cases.json"_s);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("cannot read %s", qPrintable(file.fileName()));
    return QJsonDocument::fromJson(file.readAll()).array();
}

class Chance
{
public:
    explicit Chance(unsigned seed) : m_random(seed) {}

    QJsonValue oneOf(const QJsonArray &values)
    {
        return values.at(static_cast<qsizetype>(m_random() % static_cast<unsigned>(values.size())));
    }

    bool now(unsigned outOf) { return m_random() % outOf == 0; }

private:
    std::mt19937 m_random;
};

Chance seededChance()
{
    const unsigned given = qEnvironmentVariable("SB_TEST_SEED").toUInt();
    const unsigned seed = given ? given : std::random_device()();
    qInfo("SB_TEST_SEED=%u", seed);
    return Chance(seed);
}

const QString project = u"0a000000-0000-4000-8000-00000000000b"_s;

QJsonObject randomScope(Chance &chance)
{
    const QJsonArray odd{1, true, QJsonValue(), u""_s, QJsonObject(), QJsonArray{u"vault"_s}};
    QJsonObject scope;
    const auto maybe = [&](const QString &key, const QJsonArray &values) {
        if (chance.now(3))
            scope.insert(key, chance.now(12) ? chance.oneOf(odd) : chance.oneOf(values));
    };
    maybe(u"project_id"_s, {project, project.toUpper(), u"0a000000-0000-4000-8000-00000000000c"_s});
    maybe(u"environment"_s, {u"prod"_s, u"dev"_s, u"pr"_s});
    if (chance.now(2))
        maybe(u"environment_type"_s, {u"prod"_s, u"prod"_s, u"dev"_s, u"Prod"_s});
    maybe(u"provider_type"_s, {u"vault"_s, u"file"_s, u"Vault"_s});
    maybe(u"secret_ref_prefix"_s, {u"pay/"_s, u"pay/db"_s, u"pay"_s, u"%"_s, u"p_y/"_s, u"it's"_s});
    maybe(u"cluster_name"_s, {u"eu"_s, u"us"_s});
    maybe(u"kv_mount"_s, {u"kv"_s, u"secret"_s});
    if (chance.now(40))
        scope.insert(u"team"_s, u"pay"_s);
    return scope;
}

QJsonObject randomPlace(Chance &chance)
{
    const QJsonValue none;
    return {{u"project_id"_s, chance.oneOf({none, project})},
            {u"environment"_s, chance.oneOf({none, u"prod"_s, u"dev"_s})},
            {u"environment_type"_s, chance.oneOf({none, u"prod"_s, u"dev"_s})},
            {u"provider_type"_s, chance.oneOf({u"vault"_s, u"file"_s})},
            {u"effective_ref"_s,
             chance.oneOf({u"pay/db"_s, u"pay"_s, u"payroll/x"_s, u"it's/x"_s, u"pxy/z"_s})},
            {u"cluster_name"_s, chance.oneOf({none, u"eu"_s})},
            {u"kv_mount"_s, chance.oneOf({none, u"kv"_s})},
            {u"is_owned"_s, chance.now(2)},
            {u"is_default_mount"_s, chance.now(3)}};
}

/// Returns a text of few different parts, so that one often begins like another. They differ in
/// case, are not ASCII, or reach the length of a lookup key.
QString awkwardText(Chance &chance, int parts)
{
    const QJsonArray all{u"i"_s, u"I"_s, u"Ä/"_s, u"Σ"_s, u"😀"_s, QString(98, u'x')};
    QString text;
    for (int part = 0; part < parts; ++part)
        text += chance.oneOf(all).toString();
    return text;
}

/// Some of these are damaged, like those of `randomScope`.
QJsonObject awkwardScope(Chance &chance)
{
    QJsonObject scope = chance.now(2) ? randomScope(chance) : QJsonObject();
    if (!chance.now(3))
        scope.insert(u"secret_ref_prefix"_s, awkwardText(chance, chance.oneOf({1, 2, 3}).toInt()));
    if (scope.isEmpty() || chance.now(4))
        scope.insert(u"cluster_name"_s, awkwardText(chance, 2));
    return scope;
}

domain::ScopeTarget awkwardPlace(Chance &chance)
{
    // Azure ignores the case of names.
    const QString type = chance.oneOf({u"vault"_s, u"azure-kv"_s}).toString();
    domain::ScopeTarget place{
        .projectId = chance.now(2) ? std::optional(QUuid(project)) : std::nullopt,
        .environment = u"prod"_s,
        .location = {.providerType = type,
                     .clusterName =
                         chance.now(4) ? std::nullopt : std::optional(awkwardText(chance, 2)),
                     .effectiveRef = api::foldedName(type, awkwardText(chance, 4))}};
    if (chance.now(2)) {
        place.storeId = QUuid::createUuid();
        place.storeNames = {place.location.clusterName.value_or(QString()), awkwardText(chance, 2)};
    }
    return place;
}

/// Adds a policy for each selector, with eight workflows of which one is disabled.
void addPolicies(const QString &owner, const QJsonArray &selectors)
{
    test::runSql(owner, R"(
        DELETE FROM policy_rules;
        INSERT INTO workflow_definitions (name, enabled) SELECT 'w' || n, n > 1 FROM generate_series(1, 8) n;
        INSERT INTO policy_rules (name, selector, priority, workflow_id)
        SELECT 'p' || n, selector, n % 20, (SELECT id FROM workflow_definitions WHERE name = 'w' || n % 8 + 1)
        FROM jsonb_array_elements()" +
                            literal(selectors) + ") WITH ORDINALITY AS given (selector, n)");
}

/// Returns the names of the policies that match, and last those of the chosen rules.
QStringList rulesAmong(const storage::PoliciesAndWorkflows &rules, const domain::ScopeTarget &place)
{
    QStringList names;
    for (const api::Policy &policy : rules.policies) {
        if (domain::selectorMatches(policy.selector, place, api::RequestType::Patch))
            names.append(policy.name);
    }
    names.sort();
    const domain::Resolution chosen =
        domain::resolvePolicy(rules.policies, rules.workflows, place, api::RequestType::Patch);
    names.append(chosen.policy ? chosen.policy->name : QString());
    names.append(chosen.workflow ? chosen.workflow->name : QString());
    return names;
}

} // namespace

class TestScopeSql : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sqlScopeCheckPassesContractCases()
    {
        const QJsonArray cases = casesOfContract();
        QVERIFY(cases.size() >= 70);
        const QString owner =
            PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
        for (const QJsonValue &row : cases) {
            const QByteArray call =
                coversCall(row[u"scope"].toObject(), row[u"location"].toObject());
            const bool covers = test::sqlValue(owner, "SELECT " + call) == u"t";
            QVERIFY2(covers == row[u"covers"].toBool(), call.constData());
        }
    }

    void sqlAndCppAgreeOnRandomScopes()
    {
        Chance chance = seededChance();
        const QString owner =
            PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
        int covered = 0;
        for (int batch = 0; batch < 20; ++batch) {
            QByteArrayList calls;
            QByteArray expected;
            for (int each = 0; each < 250; ++each) {
                const QJsonObject scope = randomScope(chance);
                const QJsonObject place = randomPlace(chance);
                calls.append("CASE WHEN " + coversCall(scope, place) + " THEN '1' ELSE '0' END");
                expected += coversInCode(scope, place) ? '1' : '0';
            }
            const QByteArray actual =
                test::sqlValue(owner, "SELECT " + calls.join(" || ")).toLatin1();
            QCOMPARE(actual.size(), expected.size());
            for (qsizetype at = 0; at < expected.size(); ++at)
                QVERIFY2(actual[at] == expected[at], calls[at].constData());
            covered += static_cast<int>(expected.count('1'));
        }
        QVERIFY2(covered > 400 && covered < 4500, qPrintable(QString::number(covered)));
    }

    /// sb_role_holders has conditions of its own before it compares a scope. Each written scope is
    /// a grant here, and is tried with each written place.
    void roleHolderLookupFindsEveryCoveringScope()
    {
        const QString owner =
            PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
        const QJsonArray cases = casesOfContract();
        for (const QJsonValue &row : cases)
            test::runSql(owner, R"(
                WITH person AS (INSERT INTO users (email) VALUES (gen_random_uuid() || '@example.org') RETURNING id)
                INSERT INTO user_roles (user_id, role_id, scope)
                SELECT person.id, r.id, )" +
                                    literal(row[u"scope"].toObject()) +
                                    " FROM person, roles r WHERE r.name = 'approver'");
        for (const QJsonValue &row : cases) {
            const QJsonObject place = row[u"location"].toObject();
            const auto covering =
                std::count_if(cases.begin(), cases.end(), [&](const QJsonValue &other) {
                    return coversInCode(other[u"scope"].toObject(), place);
                });
            const QByteArray holders =
                "SELECT count(*) FROM sb_role_holders(" + requestAt(place) + ", NULL)";
            QVERIFY2(test::sqlValue(owner, holders).toLongLong() == covering, holders.constData());
        }
    }

    void roleHolderLookupMatchesStoreAliases()
    {
        const test::TestDatabase db;
        const QString owner = PostgresFixture::ownerUrl(db.url);
        const QString store = test::sqlValue(owner, R"(
            WITH store AS (INSERT INTO stores (provider_type, name) VALUES ('vault', 'eu') RETURNING id)
            INSERT INTO store_aliases (provider_type, name, store_id) SELECT 'vault', 'Old', id FROM store RETURNING store_id)");
        test::runSql(owner, R"(
            WITH people AS (INSERT INTO users (email, display_name)
                            SELECT gen_random_uuid() || '@example.org', name FROM unnest('{eu,Old,old,us}'::text[]) AS name RETURNING *)
            INSERT INTO user_roles (user_id, role_id, scope)
            SELECT p.id, r.id, jsonb_build_object('cluster_name', p.display_name) FROM people p, roles r WHERE r.name = 'approver')");
        const QByteArray request = requestAt({{u"provider_type"_s, u"vault"_s},
                                              {u"cluster_name"_s, u"eu"_s},
                                              {u"effective_ref"_s, u"a"_s},
                                              {u"store_id"_s, store}});
        const QByteArray holders = "SELECT string_agg(u.display_name, ' ' ORDER BY "
                                   "lower(u.display_name)) FROM sb_role_holders(" +
                                   request + ", NULL) h JOIN users u ON u.id = h.user_id";
        QCOMPARE(test::sqlValue(owner, holders), u"eu Old"_s);
    }

    /// listWithPoliciesFor returns the policies whose key is among the keys of the place. A scope
    /// that covers a place also matches it as a selector, so this holds for grants, too.
    void indexedLookupFindsEveryMatchingPolicy()
    {
        constexpr int places = 300;
        Chance chance = seededChance();
        const test::TestDatabase db;
        QJsonArray selectors;
        while (selectors.size() < 200)
            selectors.append(awkwardScope(chance));
        addPolicies(PostgresFixture::ownerUrl(db.url), selectors);

        storage::Transaction tx(db.database.connection(), storage::Access::ReadOnly);
        const storage::PoliciesAndWorkflows all = storage::workflows::listWithPolicies(tx);
        qsizetype matches = 0;
        for (int round = 0; round < places; ++round) {
            const domain::ScopeTarget place = awkwardPlace(chance);
            const auto some = storage::workflows::listWithPoliciesFor(tx, place);
            const QStringList expected = rulesAmong(all, place);
            QCOMPARE(rulesAmong(some, place), expected);
            QVERIFY(some.policies.size() < all.policies.size() / 2);
            matches += expected.size() - 2;
        }
        QVERIFY2(matches > places, qPrintable(QString::number(matches)));
    }

    /// PostgreSQL must inline the function. A real call per row takes ten times as long, and lists
    /// check every row.
    void scopeFunctionIsInlinedInListQueries()
    {
        const QString owner =
            PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
        const QString plan = test::sqlValue(owner, R"(
            EXPLAIN (VERBOSE, FORMAT json)
            SELECT r.id FROM access_requests r, user_roles g
            WHERE sb_scope_covers(g.scope, r))");
        QVERIFY2(plan.contains(u"secret_ref_prefix"_s), qPrintable(plan));
        QVERIFY2(!plan.contains(u"sb_scope_covers"_s), qPrintable(plan));
    }
};

QTEST_GUILESS_MAIN(TestScopeSql)
#include "tst_scope_sql.moc"
