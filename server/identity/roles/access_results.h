// Describes to the caller what access results from their change. Responses are based on the roles
// that users hold afterwards, not on the row that was written.
#pragma once

#include "server/identity/roles/access_sentences.h"
#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"

#include <functional>
#include <map>
#include <set>

namespace sb::services {

/// Call its methods after the change, in the same transaction.
class AccessResults
{
public:
    AccessResults(storage::Transaction &tx, const domain::CallContext &call)
        : m_tx(tx), m_call(call)
    {}

    /// `isNew` is true if the holder didn't already have the role in this scope.
    [[nodiscard]] api::GrantResponse granted(const api::UserRole &grant, const api::Role &role,
                                             bool isNew) const;
    [[nodiscard]] api::GroupRoleResponse granted(const api::GroupRole &grant, const api::Role &role,
                                                 bool isNew) const;
    [[nodiscard]] api::AccessResult revoked(const api::UserRole &grant) const;
    [[nodiscard]] api::AccessResult revoked(const api::GroupRole &grant) const;
    /// Describes all of the user's roles.
    [[nodiscard]] api::AccessResult ofUser(const QUuid &userId) const;
    /// Describes who is affected by a change to the role. When deleting a role, call this first.
    [[nodiscard]] api::AccessResult ofRole(const QUuid &roleId) const;

private:
    struct GivenRole
    {
        const api::Role &role;
        api::Scope scope = {};
        bool isNew = false;
        /// The holder's name, worded as the subject of a sentence.
        QString holder = {};
        /// All scopes in which the holder has the role.
        std::set<api::Scope> scopes = {};
    };

    /// Returns the warnings about the scope, and adds them to `findings`.
    [[nodiscard]] api::AccessResult review(GivenRole given,
                                           std::vector<api::LintFinding> &findings) const;
    /// Describes each scope in words. Projects are only named if the caller may see them.
    [[nodiscard]] std::map<api::Scope, QString>
    placeOfEach(const std::set<api::Scope> &scopes) const;
    [[nodiscard]] QString placeOf(const api::Scope &scope) const;
    [[nodiscard]] QString placesOf(const std::set<api::Scope> &scopes) const;
    [[nodiscard]] QString nameOf(const api::User &user) const;
    [[nodiscard]] QString namesOf(const QStringList &addresses) const;
    [[nodiscard]] std::vector<domain::PlacedGrant>
    holdingsOf(const QUuid &userId, const std::optional<QUuid> &roleId) const;
    [[nodiscard]] QString sentence(const api::User &user, const QString &verb,
                                   const std::vector<domain::PlacedGrant> &holdings) const;

    storage::Transaction &m_tx;
    const domain::CallContext &m_call;
};

/// Returns the result of `describe`. If the call is one of a series of changes, returns an empty
/// response instead, because a series is evaluated as a whole.
[[nodiscard]] api::AccessResponse
responseToRemoval(storage::Transaction &tx, const domain::CallContext &call,
                  const std::function<api::AccessResult(const AccessResults &)> &describe);

} // namespace sb::services
