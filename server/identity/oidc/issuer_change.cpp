#include "server/identity/oidc/issuer_change.h"

#include "server/identity/oidc/user_identity_repository.h"
#include "shared/core/wording.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

core::Failure withoutLinks(const QString &issuer, const QStringList &known)
{
    const QString hint =
        known.isEmpty() ? u"No accounts are linked to an identity provider."_s
                        : u"Existing accounts are linked to %1."_s.arg(core::alternatives(known));
    return failure(core::ErrorCode::NotFound,
                   u"No accounts are linked to %1. %2"_s.arg(core::quoted(issuer), hint));
}

} // namespace

Result<MovedLinks> moveLinks(const UnitOfWork &unitOfWork, const domain::CallContext &system,
                             const QString &from, const QString &to)
{
    return unitOfWork.write(system, [&](Transaction &tx) -> Result<MaybeAudited<MovedLinks>> {
        MaybeAudited<MovedLinks> done;
        for (const auto &[userId, subject] : storage::user_identities::moveAll(tx, from, to))
            done.events.push_back({.action = u"user.link"_s,
                                   .resource = userResource(userId),
                                   .metadata = {{u"issuer"_s, to},
                                                {u"subject"_s, subject},
                                                {u"cause"_s, u"new address of the provider"_s},
                                                {u"issuer_before"_s, from}}});
        done.value.moved = static_cast<int>(done.events.size());
        done.value.left = storage::user_identities::emailsAt(tx, from);
        if (done.events.empty() && done.value.left.isEmpty())
            return withoutLinks(from, storage::user_identities::issuers(tx));
        return done;
    });
}

} // namespace sb::services
