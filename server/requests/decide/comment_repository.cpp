#include "server/requests/decide/comment_repository.h"

#include "server/locks/lock_rules.h"
#include "server/platform/database/id_array.h"
#include "server/platform/database/object_rows.h"

#include <map>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

QString selectComments()
{
    return u"SELECT "_s + columnsOf<api::Comment>(u"c"_s) + uR"(,
               coalesce(nullif(u.display_name, ''), u.email) AS author_name, u.email AS author_email
        FROM request_comments c JOIN users u ON u.id = c.author_id )"_s;
}

api::Comment commentFrom(const Row &row)
{
    auto comment = objectFrom<api::Comment>(row);
    comment.authorName = row.text("author_name"_L1);
    comment.authorEmail = row.text("author_email"_L1);
    return comment;
}

} // namespace

core::Timestamp comments::insert(Transaction &tx, const api::Comment &comment)
{
    static const QString insertComment = uR"(
        WITH counted AS (UPDATE access_requests SET comment_count = comment_count + 1 WHERE id = ?)
        INSERT INTO request_comments (id, request_id, author_id, text) VALUES (?, ?, ?, ?)
        RETURNING created_at)"_s;

    return tx
        .queryRow(insertComment, {comment.requestId, comment.id, comment.requestId,
                                  comment.authorId, comment.text})
        .value()
        .time("created_at"_L1);
}

int comments::countOf(Transaction &tx, const QUuid &requestId, const QUuid &authorId)
{
    static const QString countComments =
        u"SELECT count(*) AS how_many FROM request_comments WHERE request_id = ? AND author_id = ?"_s;

    return static_cast<int>(
        tx.queryRow(countComments, {requestId, authorId}).value().integer("how_many"_L1));
}

std::vector<api::Comment> comments::listByRequest(Transaction &tx, const QUuid &requestId)
{
    static const QString listComments =
        selectComments() + u"WHERE c.request_id = ? ORDER BY c.created_at, c.id"_s;

    std::vector<api::Comment> comments;
    const auto rows = tx.query(listComments, {requestId});
    comments.reserve(rows.size());
    for (const Row &row : rows)
        comments.push_back(commentFrom(row));
    return comments;
}

QHash<QUuid, std::vector<api::Comment>>
comments::newestByColleagues(Transaction &tx, const QSet<QUuid> &requestIds, const QUuid &viewerId)
{
    // The subquery hides the number of IDs. Otherwise, PostgreSQL would expect a huge recursion for
    // a long list, and JIT-compile the statement first.
    static const QString findNewest = uR"(
        WITH RECURSIVE chain (wanted_id, id, depth) AS (
            SELECT id, id, 0 FROM unnest((SELECT ?::uuid[])) AS wanted (id)
            UNION ALL
            SELECT wanted_id, (SELECT r.corrects_id FROM access_requests r WHERE r.id = chain.id), depth + 1
            FROM chain WHERE id IS NOT NULL)
        SELECT chain.wanted_id, newest.* FROM chain CROSS JOIN LATERAL (SELECT DISTINCT ON (author_id) * FROM (%1
            WHERE c.request_id = chain.id AND c.author_id <> ?
              AND c.author_id <> (SELECT r.requester_id FROM access_requests r WHERE r.id = chain.id)) AS others
            ORDER BY author_id, created_at DESC, id DESC) AS newest
        ORDER BY chain.depth, newest.created_at DESC, newest.id DESC)"_s.arg(selectComments());

    QHash<QUuid, std::vector<api::Comment>> found;
    if (requestIds.isEmpty())
        return found;
    for (const auto rows = tx.query(findNewest, {arrayOf(requestIds), viewerId});
         const Row &row : rows)
        found[row.uuid("wanted_id"_L1)].push_back(commentFrom(row));
    return found;
}

QSet<QUuid> comments::membersToCheck(Transaction &tx, const QUuid &setId, const QUuid &viewerId,
                                     const QSet<QUuid> &seenIds)
{
    static const QString listMembers = uR"(
        SELECT m.id FROM access_requests m
        WHERE m.set_id = ? AND CASE WHEN m.status <> 'pending' THEN false WHEN m.corrects_id IS NOT NULL THEN true
            WHEN m.comment_count > 0 THEN (
                SELECT bool_or(newest.id NOT IN (SELECT unnest((SELECT ?::uuid[])))) FROM (
                    SELECT DISTINCT ON (c.author_id) c.id FROM request_comments c
                    WHERE c.request_id = m.id AND c.author_id <> ? AND c.author_id <> m.requester_id
                    ORDER BY c.author_id, c.created_at DESC, c.id DESC) AS newest) END)"_s;

    QSet<QUuid> ids;
    for (const auto rows = tx.query(listMembers, {setId, arrayOf(seenIds), viewerId});
         const Row &row : rows)
        ids.insert(row.uuid("id"_L1));
    return ids;
}

std::optional<QUuid> comments::overwrite(Transaction &tx, const QUuid &requestId,
                                         domain::TextPart part,
                                         const std::optional<QUuid> &commentId, const QString &text)
{
    using enum domain::TextPart;
    static const QString given =
        u"WITH given (request, comment_id, remark) AS (VALUES (?::uuid, ?::uuid, ?::text)) "_s;
    // Copies of a text must be overwritten too. The request stores a copy of a rejecting vote's
    // reason. Repeat reveals may have copies of the request's justification and ticket. A signed
    // order has a copy as well, and the order is in turn copied into its job. The members of a set
    // usually share their justification and their emergency reason.
    static const std::map<domain::TextPart, QString> statements{
        {Justification, uR"(,
            sharing AS (
                SELECT m.id, m.justification, m.ticket, m.access_seconds FROM given, access_requests f, access_requests m
                WHERE f.id = request AND m.set_id = f.set_id AND m.id <> request AND m.justification = f.justification),
            redacted AS (
                SELECT id, justification, ticket, access_seconds FROM given, access_requests WHERE id = request
                UNION ALL SELECT * FROM sharing),
            copies AS (
                UPDATE access_requests look
                SET justification = CASE WHEN look.justification = f.justification THEN remark ELSE look.justification END,
                    ticket = CASE WHEN look.ticket = f.ticket THEN '' ELSE look.ticket END
                FROM given, redacted f
                WHERE look.id = ANY (ARRAY(SELECT sb_looks(id) FROM redacted WHERE access_seconds IS NOT NULL))
                  AND (look.access_request_id = f.id) IS TRUE AND look.id <> f.id),
            members AS (
                UPDATE access_requests SET justification = remark, ticket = ''
                FROM given WHERE id = ANY (ARRAY(SELECT id FROM sharing))),
            job AS (
                UPDATE sync_jobs j SET payload = j.payload || jsonb_build_object('order', '%1'::text)
                FROM given, access_requests r WHERE r.id = request AND r.order_text <> '' AND j.id = r.job_id)
            UPDATE access_requests SET justification = remark, ticket = '', order_text = CASE WHEN order_text = '' THEN '' ELSE '%1' END
            FROM given WHERE id = request RETURNING requester_id AS author)"_s.arg(
                            domain::removedOrder)},
        {Comment, uR"(,
            said AS (UPDATE request_comments SET text = remark FROM given WHERE request_id = request AND id = comment_id RETURNING author_id),
            vote AS (UPDATE approvals SET comment = remark FROM given WHERE request_id = request AND id = comment_id RETURNING approver_id, decision),
            copied AS (UPDATE access_requests SET reject_reason = remark FROM given, vote WHERE id = request AND decision = 'reject')
            SELECT author_id AS author FROM said UNION ALL SELECT approver_id FROM vote)"_s},
        {Notes, uR"(
            UPDATE access_requests SET asked_values = (
                SELECT jsonb_agg(jsonb_set(asked, '{note}', to_jsonb(remark), false) ORDER BY place)
                FROM jsonb_array_elements(asked_values) WITH ORDINALITY AS a (asked, place))
            FROM given WHERE id = request AND jsonb_path_exists(asked_values, '$[*].note') RETURNING requester_id AS author)"_s},
        {Rejection, uR"(,
            vote AS (UPDATE approvals SET comment = remark FROM given WHERE request_id = request AND decision = 'reject' RETURNING approver_id)
            UPDATE access_requests SET reject_reason = remark FROM given WHERE id = request AND status = 'rejected'
            RETURNING (SELECT approver_id FROM vote LIMIT 1) AS author)"_s},
        {Emergency, uR"(,
            members AS (
                UPDATE emergencies other SET reason = remark
                FROM given, emergencies e, access_requests f, access_requests m
                WHERE e.request_id = request AND f.id = request AND m.set_id = f.set_id AND m.id <> request
                  AND other.request_id = m.id AND other.user_id = e.user_id AND other.reason = e.reason)
            UPDATE emergencies SET reason = remark FROM given WHERE request_id = request RETURNING user_id AS author)"_s},
        {Review, uR"(
            UPDATE emergencies SET review_comment = remark FROM given WHERE request_id = request AND reviewed_at IS NOT NULL
            RETURNING reviewer_id AS author)"_s}};

    const auto row = tx.queryRow(given + statements.at(part), {requestId, commentId, text});
    if (!row)
        return std::nullopt;
    return row->optionalUuid("author"_L1).value_or(QUuid());
}

QStringList comments::askingSuppliers(Transaction &tx, const QUuid &requestId)
{
    static const QString listSuppliers = uR"(
        SELECT DISTINCT 'email:' || u.email AS channel
        FROM request_comments c JOIN access_requests r ON r.id = c.request_id JOIN users u ON u.id = c.author_id
        WHERE r.id = ? AND u.enabled AND r.asked_values @> jsonb_build_array(jsonb_build_object('user_id', u.id)))"_s;

    QStringList channels;
    for (const auto rows = tx.query(listSuppliers, {requestId}); const Row &row : rows)
        channels.append(row.text("channel"_L1));
    return channels;
}

QStringList comments::channelsToNotify(Transaction &tx, const api::Comment &comment)
{
    // Approvers who have commented or voted follow the conversation. If there are none, the comment
    // goes to the approvers who were asked to decide.
    static const QString listChannels = uR"(
        WITH new AS (SELECT r AS request, author.id AS author_id, author.email AS author_email
                     FROM access_requests r, users author WHERE r.id = ? AND author.id = ?),
        involved AS (
            SELECT took.user_id FROM new CROSS JOIN LATERAL (
                SELECT c.author_id FROM request_comments c WHERE c.request_id = (request).id
                UNION SELECT a.approver_id FROM approvals a WHERE a.request_id = (request).id) AS took (user_id)
            WHERE took.user_id <> (request).requester_id AND sb_may_vote(request, took.user_id)),
        people (user_id) AS (
            SELECT (request).requester_id FROM new WHERE jsonb_exists((request).notification_channels, 'email:requester')
            UNION
            SELECT user_id FROM involved, new WHERE jsonb_exists((request).notification_channels, 'email:approvers')
            UNION
            SELECT sb_some_approvers(request, 50) FROM new
            WHERE jsonb_exists((request).notification_channels, 'email:approvers') AND NOT EXISTS (SELECT FROM involved))
        SELECT told.channel FROM new CROSS JOIN LATERAL (
            SELECT 'email:' || u.email FROM people JOIN users u ON u.id = people.user_id WHERE u.enabled AND u.kind = 'person'
            UNION SELECT jsonb_array_elements_text((request).notification_channels)) AS told (channel)
        WHERE told.channel NOT IN ('email:requester', 'email:approvers', 'email:' || author_email)
          AND NOT starts_with(told.channel, 'webhook:'))"_s;

    QStringList channels;
    for (const auto rows = tx.query(listChannels, {comment.requestId, comment.authorId});
         const Row &row : rows)
        channels.append(row.text("channel"_L1));
    return channels;
}

} // namespace sb::storage
