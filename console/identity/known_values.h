// The values that a user has revealed or written lately. When the user leaves, they need new ones.
#pragma once

#include "console/pages/page.h"
#include "console/tables/table_model.h"
#include "shared/api/access_request.h"
#include "shared/api/user.h"

#include <QDialog>

namespace sb::console {

/// The keys of one secret that the user knows.
struct KnownSecret
{
    /// That of `request`.
    QUuid id = {};
    /// One of the user's requests for this secret.
    api::AccessRequest request = {};
    QStringList revealed = {};
    QStringList written = {};
    core::Timestamp lastAt = {};

    bool operator==(const KnownSecret &) const = default;
};

[[nodiscard]] std::vector<Column<KnownSecret>> knownSecretColumns();
/// True if the signed-in user may read the audit trail and all requests.
[[nodiscard]] bool seesKnownValues(const Session &session);
/// Returns a banner with their number, and with a button for `showKnownValues`.
[[nodiscard]] QWidget *knownValuesNote(const PageContext &context, const api::User &user,
                                       QWidget *parent);
/// Lists them by secret, and offers a request for new values.
[[nodiscard]] QDialog *showKnownValues(const PageContext &context, const api::User &user,
                                       QWidget *parent = nullptr);

} // namespace sb::console
