// The environment, the due date and the lock of a secret are worked out both in C++ and in SQL.
// Both forms agree, for random secrets in stores of every type.
#include "server/inventory/secret_repository.h"
#include "server/locks/lock_repository.h"
#include "server/projects/environment_repository.h"
#include "shared/api/provider_types.h"
#include "tests/support/seeded_generator.h"
#include "tests/support/services/postgres_fixture.h"

#include <map>
#include <optional>
#include <set>
#include <vector>

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

// Some begin like others, differ only in case, are wildcards of LIKE, or take two units of UTF-16.
const QStringList prefixes{u""_s,     u"pay"_s, u"pay/"_s, u"pay/d"_s, u"Pay/"_s,
                           u"p_y/"_s, u"%"_s,   u"É"_s,    u"😀"_s};
const QStringList refs{u"pay"_s,   u"pay/db"_s, u"payroll"_s, u"Pay/db"_s, u"p_y/x"_s,
                       u"pxy/x"_s, u"É/x"_s,    u"é/x"_s,     u"😀/x"_s};
const QStringList storeNames{u"ap"_s, u"eu"_s, u"us"_s};
// An empty text stands for no mount.
const QStringList mounts{u""_s, u"kv"_s, u"hr"_s};

/// Each target has an environment of its own, so that every wrong winner shows. Environments of the
/// type prod are watched. The discoveries could list no secret, so each watched secret is a gap.
const QByteArray worldWithDates = R"(
    INSERT INTO store_aliases (provider_type, name, store_id) SELECT provider_type, 'was-' || name, id FROM stores;
    WITH project AS (INSERT INTO projects (name) VALUES ('shop') RETURNING id),
    target AS MATERIALIZED (
        SELECT gen_random_uuid() AS id, type, nullif(mount, '') AS mount, prefix,
               CASE WHEN random() < 0.3 THEN 'was-' || store ELSE store END AS store
        FROM unnest($types) type, unnest($stores || NULL::text) store, unnest($mounts) mount, unnest($prefixes) prefix
        WHERE random() < 0.2),
    environment AS (
        INSERT INTO environments (id, project_id, name, type)
        SELECT target.id, project.id, concat_ws(',', type, store, mount, encode(convert_to(prefix, 'UTF8'), 'hex')),
               CASE WHEN random() < 0.7 THEN 'prod' ELSE 'dev' END
        FROM target, project RETURNING id, type),
    watch AS (
        INSERT INTO environment_watches (environment_id, max_age_seconds)
        SELECT id, floor(random() * 4) * 10 * 86400 FROM environment WHERE type = 'prod')
    INSERT INTO environment_targets (environment_id, provider_type, cluster_name, kv_mount, secret_ref_prefix)
    SELECT id, type, store, mount, prefix FROM target;
    INSERT INTO secrets (store_id, provider_type, cluster_name, provider_config, secret_ref, status, never_due,
                         first_seen_at, changed_at, own_due_at, expires_at_source)
    SELECT id, provider_type, name, jsonb_strip_nulls(jsonb_build_object('kvMount', nullif(mount, ''))), ref,
           CASE WHEN random() < 0.1 THEN 'missing' ELSE 'present' END, random() < 0.1,
           now() - random() * interval '30 days',
           CASE WHEN random() < 0.5 THEN now() - random() * interval '30 days' END,
           CASE WHEN random() < 0.2 THEN now() + (random() - 0.5) * interval '60 days' END,
           CASE WHEN random() < 0.5 THEN now() + (random() - 0.5) * interval '60 days' END
    FROM stores, unnest($mounts) mount, unnest($refs) ref;
    INSERT INTO discoveries (store_id, kv_mount, prefix, labels, not_listed, started_at)
    SELECT id, nullif(mount, ''), '', '{}', to_jsonb($refs), now() FROM stores, unnest($mounts) mount)";

/// One agent names all stores and the other names none, so SQL finds their places in two ways.
const QByteArray worldWithAgents = R"(
    INSERT INTO agents (name, secret_hash, abilities, linked_stores)
    VALUES ('new', sha256('new'), '["orders"]', '[]'), ('old', sha256('old'), '["orders"]', NULL);
    INSERT INTO store_agents (agent_id, store_id, reported_name, meant_name)
    SELECT a.id, s.id, s.name, s.name FROM agents a, stores s WHERE a.name = 'new')";

/// Adds the stores, and then runs `world`, in which `$refs` and the like stand for the lists above.
void createWorld(const test::TestDatabase &db, QRandomGenerator &random, const QByteArray &world)
{
    QByteArray sql = "SELECT setseed(" + QByteArray::number(random.generateDouble(), 'f', 9) + ");";
    sql += "INSERT INTO stores (provider_type, name) "
           "SELECT type, name FROM unnest($types) type, unnest($stores) name;";
    sql += world;
    const auto fillIn = [&](const char *name, const QStringList &texts) {
        const QByteArray array = "ARRAY['" + texts.join(u"', '"_s).toUtf8() + "']";
        sql.replace(name, array);
    };
    fillIn("$types", api::providerTypeNames());
    fillIn("$stores", storeNames);
    fillIn("$mounts", mounts);
    fillIn("$prefixes", prefixes);
    fillIn("$refs", refs);
    test::runSql(test::PostgresFixture::ownerUrl(db.url), sql);
}

/// What C++ says about a secret.
struct Placed
{
    QString secret = {};
    QString environment = {};
    bool isWatched = false;
    domain::Due due = {};
};

std::map<QUuid, Placed> placedInCode(storage::Transaction &tx)
{
    const auto claims = storage::environments::listClaimsOn(tx, refs);
    const storage::SecretPage page = storage::secrets::list(tx, {.all = true}, {}, {.limit = 1000});
    std::map<QUuid, Placed> placed;
    for (const storage::ListedSecret &secret : page.items) {
        const api::Location location = domain::placeOf(secret, {}).location;
        const domain::EnvironmentClaim *claim = domain::winningClaim(claims, location);
        placed[secret.id] = {.secret = lock::placeText(location),
                             .environment = claim ? claim->environment : QString(),
                             .isWatched =
                                 claim && claim->environmentType == api::EnvironmentType::Prod,
                             .due = domain::dueOf(secret.dates, claim ? claim->maxAgeSeconds : 0)};
    }
    return placed;
}

/// Leaves out each random place that overlaps an earlier one.
lock::LockFile randomLockFile(QRandomGenerator &random)
{
    const auto oneOf = [&](const QStringList &texts) {
        return texts.at(random.bounded(static_cast<int>(texts.size())));
    };
    lock::LockFile file;
    for (int attempt = 0; attempt < 100; ++attempt) {
        const QString type = oneOf(api::providerTypeNames());
        QJsonObject place{{u"provider_type"_s, type}, {u"unsigned"_s, u"read"_s}};
        if (const QString store = oneOf(storeNames); !store.isEmpty())
            place.insert(u"cluster_name"_s, store);
        if (api::hasMounts(type))
            place.insert(u"kv_mount"_s, oneOf(mounts.sliced(1)));
        if (const QString prefix = oneOf(prefixes); !prefix.isEmpty())
            place.insert(u"secret_ref_prefix"_s, prefix);
        QJsonArray places = file.source.value(u"places"_s).toArray();
        places.append(place);
        if (const auto larger = lock::lockFileFrom(QJsonObject{{u"places"_s, places}}))
            file = *larger;
    }
    return file;
}

/// Returns each secret as a request would name it.
std::vector<api::Location> allSecrets()
{
    std::vector<api::Location> secrets;
    for (const QString &type : api::providerTypeNames()) {
        for (const QString &store : storeNames) {
            for (const QString &mount : mounts.first(api::hasMounts(type) ? mounts.size() : 1)) {
                for (const QString &ref : refs)
                    secrets.push_back(
                        api::locationOf(type, store, QJsonObject{{u"kvMount"_s, mount}}, ref));
            }
        }
    }
    return secrets;
}

/// The places that the server reads from SQL name no store, and have their prefix as it was typed.
QString mountAndPrefixOf(const lock::Place &place)
{
    return place.where.kvMount.value_or(QString()) + u'|' +
           api::foldedName(place.where.providerType, place.where.effectiveRef);
}

/// A secret that names no mount may lie in each, as long as the agent's default mount is unknown.
QStringList placesInCode(const lock::LockFile &file, const api::Location &secret)
{
    QStringList places;
    for (const QString &mount : mounts) {
        api::Location there = secret;
        there.kvMount = mount.isEmpty() ? std::nullopt : std::optional(mount);
        const lock::Place *place = file.placeOf(there);
        if (place && (!secret.kvMount || there == secret))
            places.append(mountAndPrefixOf(*place));
    }
    places.sort();
    return places;
}

QStringList placesInSql(const domain::StoreLock &agent)
{
    QStringList places;
    for (const lock::Place &place : agent.places)
        places.append(mountAndPrefixOf(place));
    places.sort();
    return places;
}

} // namespace

class TestSecretRulesSql : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sqlAndCppAgreeOnEnvironmentsAndDueDates_data()
    {
        QTest::addColumn<QString>("source");
        QTest::newRow("all secrets") << u"placed_secrets"_s;
        QTest::newRow("some secrets") << u"sb_placed_secrets(ARRAY(SELECT id FROM secrets))"_s;
    }

    void sqlAndCppAgreeOnEnvironmentsAndDueDates()
    {
        QFETCH(QString, source);
        QRandomGenerator random = test::seededGenerator();
        const test::TestDatabase db;
        createWorld(db, random, worldWithDates);
        storage::Transaction tx(db.database.connection(), storage::Access::ReadOnly);
        const std::map<QUuid, Placed> placed = placedInCode(tx);
        const auto rows = tx.query(u"SELECT p.secret_id, e.name, p.due_at FROM "_s + source +
                                   u" p LEFT JOIN environments e ON e.id = p.environment_id"_s);
        QCOMPARE(rows.size(), placed.size());
        std::set<api::DueSource> sources;
        for (const storage::Row &row : rows) {
            const Placed &expected = placed.at(row.uuid("secret_id"_L1));
            QVERIFY2(row.text("name"_L1) == expected.environment, qUtf8Printable(expected.secret));
            QVERIFY2(row.optionalTime("due_at"_L1) == expected.due.at,
                     qUtf8Printable(expected.secret));
            sources.insert(expected.due.source);
        }
        using api::DueSource;
        const std::set<DueSource> everySource{DueSource::None, DueSource::Never, DueSource::OwnDate,
                                              DueSource::Store, DueSource::Age};
        QVERIFY(sources == everySource);
    }

    void monitoringGapIsAttributedToEnvironmentThatOwnsSecret()
    {
        QRandomGenerator random = test::seededGenerator();
        const test::TestDatabase db;
        createWorld(db, random, worldWithDates);
        storage::Transaction tx(db.database.connection(), storage::Access::ReadOnly);
        const std::map<QUuid, Placed> placed = placedInCode(tx);
        const auto rows = tx.query(uR"(
            WITH gaps AS MATERIALIZED (
                SELECT g.*, e.name FROM watch_gaps g JOIN environments e ON e.id = g.environment_id WHERE g.kind = 'not_listed')
            SELECT s.id, g.name FROM secrets s LEFT JOIN gaps g
                ON (g.provider_type, g.cluster_name, coalesce(g.kv_mount, ''), g.place) =
                   (s.provider_type, s.cluster_name, coalesce(s.kv_mount, ''), s.secret_ref))"_s);
        QCOMPARE(rows.size(), placed.size());
        std::size_t gaps = 0;
        for (const storage::Row &row : rows) {
            const Placed &expected = placed.at(row.uuid("id"_L1));
            QVERIFY2(row.text("name"_L1) == (expected.isWatched ? expected.environment : QString()),
                     qUtf8Printable(expected.secret));
            if (expected.isWatched)
                ++gaps;
        }
        QVERIFY(gaps > 0 && gaps < rows.size());
    }

    void sqlAndCppAgreeOnLockedLocations()
    {
        QRandomGenerator random = test::seededGenerator();
        const test::TestDatabase db;
        createWorld(db, random, worldWithAgents);
        storage::Transaction tx(db.database.connection());
        std::map<QUuid, lock::LockFile> files;
        for (const storage::Row &row : tx.query(u"SELECT id FROM agents ORDER BY name"_s)) {
            const QUuid agent = row.uuid("id"_L1);
            files[agent] = randomLockFile(random);
            QVERIFY(storage::locks::store(tx, agent, files.at(agent)));
        }
        std::set<bool> hasPlace;
        for (const api::Location &secret : allSecrets()) {
            const domain::StoreLocks agents = storage::locks::listAt(tx, std::nullopt, secret);
            QCOMPARE(agents.size(), files.size());
            for (const domain::StoreLock &agent : agents) {
                const QStringList expected = placesInCode(files.at(agent.agentId), secret);
                QVERIFY2(placesInSql(agent) == expected,
                         qUtf8Printable(agent.agentName + u": "_s + lock::placeText(secret)));
                hasPlace.insert(!expected.isEmpty());
            }
        }
        QCOMPARE(hasPlace.size(), std::size_t{2});
    }
};

QTEST_GUILESS_MAIN(TestSecretRulesSql)
#include "tst_secret_rules_sql.moc"
