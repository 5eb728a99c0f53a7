// Asks the server what a request would do, while the user is still filling in the form.
#pragma once

#include "console/locks/request_sender.h"
#include "console/widgets/banner.h"
#include "shared/client/call_slot.h"

#include <QTimer>

namespace sb::console {

/// Returns the secret's keys from `preview`, with their timestamps taken from `dated`. Returns
/// `dated` itself if the preview doesn't know the keys.
[[nodiscard]] std::vector<api::SecretKey>
knownKeysOf(const api::RequestPreview &preview, const std::vector<api::SecretKey> &dated = {});
/// Returns e.g. `Replaces 2 keys and adds 1 key.` Empty for a change without keys.
[[nodiscard]] QString summaryOfDraft(const api::RequestDraft &draft,
                                     const std::vector<api::SecretKey> &known);
/// Returns the server's summary of the keys, or an empty string if the key rows already show the
/// same information.
[[nodiscard]] QString keyCheckOf(const api::RequestPreview &preview);
/// True if a change that names no key sets the secret's plain value. The store must support plain
/// values, and the secret must not be known to contain JSON, whether valid or malformed.
[[nodiscard]] bool impliesPlainValue(const QString &providerType,
                                     const api::RequestPreview &preview);
void showPreviewWarnings(Banner &note, const api::RequestPreview &preview);
/// Shows who will see the values of the draft's plain keys, or hides `note` if there are none.
void showPlainKeys(Banner &note, const api::RequestPreview &preview);

class DraftPreview final : public QObject
{
    Q_OBJECT

public:
    DraftPreview(Session &session, RequestSender &sender);

    /// Returns the latest preview, which is empty if there is none for the draft's secret.
    [[nodiscard]] const api::RequestPreview &latest() const { return m_latest; }

    /// Fetches the preview after a pause in typing. Nothing is fetched for a draft without a path.
    void follow(api::PlacedDraft draft);

    /// Stops fetching previews.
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
