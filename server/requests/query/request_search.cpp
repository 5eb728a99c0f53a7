#include "server/requests/query/request_search.h"

#include "server/platform/common/scope_match.h"
#include "server/platform/database/conditions.h"
#include "server/platform/database/id_array.h"
#include "server/platform/database/json_text.h"
#include "server/platform/database/search_patterns.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/core/timestamp_text.h"

#include <algorithm>
#include <limits>
#include <ranges>

#include <QJsonObject>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// A subset of the requests that a viewer may see: all requests, the ones they created, or the ones
/// that one of their scopes covers. Each `Reach` is searched separately, with simple conditions
/// that can use indexes. A single statement that checked every scope for every row would read all
/// users' requests.
struct Reach
{
    /// The caller's filter, narrowed to this subset.
    RequestFilter filter = {};
    std::optional<QString> environmentType = {};
    std::optional<QString> providerType = {};
    std::optional<QString> refPrefix = {};
    std::optional<QString> clusterName = {};
    /// If `anyMount` is set, every mount matches. Otherwise, the request's mount must equal
    /// `kvMount`. If `kvMount` is absent, the mount must be unset or the default, except that
    /// `ownedMounts` also allows any mount for a request with `is_owned`.
    bool anyMount = true;
    std::optional<QString> kvMount = {};
    bool ownedMounts = false;
    /// Only requests whose review the viewer can close.
    bool mayReview = false;
    /// Checks each row against all of the viewer's scopes. Used for filters that leave few rows.
    bool checksEachRow = false;
    /// With `decidedByMe`: finds the reviews that the viewer has closed, instead of their votes.
    bool findsOwnReviews = false;
    /// Further conditions on the rows to scan.
    Conditions more = {};

    [[nodiscard]] bool isNarrow() const { return filter.projectId || refPrefix || clusterName; }
};

/// A request that a search has scanned.
struct Candidate
{
    domain::PageCursor place = {};
    bool isMatch = false;
    /// The search stopped scanning at this request.
    bool isLast = false;
};

/// The number of requests that a word search scans per page. It is limited because no index helps
/// with words.
constexpr int maxSearched = 2000;

/// The most set members that one page of folded sets stands for, since each of them has to be
/// summarized. A page of the default size always fits.
constexpr int maxFoldedMembers = 100 * api::maxSetSize;

/// Restricts a member of the filter. Returns false if no row can match both values.
template <typename T> bool narrow(std::optional<T> &member, const T &wanted)
{
    if (member && *member != wanted)
        return false;
    member = wanted;
    return true;
}

/// Converts a scope into search conditions, following the logic of domain::scopeCovers. Returns
/// nullopt if nothing can match.
std::optional<Reach> reachOfScope(const RequestFilter &filter, const QJsonObject &scope)
{
    Reach reach{.filter = filter,
                .anyMount = false,
                .ownedMounts = domain::namesOwner(domain::scopeFromStored(scope))};
    for (auto rule = scope.begin(); rule != scope.end(); ++rule) {
        const QString wanted = rule.value().toString();
        const QString key = rule.key();
        bool possible = !wanted.isEmpty();
        if (key == u"project_id"_s) {
            const QUuid project = QUuid::fromString(wanted);
            possible = possible && project.toString(QUuid::WithoutBraces) == wanted &&
                       narrow(reach.filter.projectId, project);
        } else if (key == u"environment"_s)
            possible = possible && narrow(reach.filter.environment, wanted);
        else if (key == u"environment_type"_s)
            reach.environmentType = wanted;
        else if (key == u"provider_type"_s)
            reach.providerType = wanted;
        else if (key == u"secret_ref_prefix"_s)
            reach.refPrefix = wanted;
        else if (key == u"cluster_name"_s)
            reach.clusterName = wanted;
        else if (key == u"kv_mount"_s)
            reach.kvMount = wanted;
        else
            possible = false;
        if (!possible)
            return std::nullopt;
    }
    return reach;
}

std::vector<Reach> reachesOf(const RequestViewer &viewer, RequestFilter filter)
{
    // Only pending requests can be decided, and only with a grant that covers them.
    if (filter.mayDecide && (!viewer.canVote || !narrow(filter.status, u"pending"_s)))
        return {};
    const bool coversAll =
        std::any_of(viewer.approveScopes.begin(), viewer.approveScopes.end(),
                    [](const QJsonValue &scope) { return scope.toObject().isEmpty(); });
    if (coversAll || ((viewer.readAll || filter.awaitsMe) && !filter.mayDecide))
        return {{.filter = filter}};
    if (filter.decidedByMe || filter.setId)
        return {{.filter = filter, .checksEachRow = true}};

    std::vector<Reach> reaches;
    // Include the requests that the viewer can approve in an emergency, so that an ID prefix is
    // enough to find one.
    if (Reach urgent{.filter = filter}; filter.ids && viewer.canUseEmergency) {
        urgent.filter.mayUseEmergency = true;
        reaches.push_back(urgent);
    }
    if (Reach own{.filter = filter};
        !filter.mayDecide && narrow(own.filter.requesterId, viewer.userId))
        reaches.push_back(own);
    for (const QJsonValue &scope : viewer.approveScopes) {
        if (const auto reach = reachOfScope(filter, scope.toObject()))
            reaches.push_back(*reach);
    }
    return reaches;
}

/// Returns a `Reach` for each of the viewer's grants whose role is the emergency role of a pending
/// request. Most people have none.
std::vector<Reach> reachesInEmergency(Transaction &tx, const RequestViewer &viewer,
                                      RequestFilter filter)
{
    // The subquery uses `>=` with ORDER BY instead of `=`. With `=`, PostgreSQL may expect an early
    // match, and then read all requests if there is none.
    static const QString listScopes = uR"(
        SELECT DISTINCT g.scope FROM held_roles g
        WHERE g.user_id = ? AND (SELECT r.emergency_role_id = g.role_id FROM access_requests r
                                 WHERE r.status = 'pending' AND r.emergency_role_id >= g.role_id ORDER BY r.emergency_role_id LIMIT 1))"_s;

    std::vector<Reach> reaches;
    if (!viewer.canUseEmergency || !narrow(filter.status, u"pending"_s))
        return reaches;
    for (const auto rows = tx.query(listScopes, {viewer.userId}); const Row &row : rows) {
        const QJsonObject granted = row.jsonObject("scope"_L1);
        if (granted.isEmpty())
            return {{.filter = filter}};
        for (const QJsonValue scope : domain::scopesForQuery(domain::scopeFromStored(granted))) {
            if (const auto reach = reachOfScope(filter, scope.toObject()))
                reaches.push_back(*reach);
        }
    }
    return reaches;
}

/// Returns the conditions for a row `r` of access_requests that a search and a count share.
Conditions conditionsOf(const Reach &reach)
{
    const RequestFilter &filter = reach.filter;
    Conditions all;
    if (filter.ids)
        all.add(u"r.id BETWEEN ? AND ?"_s, {filter.ids->first, filter.ids->last});
    all.addIfSet(u"r.requester_id = ?"_s, filter.requesterId);
    // Spell out 'pending', because a generic plan can only use the indexes on pending requests if
    // the statement contains the literal.
    if (filter.status == u"pending"_s)
        all.add(u"r.status = 'pending'"_s);
    else
        all.addIfSet(u"r.status = ?"_s, filter.status);
    all.addIfSet(u"r.type = ?"_s, filter.type);
    all.addIfSet(u"r.project_id = ?"_s, filter.projectId);
    all.addIfSet(u"r.environment = ?"_s, filter.environment);
    all.addIfSet(u"r.environment_type = ?"_s, reach.environmentType);
    all.addIfSet(u"r.target_provider_type = ?"_s, reach.providerType);
    all.addIfSet(u"starts_with(r.effective_ref, ?)"_s, reach.refPrefix);
    if (reach.clusterName)
        all.add(
            u"r.store_id IS NULL AND r.cluster_name = ? OR r.store_id = ANY (ARRAY(SELECT store_id FROM store_names WHERE name = ?))"_s,
            {*reach.clusterName, *reach.clusterName});
    all.addIfSet(u"r.kv_mount = ?"_s, reach.kvMount);
    if (!reach.anyMount && !reach.kvMount)
        all.add(u"r.kv_mount IS NULL OR r.is_default_mount OR (? AND r.is_owned)"_s,
                {reach.ownedMounts});
    all.addIfSet(u"r.created_at >= sb_ts(?)"_s, filter.since);
    all.addIfSet(u"r.created_at < sb_ts(?)"_s, filter.until);
    return all;
}

/// The text that a word search matches against. A search can't resolve a secret's name if the
/// request has no store, or one that awaits its agent, so the text then includes the full name.
const QString textOfRequest = searchedText(u"?"_s, u"?"_s, uR"(
    lower(concat_ws(' ', concat_ws('/', r.kv_mount, r.effective_ref), r.cluster_name, r.target_keys, r.justification,
                    CASE WHEN r.store_id IS NULL OR r.store_id = ANY (ARRAY(SELECT id FROM stores WHERE awaits_agent))
                         THEN concat(r.target_provider_type, '/', r.cluster_name, ':', r.kv_mount || '//',
                                     replace(replace(r.effective_ref, '%', '%25'), ':', '%3A')) END,
                    CASE WHEN r.target_provider_type = 'vault-db' THEN (
                        SELECT string_agg(d.username, ' ') FROM database_users d WHERE d.request_id = r.id OR d.access_id = r.id) END,
                    (SELECT u.display_name || ' ' || u.email FROM users u WHERE u.id = r.requester_id))))"_s);

/// SQL condition that is implied by `mayDecideCondition`, but has an index. It keeps the inbox
/// query from reading requests that wait for a role the viewer doesn't have.
const QString mayWaitForViewer = uR"(
    sb_group_roles(r.approver_role_id, r.further_groups) && ARRAY(SELECT role_id::text FROM held_roles WHERE user_id = ? UNION ALL SELECT ''))"_s;

const QString hasRunningAccess = u"r.id = ANY (ARRAY(SELECT request_id FROM running_accesses))"_s;

const QString awaitsRequester = uR"(r.id = ANY (ARRAY(
    SELECT n.id FROM access_requests n
    WHERE n.requester_id = ? AND n.status = 'pending' AND n.comment_count > 0
      AND n.requester_id <> (SELECT c.author_id FROM request_comments c WHERE c.request_id = n.id ORDER BY c.created_at DESC LIMIT 1)
    UNION ALL
    SELECT n.id FROM access_requests n JOIN secret_wraps w ON w.request_id = n.id
    WHERE n.requester_id = ? AND n.status = 'executed' AND n.type = 'read' AND )"_s +
                                isRevealable + u"))"_s;

const QString viewerMayUseEmergency = uR"(
    CASE WHEN r.status = 'pending' AND r.expires_at > now() AND NOT sb_lacks_values(r) THEN EXISTS (
        SELECT FROM held_roles g WHERE g.user_id = ? AND g.role_id = r.emergency_role_id AND sb_scope_covers(g.scope, r))
        AND (r.order_agent_id IS NULL OR sb_may_use_emergency(r, ?))
        AND (r.set_id IS NULL OR sb_member_needs_votes(r)) END)"_s;

/// Returns the conditions that select which requests a search scans.
Conditions candidatesOf(const RequestViewer &viewer, const Reach &reach, bool isLaterPage)
{
    const RequestFilter &filter = reach.filter;
    Conditions all = conditionsOf(reach);
    if (reach.more.sql != Conditions().sql)
        all.add(reach.more.sql, reach.more.values);
    if (filter.decidedByMe)
        all.add(u"own.request_id = r.id AND own.approver_id = ?"_s, {viewer.userId});
    // PostgreSQL doesn't know the roles at planning time, and a role that all approvers share
    // filters out little. IS TRUE keeps it from using the index on roles. For a narrow scope, it
    // then filters by the scope first. An inbox that has filled a page is large, so for a later
    // page it's cheaper to continue from the cursor than to sort all of the roles' requests.
    if (filter.mayDecide)
        all.add(
            (reach.isNarrow() || isLaterPage ? u"(%1) IS TRUE"_s : u"%1"_s).arg(mayWaitForViewer),
            {viewer.userId});
    // Add the prefix's range explicitly for generic plans. PostgreSQL only derives it from
    // starts_with() if the prefix is known at planning time.
    if (QString end = reach.refPrefix.value_or(QString());
        filter.mayDecide && !end.isEmpty() && end.back() < u'~') {
        ++end.back().unicode();
        all.add(u"r.effective_ref ~>=~ ? AND r.effective_ref ~<~ ?"_s, {*reach.refPrefix, end});
    }
    all.addIfSet(u"r.secret_id = ?"_s, filter.secretId);
    all.addIfSet(u"r.id = ANY (ARRAY(SELECT id FROM sb_set_members(?)))"_s, filter.setId);
    if (filter.awaitsMe)
        all.add(awaitsRequester, {viewer.userId, viewer.userId});
    if (filter.isOpen)
        all.add(u"r.status IN ('pending', 'approved') OR "_s + hasRunningAccess);
    if (filter.runningAccess)
        all.add(hasRunningAccess);
    if (filter.toReview)
        all.add(
            u"r.id = ANY (ARRAY(SELECT request_id FROM emergencies WHERE reviewed_at IS NULL))"_s);
    if (reach.mayReview)
        all.add(u"r.is_emergency AND sb_may_review(r, ?)"_s, {viewer.userId});
    if (filter.mayUseEmergency)
        all.add(viewerMayUseEmergency, {viewer.userId, viewer.userId});
    if (reach.checksEachRow && filter.setId)
        all.add(maySeeWithEmergencyCondition,
                {viewer.readAll, viewer.userId, jsonText(viewer.approveScopes),
                 viewer.canUseEmergency, viewer.userId, viewer.userId});
    else if (reach.checksEachRow)
        all.add(maySeeCondition, {viewer.readAll, viewer.userId, jsonText(viewer.approveScopes)});
    return all;
}

/// Returns the conditions that PostgreSQL checks after sorting. That lets it stop when the page is
/// full, instead of checking all pending requests.
Conditions matchesOf(const RequestViewer &viewer, const RequestFilter &filter)
{
    static const QString hasWords =
        textOfRequest + u" LIKE ALL (ARRAY(SELECT jsonb_array_elements_text(?::jsonb)))"_s;

    Conditions all;
    if (!filter.words.isEmpty()) {
        const WordSearch wanted = wordSearchFor(filter.words);
        const CaseTable &letters = wanted.letters;
        QString either = hasWords;
        std::vector<SqlValue> values{letters.from, letters.to, jsonText(wanted.patterns)};
        if (!filter.typedWords.isEmpty()) {
            either += u" OR "_s + hasWords;
            values.insert(values.end(), {letters.from, letters.to,
                                         jsonText(wordSearchFor(filter.typedWords).patterns)});
        }
        all.add(either, values);
    }
    if (filter.typeInName)
        all.add(u"r.target_provider_type = ? AND (r.store_id = ?::uuid) IS NOT FALSE"_s,
                {*filter.typeInName, filter.storeInName});
    if (filter.mayDecide)
        all.add(mayDecideCondition, {viewer.canVote, viewer.userId, viewer.userId});
    return all;
}

/// Returns the two columns that a search is sorted by.
QString orderOf(const RequestFilter &filter)
{
    return filter.decidedByMe ? u"own.created_at, own.request_id"_s : u"r.created_at, r.id"_s;
}

/// The closed reviews, with the columns of a vote. If the reviewer also voted, their vote already
/// lists the request.
const QString reviewsAsVotes = uR"((
    SELECT e.request_id, e.reviewer_id AS approver_id, e.reviewed_at AS created_at FROM emergencies e
    WHERE NOT EXISTS (SELECT FROM approvals a WHERE a.request_id = e.request_id AND a.approver_id = e.reviewer_id)))"_s;

/// Searches one `Reach`, scanning no more than `most` requests.
std::vector<Candidate> search(Transaction &tx, const RequestViewer &viewer, const Reach &reach,
                              const domain::PageRequest &page, int most)
{
    static const QString pattern = uR"(
        SELECT id, sb_us(at) AS at, is_match, place
        FROM (SELECT *, row_number() OVER (ORDER BY at DESC, id DESC) AS place
              FROM (SELECT %1, %2 FROM %3 WHERE %4 ORDER BY 1 DESC, 2 DESC LIMIT %5) AS newest (at, id, is_match)) AS numbered
        WHERE is_match OR place = ?
        ORDER BY numbered.at DESC, id DESC
        LIMIT ?)"_s;

    const RequestFilter &filter = reach.filter;
    const QString order = orderOf(filter);
    QString tables = u"access_requests r"_s;
    if (filter.decidedByMe)
        tables += u", %1 own"_s.arg(reach.findsOwnReviews ? reviewsAsVotes : u"approvals"_s);
    // An inbox has no scan limit, and the subquery hides that from the planner. Otherwise, it would
    // sort all pending requests instead of following an index.
    const QString limit = filter.mayDecide ? u"(SELECT ?::bigint)"_s : u"?"_s;
    Conditions matches = matchesOf(viewer, filter);
    // An inbox with a broad scope may have thousands of requests. Reading one page's rows twice is
    // cheaper than sorting the full rows.
    if (filter.mayDecide && !reach.isNarrow()) {
        tables += u", LATERAL (SELECT r.id AS sorted_id) AS sorted"_s;
        matches.sql =
            u"(SELECT %1 FROM access_requests r WHERE r.id = sorted_id)"_s.arg(matches.sql);
    }
    Conditions candidates = candidatesOf(viewer, reach, page.after.has_value());
    if (page.after)
        candidates.add(u"(%1) < (sb_ts(?), ?::uuid)"_s.arg(order),
                       {page.after->time, page.after->id});

    std::vector<SqlValue> values = matches.values;
    values.append_range(candidates.values);
    values.insert(values.end(), {most, most, page.limit + 1});
    std::vector<Candidate> found;
    for (const Row &row :
         tx.query(pattern.arg(order, matches.sql, tables, candidates.sql, limit), values))
        found.push_back({.place = {.time = row.time("at"_L1), .id = row.uuid("id"_L1)},
                         .isMatch = row.flag("is_match"_L1),
                         .isLast = row.integer("place"_L1) == most});
    return found;
}

/// Returns a copy of `reaches` for each row of the secrets table that may represent the secret.
/// Each copy searches for a single ID, because only then can an index return the newest requests
/// without reading them all.
std::vector<Reach> forEachRowOf(Transaction &tx, const QUuid &secretId,
                                const std::vector<Reach> &reaches)
{
    static const QString listRows = u"SELECT unnest(sb_same_secrets(?)) AS id"_s;

    std::vector<Reach> narrowed;
    for (const auto rows = tx.query(listRows, {secretId}); const Row &row : rows) {
        for (const Reach &reach : reaches)
            narrowed.emplace_back(reach).filter.secretId = row.uuid("id"_L1);
    }
    return narrowed;
}

/// Matches PostgreSQL's order, which compares UUIDs bytewise.
bool isNewer(const domain::PageCursor &left, const domain::PageCursor &right)
{
    if (left.time != right.time)
        return left.time > right.time;
    return left.id.toRfc4122() > right.id.toRfc4122();
}

/// Merges the searches' results into a page. The page ends when it is full, or at the point where
/// one of the searches stopped scanning.
domain::Page<domain::PageCursor> pageOfCandidates(std::vector<Candidate> found, int limit)
{
    std::ranges::sort(found, isNewer, &Candidate::place);
    domain::Page<domain::PageCursor> page;
    for (const Candidate &one : found) {
        if (one.isMatch && (page.items.empty() || one.place != page.items.back())) {
            if (std::ssize(page.items) == limit)
                return {.items = page.items, .next = page.items.back()};
            page.items.push_back(one.place);
        }
        if (one.isLast)
            return {.items = page.items, .next = one.place};
    }
    return page;
}

/// Returns the positions of a page of requests that are in any of the `reaches`, and that also meet
/// the conditions in `more`.
domain::Page<domain::PageCursor> searchAll(Transaction &tx, const RequestViewer &viewer,
                                           const std::vector<Reach> &reaches,
                                           const domain::PageRequest &page,
                                           const Conditions &more = {})
{
    std::vector<Candidate> found;
    for (Reach reach : reaches) {
        reach.more = more;
        // A word search splits its scan limit evenly among the entries in `reaches`.
        const int share =
            reach.filter.words.isEmpty() ? 0 : maxSearched / static_cast<int>(reaches.size());
        // Scan at least one row more than requested, to detect a next page. An inbox has no scan
        // limit, so that a short inbox page is always the last one.
        const int most = reach.filter.mayDecide ? std::numeric_limits<int>::max()
                                                : std::max(share, page.limit + 1);
        found.append_range(search(tx, viewer, reach, page, most));
    }
    return pageOfCandidates(std::move(found), page.limit);
}

struct Membership
{
    QUuid setId = {};
    int setSize = 0;
};

/// Returns the sets of those requests that are in one, by request ID.
QHash<QUuid, Membership> membershipsOf(Transaction &tx,
                                       const std::vector<domain::PageCursor> &requests)
{
    static const QString listSets = uR"(
        SELECT id, set_id, set_size FROM access_requests WHERE id = ANY ((SELECT ?::uuid[])::uuid[]) AND (set_id IS NULL) IS FALSE)"_s;

    QHash<QUuid, Membership> found;
    if (requests.empty())
        return found;
    const QString ids = arrayOf(requests | std::views::transform(&domain::PageCursor::id));
    for (const auto rows = tx.query(listSets, {ids}); const Row &row : rows)
        found.insert(row.uuid("id"_L1), {.setId = row.uuid("set_id"_L1),
                                         .setSize = static_cast<int>(row.integer("set_size"_L1))});
    return found;
}

/// Returns those of the sets that an earlier page has listed, because they have a matching member
/// at or before the cursor `after`.
QSet<QUuid> setsListedBefore(Transaction &tx, const RequestViewer &viewer,
                             const std::vector<Reach> &reaches, const domain::PageCursor &after,
                             const QHash<QUuid, Membership> &members)
{
    QSet<QUuid> sets;
    for (const Membership &member : members)
        sets.insert(member.setId);
    if (sets.isEmpty())
        return sets;
    Conditions earlier;
    earlier.add(
        u"r.id = ANY (ARRAY(SELECT id FROM access_requests WHERE set_id = ANY (?::uuid[])))"_s,
        {arrayOf(sets)});
    earlier.add(u"((%1) >= (sb_ts(?), ?::uuid)) IS TRUE"_s.arg(orderOf(reaches.front().filter)),
                {after.time, after.id});
    const domain::PageRequest all{.limit = std::numeric_limits<int>::max() - 1};
    QSet<QUuid> listed;
    for (const Membership &member :
         membershipsOf(tx, searchAll(tx, viewer, reaches, all, earlier).items))
        listed.insert(member.setId);
    return listed;
}

/// Like searchAll(), but keeps only the first match of each set. Searches in growing steps until
/// the page is full, and skips the sets that it has already seen.
domain::Page<domain::PageCursor> searchFolded(Transaction &tx, const RequestViewer &viewer,
                                              const std::vector<Reach> &reaches,
                                              const domain::PageRequest &page)
{
    constexpr int maxStep = 1000;
    domain::Page<domain::PageCursor> folded;
    QSet<QUuid> seen;
    int memberCount = 0;
    for (domain::PageRequest step = page;; step.limit = std::min(2 * step.limit, maxStep)) {
        Conditions unseen;
        if (!seen.isEmpty())
            unseen.add(u"(r.set_id = ANY (?::uuid[])) IS NOT TRUE"_s, {arrayOf(seen)});
        const auto found = searchAll(tx, viewer, reaches, step, unseen);
        const auto members = membershipsOf(tx, found.items);
        if (page.after)
            seen += setsListedBefore(tx, viewer, reaches, *page.after, members);
        for (const domain::PageCursor &place : found.items) {
            const Membership member = members.value(place.id);
            if (seen.contains(member.setId))
                continue;
            memberCount += member.setSize;
            if (std::ssize(folded.items) == page.limit || memberCount > maxFoldedMembers)
                return {.items = folded.items, .next = folded.items.back()};
            folded.items.push_back(place);
            if (!member.setId.isNull())
                seen.insert(member.setId);
        }
        // A short step means that a search has reached its scan limit. If the step was full and had
        // no sets, its next match belongs to the next page.
        const bool isComplete = members.isEmpty() && std::ssize(folded.items) == page.limit;
        if (!found.next || std::ssize(found.items) < step.limit || isComplete)
            return {.items = folded.items, .next = found.next};
        step.after = found.next;
    }
}

/// Splits the filter into the searches that together find all its matches.
std::vector<Reach> searchesFor(Transaction &tx, const RequestViewer &viewer,
                               const RequestFilter &filter)
{
    std::vector<Reach> reaches =
        filter.mayUseEmergency ? reachesInEmergency(tx, viewer, filter) : reachesOf(viewer, filter);
    if (filter.mayDecide && filter.withReviews && viewer.canVote) {
        Reach &reviews = reaches.emplace_back(Reach{.filter = filter, .mayReview = true});
        reviews.filter.mayDecide = false;
        reviews.filter.toReview = true;
    }
    if (filter.decidedByMe) {
        for (Reach reviews : std::vector(reaches)) {
            reviews.findsOwnReviews = true;
            reaches.push_back(std::move(reviews));
        }
    }
    return filter.secretId ? forEachRowOf(tx, *filter.secretId, reaches) : reaches;
}

} // namespace

domain::Page<QUuid> searchRequests(Transaction &tx, const RequestViewer &viewer,
                                   const RequestFilter &filter, const domain::PageRequest &page)
{
    const std::vector<Reach> reaches = searchesFor(tx, viewer, filter);
    if (reaches.empty())
        return {};
    // Don't force a custom plan for an inbox. Every open inbox repeats its search, and planning
    // takes longer than the search itself. PostgreSQL then reuses a cached plan as long as it is no
    // worse than a custom one.
    if (!filter.mayDecide)
        tx.planForTheseValues();
    const auto found = filter.foldsSets ? searchFolded(tx, viewer, reaches, page)
                                        : searchAll(tx, viewer, reaches, page);
    // Reuse plans from here on: planning the statements that read the rows would take as long as
    // running them.
    tx.planOnce();
    return {.items = found.items | std::views::transform(&domain::PageCursor::id) |
                     std::ranges::to<std::vector>(),
            .next = found.next};
}

std::vector<RequestCount> countRequests(Transaction &tx, const RequestViewer &viewer,
                                        const RequestFilter &filter, const RequestClasses &classes)
{
    static const QString countInPeriods = uR"(
        SELECT width_bucket(r.created_at, ?::timestamptz[]) - 1 AS period, r.status,
               width_bucket(r.finished_at - r.created_at, ?::interval[]) AS duration,
               count(*) AS how_many, sb_us(min(r.created_at)) AS oldest
        FROM access_requests r
        WHERE %1
        GROUP BY 1, 2, 3)"_s;

    QStringList periods;
    for (const core::Timestamp start : classes.periodStarts)
        periods.append(QString::fromLatin1(core::toTextTn(start)));
    QStringList durations;
    for (const int seconds : classes.durationLimits)
        durations.append(u"%1 s"_s.arg(seconds));
    std::vector<SqlValue> values{QString(u'{' + periods.join(u',') + u'}'),
                                 QString(u'{' + durations.join(u',') + u'}')};
    // Unlike a search, a count checks every `Reach` in a single statement, so that no request is
    // counted twice.
    QStringList reaches;
    for (const Reach &reach : reachesOf(viewer, filter)) {
        const Conditions conditions = conditionsOf(reach);
        reaches.append(conditions.sql);
        values.append_range(conditions.values);
    }
    if (reaches.isEmpty())
        return {};
    tx.planForTheseValues();
    std::vector<RequestCount> counts;
    for (const Row &row : tx.query(countInPeriods.arg(reaches.join(u" OR "_s)), values))
        counts.push_back(
            {.period = static_cast<int>(row.integer("period"_L1)),
             .status = api::fromName<api::RequestStatus>(row.text("status"_L1)).value(),
             .duration = row.isNull("duration"_L1)
                             ? std::nullopt
                             : std::optional(static_cast<int>(row.integer("duration"_L1))),
             .count = static_cast<int>(row.integer("how_many"_L1)),
             .oldest = row.time("oldest"_L1)});
    return counts;
}

} // namespace sb::storage
