#include "server/identity/invitations/invitation_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString selectInvitation = uR"(
    SELECT i.id, i.email, i.user_id, i.created_at, i.expires_at, inviter.email AS inviter_email,
           (SELECT jsonb_agg(DISTINCT r.name) FROM held_roles h JOIN roles r ON r.id = h.role_id
            WHERE h.user_id = i.user_id) AS roles,
           i.accepted_at IS NOT NULL AS is_accepted, i.user_id IS NOT NULL AND i.link_digest IS NULL AS is_ended,
           i.expires_at <= now() AS is_expired, i.mail_id IS NOT NULL AS has_mail,
           o.finished_at IS NOT NULL AS is_mail_finished, o.fault
    FROM invitations i JOIN users inviter ON inviter.id = i.inviter_id
    LEFT JOIN notification_outbox o ON o.id = i.mail_id )"_s;

api::Invitation invitationFrom(const Row &row)
{
    return domain::withStatus(objectFrom<api::Invitation>(row),
                              {.isAccepted = row.flag("is_accepted"_L1),
                               .isEnded = row.flag("is_ended"_L1),
                               .isExpired = row.flag("is_expired"_L1),
                               .hasMail = row.flag("has_mail"_L1),
                               .isMailFinished = row.flag("is_mail_finished"_L1),
                               .mailError = row.text("fault"_L1)});
}

} // namespace

bool invitations::put(Transaction &tx, const InvitationRow &invitation)
{
    static const QString deleteEarlier = uR"(
        DELETE FROM invitations
        WHERE user_id = :user_id::uuid OR (:user_id::uuid IS NULL AND user_id IS NULL AND email = :email))"_s;
    static const QString insertInvitation = uR"(
        WITH mail AS (
            INSERT INTO notification_outbox (event, actor_id, channel)
            SELECT 'invited', :inviter_id::uuid, 'email:' || :email::text WHERE :has_mail::boolean RETURNING id)
        INSERT INTO invitations (id, email, user_id, inviter_id, link_digest, sealed_link, mail_id, expires_at)
        VALUES (:id::uuid, :email::text, :user_id::uuid, :inviter_id::uuid, nullif(:link_digest::bytea, ''),
                nullif(:sealed_link::bytea, ''), (SELECT id FROM mail),
                CASE WHEN :user_id::uuid IS NOT NULL THEN now() + :seconds::bigint * interval '1 second' END))"_s;

    const int replaced =
        tx.execute(deleteEarlier, {{"user_id", invitation.userId}, {"email", invitation.email}});
    tx.execute(insertInvitation, {{"id", invitation.id},
                                  {"email", invitation.email},
                                  {"user_id", invitation.userId},
                                  {"inviter_id", invitation.inviterId},
                                  {"has_mail", invitation.hasMail},
                                  {"link_digest", invitation.linkHash},
                                  {"sealed_link", invitation.sealedLink},
                                  {"seconds", domain::invitationSeconds}});
    return replaced > 0;
}

std::optional<api::Invitation> invitations::find(Transaction &tx, const QUuid &id)
{
    static const QString findInvitation = selectInvitation + u"WHERE i.id = ?"_s;

    return tx.queryRow(findInvitation, {id}).transform(invitationFrom);
}

domain::Page<api::Invitation> invitations::list(Transaction &tx, const domain::PageRequest &page)
{
    static const QString listInvitations = selectInvitation + uR"(
        WHERE :after_time::bigint IS NULL OR (i.created_at, i.id) > (sb_ts(:after_time), :after_id::uuid)
        ORDER BY i.created_at, i.id
        LIMIT :row_count)"_s;

    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    tx.planForTheseValues();
    const std::vector<Row> rows =
        tx.query(listInvitations,
                 {{"after_time", afterTime}, {"after_id", afterId}, {"row_count", page.limit + 1}});
    auto found = pageOf<api::Invitation>(rows, page.limit, &api::Invitation::createdAt);
    for (std::size_t at = 0; at < found.items.size(); ++at)
        found.items[at] = invitationFrom(rows[at]);
    return found;
}

bool invitations::hasUnused(Transaction &tx, const QUuid &userId)
{
    static const QString findUnused =
        u"SELECT id FROM invitations WHERE user_id = ? AND accepted_at IS NULL"_s;

    return tx.queryRow(findUnused, {userId}).has_value();
}

std::optional<api::OpenedInvitation> invitations::findByLink(Transaction &tx,
                                                             const QByteArray &linkHash)
{
    static const QString findOpen = uR"(
        SELECT i.email, i.user_id, inviter.display_name AS inviter_name, inviter.email AS inviter_email
        FROM invitations i JOIN users inviter ON inviter.id = i.inviter_id
        WHERE i.link_digest = ? AND i.expires_at > clock_timestamp())"_s;

    return objectFrom<api::OpenedInvitation>(tx.queryRow(findOpen, {linkHash}));
}

bool invitations::accept(Transaction &tx, const QByteArray &linkHash)
{
    static const QString useLink = uR"(
        UPDATE invitations SET link_digest = NULL, sealed_link = NULL, accepted_at = now()
        WHERE link_digest = ? AND expires_at > clock_timestamp())"_s;

    return tx.execute(useLink, {linkHash}) == 1;
}

void invitations::endFor(Transaction &tx, const QUuid &userId)
{
    static const QString endLink = uR"(
        UPDATE invitations SET link_digest = NULL, sealed_link = NULL WHERE user_id = ? AND link_digest IS NOT NULL)"_s;

    tx.execute(endLink, {userId});
}

int invitations::endAllBy(Transaction &tx, const QUuid &inviterId)
{
    static const QString endLinks = uR"(
        UPDATE invitations SET link_digest = NULL, sealed_link = NULL
        WHERE inviter_id = ? AND link_digest IS NOT NULL AND expires_at > now())"_s;

    return tx.execute(endLinks, {inviterId});
}

std::optional<domain::InvitationMail> invitations::findMail(Transaction &tx, const QUuid &mailId)
{
    static const QString findWaiting = uR"(
        SELECT sealed_link, expires_at FROM invitations
        WHERE mail_id = ? AND (user_id IS NULL OR (sealed_link IS NOT NULL AND expires_at > now())))"_s;

    const auto row = tx.queryRow(findWaiting, {mailId});
    if (!row)
        return std::nullopt;
    return domain::InvitationMail{.sealedLink = row->bytes("sealed_link"_L1),
                                  .expiresAt = row->optionalTime("expires_at"_L1)};
}

void invitations::forgetLink(Transaction &tx, const QUuid &mailId)
{
    static const QString deleteLink =
        u"UPDATE invitations SET sealed_link = NULL WHERE mail_id = ?"_s;

    tx.execute(deleteLink, {mailId});
}

} // namespace sb::storage
