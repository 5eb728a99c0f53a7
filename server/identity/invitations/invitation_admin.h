// Invites colleagues. With password login, an invitation creates an account and a link for setting
// its password. With an identity provider, the invitation only tells the invitee where to sign in.
#pragma once

#include "server/identity/invitations/invitation_repository.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/access_result.h"
#include "shared/crypto/random_source.h"

namespace sb::services {

struct InvitationSettings
{
    bool hasMailServer = false;
    /// The base URL for invitation links. Empty if there is no page that a link could open.
    QString pagesUrl = {};
    /// Where people sign in with the identity provider. Empty if there is no provider.
    QString providerLoginUrl = {};
    bool providerCreatesUsers = true;
};

struct CreatedInvitation
{
    api::WithAccess<api::Invitation> invitation = {};
    /// The link to share with the invitee. Empty if it is sent by email.
    core::SecretBytes url = {};
};

class InvitationAdmin
{
public:
    /// All references must outlive this object.
    InvitationAdmin(const UnitOfWork &unitOfWork, crypto::RandomSource &random,
                    const FingerprintKey &fingerprints, InvitationSettings settings)
        : m_unitOfWork(unitOfWork), m_random(random), m_fingerprints(fingerprints),
          m_settings(std::move(settings))
    {}

    /// Creates an invitation, or renews an unused one by replacing it. Returns InvalidValue for
    /// invalid input, Conflict if the address belongs to an account that can't be invited, and
    /// WrongState if nobody could use the invitation. An invitation with a role can also fail with
    /// the same errors as granting that role, and a renewal can fail with Escalation
    /// (domain::checkMayTakeOver).
    [[nodiscard]] core::Result<CreatedInvitation> invite(const domain::CallContext &call,
                                                         const api::Invitee &invitee) const;
    /// Returns NotFound if the invitation is unknown or has been replaced.
    [[nodiscard]] core::Result<api::Invitation> get(const QUuid &id) const;
    [[nodiscard]] domain::Page<api::Invitation> list(const domain::PageRequest &page) const;

private:
    [[nodiscard]] bool hasProvider() const { return !m_settings.providerLoginUrl.isEmpty(); }

    /// Returns a new link, and stores its hash and its encrypted form in `row`.
    [[nodiscard]] core::SecretBytes makeLink(storage::InvitationRow &row) const;
    [[nodiscard]] core::Result<Audited<api::WithAccess<api::Invitation>>>
    inviteIn(storage::Transaction &tx, const domain::CallContext &call, storage::InvitationRow row,
             const api::Invitee &invitee) const;

    const UnitOfWork &m_unitOfWork;
    crypto::RandomSource &m_random;
    const FingerprintKey &m_fingerprints;
    InvitationSettings m_settings;
};

} // namespace sb::services
