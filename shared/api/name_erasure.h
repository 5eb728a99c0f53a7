// Erasing the name of a disabled account.
#pragma once

#include "shared/api/value_kinds.h"

namespace sb::api {

struct NameErasure
{
    /// The placeholder that replaced the account's address.
    QString email = {};
    QString notErased = {};

    static constexpr auto fields()
    {
        return FieldList{field("email", &NameErasure::email).readable(),
                         field("not_erased", &NameErasure::notErased).readable()};
    }
};

/// Describes where the name can remain after erasure. Clients also show this before the user
/// confirms.
[[nodiscard]] inline QString nameErasureLimits()
{
    return QStringLiteral(
        "The name may still appear in the audit trail, archives, backups, logs, lock files, signed "
        "orders, notification channels and free text such as comments. Records of recent sign-ins "
        "and emails expire automatically. If you use an identity provider, its IDs for the user "
        "are kept, and it may send the name again.");
}

} // namespace sb::api
