// Builds the content of a secret's detail pane.
#pragma once

#include "console/parts/detail_content.h"
#include "console/tables/table_model.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/secret_details.h"

namespace sb::console {

/// One of the secrets that the Keys card compares.
struct ComparedSecret
{
    api::SecretDetails details = {};
    /// Opens the secret. Only set for siblings, which are the secrets with the same name in other
    /// environments.
    Callback open = {};
};

/// The request that deleted a secret.
struct KnownDelete
{
    /// Such as `Deleted by Dora Novak on …`.
    QString text = {};
    /// Null if the user may not request an undo.
    QUuid requestId = {};
};

/// Returns the request that deleted the secret, or std::nullopt if the secret is present or
/// disappeared in some other way.
[[nodiscard]] std::optional<KnownDelete> knownDeleteOf(const api::SecretDetails &secret);
/// Returns the details that can be filled in from a list row.
[[nodiscard]] api::SecretDetails detailsOfRow(const api::DiscoveredSecret &row);
/// Returns a request for the secret, without keys.
[[nodiscard]] api::AccessRequest requestAbout(const api::SecretDetails &secret,
                                              api::RequestType type);
[[nodiscard]] QStringList keyNamesOf(const api::SecretDetails &secret);
/// Always false for a locked secret, whatever the server claims.
[[nodiscard]] bool hasPlainKeys(const api::SecretDetails &secret);

/// Returns the detail pane's content, without its sections. `acknowledge` clears the outside-change
/// flag.
[[nodiscard]] DetailContent contentOfSecret(const api::SecretDetails &secret,
                                            const Callback &acknowledge);
[[nodiscard]] Note noteOfOpenRequest(const api::AccessRequest &request, const Callback &open);
/// Returns the section that compares the first secret's keys with those of the others. `tickOf`
/// provides the checkbox for each of the first secret's keys.
[[nodiscard]] Section sectionOfKeys(const std::vector<ComparedSecret> &secrets,
                                    const std::function<Tick(const QString &key)> &tickOf);
/// Returns the timeline entry for a history entry. `open` shows its request.
[[nodiscard]] TimelineEntry stepOfHistory(const api::SecretHistoryEntry &entry,
                                          const Callback &open, const Callback &undo);
[[nodiscard]] std::vector<Column<api::SecretHistoryEntry>> historyColumns();

} // namespace sb::console
