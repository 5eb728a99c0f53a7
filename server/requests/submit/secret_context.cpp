#include "server/requests/submit/secret_context.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// Limit for the clusters that are searched for a secret.
constexpr int maxClusters = 1000;

/// Stores in which the secret is missing count only if it is present in none.
const QString selectHoldingStores = uR"(
    SELECT to_jsonb(ARRAY(
        SELECT cluster_name FROM secrets WHERE :needs_stores AND provider_type = :provider AND secret_ref = :ref
        GROUP BY cluster_name, status = 'present'
        ORDER BY status = 'present' DESC
        FETCH FIRST 1 ROWS WITH TIES)) AS holding)"_s;

const QString matchesSecret =
    u"t.provider_type = :provider AND starts_with(:ref, t.secret_ref_prefix)"_s;

} // namespace

SecretContext findSecretContext(Transaction &tx, const domain::Location &location,
                                const std::optional<QUuid> &namedProject, KnownStores known)
{
    // Has a row for each claim, and for each other environment of the projects.
    static const QString findContext = u"WITH held AS MATERIALIZED ("_s + selectHoldingStores +
                                       uR"(),
        stores AS MATERIALIZED (
            SELECT holding, CASE WHEN :needs_stores AND (holding = '[]' OR :always) THEN to_jsonb(ARRAY(
                       SELECT DISTINCT name FROM known_stores WHERE provider_type = :provider ORDER BY name)) END AS known
            FROM held)
        SELECT stores.*, )"_s + columnsOf<api::Project>(u"p"_s) +
                                       uR"(, e.name AS environment, e.type,
               (SELECT true FROM environment_targets t WHERE t.environment_id = e.id LIMIT 1) AS has_targets, )"_s +
                                       columnsOf<api::EnvironmentTarget>(u"t"_s) + uR"(
        FROM stores
        LEFT JOIN projects p ON p.id = ANY (:project::uuid || ARRAY(
            SELECT e.project_id FROM environment_targets t JOIN environments e ON e.id = t.environment_id WHERE )"_s +
                                       matchesSecret + uR"())
        LEFT JOIN environments e ON e.project_id = p.id
        LEFT JOIN environment_targets t ON t.environment_id = e.id AND )"_s +
                                       matchesSecret + u" ORDER BY t.id"_s;

    const auto rows = tx.query(findContext, {{"provider", location.providerType},
                                             {"ref", location.effectiveRef},
                                             {"project", namedProject},
                                             {"needs_stores", !location.clusterName},
                                             {"always", known == KnownStores::Always}});
    SecretContext context{.stores = {.holding = rows.front().textList("holding"_L1),
                                     .known = rows.front().textList("known"_L1)}};
    context.stores.holding.sort();
    context.stores.holding = context.stores.holding.mid(0, maxClusters);
    for (const Row &row : rows) {
        if (row.isNull("id"_L1))
            continue;
        ProjectFacts &owner = context.projects[row.uuid("id"_L1)];
        if (!owner.project)
            owner.project = objectFrom<api::Project>(row);
        if (row.isNull("environment"_L1))
            continue;
        const QString name = row.text("environment"_L1);
        const auto type = api::fromWord<api::EnvironmentType>(row.text("type"_L1)).value();
        owner.environments.insert(name, {.type = type, .hasTargets = row.flag("has_targets"_L1)});
        if (!row.isNull("provider_type"_L1))
            context.claims.push_back({.projectId = owner.project->id,
                                      .environment = name,
                                      .target = objectFrom<api::EnvironmentTarget>(row),
                                      .environmentType = type});
    }
    return context;
}

} // namespace sb::storage
