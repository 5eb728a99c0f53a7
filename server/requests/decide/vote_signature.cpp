#include "server/requests/decide/vote_signature.h"

#include "server/locks/lock_rules.h"
#include "server/requests/request_transitions.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;

core::Result<void> addVoteSignature(storage::Transaction &tx, const domain::Caller &voter,
                                    domain::AccessRequest &request, const QString &signature,
                                    lock::Role role)
{
    if (!request.isSigned() && signature.isEmpty())
        return {};
    if (!request.isSigned())
        return failure(ErrorCode::InvalidValue,
                       u"is only allowed for requests with a signed order"_s, u"/signature"_s);
    if (signature.isEmpty())
        return failure(domain::signatureRequired());
    const auto order = lock::orderFrom(request.order.toUtf8());
    if (!order)
        return failure(ErrorCode::WrongState, u"The signed order was removed along with the "
                                              u"request's reason. A new request is needed."_s);
    if (const auto valid = checkSignature(tx, voter, *order, signature, role); !valid)
        return failure(valid);
    request.signatures.append(signature.trimmed() + u'\n');
    storage::requests::setSignatures(tx, request.id, request.signatures);
    return {};
}

} // namespace sb::services
