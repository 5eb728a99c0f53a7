// PlaceSearch offers only a few plain places. In random companies, its answers equal those of a
// walk through every request that can be made.
#include "shared/core/uuid_text.h"
#include "tests/server/policies/rule_sets.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::domain;

namespace {

const QStringList folders{u"a/"_s, u"a/b/"_s, u"a/b/c/"_s, u"d/"_s};
const QStringList mounts{u"kv"_s, u"team"_s};
const QStringList environments{u"dev"_s, u"prod"_s};

class RandomCompany
{
public:
    explicit RandomCompany(quint32 seed) : m_random(seed)
    {
        rules.stores = {test::storeNamed({u"eu"_s, u"old"_s}), test::storeNamed({u"us"_s})};
        rules.workflows = {{.id = QUuid::createUuid()}};
        for (int count = 0; count < 2; ++count) {
            rules.projects.push_back({.id = QUuid::createUuid()});
            m_projects.append(core::toText(rules.projects.back().id));
            for (const QString &name : environments)
                addEnvironment(name);
        }
        for (int priority = 0; priority < 4; ++priority) {
            rules.policies.push_back(
                {.selector = scope(), .workflowId = rules.workflows[0].id, .priority = priority});
            if (const auto type = maybe({u"read"_s, u"patch"_s}))
                rules.policies.back().selector.emplace(u"type"_s, *type);
        }
        rules = test::withClaims(rules);
    }

    Scope scope()
    {
        const std::map<QString, QStringList> words{
            {u"project_id"_s, m_projects},
            {u"environment"_s, environments},
            {u"environment_type"_s, environments},
            {u"cluster_name"_s, {u"eu"_s, u"old"_s, u"us"_s}},
            {u"kv_mount"_s, mounts},
            {u"secret_ref_prefix"_s, folders}};
        Scope made;
        for (const auto &[key, values] : words) {
            if (const auto value = maybe(values))
                made.emplace(key, *value);
        }
        return made;
    }

    [[nodiscard]] std::vector<ScopeTarget> allPlaces() const
    {
        std::vector<ScopeTarget> all;
        for (const RuleStore &store : rules.stores) {
            for (const QString &mount : mounts + QStringList{u"spare"_s}) {
                for (const QString &folder : folders + QStringList{QString()})
                    all.push_back(
                        claimedPlace(placeWithoutOwner(store, mount, folder + u'x'), rules.claims));
            }
        }
        return all;
    }

    LintInput rules;

private:
    std::optional<QString> maybe(const QStringList &words)
    {
        return m_random.bounded(3) == 0 ? std::optional(words[m_random.bounded(words.size())])
                                        : std::nullopt;
    }

    void addEnvironment(const QString &name)
    {
        rules.environments.push_back({.projectId = rules.projects.back().id,
                                      .name = name,
                                      .type = m_random.bounded(2) == 0
                                                  ? api::EnvironmentType::Prod
                                                  : api::EnvironmentType::Dev});
        for (int count = m_random.bounded(3); count > 0; --count)
            rules.environments.back().targets.push_back(
                {.providerType = u"vault"_s,
                 .clusterName = maybe({u"eu"_s, u"us"_s}),
                 .kvMount = maybe(mounts),
                 .secretRefPrefix = folders.value(m_random.bounded(5))});
    }

    QRandomGenerator m_random;
    QStringList m_projects;
};

} // namespace

class TestPlaceSearch : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void representativePlacesAgreeWithExhaustiveSearch()
    {
        for (quint32 seed = 0; seed < 150; ++seed) {
            RandomCompany company(seed);
            const PlaceSearch places(company.rules);
            for (const api::Policy &policy : company.rules.policies) {
                std::vector<ScopeTarget> decided = company.allPlaces();
                std::erase_if(decided, [&](const ScopeTarget &place) {
                    return !places.decides(policy, place);
                });
                QVERIFY2(decided.empty() || !places.shadowingPolicy(policy),
                         QByteArray::number(seed).constData());
                for (int count = 0; count < 8; ++count)
                    QVERIFY2(agrees(places, policy, decided, company.scope()),
                             QByteArray::number(seed).constData());
            }
        }
    }

private:
    /// Asks whether the scope covers some of the policy's places, and whether it misses some.
    static bool agrees(const PlaceSearch &places, const api::Policy &policy,
                       const std::vector<ScopeTarget> &decided, const Scope &scope)
    {
        const auto finds = [&](const Bounds &bounds, bool isCovered) {
            return std::ranges::any_of(places.areasOf(policy.selector), [&](const Area &area) {
                return places.anyPlace(area, bounds, [&](const ScopeTarget &place) {
                    return places.decides(policy, place) && scopeCovers(scope, place) == isCovered;
                });
            });
        };
        const auto covered = std::ranges::count_if(decided, std::bind_front(scopeCovers, scope));
        return finds(places.boundsOf(scope), true) == (covered > 0) &&
               finds({}, false) == (covered < std::ssize(decided));
    }
};

QTEST_GUILESS_MAIN(TestPlaceSearch)
#include "tst_place_search.moc"
