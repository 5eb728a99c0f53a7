// Controls the detail pane next to the list of secrets: loads its content and runs its actions.
#pragma once

#include "console/pages/detail_loader.h"
#include "console/pages/page.h"
#include "console/parts/detail_view.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/secret_details.h"

class QMenu;

namespace sb::console {

class ChangeSeveralDialog;

class SecretDetail final : public QObject
{
public:
    /// `page` owns the view, and must outlive this object.
    SecretDetail(Page &page, const PageContext &context);

    [[nodiscard]] DetailView &view() { return *m_view; }

    /// Null while the pane shows no secret, or several.
    [[nodiscard]] const QUuid &shownId() const { return m_id; }

    /// Shows the selected rows. If there are none, the pane is hidden.
    void show(std::vector<api::DiscoveredSecret> rows);
    /// Shows the secret that a link points to, and looks up its keys. The secret doesn't have to be
    /// in the list.
    void showId(const QUuid &id, const QString &name);
    void refresh();
    /// Asks agents for the keys of the secret and its siblings. Unlike this, `show` and `refresh`
    /// never start a job.
    void lookUpKeys();
    void fillMenu(QMenu &menu);

    void requestNew();
    /// Returns the form that it has opened.
    ChangeSeveralDialog *changeSeveral(const std::vector<api::DiscoveredSecret> &rows);

private:
    void makeFooter();
    void follow(const QUuid &id);
    void render();
    void renderSeveral();
    [[nodiscard]] Loaded<api::SecretDetails> loadDetails(const QUuid &id);
    void addOpenRequests(DetailContent &content);
    [[nodiscard]] Section keys();
    [[nodiscard]] Section history();
    void offerButtons();
    /// Returns a request for the ticked keys. For a change to a secret with only one key, that key
    /// needn't be ticked.
    [[nodiscard]] api::AccessRequest preset(api::RequestType type) const;
    /// Opens the request form. Once the request is sent, the inbox shows it.
    void request(const api::AccessRequest &wanted, bool isRotation = false);
    void compare();
    void rotate();
    void requestDelete();
    void undoDelete();
    void undo(const QUuid &requestId);
    /// For a change whose request the user can't open.
    void undoTeamChange(const api::SecretHistoryEntry &entry);
    void acknowledge();
    void editWatch();

    Page &m_page;
    PageContext m_context;
    DetailView *m_view;
    QPushButton *m_compare = nullptr;
    QPushButton *m_link = nullptr;
    QPushButton *m_edit = nullptr;
    QPushButton *m_delete = nullptr;
    QPushButton *m_undoDelete = nullptr;
    QPushButton *m_read = nullptr;
    QPushButton *m_rotate = nullptr;
    QPushButton *m_change = nullptr;
    QUuid m_id;
    /// The secret's name, taken from the link that opened it.
    QString m_name;
    std::vector<api::DiscoveredSecret> m_rows;
    /// Filled in from the list row until the details arrive. Its ID is null if neither is
    /// available.
    api::SecretDetails m_secret;
    /// The siblings that the Keys card shows.
    std::vector<api::SecretDetails> m_siblings;
    QStringList m_ticked;
    bool m_showsAllRequests = false;
    /// The secrets whose agents have already been asked for keys. Only set after `lookUpKeys`.
    std::optional<QSet<QUuid>> m_lookedUp;
    /// Separate loaders, because the details are polled while an agent looks up the keys, but the
    /// requests aren't.
    DetailLoader m_details{[this] { render(); }};
    DetailLoader m_requests{[this] { render(); }};
    QTimer m_keysPause;
    client::CallSlot m_undoCall{this};
    client::CallSlot m_acknowledgement{this};
};

} // namespace sb::console
