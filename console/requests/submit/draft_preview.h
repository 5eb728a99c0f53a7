// Asks the server what a request would do while the user writes it.
#pragma once

#include "console/locks/request_sender.h"
#include "console/widgets/banner.h"
#include "shared/client/call_slot.h"

#include <QTimer>

namespace sb::console {

/// Returns the body of a preview for the secret of `draft`.
[[nodiscard]] api::PlacedDraft placedDraftOf(const client::RequestDraft &draft,
                                             api::RequestType type, const QStringList &keys,
                                             const QStringList &removed = {});
/// Returns the keys of the secret, with their times from `dated`.
[[nodiscard]] std::vector<api::SecretKey>
knownKeysOf(const api::RequestPreview &preview, const std::vector<api::SecretKey> &dated = {});
/// Returns e.g. `Replaces 2 keys and adds 1 key.` Empty for a change without keys.
[[nodiscard]] QString summaryOfDraft(const api::RequestDraft &draft,
                                     const std::vector<api::SecretKey> &known);
/// Returns what the server says about the keys, unless their rows show that.
[[nodiscard]] QString keyCheckOf(const api::RequestPreview &preview);
/// True if a change that names no key sets the plain value: the store has such secrets, and this
/// one isn't known to hold JSON, even malformed JSON.
[[nodiscard]] bool impliesPlainValue(const QString &providerType,
                                     const api::RequestPreview &preview);
void showPreviewWarnings(Banner &note, const api::RequestPreview &preview);

class DraftPreview final : public QObject
{
    Q_OBJECT

public:
    DraftPreview(Session &session, RequestSender &sender);

    /// Empty if there is none for the secret of the draft.
    [[nodiscard]] const api::RequestPreview &latest() const { return m_latest; }

    /// Fetches the preview after a pause. A draft without a path has none.
    void follow(api::PlacedDraft draft);

    /// Fetches no further preview.
    void stop() { m_isStopped = true; }

Q_SIGNALS:
    void changed();

private:
    void fetch();
    void take(api::RequestPreview preview);

    Session &m_session;
    RequestSender &m_sender;
    api::PlacedDraft m_draft;
    api::RequestPreview m_latest;
    client::CallSlot m_call{this};
    QTimer m_pause;
    bool m_isStopped = false;
};

} // namespace sb::console
