// Random rules and secrets. The coverage names the workflow that a real request gets, and the
// effect of a change is the difference of the coverages before and after it. Whenever a real
// request becomes easier to approve, the effect says so.
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/json_text.h"
#include "tests/support/services/secret_rows.h"

#include <algorithm>
#include <optional>
#include <random>
#include <vector>

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::Reply;

namespace {

struct SeededSecret
{
    QString storeId = {};
    QString type = {};
    QString mount = {};
    QString path = {};

    [[nodiscard]] bool liesIn(const QJsonValue &row) const
    {
        return row[u"store_id"].toString() == storeId && row[u"kv_mount"].toString() == mount &&
               path.startsWith(row[u"secret_ref_prefix"].toString());
    }

    [[nodiscard]] QJsonValue rowIn(const QJsonValue &coverage) const
    {
        QJsonValue found;
        for (const QJsonValue row : coverage[u"rows"].toArray()) {
            if (liesIn(row) && row[u"secret_ref_prefix"].toString().size() >=
                                   found[u"secret_ref_prefix"].toString().size())
                found = row;
        }
        return found;
    }
};

/// The workflows of this test differ only by their number of approvals.
QString outcomeOf(const QJsonValue &rules)
{
    QString outcome = rules[u"environment"].toString();
    for (const QString &type : {u"change"_s, u"read"_s})
        outcome += u' ' + rules[type][u"workflow"].toString() + rules[type][u"text"].toString();
    return outcome;
}

/// Otherwise a change can touch a workflow that the coverage does not show.
bool hasOneWorkflow(const QJsonValue &rules)
{
    return rules[u"change"][u"workflow_id"].isString() && rules[u"read"][u"workflow_id"].isString();
}

bool needsFewer(const QJsonValue &before, const QJsonValue &after)
{
    return after[u"workflow_id"].isString() &&
           after[u"approvals"].toInt() < before[u"approvals"].toInt();
}

const QStringList onCall{u"shop-on-call"_s, u"prod-on-call"_s};

/// A read that `person` tries to approve in an emergency.
struct Probe
{
    QString store = {};
    QString path = {};
    QString person = {};

    [[nodiscard]] bool isWeakerIn(const QJsonValue &effect) const
    {
        return std::ranges::any_of(effect[u"rows"].toArray(), [&](const QJsonValue &row) {
            const bool isLater = QUuid(row[u"store_id"].toString()).isNull();
            return row[u"is_weaker"].toBool() && isLater == (store == "later"_L1) &&
                   path.startsWith(row[u"secret_ref_prefix"].toString());
        });
    }
};

struct Trial
{
    int approvals = 0;
    bool hasEmergency = false;
};

/// A server, and random calls that change its rules.
class SeededSite
{
public:
    explicit SeededSite(unsigned seed)
        : fixture([](config::ServerConfig &config) { config.requestsPerMinute = 0; }),
          m_random(seed)
    {
        fixture.sql(R"(
            INSERT INTO stores (provider_type, name, default_mount, auto_discover)
            VALUES ('vault', 'eu', 'kv', false), ('vault', 'us', 'team', false), ('azure-kv', 'cloud', NULL, false), ('file', 'default', NULL, false);
            INSERT INTO workflow_definitions (name, min_approvers) SELECT 'w' || n, n FROM generate_series(0, 3) AS n;
            INSERT INTO projects (name) VALUES ('shop'), ('crm');
            INSERT INTO environments (project_id, name, type) SELECT id, kind, kind FROM projects, unnest(ARRAY['dev', 'prod']) AS kind)");
        QByteArray inserts;
        for (int count = 0; count < 24; ++count) {
            const QStringList place =
                pick({u"eu vault kv"_s, u"eu vault kv"_s, u"eu vault team"_s, u"us vault team"_s,
                      u"cloud azure-kv "_s, u"default file "_s})
                    .split(u' ');
            QString path = pick({u"a/"_s, u"ab/"_s, u"b/"_s});
            path += pick({u"prod/s"_s, u"x/s"_s}) + QString::number(count);
            if (place[1] == "azure-kv"_L1)
                path.replace(u'/', u'-');
            inserts += test::listedSecret(place[0].toLatin1(), place[1].toLatin1(), path.toLatin1(),
                                          place[2].toLatin1());
            secrets.push_back({.storeId = fixture.value("SELECT id FROM stores WHERE name = '" +
                                                        place[0].toLatin1() + "'"),
                               .type = place[1],
                               .mount = place[2],
                               .path = path});
        }
        fixture.sql(inserts);
    }

    QString pick(const QStringList &words)
    {
        return words.at(static_cast<qsizetype>(m_random() % static_cast<unsigned>(words.size())));
    }

    /// Returns the ID of a random row, or an empty text.
    QString anyId(const QByteArray &from, const QByteArray &order = "name")
    {
        return pick(fixture
                        .value("SELECT coalesce(string_agg(id::text, ' ' ORDER BY " + order +
                               "), '') FROM " + from)
                        .split(u' '));
    }

    QString anyEnvironment()
    {
        return anyId("environments",
                     "name, (SELECT p.name FROM projects p WHERE p.id = project_id)");
    }

    /// Returns a call as a dry run takes it. The server may refuse it.
    QJsonObject nextCall()
    {
        const QString name = u"n"_s + QString::number(++m_made);
        const QString policy = anyId("policy_rules WHERE NOT is_system AND name <> 'planned'");
        const QString environment = u"/environments/"_s + anyEnvironment();
        const QString type = pick({u"dev"_s, u"prod"_s, u"other"_s});
        const auto kind = m_random() % 16;
        if (kind < 5 || policy.isEmpty())
            return callOf(u"POST"_s, u"/policies"_s, randomPolicy(name));
        if (kind < 7)
            return callOf(u"PUT"_s, u"/policies/"_s + policy, randomPolicy(name));
        if (kind == 7)
            return callOf(u"DELETE"_s, u"/policies/"_s + policy, {});
        if (kind < 12) {
            QJsonObject target = randomPlace();
            target[u"provider_type"] = pick({u"vault"_s, u"vault"_s, u"azure-kv"_s, u"file"_s});
            target[u"secret_ref_prefix"] = target.value(u"secret_ref_prefix").toString();
            return callOf(u"PUT"_s, environment + u"/targets"_s,
                          {{u"targets"_s, QJsonArray{target}}});
        }
        if (kind == 12)
            return callOf(u"PUT"_s, environment + u"/type"_s, {{u"type"_s, type}});
        if (kind == 13)
            return callOf(
                u"POST"_s, u"/environments"_s,
                {{u"project_id"_s, anyId("projects")}, {u"name"_s, name}, {u"type"_s, type}});
        if (kind == 14) {
            const QString store = anyId("stores WHERE NOT is_forgotten");
            return callOf(u"PUT"_s, u"/stores/%1/name"_s.arg(store), {{u"name"_s, u"next"_s}});
        }
        const QString path = u"/workflows/"_s + anyId("workflow_definitions");
        QJsonObject workflow = fixture.read(path).toObject();
        workflow[u"min_approvers"] = static_cast<int>(m_random() % 4);
        return callOf(u"PUT"_s, path, workflow);
    }

    /// `owner` is `project/environment`, `project` or empty.
    Reply request(const SeededSecret &secret, const QJsonValue &row, bool isRead,
                  const QString &owner)
    {
        QJsonObject body =
            secret.mount.isEmpty() ? QJsonObject() : test::SecretFixture::inMount(secret.mount);
        body = isRead ? test::SecretFixture::readOf(secret.path, {u"K"_s}, body)
                      : test::SecretFixture::patchOf(secret.path, {u"K"_s}, body);
        body[u"target_provider_type"] = secret.type;
        if (row[u"cluster_name"].isString())
            body[u"cluster_name"] = row[u"cluster_name"];
        if (!owner.isEmpty())
            body[u"project_id"] = fixture.value("SELECT id FROM projects WHERE name = '" +
                                                owner.section(u'/', 0, 0).toLatin1() + "'");
        if (owner.contains(u'/'))
            body[u"environment"] = owner.section(u'/', 1);
        return fixture.trySubmit(body);
    }

    /// Adds emergency grants, and a store that is only connected during `tryRequests`.
    void addEmergenciesAndLaterStore()
    {
        fixture.sql(R"(
            INSERT INTO roles (name, permissions) VALUES ('on-call', '[]');
            UPDATE workflow_definitions SET emergency_role_id = (SELECT id FROM roles WHERE name = 'on-call') WHERE min_approvers > 0;
            INSERT INTO stores (provider_type, name, default_mount, auto_discover, is_forgotten) VALUES ('vault', 'later', 'kv', false, true);
            INSERT INTO policy_rules (name, selector, workflow_id, priority)
            SELECT 'planned', '{"cluster_name": "later", "secret_ref_prefix": "z/"}', id, 1 FROM workflow_definitions WHERE name = 'w3')");
        const QByteArray shop =
            fixture.value("SELECT id FROM projects WHERE name = 'shop'").toLatin1();
        fixture.grant(fixture.addUser(onCall[0]), u"on-call"_s,
                      R"({"project_id":")" + shop + R"("})");
        fixture.grant(fixture.addUser(onCall[1]), u"on-call"_s,
                      R"({"environment_type":"prod","secret_ref_prefix":"a"})");
        m_storeNames = QStringList{u"eu"_s, u"later"_s, u"later"_s, u"next"_s};
    }

    /// Submits a read of each probe, and tries to approve it in an emergency.
    std::vector<std::optional<Trial>> tryRequests(const std::vector<Probe> &probes)
    {
        fixture.sql(
            "UPDATE stores SET is_forgotten = false; UPDATE sessions SET proven_at = now()");
        std::vector<std::optional<Trial>> trials;
        for (const Probe &probe : probes) {
            const Reply read = request({.type = u"vault"_s, .mount = u"kv"_s, .path = probe.path},
                                       QJsonObject{{u"cluster_name"_s, probe.store}}, true, {});
            auto &trial = trials.emplace_back();
            if (read.status != 201)
                continue;
            const QString path = u"/requests/%1/emergency"_s.arg(read.json()[u"id"].toString());
            trial = Trial{
                .approvals = read.json()[u"required_approvals"].toInt(),
                .hasEmergency =
                    fixture.send("POST", path, {{u"reason"_s, u"outage"_s}}, probe.person).status ==
                    200};
        }
        fixture.sql("UPDATE stores SET is_forgotten = true WHERE name = 'later'");
        return trials;
    }

    test::SecretFixture fixture;
    std::vector<SeededSecret> secrets;

private:
    static QJsonObject callOf(const QString &method, const QString &path, const QJsonObject &body)
    {
        return {{u"method"_s, method}, {u"path"_s, u"/api/v1"_s + path}, {u"body"_s, body}};
    }

    /// Sets the key in one of `odds` cases.
    void perhaps(QJsonObject &rules, unsigned odds, const QString &key, const QStringList &values)
    {
        if (m_random() % odds == 0)
            rules[key] = pick(values);
    }

    QJsonObject randomPlace()
    {
        QJsonObject place;
        if (m_random() % 4 != 0)
            place[u"secret_ref_prefix"] = pick({u"a"_s, u"a/"_s, u"a/prod/"_s, u"ab/"_s, u"b"_s,
                                                u"b/x/"_s, u"A-"_s, u"ab-prod-"_s});
        perhaps(place, 3, u"cluster_name"_s, m_storeNames);
        perhaps(place, 4, u"kv_mount"_s, {u"kv"_s, u"team"_s});
        return place;
    }

    QJsonObject randomPolicy(const QString &name)
    {
        QJsonObject selector = randomPlace();
        perhaps(selector, 5, u"type"_s, {u"patch"_s, u"read"_s});
        perhaps(selector, 4, u"environment_type"_s, {u"dev"_s, u"prod"_s});
        perhaps(selector, 8, u"environment"_s, {u"dev"_s, u"prod"_s});
        perhaps(selector, 8, u"project_id"_s, {anyId("projects")});
        return {{u"name"_s, name},
                {u"selector"_s, selector},
                {u"workflow_id"_s, anyId("workflow_definitions")},
                {u"priority"_s, static_cast<int>(m_random() % 3) + 1},
                {u"enabled"_s, m_random() % 8 != 0}};
    }

    std::mt19937 m_random;
    int m_made = 0;
    QStringList m_storeNames{u"eu"_s, u"us"_s, u"cloud"_s, u"next"_s};
};

/// Returns the names of the production environments, such as `shop/prod`.
QStringList productionOf(const SeededSite &site)
{
    return site.fixture
        .value("SELECT coalesce(string_agg(p.name || '/' || e.name, ','), '') FROM environments e "
               "JOIN projects p ON p.id = e.project_id WHERE e.type = 'prod'")
        .split(u',', Qt::SkipEmptyParts);
}

} // namespace

class TestCoverageSeeded : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void coverageAndEffectMatchRealRequestsAfterRandomEdits_data();
    void coverageAndEffectMatchRealRequestsAfterRandomEdits();
    void editsThatMakeApprovalEasierAreReportedAsWeaker();

    /// The seeds reach the cases that matter.
    void cleanupTestCase() { QVERIFY(m_weakerSecrets > 0); }

private:
    void compareWithRequests(SeededSite &site, const QJsonValue &coverage);
    void compareWithEffect(const SeededSite &site, const QJsonValue &before,
                           const QJsonValue &after, const QJsonValue &effect,
                           const QStringList &wasProduction);

    int m_weakerSecrets = 0;
};

void TestCoverageSeeded::compareWithRequests(SeededSite &site, const QJsonValue &coverage)
{
    for (const SeededSecret &secret : site.secrets) {
        const QJsonValue row = secret.rowIn(coverage);
        QVERIFY2(row.isObject(), qPrintable(secret.path));
        for (const bool isRead : {false, true}) {
            const QJsonValue needed = row[u"rules"][isRead ? u"read"_s : u"change"_s];
            const Reply real = site.request(secret, row, isRead, {});
            const QByteArray failureText = test::jsonText(row.toObject()) + real.body;
            QVERIFY2(real.status == (needed[u"workflow_id"].isString() ? 201 : 422),
                     failureText.constData());
            QVERIFY2(real.json()[u"workflow_id"] == needed[u"workflow_id"],
                     failureText.constData());

            // Naming a project or environment never gets another rule.
            const Reply other = site.request(
                secret, row, isRead, site.pick({u""_s, u"crm"_s, u"shop/dev"_s, u"crm/prod"_s}));
            if (other.status != 201)
                continue;
            QVERIFY2(other.json()[u"workflow_id"] == needed[u"workflow_id"],
                     (failureText + other.body).constData());
        }
    }
}

void TestCoverageSeeded::compareWithEffect(const SeededSite &site, const QJsonValue &before,
                                           const QJsonValue &after, const QJsonValue &effect,
                                           const QStringList &wasProduction)
{
    const QByteArray failureText = test::jsonText(effect.toObject());
    const QStringList isProduction = productionOf(site);
    int changed = 0;
    int weaker = 0;
    int undecided = 0;
    for (const SeededSecret &secret : site.secrets) {
        const QJsonValue then = secret.rowIn(before)[u"rules"];
        const QJsonValue now = secret.rowIn(after)[u"rules"];
        const bool isPlain = hasOneWorkflow(then) && hasOneWorkflow(now);
        undecided += isPlain ? 0 : 1;
        const bool leavesProduction = wasProduction.contains(then[u"environment"].toString()) &&
                                      !isProduction.contains(now[u"environment"].toString());
        if (outcomeOf(then) == outcomeOf(now) && !leavesProduction)
            continue;
        const bool isWeaker = leavesProduction || needsFewer(then[u"change"], now[u"change"]) ||
                              needsFewer(then[u"read"], now[u"read"]);
        ++changed;
        weaker += isWeaker ? 1 : 0;
        bool hasRow = false;
        for (const QJsonValue row : effect[u"rows"].toArray()) {
            const bool isEqual = outcomeOf(row[u"before"]) == outcomeOf(then) &&
                                 outcomeOf(row[u"after"]) == outcomeOf(now) &&
                                 row[u"is_weaker"].toBool() == isWeaker;
            hasRow = hasRow || (secret.liesIn(row) && (isEqual || !isPlain));
        }
        QVERIFY2(hasRow, (secret.path.toUtf8() + failureText).constData());
    }
    const auto fits = [&](const QString &member, int count) {
        return effect[member].toInt() >= count && effect[member].toInt() <= count + undecided;
    };
    QVERIFY2(fits(u"changed_secrets"_s, changed) && fits(u"weaker_secrets"_s, weaker),
             failureText.constData());
    QVERIFY2(weaker == 0 || effect[u"is_weaker"].toBool(), failureText.constData());
    m_weakerSecrets += weaker;
}

void TestCoverageSeeded::coverageAndEffectMatchRealRequestsAfterRandomEdits_data()
{
    QTest::addColumn<unsigned>("seed");
    for (const unsigned seed : {1U, 2U, 3U})
        QTest::addRow("seed %u", seed) << seed;
}

void TestCoverageSeeded::coverageAndEffectMatchRealRequestsAfterRandomEdits()
{
    QFETCH(const unsigned, seed);
    SeededSite site(seed);
    QJsonValue coverage = site.fixture.read(u"/coverage"_s);
    for (int step = 1; step <= 30 && !QTest::currentTestFailed(); ++step) {
        const QJsonObject call = site.nextCall();
        const QByteArray method = call[u"method"].toString().toLatin1();
        const QStringList wasProduction = productionOf(site);
        const QJsonValue tried =
            site.fixture.send("POST", u"/dry-run"_s, {{u"calls"_s, QJsonArray{call}}}).json();
        const Reply made = site.fixture.call(
            method, call[u"path"].toString(), u"admin"_s,
            method == "DELETE" ? QByteArray() : test::jsonText(call[u"body"].toObject()),
            {{"Prefer", "return=representation"}});
        QVERIFY2(made.json()[u"effect"][u"lines"].toArray() == tried[u"effect"][u"lines"].toArray(),
                 (test::jsonText(call) + made.body).constData());
        const QJsonValue after = site.fixture.read(u"/coverage"_s);
        compareWithEffect(site, coverage, after, tried[u"effect"], wasProduction);
        coverage = after;
        if (step % 10 == 0)
            compareWithRequests(site, coverage);
    }
}

void TestCoverageSeeded::editsThatMakeApprovalEasierAreReportedAsWeaker()
{
    std::vector<Probe> probes;
    for (const QString &store : {u"eu"_s, u"later"_s}) {
        for (const QString &path : {u"a/prod/db"_s, u"ab/db"_s, u"b/x/db"_s}) {
            probes.push_back({store, path, onCall[0]});
            probes.push_back({store, path, onCall[1]});
        }
    }
    int widerEmergencies = 0;
    int weakerLaterStores = 0;
    for (const unsigned seed : {1U, 2U}) {
        SeededSite site(seed);
        site.addEmergenciesAndLaterStore();
        auto before = site.tryRequests(probes);
        for (int step = 0; step < 30; ++step) {
            const QJsonObject call = site.nextCall();
            const Reply made =
                site.fixture.send("POST", u"/apply"_s, {{u"calls"_s, QJsonArray{call}}});
            if (made.status != 200)
                continue;
            const QJsonValue effect = made.json()[u"effect"];
            const auto after = site.tryRequests(probes);
            for (std::size_t at = 0; at < probes.size(); ++at) {
                const Probe &probe = probes[at];
                const auto &was = before[at];
                const auto &is = after[at];
                if (!was || !is)
                    continue;
                const bool needsFewer = is->approvals < was->approvals;
                const bool isWider = is->hasEmergency && !was->hasEmergency && was->approvals > 0;
                const QByteArray failureText =
                    u"%1:%2 %3 "_s.arg(probe.store, probe.path, probe.person).toUtf8() +
                    test::jsonText(call) + made.body;
                QVERIFY2(!(needsFewer || isWider) ||
                             (effect[u"is_weaker"].toBool() && probe.isWeakerIn(effect)),
                         failureText.constData());
                widerEmergencies += static_cast<int>(isWider);
                weakerLaterStores += static_cast<int>(needsFewer && probe.store == "later"_L1);
            }
            before = after;
        }
    }
    QVERIFY(widerEmergencies > 0);
    QVERIFY(weakerLaterStores > 0);
}

QTEST_GUILESS_MAIN(TestCoverageSeeded)
#include "tst_coverage_seeded.moc"
