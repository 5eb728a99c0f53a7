// What the detail of a secret shows, as data.
#pragma once

#include "console/parts/detail_content.h"
#include "console/tables/table_model.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/secret_details.h"

namespace sb::console {

/// A secret in the card of keys.
struct ComparedSecret
{
    api::SecretDetails details = {};
    /// Only siblings have it.
    Callback open = {};
};

/// The request that has deleted a secret.
struct KnownDelete
{
    /// Such as `Deleted by Dora Novak on …`.
    QString text = {};
    /// Null for a user who may not ask for the undo.
    QUuid requestId = {};
};

/// Returns none for a secret that is present, or that has gone in another way.
[[nodiscard]] std::optional<KnownDelete> knownDeleteOf(const api::SecretDetails &secret);
/// Returns what a row of the list tells of the details.
[[nodiscard]] api::SecretDetails detailsOfRow(const api::DiscoveredSecret &row);
/// Returns a request for the secret, without keys.
[[nodiscard]] api::AccessRequest requestAbout(const api::SecretDetails &secret,
                                              api::RequestType type);
[[nodiscard]] QStringList keyNamesOf(const api::SecretDetails &secret);

/// Returns the content without its sections. `acknowledge` clears the outside-change flag.
[[nodiscard]] DetailContent contentOfSecret(const api::SecretDetails &secret,
                                            const Callback &acknowledge);
[[nodiscard]] Note noteOfOpenRequest(const api::AccessRequest &request, const Callback &open);
/// Compares the keys of the first secret with those of the others. `tickOf` gets each of its keys.
[[nodiscard]] Section sectionOfKeys(const std::vector<ComparedSecret> &secrets,
                                    const std::function<Tick(const QString &key)> &tickOf);
/// `open` shows the request of the entry.
[[nodiscard]] TimelineEntry stepOfHistory(const api::SecretHistoryEntry &entry,
                                          const Callback &open, const Callback &undo);
[[nodiscard]] std::vector<Column<api::SecretHistoryEntry>> historyColumns();

} // namespace sb::console
