#include "server/inventory/secret_repository.h"

#include "server/platform/common/scope_match.h"
#include "server/platform/database/conditions.h"
#include "server/platform/database/object_rows.h"
#include "server/platform/database/search_patterns.h"
#include "server/projects/secret_name_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// SQL condition: secret `s` is in its store's default mount.
const QString isInDefaultMount = uR"(
    (s.store_id, s.kv_mount) IN (SELECT id, default_mount FROM stores WHERE default_mount IS NOT NULL))"_s;

/// Builds the CTE `place`, with the places that a viewer's scopes cover. Queries then look up the
/// secrets in those places. This follows the same rule as domain::placeOf and domain::scopeCovers.
///
/// A scope with a project or environment covers the targets of matching environments, as far as
/// scope and target overlap. If neither names a mount, that place spans all mounts. Any other place
/// without a mount is in the default mount.
///
/// A place with an `owner` only covers that environment's secrets, because a more specific target
/// may claim some of the secrets under its prefix.
const QString placesOfViewer = uR"(
        WITH scope AS MATERIALIZED (
            SELECT * FROM jsonb_to_recordset(?::jsonb)
                AS g (project_id text, environment text, environment_type text, provider_type text,
                      secret_ref_prefix text, cluster_name text, kv_mount text)),
        place AS MATERIALIZED (
            SELECT provider_type, cluster_name, kv_mount, coalesce(secret_ref_prefix, '') AS prefix, NULL::uuid AS owner
            FROM scope WHERE num_nonnulls(project_id, environment, environment_type) = 0
            UNION ALL
            SELECT t.provider_type, coalesce(g.cluster_name, t.cluster_name), coalesce(g.kv_mount, t.kv_mount),
                   CASE WHEN starts_with(g.secret_ref_prefix, t.secret_ref_prefix) THEN g.secret_ref_prefix
                        ELSE t.secret_ref_prefix END, e.id
            FROM scope g
            CROSS JOIN LATERAL (SELECT * FROM environments WHERE project_id::text = g.project_id
                                UNION ALL SELECT * FROM environments WHERE g.project_id IS NULL OFFSET 0) AS e
            CROSS JOIN LATERAL (SELECT * FROM store_targets WHERE environment_id = e.id OFFSET 0) AS t
            WHERE num_nonnulls(g.project_id, g.environment, g.environment_type) > 0
              AND (g.environment IS NULL OR g.environment = e.name)
              AND (g.environment_type IS NULL OR g.environment_type = e.type)
              AND (g.provider_type IS NULL OR g.provider_type = t.provider_type)
              AND (g.cluster_name IS NULL OR t.cluster_name IS NULL OR g.cluster_name = t.cluster_name)
              AND (g.kv_mount IS NULL OR t.kv_mount IS NULL OR g.kv_mount = t.kv_mount)
              AND (g.secret_ref_prefix IS NULL OR starts_with(g.secret_ref_prefix, t.secret_ref_prefix)
                                               OR starts_with(t.secret_ref_prefix, g.secret_ref_prefix))))"_s;
const QString isInViewerPlace = uR"((
              (p.provider_type IS NULL OR p.provider_type = s.provider_type)
              AND (p.cluster_name IS NULL OR p.cluster_name = s.cluster_name)
              AND (p.kv_mount IS NOT DISTINCT FROM s.kv_mount
                   OR (p.kv_mount IS NULL AND (p.owner IS NOT NULL OR )"_s +
                                isInDefaultMount + uR"()))
              AND starts_with(s.secret_ref, p.prefix)))"_s;

/// SQL for the column `is_deleted`. As in secret_pages::findDeletion, a delete doesn't count if the
/// secret was seen after it.
const QString deletedColumn = uR"(
    CASE WHEN s.status = 'missing' THEN (
        SELECT sb_ends_with_delete(same) AND EXISTS (
            SELECT FROM access_requests n WHERE n.secret_id = ANY (same) AND n.deletes_secret AND n.status = 'executed'
                                            AND n.finished_at >= least(s.last_seen_at, s.missing_at))
        FROM sb_same_secrets(s.id) AS same) END AS is_deleted,)"_s;

/// Without the SELECT around `hasWaitingChange`, PostgreSQL may read all open requests for just one
/// page of secrets.
const QString secretColumns = u' ' + columnsOf<api::DiscoveredSecret>(u"s"_s) + u',' +
                              secretDateColumns + u", (SELECT"_s + hasWaitingChange +
                              u") AS change_waits, sb_is_unreadable(s) AS is_unreadable,"_s +
                              deletedColumn + secret_names::column(u"s.store_id"_s);

ListedSecret secretFrom(const Row &row, const api::SecretNames &names)
{
    auto secret = objectFrom<ListedSecret>(row);
    secret.secretName = names.nameOf(domain::placeOf(secret, {}).location);
    secret.dates = secretDatesFrom(row);
    secret.isDeleted = row.flag("is_deleted"_L1);
    if (row.flag("change_waits"_L1))
        secret.changeWaits = true;
    if (row.flag("is_unreadable"_L1))
        secret.unreadable = true;
    return secret;
}

void addWords(Conditions &all, const SecretFilter &filter)
{
    static const QString hasAll =
        u" LIKE ALL (ARRAY(SELECT jsonb_array_elements_text(?::jsonb)))"_s;

    QString text = filter.withKeys ? u"(s.search_text || s.search_keys)"_s : u"s.search_text"_s;
    // `search_text` starts with the reference, so prepending the mount gives the name that Vault
    // uses.
    if (filter.words.join(QString()).contains(u'/'))
        text = u"concat(lower(s.kv_mount) || '/', "_s + text + u')';
    const QString hasWords = searchedText(u"?"_s, u"?"_s, text) + hasAll;
    const WordSearch search = wordSearchFor(filter.words);
    const CaseTable &letters = search.letters;
    QString either = text + hasAll + u" AND "_s + hasWords;
    std::vector<SqlValue> values{jsonText(search.roughPatterns), letters.from, letters.to,
                                 jsonText(search.patterns)};
    if (!filter.typedWords.isEmpty()) {
        either += u" OR "_s + hasWords;
        values.insert(values.end(), {letters.from, letters.to,
                                     jsonText(wordSearchFor(filter.typedWords).patterns)});
    }
    all.add(either, values);
}

void addPrefix(Conditions &all, const QString &prefix)
{
    all.add(uR"(starts_with(s.secret_ref, ?)
                OR ?::text <> lower(?::text) AND starts_with(s.secret_ref, sb_folded_name(s.provider_type, ?)))"_s,
            {prefix, prefix, prefix, prefix});
}

/// Returns the filter's conditions for a row `s` of secrets. The condition for `dueBefore` is only
/// a prefilter, because the exact date depends on the secret's environment.
Conditions conditionsOfSecrets(const SecretFilter &filter)
{
    Conditions all;
    all.add(u"s.status <> 'unknown'"_s);
    if (filter.ids)
        all.add(u"s.id BETWEEN ?::uuid AND ?::uuid"_s, {filter.ids->first, filter.ids->last});
    if (filter.clusterName && filter.renamedStores)
        all.add(u"s.cluster_name = ? OR jsonb_exists(?::jsonb, s.store_id::text)"_s,
                {*filter.clusterName, jsonText(*filter.renamedStores)});
    else
        all.addIfSet(u"s.cluster_name = ?"_s, filter.clusterName);
    all.addIfSet(u"s.provider_type = ?"_s, filter.providerType);
    all.addIfSet(u"s.provider_type = ?"_s, filter.typeInName);
    all.addIfSet(u"s.store_id = ?::uuid"_s, filter.storeInName);
    if (filter.refPrefix)
        addPrefix(all, *filter.refPrefix);
    all.addIfSet(u"s.status = ?"_s, filter.status);
    if (!filter.labels.isEmpty())
        all.add(u"s.labels @> ?::jsonb"_s, {jsonText(filter.labels)});
    all.addIfSet(
        u"sb_due_at(s, (SELECT min(max_age_seconds) FROM environment_watches WHERE max_age_seconds > 0)) < sb_ts(?)"_s,
        filter.dueBefore);
    if (filter.changedOutside)
        all.add(u"s.changed_outside_at IS NOT NULL"_s);
    if (filter.lacksKeys)
        all.add(u"s.status = 'present' AND s.key_names IS NULL"_s);
    if (!filter.words.isEmpty())
        addWords(all, filter);
    return all;
}

/// Fills the page from `rows`, which has one extra row if there's a next page.
void fillPage(SecretPage &secrets, const std::vector<Row> &rows, int limit)
{
    const api::SecretNames names = secret_names::from(rows);
    for (const Row &row : rows) {
        if (secrets.items.size() == static_cast<std::size_t>(limit)) {
            secrets.next = secrets.items.back().id;
            break;
        }
        secrets.items.push_back(secretFrom(row, names));
    }
}

/// Returns the conditions of the filter and of the viewer's access, or nullopt if the access
/// depends on environments or on several scopes.
std::optional<Conditions> plainConditionsOf(const SecretViewer &viewer, const SecretFilter &filter)
{
    Conditions all = conditionsOfSecrets(filter);
    if (viewer.all)
        return all;
    if (viewer.scopes.size() != 1)
        return std::nullopt;
    const QJsonObject scope = viewer.scopes.first().toObject();
    if (domain::namesOwner(domain::scopeFromStored(scope)))
        return std::nullopt;
    const auto rule = [&](QLatin1StringView key) {
        return scope.contains(key) ? std::optional(scope.value(key).toString()) : std::nullopt;
    };
    all.addIfSet(u"s.cluster_name = ?"_s, rule("cluster_name"_L1));
    all.addIfSet(u"s.provider_type = ?"_s, rule("provider_type"_L1));
    if (const auto prefix = rule("secret_ref_prefix"_L1))
        addPrefix(all, *prefix);
    if (const auto mount = rule("kv_mount"_L1))
        all.add(u"s.kv_mount = ?"_s, {*mount});
    else
        all.add(u"s.kv_mount IS NULL OR "_s + isInDefaultMount);
    return all;
}

/// The WITH clause of a statement under construction, and its bound values.
struct SecretLists
{
    QString sql = {};
    std::vector<SqlValue> values = {};

    void append(const QString &more, const std::vector<SqlValue> &itsValues = {})
    {
        sql += more;
        values.append_range(itsValues);
    }
};

/// Builds the CTE `found`, with the matching secrets in the viewer's places. A secret appears once
/// for each place that it's in.
SecretLists secretsInPlacesOf(const SecretViewer &viewer, const SecretFilter &filter)
{
    // OFFSET makes PostgreSQL start from the places. Otherwise it expects a search to match only
    // one secret, and compares every match with every place.
    static const QString listFound = uR"(,
        found AS (
            SELECT s.cluster_name, s.secret_ref, s.id, p.owner
            FROM place p CROSS JOIN LATERAL (
                SELECT * FROM (
                    SELECT * FROM secrets WHERE p.prefix = '' AND cluster_name = p.cluster_name
                    UNION ALL
                    SELECT * FROM secrets WHERE (p.prefix <> '' OR p.cluster_name IS NULL)
                                            AND secret_ref ~>=~ p.prefix AND secret_ref ~<~ (p.prefix || repeat(chr(1114111), 2))) AS s
                WHERE %1 OFFSET 0) AS s
            WHERE %2))"_s;

    const Conditions matches = conditionsOfSecrets(filter);
    SecretLists lists{.sql = placesOfViewer, .values = {jsonText(viewer.scopes)}};
    lists.append(listFound.arg(matches.sql, isInViewerPlace), matches.values);
    return lists;
}

/// Builds the CTE `seen`, with the matching secrets that the viewer may see. Unless the order is by
/// name, it includes their `environment_id` and `due_at`.
SecretLists secretsSeenBy(const SecretViewer &viewer, const SecretFilter &filter,
                          api::SecretOrder order = api::SecretOrder::Name)
{
    static const QString listMatches =
        u"WITH %1 AS (SELECT s.cluster_name, s.secret_ref, s.id, NULL::uuid AS owner FROM secrets s WHERE %2)"_s;
    // PostgreSQL expects few rows on both sides and would use a nested loop. It can't do that for a
    // full join, so we use one.
    static const QString listSeen = uR"(,
        seen AS MATERIALIZED (
            SELECT %1 cluster_name, secret_ref, id %2
            FROM (SELECT * FROM found FULL JOIN sb_placed_secrets(ARRAY(SELECT id FROM found WHERE %3)) ON secret_id = id OFFSET 0) AS placed
            WHERE %4))"_s;

    const bool placesAll = order != api::SecretOrder::Name || filter.dueBefore;
    const auto plain = plainConditionsOf(viewer, filter);
    if (plain && !placesAll)
        return {.sql = listMatches.arg(u"seen"_s, plain->sql), .values = plain->values};
    SecretLists lists =
        plain ? SecretLists{.sql = listMatches.arg(u"found"_s, plain->sql), .values = plain->values}
              : secretsInPlacesOf(viewer, filter);
    Conditions kept;
    kept.add(u"id IS NOT NULL AND (owner IS NULL OR owner = environment_id)"_s);
    kept.addIfSet(u"due_at < sb_ts(?)"_s, filter.dueBefore);
    lists.append(listSeen.arg(plain ? QString() : u"DISTINCT"_s,
                              placesAll ? u", environment_id, due_at"_s : QString(),
                              placesAll ? u"true"_s : u"owner IS NOT NULL"_s, kept.sql),
                 kept.values);
    return lists;
}

/// SQL for the environment of the secret `:after`, which is the last one on the previous page.
const QString environmentOfCursor =
    u"(SELECT environment_id FROM sb_placed_secrets(ARRAY[sb_secret_id(:after::uuid)]))"_s;

/// Adds two CTEs: `sorted`, which is `seen` plus a `sort_key`, and `start`, which has the key where
/// the previous page ended.
void addSortKeys(SecretLists &lists, const SecretPageRequest &page)
{
    static const QString byName = uR"(,
        sorted AS (SELECT *, 0::bigint AS sort_key FROM seen), start (sort_key) AS (SELECT 0::bigint))"_s;
    // Cursors encode this key as a timestamp, so it's clamped to between 0 and the end of the year
    // 9999.
    static const QString byDate = uR"(,
        sorted AS (SELECT *, greatest(least(sb_us(due_at), 253402300799999999), 0) AS sort_key FROM seen),
        start (sort_key) AS (SELECT ?::bigint))"_s;
    // Only the environments that occur in the results are numbered, so the numbers can't be reused
    // from one page to the next.
    static const QString byProject = uR"(,
        last (environment_id) AS MATERIALIZED )"_s +
                                     environmentOfCursor + uR"(,
        numbered AS (
            SELECT e.id AS environment_id, row_number() OVER (ORDER BY (SELECT p.name FROM projects p WHERE p.id = e.project_id), e.name) AS nth
            FROM environments e WHERE e.id = ANY (ARRAY(SELECT environment_id FROM seen UNION SELECT environment_id FROM last))),
        sorted AS (
            SELECT * FROM (SELECT seen.*, coalesce(nth, 253402300799999999) AS sort_key
                           FROM seen FULL JOIN numbered USING (environment_id) OFFSET 0) AS joined
            WHERE id IS NOT NULL),
        start (sort_key) AS (SELECT coalesce((SELECT nth FROM numbered JOIN last USING (environment_id)), 253402300799999999)))"_s;

    if (page.order == api::SecretOrder::Due)
        lists.append(byDate, {page.afterSortKey});
    else
        lists.append(page.order == api::SecretOrder::Project ? byProject : byName);
}

/// Reads the total and the page in one statement, because most of the work is finding the secrets.
SecretPage pageOfSeen(Transaction &tx, const SecretViewer &viewer, const SecretFilter &filter,
                      const SecretPageRequest &page)
{
    static const QString selectPage = uR"(,
        page AS (
            SELECT id, sort_key FROM sorted
            WHERE :after::uuid IS NULL OR (sort_key, cluster_name, secret_ref, id) >
                  (SELECT start.sort_key, l.cluster_name, l.secret_ref, l.id FROM start, secrets l WHERE l.id = :after)
            ORDER BY sort_key, cluster_name, secret_ref, id
            LIMIT ? OFFSET ?)
        SELECT * FROM (SELECT count(*) AS total FROM seen) AS every
        LEFT JOIN (SELECT page.sort_key, )"_s +
                                      secretColumns +
                                      uR"( FROM page JOIN secrets s USING (id)) AS listed ON true
        ORDER BY sort_key, cluster_name, secret_ref, id)"_s;

    SecretLists lists = secretsSeenBy(viewer, filter, page.order);
    addSortKeys(lists, page);
    lists.append(selectPage, {{"after", page.after}, page.limit + 1, page.offset});
    const auto rows = tx.query(lists.sql, lists.values);
    SecretPage secrets{.total = rows.front().integer("total"_L1)};
    // If the page is empty, the query still returns one row, which only has the total.
    if (!rows.front().optionalUuid("id"_L1))
        return secrets;
    fillPage(secrets, rows, page.limit);
    secrets.lastSortKey = rows.at(secrets.items.size() - 1).integer("sort_key"_L1);
    return secrets;
}

std::int64_t countSeen(Transaction &tx, const SecretViewer &viewer, const SecretFilter &filter)
{
    const SecretLists lists = secretsSeenBy(viewer, filter);
    return tx.query(lists.sql + u" SELECT count(*) AS total FROM seen"_s, lists.values)
        .front()
        .integer("total"_L1);
}

/// Returns whether the filter needs a full table scan, because no index supports it.
bool readsAllSecrets(const SecretFilter &filter)
{
    return !filter.words.isEmpty() || filter.status == "missing"_L1;
}

/// Reads a page sorted by name from an index. Returns nullopt if that wouldn't be faster than
/// `pageOfSeen`.
std::optional<SecretPage> pageFromIndex(Transaction &tx, const SecretViewer &viewer,
                                        const SecretFilter &filter, const SecretPageRequest &page)
{
    // Secrets are never deleted or reordered, so the last id identifies the start of the next page.
    static const QString followers = uR"(
        SELECT * FROM secrets
        WHERE status <> 'unknown' AND (:after::uuid IS NULL OR (cluster_name, secret_ref, id) >
              (SELECT l.cluster_name, l.secret_ref, l.id FROM secrets l WHERE l.id = :after)))"_s;
    static const QString nextFew =
        followers + u" ORDER BY cluster_name, secret_ref, id LIMIT 500"_s;
    static const QString listSecrets = u"SELECT"_s + secretColumns + uR"(
        FROM (SELECT * FROM (%1) s WHERE %2 ORDER BY cluster_name, secret_ref, id LIMIT ? OFFSET ?) s
        ORDER BY s.cluster_name, s.secret_ref, s.id)"_s;

    auto wanted = plainConditionsOf(viewer, filter);
    if (!wanted)
        return std::nullopt;
    wanted->values.insert(wanted->values.end(),
                          {page.limit + 1, page.offset, SqlValue("after", page.after)});
    // For a filter that no index supports, `pageOfSeen` reads the table once for both total and
    // page. But if most secrets match, sorting them takes as long again, and the next few rows fill
    // the page anyway. So try those rows first.
    const bool readsAll = readsAllSecrets(filter);
    const std::vector<Row> rows =
        tx.query(listSecrets.arg(readsAll ? nextFew : followers, wanted->sql), wanted->values);
    if (readsAll && std::ssize(rows) <= page.limit)
        return std::nullopt;
    SecretPage secrets{.total = countSeen(tx, viewer, filter)};
    fillPage(secrets, rows, page.limit);
    return secrets;
}

/// Reads a page sorted by project from just the next few environments. Returns nullopt if their
/// secrets don't fill it. Without this shortcut, a viewer who can see all secrets would have to
/// wait while the environment of every one is determined.
std::optional<SecretPage> pageOfNextEnvironments(Transaction &tx, const SecretViewer &viewer,
                                                 const SecretFilter &filter,
                                                 const SecretPageRequest &page)
{
    constexpr int fewSecrets = 500;
    constexpr int secretsPerEnvironment = 5;
    static const QString listNext = uR"(
        WITH last AS (SELECT p.name AS project, e.name FROM environments e JOIN projects p ON p.id = e.project_id
                      WHERE e.id = )"_s +
                                    environmentOfCursor + uR"()
        SELECT e.project_id, e.name FROM projects p JOIN environments e ON e.project_id = p.id
        WHERE :after IS NULL OR p.name >= (SELECT project FROM last) AND (p.name, e.name) >= (SELECT * FROM last)
        ORDER BY p.name, e.name LIMIT ?)"_s;

    if (!viewer.all || readsAllSecrets(filter))
        return std::nullopt;
    const std::int64_t total = countSeen(tx, viewer, filter);
    if (total <= fewSecrets)
        return std::nullopt;
    const std::int64_t environments =
        2 + (std::int64_t{page.offset} + page.limit) / secretsPerEnvironment;
    SecretViewer ofNext;
    for (const auto rows = tx.query(listNext, {{"after", page.after}, environments});
         const Row &row : rows)
        ofNext.scopes.append(QJsonObject{{u"project_id"_s, row.text("project_id"_L1)},
                                         {u"environment"_s, row.text("name"_L1)}});
    SecretPage secrets = pageOfSeen(tx, ofNext, filter, page);
    secrets.total = total;
    return secrets.next ? std::optional(std::move(secrets)) : std::nullopt;
}

SecretPage pageOfSecrets(Transaction &tx, const SecretViewer &viewer, const SecretFilter &filter,
                         const SecretPageRequest &page)
{
    std::optional<SecretPage> found;
    // Both shortcuts count in a separate query. With a due date filter, that would compute all due
    // dates twice, so we skip them.
    if (!filter.dueBefore && page.order == api::SecretOrder::Name)
        found = pageFromIndex(tx, viewer, filter, page);
    if (!filter.dueBefore && page.order == api::SecretOrder::Project)
        found = pageOfNextEnvironments(tx, viewer, filter, page);
    return found ? std::move(*found) : pageOfSeen(tx, viewer, filter, page);
}

} // namespace

domain::SecretDates secretDatesFrom(const Row &row)
{
    return {.ownDueAt = row.optionalTime("own_due_at"_L1),
            .neverDue = row.flag("never_due"_L1),
            .expiresAtSource = row.optionalTime("expires_at_source"_L1),
            .oldSince = row.optionalTime("old_since"_L1),
            .isAgeExact = row.flag("is_age_exact"_L1),
            .providerType = row.text("dated_type"_L1)};
}

SecretPage secrets::list(Transaction &tx, const SecretViewer &viewer, const SecretFilter &filter,
                         const SecretPageRequest &page)
{
    tx.planForTheseValues();
    SecretPage found = pageOfSecrets(tx, viewer, filter, page);
    if (filter.withKeys && !filter.words.isEmpty()) {
        SecretFilter unsearched = filter;
        unsearched.words.clear();
        unsearched.lacksKeys = true;
        found.withUnknownKeys = countSeen(tx, viewer, unsearched);
    }
    tx.planOnce();
    return found;
}

api::SecretsSummary secrets::summarise(Transaction &tx, const SecretViewer &viewer,
                                       core::Timestamp now)
{
    static const QString countOverdue = u" SELECT count(*) AS total, count(*) FILTER (WHERE "_s +
                                        hasWaitingChange +
                                        u") AS with_change FROM seen JOIN secrets s USING (id)"_s;

    tx.planForTheseValues();
    const SecretLists overdue = secretsSeenBy(viewer, {.dueBefore = now});
    const Row row = tx.query(overdue.sql + countOverdue, overdue.values).front();
    return {.overdue = row.integer("total"_L1),
            .overdueWithChange = row.integer("with_change"_L1),
            .changedOutside = countSeen(tx, viewer, {.changedOutside = true})};
}

std::optional<ListedSecret> secrets::find(Transaction &tx, const SecretViewer &viewer,
                                          const QUuid &id)
{
    static const QString findSecret = placesOfViewer + u"SELECT"_s + secretColumns + uR"(
        FROM secrets s WHERE s.id = sb_secret_id(?) AND s.status <> 'unknown'
                         AND (?::boolean OR EXISTS (SELECT FROM place p WHERE )"_s +
                                      isInViewerPlace + uR"(
                              AND (p.owner IS NULL OR p.owner = (SELECT environment_id FROM sb_placed_secrets(ARRAY[s.id]))))))"_s;

    const auto row = tx.queryRow(findSecret, {jsonText(viewer.scopes), id, viewer.all});
    return row ? std::optional(secretFrom(*row, secret_names::from(std::span(&*row, 1))))
               : std::nullopt;
}

std::optional<QUuid> secrets::findFirstBelow(Transaction &tx, const QUuid &storeId,
                                             const api::Location &location)
{
    // `0` follows `/` in ASCII, so this range contains exactly the paths in the folder.
    static const QString findFirst = uR"(
        SELECT id FROM secrets
        WHERE secret_ref ~>=~ (:ref::text || '/') AND secret_ref ~<~ (:ref::text || '0')
          AND store_id = :store AND kv_mount IS NOT DISTINCT FROM :mount::text AND status = 'present' AND missing_at IS NULL
        ORDER BY secret_ref USING ~<~ LIMIT 1)"_s;

    const auto row = tx.queryRow(
        findFirst,
        {{"ref", location.effectiveRef}, {"store", storeId}, {"mount", location.kvMount}});
    return row ? std::optional(row->uuid("id"_L1)) : std::nullopt;
}

void secrets::addMatchingKeys(Transaction &tx, std::vector<ListedSecret> &secrets,
                              const QStringList &words)
{
    static const QString listKeys = uR"(
        SELECT to_jsonb(ARRAY(
            SELECT name FROM secrets s CROSS JOIN LATERAL string_to_table(s.key_names, E'\n') AS name
            WHERE s.id = listed.id::uuid AND translate(lower(name), ?, ?) LIKE ANY (ARRAY(SELECT jsonb_array_elements_text(?::jsonb)))
            LIMIT 5)) AS names
        FROM jsonb_array_elements_text(?::jsonb) WITH ORDINALITY AS listed (id, place) ORDER BY listed.place)"_s;

    if (secrets.empty() || words.isEmpty())
        return;
    QStringList ids;
    for (const ListedSecret &secret : secrets)
        ids.append(core::toText(secret.id));
    const WordSearch search = wordSearchFor(words);
    const auto rows = tx.query(listKeys, {search.letters.from, search.letters.to,
                                          jsonText(search.patterns), jsonText(ids)});
    for (std::size_t at = 0; at < secrets.size(); ++at)
        secrets[at].matchingKeys = rows[at].textList("names"_L1);
}

bool secrets::exists(Transaction &tx, const QUuid &id)
{
    static const QString findSecret = u"SELECT FROM secrets WHERE id = ?"_s;

    return tx.queryRow(findSecret, {id}).has_value();
}

} // namespace sb::storage
