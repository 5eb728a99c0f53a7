// Asks the server what a request would do while the user writes it. Shows what happens to the keys
// of the secret, and offers these keys.
#pragma once

#include "console/locks/request_sender.h"
#include "console/widgets/banner.h"
#include "console/widgets/text_block.h"
#include "shared/api/placed_draft.h"
#include "shared/client/call_slot.h"

#include <QPushButton>
#include <QTimer>

namespace sb::console {

class DraftPreview final : public QWidget
{
    Q_OBJECT

public:
    DraftPreview(Session &session, RequestSender &sender, QWidget *form);

    /// The form puts this banner where it stays visible.
    [[nodiscard]] Banner &warnings() { return *m_warnings; }

    [[nodiscard]] bool hasKeyStates() const { return m_hasKeyStates; }

    /// Fetches the preview after a pause. A draft without a path has none.
    void follow(api::PlacedDraft draft);

    /// Fetches no further preview.
    void stop() { m_isStopped = true; }

Q_SIGNALS:
    /// `preview` is empty if there is none for the draft.
    void changed(const sb::api::RequestPreview &preview);
    /// The keys of the last preview still hold, but its workflow may not.
    void workflowOutdated();
    void keysChosen(const QStringList &keys);

private:
    void fetch();
    void showPreview(const api::RequestPreview &preview);
    void showWarnings(const api::RequestPreview &preview);
    void chooseKeys();

    Session &m_session;
    RequestSender &m_sender;
    TextBlock *m_keyStates;
    QPushButton *m_chooseKeys;
    Banner *m_warnings;
    /// The keys that the secret is known to have.
    QStringList m_secretKeys;
    api::PlacedDraft m_draft;
    client::CallSlot m_call{this};
    QTimer m_pause;
    bool m_hasKeyStates = false;
    bool m_isStopped = false;
};

} // namespace sb::console
