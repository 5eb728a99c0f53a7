// The SQL of the secret list and the domain rules agree on who may list a secret. Checked with
// thousands of random secrets, scopes and environments.
#include "server/inventory/discovered_secret.h"
#include "server/inventory/secret_inventory.h"
#include "tests/support/services/postgres_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <random>
#include <set>

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PostgresFixture;

namespace {

class Chance
{
public:
    explicit Chance(unsigned seed) : m_random(seed) {}

    QString oneOf(const QStringList &values)
    {
        return values.at(static_cast<qsizetype>(m_random() % static_cast<unsigned>(values.size())));
    }

    bool now(unsigned outOf) { return m_random() % outOf == 0; }

private:
    std::mt19937 m_random;
};

const QStringList projects{u"0a000000-0000-4000-8000-00000000000b"_s,
                           u"0a000000-0000-4000-8000-00000000000c"_s};

QByteArray literal(const std::optional<QString> &text)
{
    return text ? "'" + text->toUtf8().replace("'", "''") + "'" : "NULL";
}

domain::Scope randomScope(Chance &chance)
{
    domain::Scope scope;
    const auto maybe = [&](const QString &key, const QStringList &values) {
        if (chance.now(4))
            scope.emplace(key, chance.now(25) ? QString() : chance.oneOf(values));
    };
    maybe(u"project_id"_s, projects);
    maybe(u"environment"_s, {u"prod"_s, u"dev"_s});
    maybe(u"environment_type"_s, {u"prod"_s, u"other"_s});
    maybe(u"provider_type"_s, {u"vault"_s, u"file"_s});
    maybe(u"secret_ref_prefix"_s, {u"pay/"_s, u"pay"_s, u"p_y"_s, u"%"_s, u"é/"_s});
    maybe(u"cluster_name"_s, {u"eu"_s, u"us"_s});
    maybe(u"kv_mount"_s, {u"kv"_s, u"hr"_s});
    if (chance.now(30))
        scope.emplace(u"team"_s, u"pay"_s);
    return scope;
}

/// The other stores have none.
QString defaultMountOf(const api::DiscoveredSecret &secret)
{
    return secret.providerType == "vault"_L1 && secret.clusterName == "eu"_L1 ? u"kv"_s : QString();
}

struct World
{
    std::vector<domain::EnvironmentClaim> claims = {};
    std::vector<api::DiscoveredSecret> secrets = {};
};

/// Creates two projects with the environments prod and dev, their targets, and secrets.
World randomWorld(Chance &chance, const QString &owner)
{
    World world;
    QByteArray sql = "INSERT INTO stores (provider_type, name, default_mount) VALUES ('vault', "
                     "'eu', 'kv'), ('vault', 'us', NULL);";
    for (const QString &project : projects)
        sql += "INSERT INTO projects (id, name) VALUES (" + literal(project) + ", " +
               literal(project) + "); INSERT INTO environments (project_id, name) VALUES (" +
               literal(project) + ", 'prod'), (" + literal(project) + ", 'dev');";
    // Names and types differ in the second project.
    sql += "UPDATE environments SET type = 'prod' WHERE (name = 'prod') = (project_id = " +
           literal(projects[0]) + ");";
    std::set<QByteArray> taken;
    for (int each = 0; each < 12; ++each) {
        domain::EnvironmentClaim claim{.projectId = QUuid(chance.oneOf(projects)),
                                       .environment = chance.oneOf({u"prod"_s, u"dev"_s})};
        if ((claim.environment == "prod"_L1) == (claim.projectId == QUuid(projects[0])))
            claim.environmentType = api::EnvironmentType::Prod;
        claim.target.providerType = chance.oneOf({u"vault"_s, u"file"_s});
        claim.target.secretRefPrefix =
            chance.oneOf({u"pay/"_s, u"pay"_s, u"pay/d"_s, u"p_y/"_s, u"é/"_s});
        if (chance.now(2))
            claim.target.clusterName = chance.oneOf({u"eu"_s, u"us"_s});
        if (chance.now(2))
            claim.target.kvMount = chance.oneOf({u"kv"_s, u"hr"_s});
        const QByteArray place =
            literal(claim.target.providerType) + ", " + literal(claim.target.clusterName) + ", " +
            literal(claim.target.kvMount) + ", " + literal(claim.target.secretRefPrefix);
        if (!taken.insert(place).second)
            continue;
        world.claims.push_back(claim);
        sql += "INSERT INTO environment_targets (environment_id, provider_type, cluster_name, "
               "kv_mount, "
               "secret_ref_prefix) SELECT id, " +
               place + " FROM environments WHERE project_id = '" +
               claim.projectId.toByteArray(QUuid::WithoutBraces) +
               "' AND name = " + literal(claim.environment) + ";";
    }
    for (const QString &cluster : {u"eu"_s, u"us"_s, u"ap"_s}) {
        for (const QString &provider : {u"vault"_s, u"file"_s}) {
            for (const QString &ref : {u"pay/db"_s, u"pay/queue"_s, u"payroll"_s, u"pay"_s,
                                       u"p_y/x"_s, u"pxy/x"_s, u"é/x"_s}) {
                api::DiscoveredSecret secret{.id = QUuid::createUuid(),
                                             .clusterName = cluster,
                                             .providerType = provider,
                                             .secretRef = ref};
                if (chance.now(2))
                    secret.providerConfig.insert(u"kvMount"_s,
                                                 chance.oneOf({u"kv"_s, u"hr"_s, u""_s}));
                world.secrets.push_back(secret);
                const QString mount = secret.providerConfig.value(u"kvMount"_s).toString();
                sql += "INSERT INTO secrets (id, cluster_name, provider_type, secret_ref, "
                       "provider_config) VALUES ('" +
                       secret.id.toByteArray(QUuid::WithoutBraces) + "', " + literal(cluster) +
                       ", " + literal(provider) + ", " + literal(ref) + ", '" +
                       (secret.providerConfig.isEmpty()
                            ? "{}"
                            : R"({"kvMount":")" + mount.toUtf8() + R"("})") +
                       "');";
            }
        }
    }
    test::runSql(owner, sql + test::linkStores);
    return world;
}

domain::Caller lister(const std::vector<domain::Scope> &scopes)
{
    domain::Caller identity{.kind = domain::IdentityKind::Person, .id = QUuid::createUuid()};
    for (const domain::Scope &scope : scopes)
        identity.grants.push_back({.permissions = {u"secret.list"_s}, .scope = scope});
    // Only grants with secret.list matter.
    identity.grants.push_back({.permissions = {u"secret.request"_s}, .scope = {}});
    return identity;
}

} // namespace

class TestSecretScopeSql : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sqlListMatchesCppScopeCheck()
    {
        const unsigned given = qEnvironmentVariable("SB_TEST_SEED").toUInt();
        const unsigned seed = given ? given : std::random_device()();
        qInfo("SB_TEST_SEED=%u", seed);
        Chance chance(seed);
        int listed = 0;
        int hidden = 0;
        for (int world = 0; world < 4; ++world) {
            test::TestDatabase db;
            const World known = randomWorld(chance, PostgresFixture::ownerUrl(db.url));
            for (int each = 0; each < 40; ++each) {
                std::vector<domain::Scope> scopes{randomScope(chance)};
                if (chance.now(2))
                    scopes.push_back(randomScope(chance));
                const domain::Caller identity = lister(scopes);
                const storage::SecretViewer viewer = services::secretViewerOf(identity);
                std::set<QUuid> seen;
                storage::Transaction tx(db.database.connection(), storage::Access::ReadOnly);
                const auto page = storage::secrets::list(tx, viewer, {}, {.limit = 1000});
                for (const api::DiscoveredSecret &secret : page.items)
                    seen.insert(secret.id);
                QCOMPARE(page.total, static_cast<std::int64_t>(page.items.size()));
                for (const api::DiscoveredSecret &secret : known.secrets) {
                    const bool isCovered = domain::holdsFor(
                        identity, u"secret.list"_s,
                        domain::placeOf(secret, known.claims, defaultMountOf(secret)));
                    QVERIFY2(seen.contains(secret.id) == isCovered,
                             qPrintable(secret.clusterName + u' ' + secret.secretRef));
                    ++(isCovered ? listed : hidden);
                }
                for (std::size_t at = static_cast<std::size_t>(each) % 7; at < known.secrets.size();
                     at += 7) {
                    const QUuid id = known.secrets[at].id;
                    QCOMPARE(storage::secrets::find(tx, viewer, id).has_value(), seen.contains(id));
                }
                tx.commit();
            }
        }
        QVERIFY2(listed > 300 && hidden > 300, qPrintable(u"%1 %2"_s.arg(listed).arg(hidden)));
    }

    void tokenWithoutListPermissionCannotSeeSecrets()
    {
        domain::Caller identity = lister({{}});
        QVERIFY(services::secretViewerOf(identity).all);
        identity.tokenPermissions = QSet<QString>{u"secret.request"_s};
        const storage::SecretViewer viewer = services::secretViewerOf(identity);
        QVERIFY(!viewer.all);
        QVERIFY(viewer.scopes.isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestSecretScopeSql)
#include "tst_secret_scope_sql.moc"
